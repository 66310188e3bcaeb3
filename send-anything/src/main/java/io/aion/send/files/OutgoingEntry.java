package io.aion.send.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A file, folder or payload (binary data to which a kanban refers) to send to another device.
 *
 * @param name the path on the receiver, relative to the transfer's folder
 * @param root the element of the kanban's {@code fileList} that contains this entry, or the payload's own file; null
 *     for a payload in the cache
 * @param isFolder whether this is a folder
 * @param modifiedMillis the modification time in epoch milliseconds
 * @param holes the holes of a sparse file, which are not sent
 */
record OutgoingEntry(
        String name, @Nullable Root root, boolean isFolder, long size, long modifiedMillis, List<FileHole> holes) {

    /** Creates an entry without holes. */
    OutgoingEntry(String name, @Nullable Root root, boolean isFolder, long size, long modifiedMillis) {
        this(name, root, isFolder, size, modifiedMillis, List.of());
    }

    /** Returns the size without holes. */
    long dataBytes() {
        return size - holes.stream().mapToLong(FileHole::length).sum();
    }

    /**
     * An element of {@code fileList}, which may be a folder with many files, or the file of a payload.
     *
     * @param name the path on the receiver
     */
    record Root(String name, Path path) {}

    /**
     * Returns the local path, or null for a cached payload. The path is computed on demand, because a kanban may have
     * 100,000 entries, and storing their paths would take too much memory.
     */
    @Nullable
    Path localPath() {
        if (root == null) {
            return null;
        }
        return name.equals(root.name())
                ? root.path()
                : root.path().resolve(name.substring(root.name().length() + 1));
    }

    /** Opens the file for reading. */
    FileChannel open() throws IOException, UnsendableException {
        Path source = Objects.requireNonNull(localPath());
        try {
            return FileChannel.open(source, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException e) {
            throw missingError(source.toString());
        } catch (AccessDeniedException e) {
            throw unreadableError(source.toString());
        }
    }

    /**
     * Throws if the file has changed since it was listed, because the copy would mix old and new content. Cached
     * payloads never change.
     */
    void checkUnchanged() throws IOException, UnsendableException {
        Path source = localPath();
        if (source == null) {
            return;
        }
        try {
            BasicFileAttributes attributes =
                    Files.readAttributes(source, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (attributes.size() != size || attributes.lastModifiedTime().toMillis() != modifiedMillis) {
                throw modifiedError(source);
            }
        } catch (NoSuchFileException e) {
            throw missingError(source.toString());
        }
    }

    static UnsendableException modifiedError(Path source) {
        return new UnsendableException("the file " + source
                + " was modified while it was being sent; finish writing a file before you send its kanban");
    }

    static UnsendableException missingError(String source) {
        return new UnsendableException(
                "the file " + source + " does not exist; write it again, or remove it from fileList");
    }

    static UnsendableException unreadableError(String source) {
        return new UnsendableException("the file " + source + " can't be read by AION's user");
    }
}

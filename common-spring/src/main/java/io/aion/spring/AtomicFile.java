package io.aion.spring;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A small file that is replaced atomically and durably. Readers see either the old or the new content, even after a
 * power cut.
 */
public final class AtomicFile {

    private static final Logger log = LoggerFactory.getLogger(AtomicFile.class);

    /** The read limit, which far exceeds what any service writes. */
    private static final int MAX_READ_BYTES = 16 << 20;

    /** Equals Linux's limit on nested symbolic links. */
    private static final int MAX_LINKS = 40;

    private final Path file;
    /** Whether a user or another process may also write the file. */
    private final boolean isShared;

    private final FileAttribute<?>[] attrs;

    /** Refers to a file whose folder is created on the first write. A symbolic link at that path is not followed. */
    public AtomicFile(Path file) {
        this(file, false);
    }

    private AtomicFile(Path file, boolean isShared, FileAttribute<?>... attrs) {
        this.file = file;
        this.isShared = isShared;
        this.attrs = attrs;
    }

    /** Returns a file that only its owner can read. */
    public static AtomicFile secret(Path file) {
        return new AtomicFile(file, false, CreateOnceFile.OWNER_ONLY);
    }

    /**
     * Returns a file that a user or another process may also write. Replacing it preserves its permissions and, if
     * possible, its owner and group. A new file is {@linkplain #secret secret}, because it may hold passwords.
     *
     * @param path the file or a link to it; the file need not exist
     * @throws FileSystemLoopException if the links form a loop
     */
    public static AtomicFile shared(Path path) throws IOException {
        Path target = path.toAbsolutePath();
        for (int i = 0; Files.isSymbolicLink(target); i++) {
            if (i == MAX_LINKS) {
                throw new FileSystemLoopException(path.toString());
            }
            target = target.resolveSibling(Files.readSymbolicLink(target));
        }
        return new AtomicFile(target, true, CreateOnceFile.OWNER_ONLY);
    }

    /** Returns the folder that must be writable for {@link #write}. */
    public Path folder() {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }

    /** Returns the content, cut off after 16 MiB, or an empty string if the file does not exist. */
    public String read() throws IOException {
        try (var in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            return new String(in.readNBytes(MAX_READ_BYTES), StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    /**
     * Reads the file as JSON. Returns empty if the file is missing or empty.
     *
     * @throws JacksonException if the content is not JSON of this type
     */
    public <T> Optional<T> readJson(Class<T> type) throws IOException {
        String text = read();
        return text.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(JsonMapper.shared().readValue(text, type));
    }

    /** Reads the file as JSON. Returns empty if the file is missing, empty, damaged or cannot be read. */
    public <T> Optional<T> readJsonIfValid(Class<T> type) {
        try {
            return readJson(type);
        } catch (IOException | JacksonException e) {
            return Optional.empty();
        }
    }

    /** Replaces the file with the value as JSON. */
    public void writeJson(Object value) throws IOException {
        write(JsonMapper.shared().writeValueAsBytes(value));
    }

    /** Replaces the content with the text in UTF-8. */
    public void write(String content) throws IOException {
        write(content.getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces the content, and returns once it is on disk. */
    public void write(byte[] content) throws IOException {
        Files.createDirectories(folder());
        // A shared file may have concurrent writers, so each write needs its own temporary name. Any other file reuses
        // one name, so that the next write removes a temporary file that a crash has left.
        Path temp = file.resolveSibling("." + file.getFileName() + (isShared ? UUID.randomUUID() : "") + ".new");
        Files.deleteIfExists(temp);
        try {
            try (FileChannel out =
                    FileChannel.open(temp, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attrs)) {
                ByteBuffer bytes = ByteBuffer.wrap(content);
                while (bytes.hasRemaining()) {
                    out.write(bytes);
                }
                out.force(true);
            }
            if (isShared && Files.exists(file)) {
                copyPermissions(temp);
            }
            Files.move(temp, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temp);
        }
        // A rename is durable only after its folder is synced.
        fsync(folder());
    }

    /** Copies ownership and permissions, so that the user can still edit a file that AION has replaced as root. */
    private void copyPermissions(Path temp) throws IOException {
        PosixFileAttributes original = Files.readAttributes(file, PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(temp, PosixFileAttributeView.class);
        try {
            view.setGroup(original.group());
            view.setOwner(original.owner());
        } catch (IOException e) {
            log.debug("could not preserve the owner and group of {} while replacing the file", file, e);
        }
        view.setPermissions(original.permissions());
    }

    /** Returns the modification time, or empty if the file does not exist. */
    public Optional<Instant> lastModified() {
        try {
            return Optional.of(
                    Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS).toInstant());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Sets the modification time, and creates the file if necessary. For an existing file, this works on a full disk.
     */
    public void lastModified(Instant time) throws IOException {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            write("");
        }
        Files.setLastModifiedTime(file, FileTime.from(time));
    }

    /** Returns the path. */
    @Override
    public String toString() {
        return file.toString();
    }

    /** Syncs a file's content, or a folder's entries, to disk. */
    public static void fsync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}

package io.aion.sweeper.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A portable {@link OpenFolder} that uses Java's file API. It is slower than {@link LinuxFolder}, and reports the
 * length of a sparse file instead of its allocated size.
 */
final class JavaFolder implements OpenFolder {

    private static final int BATCH_SIZE = 1_000;

    private final SecureDirectoryStream<Path> folder;
    private final Iterator<Path> entries;
    private final List<Path> names = new ArrayList<>();
    private final @Nullable Stat[] stats = new Stat[BATCH_SIZE];

    /** The result of reading an entry's attributes. */
    private sealed interface Stat {
        record Success(BasicFileAttributes attributes) implements Stat {}

        record Failure(IOException reason) implements Stat {}
    }

    private JavaFolder(SecureDirectoryStream<Path> folder) {
        this.folder = folder;
        this.entries = folder.iterator();
    }

    static JavaFolder of(Path path) throws IOException {
        DirectoryStream<Path> stream = Files.newDirectoryStream(path);
        if (stream instanceof SecureDirectoryStream<Path> folder) {
            return new JavaFolder(folder);
        }
        stream.close();
        throw new IOException("this system does not support secure file deletion (SecureDirectoryStream)");
    }

    @Override
    public FileId id() throws IOException {
        return FileId.of(
                folder.getFileAttributeView(BasicFileAttributeView.class).readAttributes());
    }

    @Override
    public int readBatch() throws IOException {
        names.clear();
        try {
            while (names.size() < BATCH_SIZE && entries.hasNext()) {
                names.add(entries.next().getFileName());
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return names.size();
    }

    @Override
    public void selectEntry(String name) {
        names.clear();
        names.add(Path.of(name));
    }

    @Override
    public String name(int index) {
        return names.get(index).toString();
    }

    @Override
    public void stat(int thread, int index) {
        try {
            stats[index] = new Stat.Success(folder.getFileAttributeView(
                            names.get(index), BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .readAttributes());
        } catch (IOException e) {
            stats[index] = new Stat.Failure(e);
        }
    }

    private BasicFileAttributes attributes(int index) throws IOException {
        return switch (stats[index]) {
            case Stat.Success(BasicFileAttributes attributes) -> attributes;
            case Stat.Failure(IOException reason) -> throw reason;
            case null -> throw new IllegalStateException("nothing was looked at");
        };
    }

    @Override
    public void copyTo(int index, TreeWalker.Entry entry) throws IOException {
        BasicFileAttributes attributes = attributes(index);
        entry.set(
                attributes.isDirectory()
                        ? TreeWalker.Kind.FOLDER
                        : attributes.isRegularFile()
                                ? TreeWalker.Kind.FILE
                                : attributes.isSymbolicLink() ? TreeWalker.Kind.LINK : TreeWalker.Kind.OTHER,
                attributes.size(),
                attributes.lastModifiedTime().toMillis(),
                attributes.creationTime().toMillis());
    }

    @Override
    public FileId entryId(int index) {
        try {
            return FileId.of(attributes(index));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public OpenFolder open(int index) throws IOException {
        return new JavaFolder(folder.newDirectoryStream(names.get(index), LinkOption.NOFOLLOW_LINKS));
    }

    @Override
    public void delete(int thread, int index) throws IOException {
        if (attributes(index).isDirectory()) {
            folder.deleteDirectory(names.get(index));
        } else {
            folder.deleteFile(names.get(index));
        }
    }

    @Override
    public void close() throws IOException {
        folder.close();
    }
}

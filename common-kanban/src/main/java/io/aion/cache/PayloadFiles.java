package io.aion.cache;

import io.aion.time.DateFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Stores payloads as files named {@code <AION_HOME>/Data/<instance>/payload/<key>}.
 *
 * <p>A payload is the binary attachment of a kanban (message), such as a camera frame. The kanban carries only a
 * {@link PayloadReference}, with the instance that wrote the payload ({@code of}), its key and its number of readers.
 */
final class PayloadFiles {

    /** Limits each read and write, because Java copies the data through a native buffer of the same size. */
    private static final int CHUNK = 1024 * 1024;

    private final Path data;

    /**
     * Creates a store.
     *
     * @param data the folder {@code AION_HOME/Data}
     */
    PayloadFiles(Path data) {
        this.data = data;
    }

    Path file(PayloadReference reference) {
        return folder(reference.of()).resolve(reference.key());
    }

    /** Writes the file atomically, so that a crash leaves it either complete or absent. */
    void write(PayloadReference reference, byte[] bytes) {
        Path file = file(reference);
        Path temp = file.resolveSibling("." + reference.key());
        try {
            Files.createDirectories(folder(reference.of()));
            try {
                try (FileChannel out =
                        FileChannel.open(temp, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                    for (int from = 0; from < bytes.length; ) {
                        from += out.write(ByteBuffer.wrap(bytes, from, Math.min(CHUNK, bytes.length - from)));
                    }
                    out.force(true);
                }
                Files.move(temp, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(temp);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "can't write the payload file " + file
                            + "; look whether its disk is full and the folder belongs to this user: " + e,
                    e);
        }
    }

    /** Returns the file's size, or empty if it does not exist. */
    OptionalLong size(PayloadReference reference) {
        Path file = file(reference);
        try {
            // A link or a special file does not count as a payload.
            return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    ? OptionalLong.of(Files.size(file))
                    : OptionalLong.empty();
        } catch (NoSuchFileException e) {
            return OptionalLong.empty();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** Reads as many bytes as the reference states. Returns empty if the file is missing or shorter. */
    Optional<byte[]> read(PayloadReference reference) {
        Path file = file(reference);
        byte[] bytes = new byte[(int) reference.bytes()];
        try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            for (int from = 0; from < bytes.length; ) {
                int read = in.read(ByteBuffer.wrap(bytes, from, Math.min(CHUNK, bytes.length - from)));
                if (read < 0) {
                    return Optional.empty();
                }
                from += read;
            }
            return Optional.of(bytes);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    void delete(PayloadReference reference) throws IOException {
        Files.deleteIfExists(file(reference));
    }

    /**
     * Records in an empty marker file, {@code <key>.<reader>}, that a reader has handled the payload. Deletes the
     * payload and the markers after the last reader.
     */
    void markHandled(PayloadReference reference, String reader) throws IOException {
        Path file = file(reference);
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        String prefix = reference.key() + ".";
        Path mark = file.resolveSibling(prefix + reader);
        if (!Files.exists(mark)) {
            Files.write(mark, new byte[0]);
        }
        List<Path> readers = list(file.resolveSibling("."), prefix);
        if (readers.size() >= reference.readers()) {
            Files.deleteIfExists(file);
            for (Path marker : readers) {
                Files.deleteIfExists(marker);
            }
        }
    }

    /**
     * Deletes an instance's payload files that are older than the maximum age.
     *
     * @param now the wall-clock time
     */
    void clean(String instance, Instant now, Duration age) throws IOException {
        List<Path> old = olderThan(list(folder(instance), ""), now.minus(age));
        // The system clock may have jumped ahead, so check again with DateFile's trusted time, which ignores a recent
        // jump. Reading that time costs disk I/O, so do it only if a file looks old.
        if (!old.isEmpty()) {
            Instant trustedNow = DateFile.believed(data, folder(instance), now);
            for (Path file : olderThan(old, trustedNow.minus(age))) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static List<Path> olderThan(List<Path> files, Instant before) throws IOException {
        List<Path> old = new ArrayList<>();
        for (Path file : files) {
            try {
                if (Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS)
                        .toInstant()
                        .isBefore(before)) {
                    old.add(file);
                }
            } catch (NoSuchFileException e) {
                // A reader has just deleted the file.
            }
        }
        return old;
    }

    private Path folder(String instance) {
        return data.resolve(instance).resolve("payload");
    }

    private static List<Path> list(Path folder, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .toList();
        }
    }

    private static UncheckedIOException unreadable(Path file, IOException e) {
        return new UncheckedIOException("can't read the payload file " + file + ": " + e, e);
    }
}

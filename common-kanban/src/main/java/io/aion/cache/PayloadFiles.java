package io.aion.cache;

import io.aion.time.TrustedTimeFiles;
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
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Stores payloads as files named {@code <AION_HOME>/Data/<instance>/payload/<key>}.
 *
 * <p>A payload is the binary attachment of a kanban (message), such as a camera frame. The kanban carries only a
 * {@link PayloadReference}. The reference has the payload's key and its number of readers. Its method {@code of()}
 * returns the owner, which is the instance that wrote the payload.
 *
 * @param dataFolder the folder {@code AION_HOME/Data}
 */
record PayloadFiles(Path dataFolder) {

    /** The maximum size of one read or write, because Java copies the data through a native buffer of the same size. */
    private static final int CHUNK_BYTES = 1024 * 1024;

    Path file(PayloadReference reference) {
        return folder(reference.of()).resolve(reference.key());
    }

    /** Writes the file atomically, so that a crash leaves it either complete or absent. */
    void write(PayloadReference reference, byte[] bytes) {
        Path file = file(reference);
        Path tempFile = file.resolveSibling("." + reference.key());
        try {
            Files.createDirectories(folder(reference.of()));
            try {
                try (FileChannel out =
                        FileChannel.open(tempFile, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                    for (int offset = 0; offset < bytes.length; ) {
                        offset +=
                                out.write(ByteBuffer.wrap(bytes, offset, Math.min(CHUNK_BYTES, bytes.length - offset)));
                    }
                    out.force(true);
                }
                Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(tempFile);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "can't write the payload file " + file
                            + "; check the free disk space and the permissions of the folder: " + e,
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
            throw readFailure(file, e);
        }
    }

    /** Reads as many bytes as the reference states. Returns empty if the file is missing or shorter. */
    Optional<byte[]> read(PayloadReference reference) {
        Path file = file(reference);
        byte[] bytes = new byte[(int) reference.bytes()];
        try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            for (int offset = 0; offset < bytes.length; ) {
                int bytesRead = in.read(ByteBuffer.wrap(bytes, offset, Math.min(CHUNK_BYTES, bytes.length - offset)));
                if (bytesRead < 0) {
                    return Optional.empty();
                }
                offset += bytesRead;
            }
            return Optional.of(bytes);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw readFailure(file, e);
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
        Path ownMarker = file.resolveSibling(prefix + reader);
        if (!Files.exists(ownMarker)) {
            Files.write(ownMarker, new byte[0]);
        }
        List<Path> markers = listFiles(file.resolveSibling("."), prefix);
        if (markers.size() >= reference.readers()) {
            Files.deleteIfExists(file);
            for (Path marker : markers) {
                Files.deleteIfExists(marker);
            }
        }
    }

    /**
     * Deletes an instance's payload files that are older than the maximum age.
     *
     * @param now the wall-clock time
     */
    void deleteExpired(String instance, Instant now, Duration maxAge) throws IOException {
        List<Path> oldFiles = olderThan(listFiles(folder(instance), ""), now.minus(maxAge));
        // The system clock may have jumped ahead, which would make all files look old. Check again with the "trusted
        // time", a clock reading that ignores a recent jump. Reading it costs disk I/O, so do that only if a file looks
        // old.
        if (!oldFiles.isEmpty()) {
            Instant trustedNow = TrustedTimeFiles.trustedTime(dataFolder, folder(instance), now);
            for (Path file : olderThan(oldFiles, trustedNow.minus(maxAge))) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** A file that a reader has just deleted counts as old, which does no harm. */
    private static List<Path> olderThan(List<Path> files, Instant cutoff) {
        return files.stream()
                .filter(file -> file.toFile().lastModified() < cutoff.toEpochMilli())
                .toList();
    }

    private Path folder(String instance) {
        return dataFolder.resolve(instance).resolve("payload");
    }

    private static List<Path> listFiles(Path folder, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .toList();
        }
    }

    private static UncheckedIOException readFailure(Path file, IOException e) {
        return new UncheckedIOException("can't read the payload file " + file + ": " + e, e);
    }
}

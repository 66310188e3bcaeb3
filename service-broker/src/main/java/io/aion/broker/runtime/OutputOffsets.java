package io.aion.broker.runtime;

import io.aion.spring.AtomicFile;
import io.aion.spring.RandomText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * Maintains byte offsets in an instance's output that stay valid across rotations, which truncate the output file. The
 * file {@code output.begin} stores the ID of the output and the number of bytes truncated so far. During a rotation,
 * the file {@code output.cutting} stores the new values.
 */
record OutputOffsets(Path folder) {

    /**
     * The position of the current file within the whole output.
     *
     * @param outputId a random ID, which changes when the output is deleted
     * @param startOffset the number of bytes before the start of the current file
     */
    record FileOrigin(String outputId, long startOffset) {
        /** Reads the origin, or returns empty if the file is missing or was emptied by a power cut. */
        private static Optional<FileOrigin> read(Path file) throws IOException {
            try {
                String[] parts = Files.readString(file, StandardCharsets.ISO_8859_1)
                        .trim()
                        .split(" ");
                return Optional.of(new FileOrigin(parts[0], Long.parseLong(parts[parts.length - 1])));
            } catch (NoSuchFileException | NumberFormatException e) {
                return Optional.empty();
            }
        }

        /**
         * Writes the origin to a temporary file beside the given file, and returns the temporary file for the caller to
         * rename.
         */
        private Path writeTemp(Path file) throws IOException {
            return Files.writeString(
                    file.resolveSibling(file.getFileName() + ".new"), outputId + " " + startOffset + "\n");
        }
    }

    /** Syncs a file and then renames it. Without the sync, a power cut could keep the rename but lose the content. */
    private static void syncAndRename(Path tempFile, Path file) throws IOException {
        AtomicFile.fsync(tempFile);
        Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private Path originFile() {
        return folder.resolve("output.begin");
    }

    private Path pendingFile() {
        return folder.resolve("output.cutting");
    }

    /** Returns the file in which {@link RunStarts} stores its offsets. */
    Path runStartsFile() {
        return folder.resolve("output.runs");
    }

    /** Returns the number of bytes truncated so far. Unlike {@link #origin}, this never writes. */
    long truncatedBytes() throws IOException {
        return FileOrigin.read(originFile()).map(FileOrigin::startOffset).orElse(0L);
    }

    /** Returns the origin of the current file. If none is saved, creates one with a new output ID. */
    FileOrigin origin() throws IOException {
        Optional<FileOrigin> saved = FileOrigin.read(originFile());
        if (saved.isPresent()) {
            return saved.get();
        }
        FileOrigin newOrigin = new FileOrigin(RandomText.hex(6), 0);
        syncAndRename(newOrigin.writeTemp(originFile()), originFile());
        return newOrigin;
    }

    /** Returns whether a rotation is in progress, during which offsets are unreliable. */
    boolean isRotating() {
        return Files.exists(pendingFile());
    }

    /** Records that the given number of bytes is about to be truncated. */
    void beginTruncation(long bytes) throws IOException {
        FileOrigin current = origin();
        Path tempFile = new FileOrigin(current.outputId(), current.startOffset() + bytes).writeTemp(pendingFile());
        // Don't sync here, because that takes time. The caller has already archived the file, so whatever the instance
        // prints from now until the truncation is lost.
        Files.move(tempFile, pendingFile(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Records that the truncation is complete. */
    void commitTruncation() throws IOException {
        syncAndRename(pendingFile(), originFile());
    }

    /** Starts a new output after the file's content was lost. This also works on a full disk. */
    void reset() throws IOException {
        Files.deleteIfExists(runStartsFile());
        Files.deleteIfExists(originFile());
        Files.deleteIfExists(pendingFile());
    }

    /**
     * Completes or undoes an interrupted rotation. If the output file is now shorter than the bytes that were to be
     * truncated, the truncation has happened.
     */
    void recover(long fileSize) throws IOException {
        if (!isRotating()) {
            return;
        }
        Optional<FileOrigin> pending = FileOrigin.read(pendingFile());
        if (pending.isPresent() && fileSize < pending.get().startOffset() - origin().startOffset()) {
            commitTruncation();
        } else {
            Files.delete(pendingFile());
        }
    }
}

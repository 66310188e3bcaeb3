package io.aion.broker.runtime;

import io.aion.broker.runtime.OutputOffsets.FileOrigin;
import io.aion.broker.runtime.OutputReader.OutputChunk;
import io.aion.services.Masker;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The output files of a local instance. The process keeps {@code output.log} open, so the file is rotated by copying
 * and truncating it; {@code output.log.1} is the newest copy. Output is lost if it is written in the microseconds
 * between the two steps, or faster than it can be copied.
 *
 * @param secrets called on each read, because the next run may have other secrets
 */
record OutputLog(Path folder, Supplier<List<String>> secrets) implements InstanceLog {

    private static final String FILE_NAME = "output.log";
    /** The maximum number of extra bytes to copy if the instance keeps writing during a copy. */
    private static final int MAX_CATCH_UP_BYTES = 1024 * 1024;

    /** Creates the log of a run folder, which masks the given secrets. */
    OutputLog(Path folder, List<String> secrets) {
        this(folder, () -> secrets);
    }

    /** Returns the file that the instance appends to. */
    Path currentFile() {
        return folder.resolve(FILE_NAME);
    }

    /** Returns the record of how many bytes were truncated, which keeps readers' positions valid across rotations. */
    OutputOffsets offsets() {
        return new OutputOffsets(folder);
    }

    private Path rotatedFile(int number) {
        return folder.resolve(FILE_NAME + "." + number);
    }

    /** Returns the temporary file that becomes {@code output.log.1} during a rotation. */
    private Path tempFile() {
        return folder.resolve(FILE_NAME + ".copy");
    }

    /**
     * Rotates the file if it exceeds the given size. If it exceeds the capacity of all rotated files, only its end is
     * kept.
     *
     * @throws IOException if the copy fails; the file is truncated anyway, because free space matters more than the
     *     output
     */
    void rotate(long maxFileBytes, int maxFiles) throws IOException {
        Path current = currentFile();
        if (!Files.exists(current) || Files.size(current) <= maxFileBytes) {
            return;
        }
        OutputOffsets offsets = offsets();
        try (FileChannel file = FileChannel.open(current, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            try {
                if (maxFiles > 0) {
                    archive(file, maxFileBytes * maxFiles, maxFiles);
                }
                // Record the truncation before it happens and commit it afterwards, so that recover() can handle a
                // crash in between.
                offsets.beginTruncation(file.size());
            } catch (IOException e) {
                file.truncate(0);
                Files.deleteIfExists(tempFile());
                offsets.reset();
                throw new IOException(
                        "could not copy the output log for rotation, so the most recent output is lost: "
                                + e.getMessage(),
                        e);
            }
            file.truncate(0);
            offsets.commitTruncation();
        }
    }

    /** Shifts the rotated files by one, and saves about the last {@code maxBytes} of the current file as the newest. */
    private void archive(FileChannel source, long maxBytes, int maxFiles) throws IOException {
        long start = 0;
        if (source.size() > maxBytes) {
            start = nextLineStart(source, source.size() - maxBytes);
            // Delete the older files, since the skipped part would leave a gap between them and the new copy.
            for (Path old : rotatedFiles()) {
                Files.delete(old);
            }
        }
        long copiedUpTo = copyToTempFile(source, start);
        for (int i = maxFiles; i > 1; i--) {
            if (Files.exists(rotatedFile(i - 1))) {
                Files.move(rotatedFile(i - 1), rotatedFile(i), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.move(tempFile(), rotatedFile(1), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        appendNewOutput(source, copiedUpTo);
    }

    /** Returns the first line start at or after the offset. Returns the offset itself if no line break follows soon. */
    private static long nextLineStart(FileChannel file, long offset) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(FileOutputReader.BUFFER_BYTES);
        int bytesRead = file.read(buffer, offset - 1);
        for (int i = 0; i < bytesRead; i++) {
            if (buffer.get(i) == '\n') {
                return offset + i;
            }
        }
        return offset;
    }

    /** Completes or undoes a rotation that a crash interrupted. Call this before any other use. */
    void recover() throws IOException {
        offsets().recover(size());
    }

    @Override
    public FileOutputReader read(String savedPosition) {
        return new FileOutputReader(currentFile(), offsets(), this::rotatedFiles, secrets, savedPosition);
    }

    private List<Path> rotatedFiles() {
        List<Path> copies = new ArrayList<>();
        for (int i = 1; Files.exists(rotatedFile(i)); i++) {
            copies.add(rotatedFile(i));
        }
        return copies;
    }

    /** Copies the file from the given offset, and returns the offset reached. */
    private long copyToTempFile(FileChannel source, long start) throws IOException {
        try (FileChannel target = FileChannel.open(
                tempFile(),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)) {
            return transfer(source, start, target);
        }
    }

    /** Copies the output that was appended during the copy, just before the file is truncated. */
    private void appendNewOutput(FileChannel source, long position) throws IOException {
        try (FileChannel target = FileChannel.open(rotatedFile(1), StandardOpenOption.APPEND)) {
            transfer(source, position, target);
        }
    }

    /** Copies up to the end of the source, and returns the offset reached. */
    private static long transfer(FileChannel source, long start, FileChannel target) throws IOException {
        long position = start;
        // Limit the copy, so that it ends even if the instance writes faster than it is copied.
        long limit = source.size() + MAX_CATCH_UP_BYTES;
        while (position < Math.min(source.size(), limit)) {
            position += source.transferTo(position, Math.min(source.size(), limit) - position, target);
        }
        return position;
    }

    /** Ends the last line, so that what the next run prints does not continue it. */
    void endLine() throws IOException {
        try (FileChannel file = FileChannel.open(currentFile(), StandardOpenOption.READ)) {
            ByteBuffer lastByte = ByteBuffer.allocate(1);
            if (file.size() == 0 || file.read(lastByte, file.size() - 1) < 1 || lastByte.get(0) == '\n') {
                return;
            }
        } catch (NoSuchFileException e) {
            return;
        }
        Files.write(currentFile(), new byte[] {'\n'}, StandardOpenOption.APPEND);
    }

    @Override
    public String lastLines(int maxLines) {
        try (LastLines reader = openUpTo(Long.MAX_VALUE)) {
            return joinAndMask(reader.read(maxLines, secrets.get()));
        } catch (IOException e) {
            throw readFailure(e);
        }
    }

    /**
     * Returns the last lines between two offsets of the current file. A negative offset counts back from the end of the
     * newest rotated file.
     */
    String lastBetween(long from, long to, int maxLines) throws IOException {
        long rotatedSize = Files.exists(rotatedFile(1)) ? Files.size(rotatedFile(1)) : 0;
        try (LastLines reader = new LastLines()) {
            reader.add(rotatedFile(1), Math.max(0, rotatedSize + from), Math.max(0, rotatedSize + to))
                    .add(currentFile(), Math.max(0, from), Math.max(0, to));
            return joinAndMask(reader.read(maxLines, secrets.get()));
        }
    }

    /** Opens the newest rotated file, followed by the current file up to the given size. */
    private LastLines openUpTo(long size) throws IOException {
        return new LastLines().add(rotatedFile(1), 0, Long.MAX_VALUE).add(currentFile(), 0, size);
    }

    private String joinAndMask(List<String> lines) {
        return lines.isEmpty() ? "" : new Masker(secrets.get()).maskMessage(String.join("\n", lines)) + "\n";
    }

    private UncheckedIOException readFailure(IOException e) {
        return new UncheckedIOException("output of " + folder.getFileName() + " can't be read", e);
    }

    /** Returns the size of the current file in bytes. */
    long size() {
        try {
            return Files.size(currentFile());
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public InstanceLog.LogFollower follow(int maxLines) {
        try {
            FileOrigin origin = offsets().origin();
            long size = size();
            try (LastLines reader = openUpTo(size)) {
                List<String> lines = reader.read(maxLines, secrets.get());
                long partialLength = reader.partialLineLength();
                // The follower reads an unterminated line again, together with its continuation.
                if (partialLength > 0 && partialLength < FileOutputReader.BUFFER_BYTES) {
                    lines = lines.subList(0, Math.max(0, lines.size() - 1));
                    size -= partialLength;
                }
                return new FileFollower(
                        joinAndMask(lines), read(origin.outputId() + "-" + (origin.startOffset() + size)));
            }
        } catch (IOException e) {
            throw readFailure(e);
        }
    }

    /** Follows the output, also across rotations. */
    private static final class FileFollower implements InstanceLog.LogFollower {
        private final FileOutputReader reader;
        private String initialText;

        private FileFollower(String initialText, FileOutputReader reader) {
            this.initialText = initialText;
            this.reader = reader;
        }

        @Override
        public boolean copyTo(OutputStream out) throws IOException {
            boolean hasCopied = !initialText.isEmpty();
            out.write(initialText.getBytes(StandardCharsets.UTF_8));
            initialText = "";
            // The first read also accepts an unterminated line that has not grown since the previous call.
            for (Optional<OutputChunk> chunk = reader.next(true); chunk.isPresent(); chunk = reader.next()) {
                out.write(chunk.get().text().getBytes(StandardCharsets.UTF_8));
                hasCopied = true;
            }
            return hasCopied;
        }

        @Override
        public void close() {
            // No file stays open between calls.
        }
    }
}

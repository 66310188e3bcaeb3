package io.aion.broker.runtime;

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
import java.util.function.Supplier;

/**
 * The output files of a local instance. The process keeps {@code output.log} open, so the file is rotated by copying
 * and truncating it; {@code output.log.1} is the newest copy. Output is lost if it is written in the microseconds
 * between the two steps, or faster than it can be copied.
 */
public final class OutputLog implements InstanceLog {

    private static final String NAME = "output.log";
    /** The maximum number of bytes to copy in addition, if the instance keeps writing during a copy. */
    private static final int MAX_CATCH_UP = 1024 * 1024;

    private final Path folder;

    private final Supplier<List<String>> secrets;

    /** Creates the log of a run folder, which masks the given secrets. */
    OutputLog(Path folder, List<String> secrets) {
        this(folder, () -> secrets);
    }

    /**
     * Creates the log of a run folder.
     *
     * @param secrets called on each read, because the next run may have other secrets
     */
    OutputLog(Path folder, Supplier<List<String>> secrets) {
        this.folder = folder;
        this.secrets = secrets;
    }

    /** Returns the file that the instance appends to. */
    Path current() {
        return folder.resolve(NAME);
    }

    /** Returns the record of how many bytes were truncated, which keeps readers' positions valid across rotations. */
    OutputOffsets offsets() {
        return new OutputOffsets(folder);
    }

    private Path rotated(int number) {
        return folder.resolve(NAME + "." + number);
    }

    /** Returns the temporary file that becomes {@code output.log.1} during a rotation. */
    private Path tempFile() {
        return folder.resolve(NAME + ".copy");
    }

    /**
     * Rotates the file if it exceeds the given size. If it exceeds the capacity of all rotated files, only its end is
     * kept.
     *
     * @throws IOException if the copy fails; the file is truncated anyway, because free space matters more than the
     *     output
     */
    void rotate(long size, int files) throws IOException {
        Path current = current();
        if (!Files.exists(current) || Files.size(current) <= size) {
            return;
        }
        OutputOffsets offsets = offsets();
        try (FileChannel from = FileChannel.open(current, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            try {
                if (files > 0) {
                    archive(from, size * files, files);
                }
                // Record the truncation before it happens and commit it afterwards, so that recover() can handle a
                // crash in between.
                offsets.cut(from.size());
            } catch (IOException e) {
                from.truncate(0);
                Files.deleteIfExists(tempFile());
                offsets.reset();
                throw new IOException("it can't be copied, so what was printed last is lost: " + e.getMessage(), e);
            }
            from.truncate(0);
            offsets.commit();
        }
    }

    /** Shifts the rotated files by one, and saves about the last {@code maxBytes} of the current file as the newest. */
    private void archive(FileChannel from, long maxBytes, int files) throws IOException {
        long start = 0;
        if (from.size() > maxBytes) {
            start = nextLineStart(from, from.size() - maxBytes);
            // Delete the older files, since the skipped part would leave a gap between them and the new copy.
            for (Path old : rotatedFiles()) {
                Files.delete(old);
            }
        }
        long copied = copy(from, start);
        for (int i = files; i > 1; i--) {
            if (Files.exists(rotated(i - 1))) {
                Files.move(rotated(i - 1), rotated(i), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.move(tempFile(), rotated(1), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        appendRest(from, copied);
    }

    /** Returns the start of the next line, or the given position if no line break follows soon. */
    private static long nextLineStart(FileChannel file, long offset) throws IOException {
        ByteBuffer next = ByteBuffer.allocate(Follower.BUFFER);
        int read = file.read(next, offset - 1);
        for (int i = 0; i < read; i++) {
            if (next.get(i) == '\n') {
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
    public OutputReader read(String savedPosition) {
        return new FileOutputReader(current(), offsets(), this::rotatedFiles, secrets, savedPosition);
    }

    private List<Path> rotatedFiles() {
        List<Path> copies = new ArrayList<>();
        for (int i = 1; Files.exists(rotated(i)); i++) {
            copies.add(rotated(i));
        }
        return copies;
    }

    /** Copies the file from the given offset, and returns the offset reached. */
    private long copy(FileChannel from, long start) throws IOException {
        try (FileChannel target = FileChannel.open(
                tempFile(),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)) {
            return pump(from, start, target);
        }
    }

    /** Copies the output that was appended during the copy, just before the file is truncated. */
    private void appendRest(FileChannel from, long position) throws IOException {
        try (FileChannel target = FileChannel.open(rotated(1), StandardOpenOption.APPEND)) {
            pump(from, position, target);
        }
    }

    /** Copies up to the end of the source, and returns the offset reached. */
    private static long pump(FileChannel from, long start, FileChannel target) throws IOException {
        long position = start;
        // Limit the copy, so that it ends even if the instance writes faster than it is copied.
        long limit = from.size() + MAX_CATCH_UP;
        while (position < Math.min(from.size(), limit)) {
            position += from.transferTo(position, Math.min(from.size(), limit) - position, target);
        }
        return position;
    }

    /** Ends the last line, so that what the next run prints does not continue it. */
    void endLine() throws IOException {
        try (FileChannel file = FileChannel.open(current(), StandardOpenOption.READ)) {
            ByteBuffer last = ByteBuffer.allocate(1);
            if (file.size() == 0 || file.read(last, file.size() - 1) < 1 || last.get(0) == '\n') {
                return;
            }
        } catch (NoSuchFileException e) {
            return;
        }
        Files.write(current(), new byte[] {'\n'}, StandardOpenOption.APPEND);
    }

    @Override
    public String last(int lines) {
        try (LastLines all = upTo(Long.MAX_VALUE)) {
            return format(all.read(lines, secrets.get()));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * Returns the last lines after the given offset. If the file is shorter than that, it has been rotated and is read
     * from its start.
     */
    String lastSince(long from, int lines) {
        try (LastLines own = new LastLines()) {
            own.add(current(), size() < from ? 0 : from, Long.MAX_VALUE);
            return format(own.read(lines, secrets.get()));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * Returns the last lines between two offsets of the current file. A negative offset counts back from the end of the
     * newest rotated file.
     */
    String between(long from, long to, int lines) throws IOException {
        long copy = Files.exists(rotated(1)) ? Files.size(rotated(1)) : 0;
        try (LastLines all = new LastLines()) {
            all.add(rotated(1), Math.max(0, copy + from), Math.max(0, copy + to))
                    .add(current(), Math.max(0, from), Math.max(0, to));
            return format(all.read(lines, secrets.get()));
        }
    }

    /** Opens the newest rotated file, followed by the current file up to the given size. */
    private LastLines upTo(long size) throws IOException {
        return new LastLines().add(rotated(1), 0, Long.MAX_VALUE).add(current(), 0, size);
    }

    private String format(List<String> lines) {
        return lines.isEmpty() ? "" : InstanceSecrets.mask(String.join("\n", lines) + "\n", secrets.get());
    }

    private UncheckedIOException unreadable(IOException e) {
        return new UncheckedIOException("output of " + folder.getFileName() + " can't be read", e);
    }

    /** Returns the size of the current file in bytes. */
    long size() {
        try {
            return Files.size(current());
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public InstanceLog.Follower follow(int lines) {
        long size = size();
        try (LastLines all = upTo(size)) {
            List<String> last = all.read(lines, secrets.get());
            long unfinished = all.partialLineLength();
            if (unfinished == 0 || unfinished >= Follower.BUFFER) {
                return new Follower(format(last), size);
            }
            // The follower reads the unterminated line again, together with its continuation.
            return new Follower(format(last.subList(0, Math.max(0, last.size() - 1))), Math.max(0, size - unfinished));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Follows the output, also across rotations. */
    private final class Follower implements InstanceLog.Follower {
        private static final int BUFFER = 64 * 1024;

        private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER);
        private String initial;
        private long position;
        /**
         * The offset reached by the last read that ended within a line, or -1. Shows whether that line is still
         * growing.
         */
        private long partialAt = -1;

        private Follower(String initial, long position) {
            this.initial = initial;
            this.position = position;
        }

        @Override
        public boolean copyTo(OutputStream out) throws IOException {
            boolean copied = !initial.isEmpty();
            out.write(initial.getBytes(StandardCharsets.UTF_8));
            initial = "";
            try (FileChannel in = FileChannel.open(current(), StandardOpenOption.READ)) {
                // The file has shrunk, so it was rotated.
                if (in.size() < position) {
                    position = 0;
                }
                int read;
                while ((read = in.read(buffer.clear(), position)) > 0) {
                    int ready = completeLength(read);
                    if (ready == 0) {
                        break;
                    }
                    String text = new String(buffer.array(), 0, ready, StandardCharsets.UTF_8);
                    out.write(InstanceSecrets.mask(text, secrets.get()).getBytes(StandardCharsets.UTF_8));
                    position += ready;
                    copied = true;
                }
                return copied;
            } catch (NoSuchFileException e) {
                return copied;
            }
        }

        @Override
        public void close() {
            // No file stays open between calls.
        }

        /**
         * Returns the length of the complete lines. A partial line counts only if it fills the buffer or has stopped
         * growing.
         */
        private int completeLength(int read) {
            for (int i = read; i > 0; i--) {
                if (buffer.get(i - 1) == '\n') {
                    return i;
                }
            }
            if (read < BUFFER && partialAt != position + read) {
                partialAt = position + read;
                return 0;
            }
            // Avoid cutting through a secret, unless the full buffer leaves no other choice.
            int safe = PartialLines.safeLength(buffer.array(), read, secrets.get());
            return safe == 0 && read == BUFFER ? read : safe;
        }
    }
}

package io.aion.broker.runtime;

import io.aion.broker.runtime.OutputOffsets.FileOrigin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads the output of a process from a saved position, including files that have been rotated since. A position is
 * {@code ID-OFFSET}: the ID of the output, and a byte offset that keeps counting across rotations. {@link FileOrigin}
 * tells at which offset the current file starts.
 */
final class FileOutputReader implements OutputReader {

    private static final int BUFFER = 64 * 1024;

    private final Path current;
    private final OutputOffsets offsets;
    private final Supplier<List<Path>> rotated;
    private final Supplier<List<String>> secrets;
    private String outputId;
    private long position;
    /** The size of the current file when it was last read to the end; -1 forces the next read. */
    private long lastSize = -1;

    /**
     * Creates the reader.
     *
     * @param rotated supplies the rotated files, newest first
     * @param savedPosition the position from {@link OutputChunk#reached}; if it does not fit this output, the current file is
     *     read from its start
     */
    FileOutputReader(
            Path current,
            OutputOffsets offsets,
            Supplier<List<Path>> rotated,
            Supplier<List<String>> secrets,
            String savedPosition) {
        this.current = current;
        this.offsets = offsets;
        this.rotated = rotated;
        this.secrets = secrets;
        int end = savedPosition.indexOf('-');
        this.outputId = end < 0 ? "" : savedPosition.substring(0, end);
        this.position = end < 0 ? 0 : parseOffset(savedPosition.substring(end + 1));
    }

    private static long parseOffset(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** One file of the output, with the offset at which it starts in the whole output. */
    private record Part(Path file, long from, long size) {}

    @Override
    public Optional<OutputChunk> next() throws IOException {
        long size = size(current);
        if (size == lastSize || !Files.exists(current) || offsets.isRotating()) {
            return Optional.empty();
        }
        FileOrigin origin = offsets.origin();
        List<Part> parts = parts(origin, size);
        // A position in another output, or beyond the end, restarts at the beginning of the current file.
        if (!origin.output().equals(outputId) || position > origin.cut() + size) {
            outputId = origin.output();
            position = origin.cut();
        }
        // Skip output whose rotated file has already been deleted.
        position = Math.max(position, parts.getFirst().from());
        byte[] bytes = read(parts);
        if (offsets.isRotating() || !offsets.origin().equals(origin)) {
            // A rotation happened during the read, so the data may be inconsistent.
            return Optional.empty();
        }
        int complete = completeLength(bytes);
        if (complete == 0) {
            lastSize = size;
            return Optional.empty();
        }
        position += complete;
        // Avoids reading the end of the file again in the next call.
        lastSize = position == origin.cut() + size ? size : -1;
        String text = new String(bytes, 0, complete, StandardCharsets.UTF_8);
        return Optional.of(new OutputChunk(outputId + "-" + position, 0, InstanceSecrets.mask(text, secrets.get())));
    }

    private static long size(Path file) throws IOException {
        try {
            return Files.size(file);
        } catch (NoSuchFileException e) {
            return 0;
        }
    }

    /** Returns the files to read with their offsets in the whole output, oldest first. */
    private List<Part> parts(FileOrigin origin, long size) throws IOException {
        List<Part> parts = new ArrayList<>(List.of(new Part(current, origin.cut(), size)));
        if (position < origin.cut() && origin.output().equals(outputId)) {
            for (Path file : rotated.get()) {
                long length = size(file);
                parts.addFirst(new Part(file, parts.getFirst().from() - length, length));
            }
        }
        return parts;
    }

    private byte[] read(List<Part> parts) throws IOException {
        Part last = parts.getLast();
        ByteBuffer buffer = ByteBuffer.allocate(Math.clamp(last.from() + last.size() - position, 0, BUFFER));
        for (Part part : parts) {
            long offset = position + buffer.position() - part.from();
            if (offset < 0 || offset >= part.size() || !buffer.hasRemaining()) {
                continue;
            }
            try (FileChannel in = FileChannel.open(part.file(), StandardOpenOption.READ)) {
                for (int read = 0; read >= 0 && buffer.hasRemaining() && offset < part.size(); offset += read) {
                    read = in.read(buffer, offset);
                }
            }
        }
        byte[] bytes = new byte[buffer.position()];
        buffer.flip().get(bytes);
        return bytes;
    }

    /**
     * Returns the length of the complete lines in bytes. A line longer than the buffer is split at a point that cuts no
     * secret in half, if there is one.
     */
    private int completeLength(byte[] bytes) {
        for (int i = bytes.length; i > 0; i--) {
            if (bytes[i - 1] == '\n') {
                return i;
            }
        }
        if (bytes.length < BUFFER) {
            return 0;
        }
        int safe = PartialLines.safeLength(bytes, bytes.length, secrets.get());
        return safe == 0 ? bytes.length : safe;
    }

    @Override
    public boolean ended() {
        return false;
    }

    @Override
    public void close() {
        // No file stays open between calls.
    }
}

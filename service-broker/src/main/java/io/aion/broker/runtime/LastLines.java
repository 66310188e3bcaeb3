package io.aion.broker.runtime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Reads the last lines of a sequence of files. It scans backwards, so that one huge line does not hide the others. */
final class LastLines implements AutoCloseable {

    /** The maximum size of the result in bytes. */
    private static final int MAX_BYTES = 1024 * 1024;
    /** The number of bytes shown of a line that does not fit. */
    private static final int TRUNCATED_BYTES = 64 * 1024;

    private static final int BLOCK = 64 * 1024;

    private record Part(FileChannel channel, long from, long length) {}

    private final List<Part> parts = new ArrayList<>();
    private long length;

    /** Appends a byte range of a file. A missing file is ignored. */
    LastLines add(Path file, long from, long to) throws IOException {
        FileChannel channel;
        try {
            channel = FileChannel.open(file, StandardOpenOption.READ);
        } catch (NoSuchFileException e) {
            return this;
        }
        long end = Math.min(channel.size(), to);
        Part part = new Part(channel, Math.min(from, end), Math.max(0, end - from));
        parts.add(part);
        length += part.length();
        return this;
    }

    /**
     * Returns the last lines without terminators, oldest first. A long line that does not fit is marked as truncated.
     *
     * @param secrets the values that truncation must not cut in half
     */
    List<String> read(int lines, List<String> secrets) throws IOException {
        List<String> found = new ArrayList<>();
        // A final line break does not start another line.
        long end = length > 0 && bytes(length - 1, 1)[0] == '\n' ? length - 1 : length;
        int remaining = MAX_BYTES;
        while (length > 0 && end >= 0 && found.size() < lines) {
            long start = lineStart(end);
            long size = end - start;
            if (size <= remaining) {
                found.add(new String(bytes(start, (int) size), StandardCharsets.UTF_8));
            } else if (size > TRUNCATED_BYTES && remaining > 0) {
                byte[] bytes = bytes(start, Math.min(TRUNCATED_BYTES, remaining));
                int shown = PartialLines.safeLength(bytes, bytes.length, secrets);
                found.add(new String(bytes, 0, shown, StandardCharsets.UTF_8) + "… (cut: this line has " + size
                        + " bytes)");
                size = bytes.length;
            } else {
                break;
            }
            remaining -= (int) size + 1;
            end = start - 1;
        }
        Collections.reverse(found);
        return found;
    }

    /** Returns the number of bytes after the last line break. */
    long partialLineLength() throws IOException {
        return length - lineStart(length);
    }

    /** Returns the start offset of the line that ends at the given offset. */
    private long lineStart(long end) throws IOException {
        long block = end;
        while (block > 0) {
            long from = Math.max(0, block - BLOCK);
            byte[] bytes = bytes(from, (int) (block - from));
            for (int i = bytes.length; i > 0; i--) {
                if (bytes[i - 1] == '\n') {
                    return from + i;
                }
            }
            block = from;
        }
        return 0;
    }

    /**
     * Reads a range across the files. Bytes lost to a concurrent rotation read as NUL, which terminals do not display.
     */
    private byte[] bytes(long position, int count) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(count);
        long partStart = 0;
        for (Part part : parts) {
            long offset = position + buffer.position() - partStart;
            if (buffer.hasRemaining() && offset >= 0 && offset < part.length()) {
                int wanted = (int) Math.min(buffer.remaining(), part.length() - offset);
                buffer.limit(buffer.position() + wanted);
                while (buffer.hasRemaining() && part.channel().read(buffer, part.from() + offset) > 0) {
                    offset = position + buffer.position() - partStart;
                }
                // Skip any bytes that could not be read.
                buffer.position(buffer.limit()).limit(count);
            }
            partStart += part.length();
        }
        return buffer.array();
    }

    @Override
    public void close() throws IOException {
        for (Part part : parts) {
            part.channel().close();
        }
    }
}

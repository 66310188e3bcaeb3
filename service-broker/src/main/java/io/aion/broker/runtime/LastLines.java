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

    /** The maximum number of bytes in the result, not counting the marks on truncated lines. */
    private static final int MAX_BYTES = 1024 * 1024;
    /** The maximum number of bytes shown of a line that does not fit. */
    private static final int TRUNCATED_BYTES = 64 * 1024;

    private static final int BLOCK_BYTES = 64 * 1024;

    private record FileRange(FileChannel channel, long start, long length) {}

    private final List<FileRange> ranges = new ArrayList<>();
    private long totalLength;

    /** Appends a byte range of a file. A missing file is ignored. */
    LastLines add(Path file, long from, long to) throws IOException {
        FileChannel channel;
        try {
            channel = FileChannel.open(file, StandardOpenOption.READ);
        } catch (NoSuchFileException e) {
            return this;
        }
        long end = Math.min(channel.size(), to);
        FileRange range = new FileRange(channel, Math.min(from, end), Math.max(0, end - from));
        ranges.add(range);
        totalLength += range.length();
        return this;
    }

    /**
     * Returns the last lines without terminators, oldest first. A long line that does not fit is marked as truncated.
     *
     * @param secrets the values that truncation must not cut in half
     */
    List<String> read(int maxLines, List<String> secrets) throws IOException {
        List<String> lines = new ArrayList<>();
        // A final line break does not start another line.
        long end = totalLength > 0 && readBytes(totalLength - 1, 1)[0] == '\n' ? totalLength - 1 : totalLength;
        int remainingBytes = MAX_BYTES;
        while (totalLength > 0 && end >= 0 && lines.size() < maxLines) {
            long start = lineStart(end);
            long size = end - start;
            if (size <= remainingBytes) {
                lines.add(new String(readBytes(start, (int) size), StandardCharsets.UTF_8));
            } else if (size > TRUNCATED_BYTES && remainingBytes > 0) {
                byte[] bytes = readBytes(start, Math.min(TRUNCATED_BYTES, remainingBytes));
                int prefixLength = PartialLines.safeLength(bytes, bytes.length, secrets);
                lines.add(new String(bytes, 0, prefixLength, StandardCharsets.UTF_8) + "… (cut: this line has " + size
                        + " bytes)");
                size = bytes.length;
            } else {
                break;
            }
            remainingBytes -= (int) size + 1;
            end = start - 1;
        }
        Collections.reverse(lines);
        return lines;
    }

    /** Returns the number of bytes after the last line break. */
    long partialLineLength() throws IOException {
        return totalLength - lineStart(totalLength);
    }

    /** Returns the start offset of the line that ends at the given offset. */
    private long lineStart(long end) throws IOException {
        long blockEnd = end;
        while (blockEnd > 0) {
            long blockStart = Math.max(0, blockEnd - BLOCK_BYTES);
            byte[] bytes = readBytes(blockStart, (int) (blockEnd - blockStart));
            for (int i = bytes.length; i > 0; i--) {
                if (bytes[i - 1] == '\n') {
                    return blockStart + i;
                }
            }
            blockEnd = blockStart;
        }
        return 0;
    }

    /**
     * Reads a range across the files. Bytes lost to a concurrent rotation read as NUL, which terminals do not display.
     */
    private byte[] readBytes(long position, int count) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(count);
        long rangeStart = 0;
        for (FileRange range : ranges) {
            long offset = position + buffer.position() - rangeStart;
            if (buffer.hasRemaining() && offset >= 0 && offset < range.length()) {
                int bytesToRead = (int) Math.min(buffer.remaining(), range.length() - offset);
                buffer.limit(buffer.position() + bytesToRead);
                while (buffer.hasRemaining() && range.channel().read(buffer, range.start() + offset) > 0) {
                    offset = position + buffer.position() - rangeStart;
                }
                // Skip any bytes that could not be read.
                buffer.position(buffer.limit()).limit(count);
            }
            rangeStart += range.length();
        }
        return buffer.array();
    }

    @Override
    public void close() throws IOException {
        for (FileRange range : ranges) {
            range.channel().close();
        }
    }
}

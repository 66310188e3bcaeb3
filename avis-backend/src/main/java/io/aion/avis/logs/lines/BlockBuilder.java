package io.aion.avis.logs.lines;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.Deflater;

/**
 * Builds a {@link Block} from the lines of one service, with delta-encoded sequence numbers and timestamps. Each write
 * compresses the whole block again, because lines that are compressed together need far less space.
 */
public final class BlockBuilder {

    /** The uncompressed size of a full block. It takes 1 ms to compress, and 10 to 20 KiB in the store. */
    public static final int FULL_BLOCK_BYTES = 128 << 10;

    /**
     * The estimated overhead of a block, in bytes: its two MongoDB documents (metadata and lines), their indexes, and
     * its entry in memory.
     */
    private static final int OVERHEAD_BYTES = 1_000;

    private final String service;
    private final long id;
    private final Map<String, String> readPositions;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 10);
    private long lastSequence;
    private int lineCount;
    private long lastTimestamp;
    private long minTimestamp = Long.MAX_VALUE;
    private long maxTimestamp = Long.MIN_VALUE;
    private LineLevel maxLevel = LineLevel.NONE;
    private boolean closed;

    /**
     * Creates an empty block.
     *
     * @param id the sequence number of the first line
     * @param readPositions how far each instance's output has been read, from the service's previous block. Reading resumes
     *     there after a restart
     */
    public BlockBuilder(String service, long id, Map<String, String> readPositions) {
        this.service = service;
        this.id = id;
        this.lastSequence = id;
        this.readPositions = new HashMap<>(readPositions);
    }

    /** Adds a line. Its sequence number must be greater than the previous one. */
    public StoredLine add(long sequence, LogLine line) {
        byte[] text = line.text().getBytes(StandardCharsets.UTF_8);
        writeVarint(sequence - lastSequence);
        writeVarint(zigzag(line.timestamp() - lastTimestamp));
        writeVarint(line.instanceNumber());
        // One byte holds the level in its low bits, and the stream above them.
        bytes.write(line.level().ordinal() | line.stream().ordinal() << BlockDecoder.LEVEL_BITS);
        writeVarint(text.length);
        bytes.write(text, 0, text.length);
        lastSequence = sequence;
        lastTimestamp = line.timestamp();
        minTimestamp = Math.min(minTimestamp, lastTimestamp);
        maxTimestamp = Math.max(maxTimestamp, lastTimestamp);
        maxLevel = maxLevel.compareTo(line.level()) < 0 ? line.level() : maxLevel;
        lineCount++;
        return new StoredLine(sequence, id, line);
    }

    /** Sets the position up to which this block covers an instance's output. */
    public void setReadPosition(String instance, String position) {
        readPositions.put(instance, position);
    }

    /** Returns the read position of each instance. */
    public Map<String, String> readPositions() {
        return Map.copyOf(readPositions);
    }

    /** Returns the sequence number of the first line. */
    public long id() {
        return id;
    }

    /** Marks the block as full, regardless of its size. */
    public void close() {
        closed = true;
    }

    /** Returns whether the next line needs a new block. */
    public boolean isFull() {
        return closed || bytes.size() >= FULL_BLOCK_BYTES;
    }

    /** Returns the uncompressed size in bytes. */
    public int size() {
        return bytes.size();
    }

    /** Returns the compressed lines. */
    public byte[] compress() {
        // The argument true omits the zlib header and checksum.
        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED, true)) {
            deflater.setInput(bytes.toByteArray());
            deflater.finish();
            ByteArrayOutputStream out = new ByteArrayOutputStream(bytes.size() / 4 + 64);
            byte[] buffer = new byte[8 << 10];
            while (!deflater.finished()) {
                out.write(buffer, 0, deflater.deflate(buffer));
            }
            return out.toByteArray();
        }
    }

    /** Returns the block's metadata, given the arrival time of its last line and its compressed size. */
    public Block build(long arrivedAt, int compressedSize) {
        return new Block(
                id,
                lastSequence,
                service,
                lineCount,
                compressedSize + OVERHEAD_BYTES,
                arrivedAt,
                minTimestamp,
                maxTimestamp,
                maxLevel,
                readPositions);
    }

    /** Maps 0, -1, 1, -2 to 0, 1, 2, 3, so that a small negative difference also takes few bytes. */
    private static long zigzag(long value) {
        return value << 1 ^ value >> 63;
    }

    /** Writes seven bits per byte, lowest first. A byte's top bit says that another byte follows. */
    private void writeVarint(long value) {
        long remaining = value;
        while ((remaining & ~0x7FL) != 0) {
            bytes.write((int) (remaining & 0x7F | 0x80));
            remaining >>>= 7;
        }
        bytes.write((int) remaining);
    }
}

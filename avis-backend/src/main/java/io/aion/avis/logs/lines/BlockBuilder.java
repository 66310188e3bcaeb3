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
    public static final int FULL_BYTES = 128 << 10;

    /** The estimated bytes per block for its two documents, their indexes, and its entry in memory. */
    private static final int OVERHEAD = 1_000;

    private final String service;
    private final long id;
    private final Map<String, String> positions;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 10);
    private long last;
    private int lines;
    private long lastTime;
    private long from = Long.MAX_VALUE;
    private long to = Long.MIN_VALUE;
    private Level worst = Level.NONE;
    private boolean closed;

    /**
     * Creates an empty block.
     *
     * @param id the sequence number of the first line
     * @param positions how far each instance's output has been read, from the service's previous block. Reading resumes
     *     there after a restart
     */
    public BlockBuilder(String service, long id, Map<String, String> positions) {
        this.service = service;
        this.id = id;
        this.last = id;
        this.positions = new HashMap<>(positions);
    }

    /** Adds a line. Its sequence number must be greater than the previous one. */
    public StoredLine add(long sequence, LogLine line) {
        byte[] text = line.text().getBytes(StandardCharsets.UTF_8);
        writeVarint(sequence - last);
        writeVarint(zigzag(line.at() - lastTime));
        writeVarint(line.number());
        // One byte holds the level in its low bits, and the stream above them.
        bytes.write(line.level().ordinal() | line.output().ordinal() << LineReader.LEVEL_BITS);
        writeVarint(text.length);
        bytes.write(text, 0, text.length);
        last = sequence;
        lastTime = line.at();
        from = Math.min(from, lastTime);
        to = Math.max(to, lastTime);
        worst = worst.compareTo(line.level()) < 0 ? line.level() : worst;
        lines++;
        return new StoredLine(sequence, id, line);
    }

    /** Sets the position up to which this block covers an instance's output. */
    public void reached(String instance, String position) {
        positions.put(instance, position);
    }

    /** Returns the read position of each instance. */
    public Map<String, String> reached() {
        return Map.copyOf(positions);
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
        return closed || bytes.size() >= FULL_BYTES;
    }

    /** Returns the uncompressed size in bytes. */
    public int size() {
        return bytes.size();
    }

    /** Returns the compressed lines. */
    public byte[] compress() {
        // The argument true omits the zlib header and checksum.
        Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
        try {
            deflater.setInput(bytes.toByteArray());
            deflater.finish();
            ByteArrayOutputStream out = new ByteArrayOutputStream(bytes.size() / 4 + 64);
            byte[] buffer = new byte[8 << 10];
            while (!deflater.finished()) {
                out.write(buffer, 0, deflater.deflate(buffer));
            }
            return out.toByteArray();
        } finally {
            deflater.end();
        }
    }

    /** Returns the block's metadata, given the arrival time of its last line and its compressed size. */
    public Block block(long arrived, int compressedSize) {
        return new Block(id, last, service, lines, compressedSize + OVERHEAD, arrived, from, to, worst, positions);
    }

    /** Maps 0, -1, 1, -2 to 0, 1, 2, 3, so that a small negative difference also takes few bytes. */
    private static long zigzag(long value) {
        return value << 1 ^ value >> 63;
    }

    /** Writes seven bits per byte, lowest first. A byte's top bit says that another byte follows. */
    private void writeVarint(long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            bytes.write((int) (rest & 0x7F | 0x80));
            rest >>>= 7;
        }
        bytes.write((int) rest);
    }
}

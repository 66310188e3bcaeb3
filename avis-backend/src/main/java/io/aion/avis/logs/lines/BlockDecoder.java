package io.aion.avis.logs.lines;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/** Decodes the lines that {@link BlockBuilder} has encoded. */
public final class BlockDecoder {

    /** The low bits of a line's flags hold its level, and the higher bits its output stream. */
    static final int LEVEL_BITS = 4;

    private final byte[] bytes;
    private int position;

    private BlockDecoder(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Passes a block's lines to the consumer, oldest first.
     *
     * @param compressed the compressed lines. After a crash, they may outnumber the block's line count. The extra lines
     *     are ignored, because they were never acknowledged to their sender
     * @throws IllegalStateException if the data is corrupt
     */
    public static void read(Block block, byte[] compressed, Consumer<StoredLine> out) {
        // The argument true selects raw deflate data, without a zlib header.
        try (Inflater inflater = new Inflater(true);
                InputStream in = new InflaterInputStream(new ByteArrayInputStream(compressed), inflater, 8 << 10)) {
            new BlockDecoder(in.readAllBytes()).decodeLines(block, out);
        } catch (IOException | IndexOutOfBoundsException e) {
            throw new IllegalStateException(
                    "could not read the stored log block " + block.id() + " of " + block.service(), e);
        }
    }

    private void decodeLines(Block block, Consumer<StoredLine> out) {
        long sequence = block.id();
        long timestamp = 0;
        for (int i = 0; i < block.lineCount(); i++) {
            sequence += readVarint();
            long delta = readVarint();
            // Undo the zigzag encoding, in which 0, 1, 2, 3 stand for 0, -1, 1, -2.
            timestamp += delta >>> 1 ^ -(delta & 1);
            int instanceNumber = (int) readVarint();
            int flags = bytes[position++];
            int length = (int) readVarint();
            String text = new String(bytes, position, length, StandardCharsets.UTF_8);
            position += length;
            LogLine line = new LogLine(
                    block.service(),
                    instanceNumber,
                    StandardStream.fromOrdinal(flags >> LEVEL_BITS),
                    LineLevel.fromOrdinal(flags & (1 << LEVEL_BITS) - 1),
                    timestamp,
                    text);
            out.accept(new StoredLine(sequence, block.id(), line));
        }
    }

    /** Reads seven bits per byte, lowest first. A byte's top bit says that another byte follows. */
    private long readVarint() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[position++];
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}

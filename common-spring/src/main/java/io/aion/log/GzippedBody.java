package io.aion.log;

import io.aion.topology.Names;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses two kinds of message in the kanban log with gzip: batches of kanban, and receipts. A receipt lists kanban
 * that were handled without an output. Compression saves two thirds of their disk space. Readers of the log receive
 * them decompressed.
 */
public final class GzippedBody {

    /** The suffix of a compressed message's content type. */
    public static final String CONTENT_TYPE_SUFFIX = "+gzip";

    /**
     * The size range for compression, in bytes. A smaller body gains too little, and readers do not decompress a larger
     * one.
     */
    private static final int MIN_BYTES = 1 << 10;

    private static final int MAX_BYTES = 1 << 20;

    private GzippedBody() {}

    /** Returns whether the body's size is suitable for compression. */
    public static boolean isCompressible(byte[] body) {
        return body.length >= MIN_BYTES && body.length <= MAX_BYTES;
    }

    /** Compresses a body for which {@link #isCompressible} is true. */
    public static byte[] compress(byte[] body) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream(body.length / 3);
        try (OutputStream out = new FastGzip(compressed)) {
            out.write(body);
        } catch (IOException e) {
            throw new UncheckedIOException("in memory nothing fails", e);
        }
        return compressed.toByteArray();
    }

    /** Decompresses an entry. Returns it unchanged if it is uncompressed, corrupt or too large. */
    static LogEntry decompress(LogEntry entry) {
        String type = entry.properties().getContentType();
        if (type == null
                || !type.endsWith(CONTENT_TYPE_SUFFIX)
                || !(Names.isBatchKey(entry.routingKey()) || Names.isReceiptKey(entry.routingKey()))) {
            return entry;
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(entry.body()))) {
            byte[] body = in.readNBytes(MAX_BYTES);
            // A further byte means that the content exceeds the limit.
            return in.read() >= 0 ? entry : entry.withBody(body);
        } catch (IOException e) {
            return entry;
        }
    }

    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}

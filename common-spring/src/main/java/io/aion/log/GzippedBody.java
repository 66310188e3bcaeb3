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

/** A batch or receipt in gzip, which spares the disk two thirds of it. Followers of the log get it unpacked. */
public final class GzippedBody {

    /** Ends the content type of such a message. */
    public static final String SUFFIX = "+gzip";

    /** In bytes. A smaller body gains too little, and a reader unpacks no larger one. */
    private static final int SMALLEST = 1 << 10;

    private static final int LARGEST = 1 << 20;

    private GzippedBody() {}

    /** Whether this body may be packed. */
    public static boolean suits(byte[] body) {
        return body.length >= SMALLEST && body.length <= LARGEST;
    }

    /** Packs a body that {@link #suits}. */
    public static byte[] pack(byte[] body) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream(body.length / 3);
        try (OutputStream out = new FastGzip(packed)) {
            out.write(body);
        } catch (IOException e) {
            throw new UncheckedIOException("in memory nothing fails", e);
        }
        return packed.toByteArray();
    }

    /** The entry with its plain body. One that is not packed, or is damaged or too large, stays as it is. */
    static LogEntry unpack(LogEntry entry) {
        String type = entry.properties().getContentType();
        if (type == null
                || !type.endsWith(SUFFIX)
                || !(Names.isBatch(entry.routingKey()) || Names.isReceipt(entry.routingKey()))) {
            return entry;
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(entry.body()))) {
            byte[] body = in.readNBytes(LARGEST);
            return in.read() >= 0
                    ? entry
                    : new LogEntry(
                            entry.offset(),
                            entry.tag(),
                            entry.properties(),
                            entry.exchange(),
                            entry.routingKey(),
                            body);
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

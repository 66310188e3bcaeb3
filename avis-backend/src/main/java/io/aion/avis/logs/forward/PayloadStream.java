package io.aion.avis.logs.forward;

import java.io.IOException;
import java.io.InputStream;
import org.msgpack.core.MessageUnpacker;

/** Streams the bytes of one MessagePack value, which may not fit in memory. */
final class PayloadStream extends InputStream {

    private static final int BUFFER_BYTES = 8 << 10;

    private final MessageUnpacker in;
    private int remaining;

    PayloadStream(MessageUnpacker in, int length) {
        this.in = in;
        this.remaining = length;
    }

    @Override
    public int read() throws IOException {
        byte[] singleByte = new byte[1];
        return read(singleByte, 0, 1) < 0 ? -1 : singleByte[0] & 0xFF;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (remaining == 0) {
            return length == 0 ? 0 : -1;
        }
        int count = Math.min(remaining, length);
        in.readPayload(bytes, offset, count);
        remaining -= count;
        return count;
    }

    @Override
    public int available() {
        return remaining;
    }

    /** Skips the remaining bytes, so that the next value can be read. */
    void skipRemaining() throws IOException {
        byte[] buffer = new byte[Math.min(remaining, BUFFER_BYTES)];
        while (remaining > 0) {
            read(buffer, 0, buffer.length);
        }
    }
}

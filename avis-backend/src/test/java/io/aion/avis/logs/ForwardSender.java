package io.aion.avis.logs;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePacker;
import org.msgpack.core.MessageUnpacker;
import org.msgpack.value.Value;

/** A minimal client for Fluentd's forward protocol. */
final class ForwardSender implements AutoCloseable {

    private final Socket socket;
    private final MessagePacker out;
    private final MessageUnpacker in;

    /** Writes MessagePack values. */
    interface Writing {
        void to(MessagePacker packer) throws IOException;
    }

    ForwardSender(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(20_000);
        out = MessagePack.newDefaultPacker(socket.getOutputStream());
        in = MessagePack.newDefaultUnpacker(socket.getInputStream());
    }

    static byte[] bytes(Writing writing) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (MessagePacker packer = MessagePack.newDefaultPacker(bytes)) {
            writing.to(packer);
        }
        return bytes.toByteArray();
    }

    ForwardSender send(Writing writing) throws IOException {
        writing.to(out);
        out.flush();
        return this;
    }

    /** Reads the server's next response. */
    Value answer() throws IOException {
        return in.unpackValue();
    }

    /** Waits for the next acknowledgement and returns its chunk id. */
    String acknowledged() throws IOException {
        return answer().asMapValue().map().values().iterator().next().toString();
    }

    boolean ended() throws IOException {
        return !in.hasNext();
    }

    /** Writes an entry: its time in seconds and nanoseconds, and then its record. */
    static void entry(MessagePacker packer, long seconds, int nanos, String... record) throws IOException {
        packer.packArrayHeader(2);
        eventTime(packer, seconds, nanos);
        record(packer, record);
    }

    static void eventTime(MessagePacker packer, long seconds, int nanos) throws IOException {
        packer.packExtensionTypeHeader((byte) 0, 8)
                .writePayload(ByteBuffer.allocate(8)
                        .putInt((int) seconds)
                        .putInt(nanos)
                        .array());
    }

    static void record(MessagePacker packer, String... fields) throws IOException {
        packer.packMapHeader(fields.length / 2);
        for (String field : fields) {
            packer.packString(field);
        }
    }

    static void chunk(MessagePacker packer, String id) throws IOException {
        packer.packMapHeader(1).packString("chunk").packString(id);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

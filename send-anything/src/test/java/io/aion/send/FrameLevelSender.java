package io.aion.send;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.send.protocol.ChunkFrame;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.FrameSocket;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Acts as a sending device whose frames the test writes one by one. */
final class FrameLevelSender implements AutoCloseable {
    /** The test stops waiting for an answer after this many heartbeats. */
    private static final int MAX_HEARTBEATS = 20;

    private final FrameSocket socket;
    private final ChunkFrame chunk = new ChunkFrame();
    long transfer;
    long number;
    private ByteBuffer out = chunk.begin();

    FrameLevelSender(int port) throws IOException {
        this(port, "by hand");
    }

    FrameLevelSender(int port, String name) throws IOException {
        socket = new FrameSocket(new Socket("127.0.0.1", port), DeviceParts.SILENCE);
        socket.send(new Frame.Hello(1, name, "edge-2", 2));
        assertThat(socket.receive()).isEqualTo(new Frame.Welcome(2, 0));
        socket.startHeartbeats();
    }

    FrameLevelSender offer(String kanban, long bytes) throws IOException {
        transfer++;
        number = 0;
        out = chunk.begin();
        socket.send(new Frame.Offer(transfer, "q", "recorder", 1, false, "default", kanban, 1, bytes, true, "f", 1));
        return this;
    }

    FrameLevelSender segment(char kind, String name, long size, long offset, String data) {
        byte[] path = name.getBytes(StandardCharsets.UTF_8);
        byte[] content = data.getBytes(StandardCharsets.US_ASCII);
        out.put((byte) kind).putInt(path.length).put(path).putLong(size).putLong(offset);
        out.putInt(content.length).put(content);
        return this;
    }

    FrameLevelSender send() throws IOException {
        chunk.seal(transfer, number++);
        socket.send(chunk, all -> all);
        out = chunk.begin();
        return this;
    }

    /** Sends the chunk with one bit flipped after its checksum was computed. */
    FrameLevelSender sendDamaged() throws IOException {
        chunk.seal(transfer, number++);
        ByteBuffer segments = chunk.segments();
        int last = segments.limit() - 1;
        segments.put(last, (byte) (segments.get(last) ^ 1));
        socket.send(chunk, all -> all);
        out = chunk.begin();
        return this;
    }

    /** Ends the transfer and returns the receiver's answer. */
    Frame end(long chunks) throws IOException {
        socket.send(new Frame.Sent(transfer, chunks));
        return answer();
    }

    void giveUp() throws IOException {
        socket.send(new Frame.Withdrawn(transfer, "given up"));
    }

    /** Sends a kanban without files to the first instance. */
    void kanban(String service, long sequence, int bytes) throws IOException {
        Map<String, @Nullable Object> properties = Map.of("contentType", "text/plain", "messageId", "k" + sequence);
        socket.send(new Frame.KanbanMessage(
                sequence, service, service, 1, false, "default", properties, new byte[bytes], false, ""));
    }

    /** Returns the next frame that is not a heartbeat. */
    Frame answer() throws IOException {
        Frame answer = socket.receive();
        for (int heartbeats = 0; answer instanceof Frame.Heartbeat && heartbeats < MAX_HEARTBEATS; heartbeats++) {
            answer = socket.receive();
        }
        return answer;
    }

    String refusal(long chunks) throws IOException {
        return end(chunks) instanceof Frame.Refused refused ? refused.reason() : "not refused";
    }

    @Override
    public void close() {
        socket.close();
    }
}

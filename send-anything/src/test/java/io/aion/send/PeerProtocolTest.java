package io.aion.send;

import static io.aion.send.DevicePair.arrivals;
import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.protocol.Frame;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the device protocol against peers that run an older AION or send invalid files.
 *
 * <p>FrameLevelSender writes the frames of a file transfer one by one. {@code offer(kanbanId, totalBytes)} starts a
 * transfer, {@code segment('f', path, fileSize, offset, data)} adds file data to a chunk, and {@code send()} sends the
 * chunk. {@code end(chunkCount)} and {@code refusal(chunkCount)} finish the transfer and return the receiver's answer.
 * A kanban is a message. The receiver stores its files for {@code recorder_1}, instance 1 of "recorder".
 */
@OnRabbitMq
class PeerProtocolTest {

    @Test
    void invalidFilesAreRefusedIndividuallyAndNothingIsWrittenElsewhere() throws Exception {
        try (DevicePair devices = new DevicePair(false);
                DeviceReceiver receiver = devices.receive()) {
            soon().until(() -> receiver.port() > 0);
            try (FrameLevelSender peer = new FrameLevelSender(devices.port)) {
                // Paths outside "files/", malformed paths, and paths that are too long.
                for (String name : List.of(
                        "/etc/x",
                        "files/../../x",
                        "files/..",
                        "files//x",
                        "files/",
                        "x",
                        "../x",
                        "progress",
                        "payload/../x",
                        "payload/x",
                        "files/a\0b",
                        "files/" + "n".repeat(256),
                        "files/" + "d/".repeat(10_000) + "x")) {
                    assertThat(peer.offer("name", 1)
                                    .segment('f', name, 1, 0, "x")
                                    .send()
                                    .refusal(1))
                            .as(name)
                            .contains("can't be called");
                }
                // More data than the file's size, and then more than the offer announced.
                assertThat(peer.offer("size", 3)
                                .segment('f', "files/a", 2, 0, "abc")
                                .send()
                                .refusal(1))
                        .contains("more bytes");
                assertThat(peer.offer("announced", 1)
                                .segment('f', "files/a", 3, 0, "abc")
                                .send()
                                .refusal(1))
                        .contains("more bytes");
                assertThat(peer.offer("short", 3)
                                .segment('f', "files/a", 3, 0, "ab")
                                .send()
                                .refusal(1))
                        .contains("ended before its 3 bytes");
                assertThat(peer.offer("gap", 3)
                                .segment('f', "files/a", 3, 2, "c")
                                .send()
                                .refusal(1))
                        .contains("does not start at offset 0");
                assertThat(peer.offer("twice", 2)
                                .segment('f', "files/a", 1, 0, "a")
                                .segment('f', "files/a", 1, 0, "b")
                                .send()
                                .refusal(1))
                        .contains("two files are called files/a");
                // "files/a" can't be both a file and a folder.
                assertThat(peer.offer("refused by the disk", 2)
                                .segment('f', "files/a", 1, 0, "a")
                                .segment('f', "files/a/b", 1, 0, "b")
                                .send()
                                .refusal(1))
                        .contains("the receiving disk does not accept the name files/a/b");
                // Skips chunk 0.
                peer.offer("order", 1).number = 1;
                assertThat(peer.segment('f', "files/a", 1, 0, "a").send().refusal(2))
                        .contains("chunk 1 arrived, but 0 was expected");
                assertThat(peer.offer("count", 1)
                                .segment('f', "files/a", 1, 0, "a")
                                .send()
                                .refusal(5))
                        .contains("1 of 5 chunks");
                // A chunk with a wrong checksum may be retried twice. The third failure is final.
                for (int i = 1; i <= 2; i++) {
                    assertThat(peer.offer("hash", 1)
                                    .segment('f', "files/a", 1, 0, "a")
                                    .sendDamaged()
                                    .end(1))
                            .isEqualTo(new Frame.RetryLater(
                                    peer.transfer, "chunk 0 of the kanban's files was corrupted in transit"));
                }
                assertThat(peer.offer("hash", 1)
                                .segment('f', "files/a", 1, 0, "a")
                                .sendDamaged()
                                .refusal(1))
                        .contains("3 times; check the memory of both devices");
                // The connection still works after all these refusals.
                assertThat(peer.offer("right", 1)
                                .segment('f', "files/a", 1, 0, "a")
                                .send()
                                .end(1))
                        .isEqualTo(new Frame.Stored(peer.transfer, "recorder_1"));
            }
            // Only the valid file remains, with the receiver's record of the transfer's progress.
            try (Stream<Path> all = Files.walk(devices.there)) {
                assertThat(all.filter(Files::isRegularFile)
                                .map(file -> file.getFileName().toString()))
                        .containsExactlyInAnyOrder("a", "progress");
            }
        }
    }

    /** A device may reconnect before the receiver has read everything from its old connection. */
    @Test
    void leftoverFramesOfALostConnectionDoNotAffectTheNextOne() throws Exception {
        try (DevicePair devices = new DevicePair(false);
                DeviceReceiver receiver = devices.receive()) {
            soon().until(() -> receiver.port() > 0);
            try (FrameLevelSender lost = new FrameLevelSender(devices.port);
                    FrameLevelSender next = new FrameLevelSender(devices.port)) {
                for (String kanban : List.of("ends", "given up")) {
                    // The same kanban starts on both connections, with the first of its two files.
                    long transfer = lost.offer(kanban, 2)
                            .segment('f', "files/a", 1, 0, "a")
                            .send()
                            .transfer;
                    // The answer proves that the receiver has read all earlier frames.
                    assertThat(lost.offer("read", 0).end(0)).isInstanceOf(Frame.Stored.class);
                    next.offer(kanban, 2).segment('f', "files/a", 1, 0, "a").send();
                    long second = next.transfer;
                    assertThat(next.offer("read", 0).end(0)).isInstanceOf(Frame.Stored.class);
                    // The old connection withdraws its transfer, or ends it with a wrong chunk count. Setting
                    // "transfer" and "number" selects the transfer ID and the chunk number of the next frame.
                    lost.transfer = transfer;
                    if (kanban.equals("given up")) {
                        lost.giveUp();
                    } else {
                        assertThat(lost.end(7)).isInstanceOf(Frame.RetryLater.class);
                    }
                    lost.transfer = transfer + 1;
                    assertThat(lost.offer("read", 0).end(0)).isInstanceOf(Frame.Stored.class);
                    // The new connection still completes its own transfer.
                    next.transfer = second;
                    next.number = 1;
                    assertThat(next.segment('f', "files/b", 1, 0, "b").send().end(2))
                            .isEqualTo(new Frame.Stored(second, "recorder_1"));
                    next.transfer = second + 1;
                }
            }
            try (Stream<Path> all = Files.walk(devices.there.resolve("Data/recorder_1/received"))) {
                // Two kanban with two files each.
                assertThat(all.filter(Files::isRegularFile)).hasSize(2 * 2);
            }
        }
    }

    /**
     * The first device sends to a microservice that is not running, until the receiver accepts no more of its kanban.
     */
    @Test
    void fullQueueBlocksNoOtherDevice() throws Exception {
        try (DevicePair devices = new DevicePair(false);
                Connection connection = devices.receiver.connect();
                Channel channel = connection.createChannel();
                DeviceReceiver receiver = devices.receive()) {
            // "sensor" gets a working input queue, and that of "recorder" rejects everything.
            channel.exchangeDeclare(Names.beforeExchange("sensor"), "direct", true);
            DevicePair.quorum(channel, Names.beforeQueue("sensor", 1));
            channel.queueBind(Names.beforeQueue("sensor", 1), Names.beforeExchange("sensor"), Names.directKey(1));
            devices.receiver.policy(
                    "full",
                    "^" + Pattern.quote(Names.beforeQueue("recorder", 1)) + "$",
                    Map.of("max-length-bytes", 0, "overflow", "reject-publish"));
            soon().until(() -> receiver.port() > 0);
            AtomicInteger sent = new AtomicInteger();
            AtomicInteger before = new AtomicInteger();
            try (FrameLevelSender first = new FrameLevelSender(devices.port, "first");
                    FrameLevelSender second = new FrameLevelSender(devices.port, "second")) {
                Thread.ofVirtual().start(() -> {
                    try {
                        while (true) {
                            first.kanban("recorder", sent.incrementAndGet(), 1 << 20);
                        }
                    } catch (IOException e) {
                        // The test has ended.
                    }
                });
                // Waits until the first device is blocked, so that its count no longer changes between polls.
                soon().until(() -> sent.get() > 16 && before.getAndSet(sent.get()) == sent.get());
                // Sequence number 5, with 1,000 bytes.
                second.kanban("sensor", 5, 1_000);
                assertThat(second.answer()).isEqualTo(new Frame.Accepted(5));
                assertThat(second.offer("k", 1)
                                .segment('f', "files/a", 1, 0, "a")
                                .send()
                                .end(1))
                        .isInstanceOf(Frame.Stored.class);
            }
        }
    }

    @Test
    void version1DeviceGetsPlainKanbanAndThoseWithFilesMoveToTheDeadLetterQueue() throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        try (DevicePair devices = new DevicePair(false);
                ServerSocket old = new ServerSocket(devices.port, 5, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> serveVersion1(old, received));
            Path file = Files.createDirectories(devices.here.resolve("Data/sensor_1"))
                    .resolve("f");
            Files.writeString(file, "f");
            devices.put(DevicePair.RECORDER, "with", Kanban.empty().withFiles("", List.of(file.toString())));
            devices.fill(DevicePair.RECORDER, 0, 3);
            devices.send();
            assertThat(devices.dead().reason()).contains("cannot receive files; update it");
            soon().until(() -> received.size() == 3);
            soon().until(() -> devices.sender.countMessages(DevicePair.RECORDER) == 0);
            assertThat(devices.fault()).isEmpty();
        }
    }

    /**
     * Acts as a receiver of protocol version 1, which requires a greeting in that version and accepts every kanban. A
     * frame is a length, a type and its fields. H (hello) has the magic number "AION" and the version, and is answered
     * by W (welcome). K (kanban) has a sequence number, and is answered by T (accepted).
     */
    private static void serveVersion1(ServerSocket server, List<String> received) {
        try (Socket accepted = server.accept()) {
            DataInputStream in = new DataInputStream(accepted.getInputStream());
            DataOutputStream out = new DataOutputStream(accepted.getOutputStream());
            while (true) {
                byte[] frame = new byte[in.readInt()];
                in.readFully(frame);
                ByteBuffer fields = ByteBuffer.wrap(frame);
                switch (fields.get()) {
                    case 'H' -> {
                        assertThat(fields.getInt()).isEqualTo(0x41494F4E);
                        assertThat(fields.getInt()).isEqualTo(1);
                        out.writeInt(5);
                        out.writeByte('W');
                        out.writeInt(1);
                    }
                    case 'K' -> {
                        long number = fields.getLong();
                        received.add("kanban " + number);
                        out.writeInt(9);
                        out.writeByte('T');
                        out.writeLong(number);
                    }
                    default -> {}
                }
            }
        } catch (IOException e) {
            // The test has ended.
        }
    }

    @Test
    void kanbanFromAVersion1DeviceAreAccepted() throws Exception {
        List<Delivery> arrived = arrivals();
        try (DevicePair devices = new DevicePair(false);
                DeviceReceiver receiver = devices.receive();
                KanbanReader recorder = devices.record(arrived)) {
            soon().until(() -> receiver.port() > 0);
            try (Socket old = new Socket("127.0.0.1", devices.port)) {
                // Hello: magic number, version, sending and receiving device.
                old.getOutputStream().write(frame(out -> {
                    out.writeByte('H');
                    out.writeInt(0x41494F4E);
                    out.writeInt(1);
                    text(out, "old");
                    text(out, "edge-2");
                }));
                // Kanban: sequence number, queue, microservice, instance, routed-by-key flag, connection key, one
                // string property, and the body.
                old.getOutputStream().write(frame(out -> {
                    out.writeByte('K');
                    out.writeLong(7);
                    text(out, "q");
                    text(out, "recorder");
                    out.writeInt(1);
                    out.writeBoolean(false);
                    text(out, "default");
                    out.writeInt(1);
                    text(out, "contentType");
                    out.writeByte('S');
                    text(out, "application/json");
                    text(
                            out,
                            new String(
                                    KanbanCodec.toJson(Kanban.of(Map.of("i", 1)).withFiles("/theirs", List.of("x"))),
                                    StandardCharsets.UTF_8));
                }));
                DataInputStream in = new DataInputStream(old.getInputStream());
                // A welcome of 5 bytes for version 1, then an acceptance of 9 bytes for kanban 7.
                assertThat(in.readInt()).isEqualTo(5);
                assertThat(in.readByte()).isEqualTo((byte) 'W');
                assertThat(in.readInt()).isEqualTo(1);
                assertThat(in.readInt()).isEqualTo(9);
                assertThat(in.readByte()).isEqualTo((byte) 'T');
                assertThat(in.readLong()).isEqualTo(7);
            }
            soon().until(() -> arrived.size() == 1);
            // Version 1 transfers no files, so the kanban keeps the sender's path.
            assertThat(arrived.getFirst().kanban().dataPath()).isEqualTo("/theirs");
            assertThat(recorder.isReading()).isTrue();
        }
    }

    private interface Fields {
        void write(DataOutputStream out) throws IOException;
    }

    private static byte[] frame(Fields fields) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(0);
            fields.write(out);
        }
        byte[] whole = bytes.toByteArray();
        ByteBuffer.wrap(whole).putInt(whole.length - 4);
        return whole;
    }

    private static void text(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}

package io.aion.send.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import io.aion.testing.Seeds;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the binary encoding of the frames that devices exchange. An encoded frame starts with its 4-byte length. The
 * field values are arbitrary, and some exceed 32 bits on purpose.
 */
class FrameCodecTest {

    private static final Map<String, Object> HEADERS = Map.of(
            "text",
            "für alle",
            "int",
            7,
            "long",
            1L << 40,
            "number",
            new BigDecimal("1.50"),
            "bytes",
            new byte[] {1, 2},
            "date",
            new Date(1_000),
            "yes",
            true,
            "half",
            0.5,
            "list",
            List.of("a", 1, List.of()),
            "table",
            Map.of("inner", Map.of("deep", "er")));

    /**
     * Returns a frame with this message body. Its last two fields, a flag and "c_1", are absent in protocol version 1.
     */
    private static Frame.KanbanMessage message(byte... body) {
        return new Frame.KanbanMessage(
                5,
                "device.b.c.001",
                "c",
                1,
                false,
                "default",
                Map.of("messageId", "k5", "headers", HEADERS),
                body,
                true,
                "c_1");
    }

    private static byte[] encodeWithoutLength(Frame frame) {
        byte[] bytes = FrameCodec.encode(frame);
        assertThat(ByteBuffer.wrap(bytes).getInt()).isEqualTo(bytes.length - 4);
        return Arrays.copyOfRange(bytes, 4, bytes.length);
    }

    @Test
    void everyFrameSurvivesARoundTrip() throws ProtocolViolationException {
        List<Frame> frames = List.of(
                new Frame.Hello(1, "edge-1", "edge-2", 2),
                new Frame.Hello(1, "edge-1", "edge-2", 3, -5),
                new Frame.Welcome(1, 0),
                new Frame.Welcome(3, 1L << 60),
                new Frame.Accepted(1L << 50),
                new Frame.Refused(3, "no microservice"),
                new Frame.Heartbeat(),
                new Frame.Offer(4, "device.b.c.001", "c", 1, false, "default", "k5", -1, 1L << 40, true, "k1", 3),
                new Frame.Resume(4, 1L << 33),
                new Frame.Sent(4, 7),
                new Frame.Withdrawn(4, "gone"),
                new Frame.Stored(4, "c_1"),
                new Frame.RetryLater(4, "full"),
                new Frame.Bye("the end"));
        for (Frame frame : frames) {
            assertThat(FrameCodec.decode(encodeWithoutLength(frame))).isEqualTo(frame);
        }
        assertThat(FrameCodec.decode(encodeWithoutLength(message((byte) 1, (byte) 0))))
                .usingRecursiveComparison()
                .isEqualTo(message((byte) 1, (byte) 0));
    }

    @Test
    void truncatedFrameIsRefusedAtAnyLength() throws ProtocolViolationException {
        byte[] whole = encodeWithoutLength(message((byte) 1));
        // Without the flag (1 byte), and "c_1" with its 4-byte length.
        int version1Length = whole.length - 1 - 4 - "c_1".length();
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            if (length != version1Length) {
                assertThatThrownBy(() -> FrameCodec.decode(part)).isInstanceOf(ProtocolViolationException.class);
            }
        }
        // Protocol version 1 sends the frame without its last fields.
        assertThat(FrameCodec.decode(Arrays.copyOf(whole, version1Length)))
                .isInstanceOfSatisfying(Frame.KanbanMessage.class, message -> {
                    assertThat(message.body()).containsExactly(1);
                    assertThat(message.fileOwner()).isEmpty();
                });
    }

    @Test
    void chunkSurvivesARoundTripAndCorruptionIsDetected() throws ProtocolViolationException {
        ChunkFrame chunk = new ChunkFrame();
        chunk.begin().put(new byte[] {1, 2, 3});
        // Transfer ID and chunk number.
        chunk.seal(5, 1L << 40);
        ChunkFrame read = new ChunkFrame();
        System.arraycopy(chunk.array(), 0, read.array(), 0, chunk.length());
        read.setReceivedLength(chunk.length() - 4);
        assertThat(read.transferId()).isEqualTo(5);
        assertThat(read.chunkNumber()).isEqualTo(1L << 40);
        assertThat(read.segments().remaining()).isEqualTo(3);
        assertThat(read.isIntact()).isTrue();
        read.array()[chunk.length() - 2] ^= 1;
        assertThat(read.isIntact()).isFalse();
    }

    /** A corrupt length field must not cause a huge allocation, or any exception other than a protocol violation. */
    @Test
    void corruptFrameIsEitherDecodedOrRefused() {
        byte[] whole = encodeWithoutLength(message((byte) 1, (byte) 2, (byte) 3));
        Seeds.forEach(5_000, random -> {
            byte[] broken = whole.clone();
            for (int i = 0; i <= random.nextInt(4); i++) {
                broken[random.nextInt(broken.length)] = (byte) random.nextInt();
            }
            try {
                assertThat(FrameCodec.decode(broken)).isNotNull();
            } catch (ProtocolViolationException e) {
                assertThat(e).hasMessageMatching("(?s).+");
            }
        });
    }

    @Test
    void deeplyNestedHeadersAreRefused() {
        Map<String, Object> deep = new HashMap<>();
        for (int i = 0; i < 100; i++) {
            deep = new HashMap<>(Map.of("a", deep));
        }
        byte[] frame = encodeWithoutLength(
                new Frame.KanbanMessage(1, "q", "s", 1, false, "k", Map.copyOf(deep), new byte[0], false, ""));
        assertThatThrownBy(() -> FrameCodec.decode(frame)).hasMessageContaining("deeper");
    }

    @Test
    void propertiesAreForwardedExceptThoseThatRabbitMqActsOn() {
        AMQP.BasicProperties before = new AMQP.BasicProperties.Builder()
                .messageId("k1")
                .correlationId("k0")
                .appId("sensor")
                .contentType("application/json")
                .userId("somebody")
                .expiration("5")
                .headers(Map.of(
                        "aion-number",
                        2,
                        "mine",
                        "kept",
                        "x-mine",
                        "kept",
                        "x-death",
                        List.of(),
                        "CC",
                        List.of("other")))
                .build();
        AMQP.BasicProperties after = MessagePropertiesCodec.unpack(MessagePropertiesCodec.pack(before));
        // The user ID, the expiration, x-death and CC are dropped. Delivery mode 2 makes the message persistent.
        assertThat(after)
                .isEqualTo(new AMQP.BasicProperties.Builder()
                        .messageId("k1")
                        .correlationId("k0")
                        .appId("sensor")
                        .contentType("application/json")
                        .deliveryMode(2)
                        .headers(Map.of("aion-number", 2, "mine", "kept", "x-mine", "kept"))
                        .build());
    }

    @Test
    void routingHeadersFromAnotherDeviceAreDropped() {
        Map<String, Object> headers = Map.of("CC", List.of("a"), "BCC", List.of("b"), "mine", "kept");
        assertThat(MessagePropertiesCodec.unpack(Map.of("headers", headers)).getHeaders())
                .containsOnlyKeys("mine");
    }
}

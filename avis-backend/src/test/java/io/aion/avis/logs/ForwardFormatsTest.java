package io.aion.avis.logs;

import static io.aion.avis.logs.ForwardSender.bytes;
import static io.aion.avis.logs.ForwardSender.chunk;
import static io.aion.avis.logs.ForwardSender.entry;
import static io.aion.avis.logs.ForwardSender.record;
import static io.aion.testing.Patience.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.forward.ForwardServer;
import io.aion.avis.logs.forward.ForwardSettings;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.airlift.compress.v3.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests how the server for Fluentd's forward protocol handles compressed chunks, and long lines that arrive in pieces.
 * A message is a MessagePack array of a tag, its entries, and an optional chunk id that the server acknowledges. The
 * tag or the container name becomes the service of the stored lines.
 */
@Timeout(120)
class ForwardFormatsTest {

    /** The time of all entries, in epoch seconds. */
    private static final long SECOND = 1_769_853_600;
    /** The size in bytes at which Docker splits a line. */
    private static final int DOCKER_PIECE = 16 << 10;
    /** The entries "frame 0 read" to "frame 4 read", compressed as a stream by the {@code zstd} program. */
    private static final String FRAME =
            "28b52ffd0458750100140292ce697dd2a081a36c6f67ac6672616d65203020726561643132333420"
                    + "726561640400a016501fa819eb4d3c221b548b";

    private static EmbeddedStore database;
    private static Logs logs;
    private static ForwardServer server;

    @BeforeAll
    static void start() {
        database = EmbeddedStore.open(StoreOptions.inMemory());
        logs = new Logs(database, "formats");
        // Any free port, at most 16 connections, and no authentication or TLS.
        server = new ForwardServer(
                new ForwardSettings("127.0.0.1", 0, 16, "", Map.of(), Optional.empty()),
                logs.writer,
                Clock.systemUTC());
        server.start();
        await().until(() -> server.port() > 0);
    }

    @AfterAll
    static void stop() {
        server.close();
        logs.close();
        database.close();
    }

    private static List<LogLine> linesOf(String service) {
        return logs.stored().stream()
                .filter(line -> line.service().equals(service))
                .toList();
    }

    /** Sends encoded and possibly compressed entries as one binary chunk with the given id. */
    private static void sendPacked(ForwardSender sender, String tag, byte[] packed, String id) throws IOException {
        sender.send(packer -> {
            packer.packArrayHeader(3)
                    .packString(tag)
                    .packBinaryHeader(packed.length)
                    .writePayload(packed);
            chunk(packer, id);
        });
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text);
    }

    /** Fluentd appends a frame to its chunk each time it receives entries. */
    @Test
    void zstdIsReadFrameByFrame() throws Exception {
        ByteArrayOutputStream large = new ByteArrayOutputStream();
        try (ZstdOutputStream zstd = new ZstdOutputStream(large)) {
            zstd.write(bytes(packer -> {
                for (int i = 0; i < 10_000; i++) {
                    entry(packer, SECOND, 0, "log", "label " + i + " printed");
                }
            }));
        }
        // Two more frames of five entries each.
        large.write(hex(FRAME + FRAME));
        try (ForwardSender sender = new ForwardSender(server.port())) {
            sendPacked(sender, "zstd", large.toByteArray(), "a");
            assertThat(sender.acknowledged()).isEqualTo("a");
        }
        assertThat(linesOf("zstd"))
                .extracting(LogLine::text)
                .hasSize(10_010)
                .startsWith("label 0 printed")
                .endsWith("frame 4 read");
    }

    @Test
    void unreadableChunkIsNotAcknowledged() throws Exception {
        List<String> unreadable = List.of(
                // A truncated frame, a frame followed by an incomplete one, and a corrupted frame.
                FRAME.substring(0, FRAME.length() - 2),
                FRAME + "28b5",
                FRAME.replace(FRAME.substring(40, 48), "ffffffff"),
                // A zstd frame with a 1 GiB window that expands to 2 GB of a single byte.
                "28b52ffd00a0" + "02001090".repeat(16_000) + "010000",
                // Truncated gzip, Snappy, a truncated entry, and an entry without a record.
                "1f8b08000000",
                "ff060000734e61507059",
                "920181a3",
                "9101");
        try (ForwardSender sender = new ForwardSender(server.port())) {
            for (String packed : unreadable) {
                sendPacked(sender, "unreadable", hex(packed), packed.substring(0, 4));
            }
            sendPacked(sender, "unreadable", hex(FRAME), "good");
            // Acknowledgements come in order, so no earlier chunk got one.
            assertThat(sender.acknowledged()).isEqualTo("good");
        }
    }

    /** Sends one piece of a line. Like Docker's log driver, it splits by bytes, even within a character. */
    private static void sendPiece(ForwardSender sender, String container, String line, int ordinal) throws IOException {
        byte[] all = line.getBytes(UTF_8);
        int end = Math.min(all.length, ordinal * DOCKER_PIECE);
        byte[] piece = Arrays.copyOfRange(all, (ordinal - 1) * DOCKER_PIECE, end);
        sender.send(packer -> {
            packer.packArrayHeader(4)
                    .packString("0123456789ab")
                    .packLong(SECOND)
                    .packMapHeader(6);
            packer.packString("log").packRawStringHeader(piece.length).writePayload(piece);
            for (String text : List.of(
                    "container_name",
                    "/" + container,
                    "partial_message",
                    "true",
                    "partial_id",
                    "id-" + line.hashCode(),
                    "partial_ordinal",
                    "" + ordinal,
                    "partial_last",
                    "" + (end == all.length))) {
                packer.packString(text);
            }
            chunk(packer, "piece");
        });
        assertThat(sender.acknowledged()).isEqualTo("piece");
    }

    @Test
    void piecesOfALongLineBecomeOneLine() throws Exception {
        // Each line has two pieces, which are sent interleaved. The first line is split within a character.
        String error = "{\"level\":\"error\",\"order\":\"" + "検".repeat(7_000) + "\"}";
        String plain = "x".repeat(20_000);
        try (ForwardSender sender = new ForwardSender(server.port())) {
            for (int ordinal = 1; ordinal <= 2; ordinal++) {
                sendPiece(sender, "shop", error, ordinal);
                sendPiece(sender, "shop", plain, ordinal);
            }
        }
        assertThat(linesOf("shop")).extracting(LogLine::text).containsExactly(error, plain);
        assertThat(linesOf("shop").getFirst().level()).isEqualTo(LineLevel.ERROR);
    }

    @Test
    void overlongJoinedLineReportsHowMuchWasTruncated() throws Exception {
        try (ForwardSender sender = new ForwardSender(server.port())) {
            for (int ordinal = 1; ordinal <= 10; ordinal++) {
                sendPiece(sender, "long", "x".repeat(10 * DOCKER_PIECE), ordinal);
            }
        }
        String text = linesOf("long").getFirst().text();
        assertThat(text).endsWith("… (" + (10 * DOCKER_PIECE - text.indexOf('…')) + " more characters)");
    }

    @Test
    void incompleteLineIsStoredWhenItsSenderDisconnects() throws Exception {
        try (ForwardSender sender = new ForwardSender(server.port())) {
            // Sends only the first of two pieces.
            sendPiece(sender, "killed", "x".repeat(20_000), 1);
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> linesOf("killed").size() == 1);
    }

    /** The records are those that Fluent Bit's {@code cri} parser produces from containerd's output. */
    @Test
    void piecesOfCriBecomeOneLine() throws Exception {
        try (ForwardSender sender = new ForwardSender(server.port())) {
            // Stream, CRI tag and text. The tag P marks a partial line, and F the end of a line.
            for (String piece : List.of("stdout P ab", "stderr F other", "stdout F cd", "stdout F next")) {
                String[] parts = piece.split(" ");
                sender.send(packer -> {
                    packer.packArrayHeader(4).packString("cri").packLong(SECOND);
                    record(packer, "stream", parts[0], "logtag", parts[1], "message", parts[2]);
                    chunk(packer, "a");
                });
                assertThat(sender.acknowledged()).isEqualTo("a");
            }
        }
        assertThat(linesOf("cri")).extracting(LogLine::text).containsExactly("other", "abcd", "next");
    }
}

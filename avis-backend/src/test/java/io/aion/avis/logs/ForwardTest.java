package io.aion.avis.logs;

import static io.aion.avis.logs.ForwardSender.bytes;
import static io.aion.avis.logs.ForwardSender.chunk;
import static io.aion.avis.logs.ForwardSender.entry;
import static io.aion.avis.logs.ForwardSender.record;
import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.forward.ForwardServer;
import io.aion.avis.logs.forward.ForwardSettings;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.msgpack.value.Value;

/**
 * Tests the server for Fluentd's forward protocol over real connections. A message is a MessagePack array of a tag,
 * then a time and a {@code record} or a batch of entries, and an optional {@code chunk} id that the server
 * acknowledges. The tag becomes the service of the stored lines.
 */
@Timeout(60)
class ForwardTest {

    private static final long SECOND = Instant.parse("2026-01-31T10:00:00Z").getEpochSecond();

    private static final String SENDER = "aion";

    private static EmbeddedStore database;
    private static Logs logs;
    private static ForwardServer server;

    @BeforeAll
    static void start() {
        database = EmbeddedStore.open(StoreOptions.inMemory());
        logs = new Logs(database, "forward");
        server = serve(logs, "", Map.of(), 0);
    }

    @AfterAll
    static void stop() {
        server.close();
        logs.close();
        database.close();
    }

    /**
     * Starts a server for 16 connections. An empty shared key disables authentication, and {@code users} maps names to
     * passwords.
     */
    private static ForwardServer serve(Logs to, String key, Map<String, String> users, int port) {
        ForwardServer one = new ForwardServer(
                new ForwardSettings("127.0.0.1", port, 16, key, users, Optional.empty()), to.writer, Clock.systemUTC());
        one.start();
        return one;
    }

    private static ForwardSender sender(ForwardServer to) throws IOException {
        await().until(() -> to.port() > 0);
        return new ForwardSender(to.port());
    }

    private static List<LogLine> linesOf(String service) {
        return logs.stored().stream()
                .filter(line -> line.service().equals(service))
                .toList();
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(bytes);
        }
        return out.toByteArray();
    }

    @Test
    void everyMessageModeIsAcceptedAndAcknowledgedAfterStoring() throws Exception {
        byte[] entries = bytes(packer -> {
            entry(packer, SECOND, 123_000_000, "message", "packed 1");
            entry(packer, SECOND, 0, "message", "packed 2");
        });
        try (ForwardSender sender = sender(server)) {
            sender.send(packer -> {
                packer.packArrayHeader(4).packString("modes").packLong(SECOND);
                record(packer, "message", "one");
                chunk(packer, "a");
            });
            assertThat(sender.acknowledged()).isEqualTo("a");
            sender.send(packer -> {
                // A heartbeat, and then the modes Forward (b), PackedForward (c) and CompressedPackedForward (d).
                packer.packNil();
                packer.packArrayHeader(3).packString("modes").packArrayHeader(1);
                entry(packer, SECOND, 0, "log", "two\n", "user", "<b>");
                chunk(packer, "b");
                packer.packArrayHeader(3).packString("modes").packBinaryHeader(entries.length);
                packer.writePayload(entries);
                chunk(packer, "c");
                byte[] small = gzip(entries);
                packer.packArrayHeader(3).packString("modes").packBinaryHeader(small.length);
                packer.writePayload(small);
                chunk(packer, "d");
            });
            assertThat(List.of(sender.acknowledged(), sender.acknowledged(), sender.acknowledged()))
                    .containsExactly("b", "c", "d");
        }
        assertThat(linesOf("modes"))
                .extracting(LogLine::text)
                .containsExactly("one", "two {\"user\":\"<b>\"}", "packed 1", "packed 2", "packed 1", "packed 2");
        // "packed 1" has a time with 123,000,000 ns.
        assertThat(linesOf("modes").get(2).timestamp()).isEqualTo(SECOND * 1_000 + 123);
    }

    @Test
    void senderThatDisconnectsWithoutReadingAcknowledgementsFreesItsConnectionSlot() throws Exception {
        // This server allows only one connection.
        try (ForwardServer single = new ForwardServer(
                new ForwardSettings("127.0.0.1", 0, 1, "", Map.of(), Optional.empty()),
                logs.writer,
                Clock.systemUTC())) {
            single.start();
            try (ForwardSender sender = sender(single)) {
                sender.send(packer -> {
                    for (int i = 0; i < 600; i++) {
                        packer.packArrayHeader(4).packString("gone").packLong(SECOND);
                        record(packer, "log", "line");
                        chunk(packer, "c" + i);
                    }
                });
            }
            await().atMost(Duration.ofSeconds(50)).ignoreExceptions().until(() -> {
                try (ForwardSender next = sender(single)) {
                    next.send(packer -> {
                        packer.packArrayHeader(4).packString("next").packLong(SECOND);
                        record(packer, "log", "line");
                        chunk(packer, "taken");
                    });
                    return next.acknowledged().equals("taken");
                }
            });
        }
    }

    @Test
    void containerNameBecomesTheServiceAndLevelAndStreamAreDetected() throws Exception {
        try (ForwardSender sender = sender(server)) {
            sender.send(packer -> {
                packer.packArrayHeader(4).packString("2f1e").packLong(SECOND);
                record(
                        packer,
                        "container_name",
                        "/camera",
                        "source",
                        "stderr",
                        "log",
                        "WARN dark",
                        "container_id",
                        "2f1e");
                chunk(packer, "a");
            });
            assertThat(sender.acknowledged()).isEqualTo("a");
        }
        assertThat(linesOf("camera"))
                .containsExactly(
                        new LogLine("camera", 0, StandardStream.ERR, LineLevel.WARNING, SECOND * 1_000, "WARN dark"));
    }

    @Test
    void validLinesAreStoredBeforeAndAfterInvalidInput() throws Exception {
        byte[] broken = bytes(packer -> {
            entry(packer, SECOND, 0, "message", "before");
            packer.packString("no entry");
        });
        try (ForwardSender sender = sender(server)) {
            sender.send(packer -> {
                packer.packArrayHeader(3).packString("bad").packBinaryHeader(broken.length);
                packer.writePayload(broken);
                chunk(packer, "a");
                // A far-future time with control characters, and a negative time with a value that is not a record.
                packer.packArrayHeader(3).packString("bad").packLong(Long.MAX_VALUE);
                record(packer, "message", "\u0000\u001b[31m\uD800");
                packer.packArrayHeader(3).packString("bad").packLong(-5).packBoolean(true);
            });
            // A line of 100 MiB, which the server truncates.
            byte[] piece = "x".repeat(1 << 20).getBytes(StandardCharsets.US_ASCII);
            sender.send(packer -> {
                packer.packArrayHeader(4).packString("bad").packLong(SECOND).packMapHeader(1);
                packer.packString("message").packRawStringHeader(100 * piece.length);
                for (int i = 0; i < 100; i++) {
                    packer.writePayload(piece);
                }
                chunk(packer, "b");
            });
            assertThat(sender.acknowledged()).isEqualTo("b");
            // A value that is not a message, and a map that announces 16 million entries but has none.
            sender.send(packer -> packer.packString("no message")
                    .packArrayHeader(2)
                    .packString("tag")
                    .packMapHeader(-1 >>> 8));
        }
        try (ForwardSender sender = sender(server)) {
            sender.send(packer -> {
                packer.packArrayHeader(4).packString("bad").packLong(SECOND);
                record(packer, "message", "after");
                chunk(packer, "c");
            });
            assertThat(sender.acknowledged()).isEqualTo("c");
        }
        // The other three are the future line, the value that is not a record, and the truncated line.
        assertThat(linesOf("bad"))
                .extracting(LogLine::text)
                .startsWith("before")
                .endsWith("after")
                .hasSize(5);
        assertThat(linesOf("bad").get(1).timestamp())
                .isEqualTo(Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli());
        // A line keeps about 32,768 characters.
        assertThat(linesOf("bad").get(3).text()).endsWith(" more characters)").hasSizeLessThan(40_000);
    }

    @Test
    @Timeout(600)
    void manyDifferentTagsCreateOnlyALimitedNumberOfServices() throws Exception {
        int count = Boolean.getBoolean("aion.long") ? 1_000_000 : 20_000;
        try (Logs own = new Logs(database, "tags");
                ForwardServer to = serve(own, "", Map.of(), 0);
                ForwardSender sender = sender(to)) {
            sender.send(packer -> {
                for (int i = 0; i < count; i++) {
                    packer.packArrayHeader(3).packString("tag-" + i).packLong(SECOND);
                    record(packer, "message", "x");
                }
                packer.packArrayHeader(4).packString("last").packLong(SECOND);
                record(packer, "message", "x");
                chunk(packer, "a");
            });
            assertThat(sender.acknowledged()).isEqualTo("a");
            // The limit of 1,000 services, plus "others" for all further tags.
            assertThat(own.index.serviceCount()).isEqualTo(1_001);
            assertThat(own.stored())
                    .contains(new LogLine(
                            "others",
                            0,
                            StandardStream.ANY,
                            LineLevel.NONE,
                            SECOND * 1_000,
                            "tag-" + (count - 1) + ": x"));
        }
    }

    @Test
    void senderIsAcceptedOnlyWithTheRightKeyAndPassword() throws Exception {
        try (ForwardServer guarded = serve(logs, "tiger", Map.of("camera", "lion"), 0)) {
            // Element 1 of the answer says whether the sender was accepted, and element 2 why not.
            assertThat(ping(guarded, "wrong", "camera", "lion").get(2).toString())
                    .isEqualTo("shared_key mismatch");
            assertThat(ping(guarded, "tiger", "camera", "cat").get(2).toString())
                    .isEqualTo("username/password mismatch");
            assertThat(ping(guarded, "tiger", "", "").get(1).asBooleanValue().getBoolean())
                    .isFalse();
            assertThat(ping(guarded, "tiger", "camera", "lion")
                            .get(1)
                            .asBooleanValue()
                            .getBoolean())
                    .isTrue();
        }
    }

    /** Fluentd disconnects from a server that has its own host name, because it assumes that it has reached itself. */
    @Test
    void serverHostNameDiffersFromTheSendersHostName() throws Exception {
        try (ForwardServer guarded = serve(logs, "tiger", Map.of(), 0)) {
            assertThat(ping(guarded, "tiger", "", "").get(3).toString())
                    .isNotEmpty()
                    .isNotEqualTo(SENDER);
        }
    }

    /** Performs the handshake and returns the PONG message: ["PONG", accepted, reason, host name, digest]. */
    private static List<Value> ping(ForwardServer guarded, String key, String user, String password) throws Exception {
        try (ForwardSender sender = sender(guarded)) {
            List<Value> helo = sender.answer().asArrayValue().list();
            Map<String, byte[]> options = new HashMap<>();
            helo.get(1).asMapValue().map().forEach((name, value) -> {
                if (value.isRawValue()) {
                    options.put(name.toString(), value.asRawValue().asByteArray());
                }
            });
            byte[] nonce = Objects.requireNonNull(options.get("nonce"));
            byte[] salt = Objects.requireNonNull(options.get("auth"));
            sender.send(packer -> packer.packArrayHeader(6)
                    .packString("PING")
                    .packString(SENDER)
                    .packString("salt")
                    .packString(digest("salt".getBytes(), SENDER.getBytes(), nonce, key.getBytes()))
                    .packString(user)
                    .packString(digest(salt, user.getBytes(), password.getBytes())));
            List<Value> pong = sender.answer().asArrayValue().list();
            boolean accepted = pong.get(1).asBooleanValue().getBoolean();
            if (accepted) {
                assertThat(pong.get(4).toString())
                        .isEqualTo(
                                digest("salt".getBytes(), pong.get(3).toString().getBytes(), nonce, key.getBytes()));
            } else {
                assertThat(sender.ended()).isTrue();
            }
            return pong;
        }
    }

    private static String digest(byte[]... parts) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-512");
            for (byte[] part : parts) {
                digest.update(part);
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A sender that loses power never closes its connection. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void idleConnectionHasTcpKeepAlive() throws Exception {
        try (ForwardSender _ = sender(server)) {
            String port = "%04X".formatted(server.port());
            // Looks for an established connection with a keep-alive timer of less than 2 minutes.
            // Field 1 is the local address, 3 the state (01: established), and 5 the timer (02: keep-alive) with its
            // time in hundredths of a second.
            await().until(() -> connections().stream()
                    .anyMatch(fields -> fields[1].endsWith(":" + port)
                            && fields[3].equals("01")
                            && fields[5].startsWith("02:")
                            && Long.parseLong(fields[5].substring(3), 16) < 12_000));
        }
    }

    /** Returns the TCP connections that Linux lists, each split into its fields. */
    private static List<String[]> connections() throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(Path.of("/proc/net/tcp")));
        lines.addAll(Files.readAllLines(Path.of("/proc/net/tcp6")));
        return lines.stream().map(line -> line.strip().split(" +")).toList();
    }

    @Test
    void serverReportsAPortInUseAndBindsOnceItIsFree() throws Exception {
        ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        try (ForwardServer late = serve(logs, "", Map.of(), other.getLocalPort())) {
            await().until(() -> late.problem().contains("aion.avis-backend.forward.port"));
            other.close();
            await().until(() ->
                    late.port() == other.getLocalPort() && late.problem().isEmpty());
        }
    }
}

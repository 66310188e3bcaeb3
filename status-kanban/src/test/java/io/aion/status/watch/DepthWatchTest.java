package io.aion.status.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.aion.log.LogReaderFactory;
import io.aion.messaging.BrokerAddress;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.AionHome;
import io.aion.spring.SpillFile;
import io.aion.status.board.Board;
import io.aion.status.board.FinishedKanban;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how queue depths reach the board (the live status), which counts a sent kanban (message) as lost if it is
 * neither handled nor waiting. Uses real queues, and a stub of RabbitMQ's management API that reports outdated counts.
 * A spill is a disk buffer for a stalled receiver.
 */
@OnRabbitMq
class DepthWatchTest {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Clock CLOCK = Clock.systemUTC();
    private static final ServicesFile FILE = ServicesParser.parse(
                    "microservices: {a: {always: yes, nextService: {default: [{name: b}]}}, b: {always: yes}}"
                            .getBytes(StandardCharsets.UTF_8),
                    "services.yml")
            .file()
            .orElseThrow();

    private final Wires wires = new Wires("a", "b");
    private final BrokerAddress address = new BrokerAddress(wires.host().amqp());
    /** The grace period is 1 ms, so a missing kanban counts as lost at once. */
    private final LiveBoard board = new LiveBoard(new Board.MemoryLimits(10, 100, 100, Duration.ofMillis(1)), CLOCK);

    private final LogWatch log = new LogWatch(
            LogReaderFactory.unshared(address), board, Duration.ofSeconds(60), Duration.ofMillis(100), CLOCK);
    private final HttpServer management =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final AtomicInteger requestCount = new AtomicInteger();

    @TempDir
    private static Path home;

    private final DepthWatch depths = watch(board);
    /** The JSON that the stub of the management API returns. */
    private volatile String counts = "";

    DepthWatchTest() throws IOException {}

    @BeforeEach
    void start() {
        management.createContext("/", exchange -> {
            requestCount.incrementAndGet();
            byte[] body = counts.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        management.start();
        board.updateRoutes(FILE);
        log.start();
    }

    @AfterEach
    void stop() throws IOException {
        writeSpillState(SpillFile.State.NONE);
        depths.close();
        log.close();
        management.stop(0);
        wires.close();
    }

    @Test
    void kanbanDeliveredSinceTheLastCountIsNotLost() {
        // The management API still counts one kanban, although the real queue is empty.
        counts = "[" + queueJson(Names.beforeQueue("b", 1), 1) + "]";
        depths.start();
        await().atMost(SOON)
                .until(() -> Long.valueOf(0)
                        .equals(board.snapshotForViewer().services().getLast().waiting()));
        // a sends k1 and k3, and b handles only k1.
        finish("k1", "a", "k0");
        finish("k2", "b", "k1");
        finish("k3", "a", "k0");
        awaitCounts();
        assertThat(board.snapshotForViewer().totals().lost()).isZero();
        // Once the management API counts none either, k3 is lost.
        counts = "[" + queueJson(Names.beforeQueue("b", 1), 0) + "]";
        await().atMost(SOON).until(() -> board.snapshotForViewer().totals().lost() == 1);
    }

    @Test
    void deadLetterCountIsKeptWhileARestartedRabbitMqReportsNone() {
        counts = "[" + queueJson(Names.DEAD, 3) + "]";
        depths.start();
        await().atMost(SOON)
                .until(() -> Long.valueOf(3)
                        .equals(board.snapshotForViewer().totals().dead()));
        counts = "[{\"name\": \"" + Names.DEAD + "\"}]";
        awaitCounts();
        assertThat(board.snapshotForViewer().totals().dead()).isEqualTo(3);
    }

    @Test
    void queueOfARemovedMicroserviceIsCounted() {
        counts = "[" + queueJson(Names.beforeQueue("gone", 1), 245) + "]";
        depths.start();

        await().atMost(SOON).until(() -> board.snapshotForViewer().totals().waiting() == 245);
    }

    @Test
    void spilledKanbanCountAsWaitingAndNotAsLost() throws IOException {
        String queue = Names.beforeQueue("b", 1);
        // 50 kanban on disk, 20 in the spill's intake queue and 3 in the receiver's queue are 73.
        SpillFile.Spill spill = new SpillFile.Spill(queue, queue, CLOCK.instant(), 50, 20, null, null, null);
        writeSpillState(new SpillFile.State(List.of(spill), false));
        counts = "[" + queueJson(queue, 3) + "," + queueJson(Names.intakeQueue(queue), 20) + "]";
        depths.start();
        await().atMost(SOON).until(() -> board.snapshotForViewer().totals().waiting() == 73);
        // The board counts losses only for a receiver that has reported an input.
        finish("k2", "b", "k1");
        // One more kanban is sent than are waiting.
        IntStream.range(0, 74).forEach(n -> finish("n" + n, "a", "k0"));

        await().atMost(SOON).until(() -> board.snapshotForViewer().totals().lost() == 1);
    }

    @Test
    void nothingCountsAsLostWhileSendersAreBlocked() throws IOException {
        // No spill exists, but senders are blocked.
        writeSpillState(new SpillFile.State(List.of(), true));
        counts = "[" + queueJson(Names.beforeQueue("b", 1), 0) + "]";
        // Use a device's timing: 5 s between counts, and a grace period of 15 s.
        InstantSource byCounts = () -> Instant.EPOCH.plusSeconds(1_000 + 5L * requestCount.get());
        LiveBoard slow = new LiveBoard(Board.MemoryLimits.DEFAULT, byCounts.withZone(ZoneOffset.UTC));
        slow.updateRoutes(FILE);
        try (DepthWatch watch = watch(slow)) {
            watch.start();
            awaitCounts();
            long now = byCounts.millis() * 1_000;
            // b reports an input, and a sends k3, which never arrives.
            slow.recordFinished(new FinishedKanban("k2", "f", List.of("k1"), "b", 1, "default", now, now, now));
            slow.recordFinished(new FinishedKanban("k3", "f", List.of("k0"), "a", 1, "default", now, now, now));
            awaitCounts();
            awaitCounts();
            assertThat(slow.snapshotForViewer().totals().lost()).isZero();

            writeSpillState(SpillFile.State.NONE);
            await().atMost(SOON).until(() -> slow.snapshotForViewer().totals().lost() == 1);
        }
    }

    private DepthWatch watch(LiveBoard liveBoard) {
        return new DepthWatch(
                log,
                liveBoard,
                URI.create("http://u:p@127.0.0.1:" + management.getAddress().getPort()),
                address,
                new AionHome(home),
                Duration.ofMillis(50),
                Duration.ofMillis(100),
                200);
    }

    private static void writeSpillState(SpillFile.State state) throws IOException {
        new SpillFile(new AionHome(home)).write(state);
    }

    private static String queueJson(String queue, int ready) {
        return "{\"name\": \"" + queue + "\", \"messages_ready\": " + ready + ", \"messages_unacknowledged\": 0}";
    }

    /** Records that the service has handled the kanban {@code parent}, and sent the kanban {@code id}. */
    private void finish(String id, String service, String parent) {
        long now = CLOCK.millis() * 1_000;
        board.recordFinished(new FinishedKanban(id, "f", List.of(parent), service, 1, "default", now, now, now));
    }

    /** Waits until the board has the current counts of the management API. */
    private void awaitCounts() {
        int before = requestCount.get();
        await().atMost(SOON).until(() -> requestCount.get() >= before + 3);
    }
}

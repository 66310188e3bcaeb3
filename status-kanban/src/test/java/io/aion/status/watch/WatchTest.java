package io.aion.status.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.log.LogReaderFactory;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.Progress;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.message.TrailHeaders;
import io.aion.services.Masker;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.AionHome;
import io.aion.status.board.Board;
import io.aion.status.board.BoardState;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the watchers of the log stream and of the queue depths feed the board (the live status), on a real
 * RabbitMQ. The log has a copy of each kanban (message). It also has receipts, which list the inputs that a
 * microservice has handled without an output.
 */
@OnRabbitMq
class WatchTest {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Clock CLOCK = Clock.systemUTC();
    private static final ServicesFile FILE = ServicesParser.parse(
                    "microservices: {a.x: {always: yes, nextService: {default: [{name: b}]}}, b: {always: yes}}"
                            .getBytes(StandardCharsets.UTF_8),
                    "services.yml")
            .file()
            .orElseThrow();

    private final Wires wires = new Wires("a.x", "b");
    private final LiveBoard board = new LiveBoard(Board.MemoryLimits.DEFAULT, CLOCK);
    private final BrokerAddress address = new BrokerAddress(wires.host().amqp());
    private final LogWatch log = new LogWatch(
            LogReaderFactory.unshared(address), board, Duration.ofSeconds(60), Duration.ofMillis(100), CLOCK);

    @TempDir
    private static Path home;

    private final DepthWatch depths = new DepthWatch(
            log,
            board,
            URI.create(wires.host().management()),
            address,
            new AionHome(home),
            Duration.ofMillis(200),
            Duration.ofSeconds(1),
            200);

    @AfterEach
    void stop() {
        depths.close();
        log.close();
        wires.close();
    }

    @Test
    void watchReadsRecentEntriesAndResumesAfterALostConnection() throws Exception {
        board.updateRoutes(FILE);
        publishOutputs(50);
        log.start();
        await().atMost(SOON).until(() -> board.snapshotForViewer().totals().kanban() == 50);
        publishOutputs(50);
        await().atMost(SOON).until(() -> board.snapshotForViewer().totals().kanban() == 100);
        wires.host().closeConnections();
        wires.connect();
        publishOutputs(50);
        await().atMost(SOON).until(() -> board.snapshotForViewer().totals().kanban() == 150);
        BoardState state = board.snapshotForViewer();
        assertThat(state.totals().repeated()).isZero();
        assertThat(state.totals().reordered()).isZero();
        assertThat(state.services()).extracting(BoardState.Line::service).containsExactly("a.x", "b");
        assertThat(state.services().getFirst().out()).isEqualTo(150);
    }

    @Test
    void receiptCountsItsKanbanAsInputsButNotAsOutputs() throws Exception {
        board.updateRoutes(FILE);
        log.start();
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .contentType(Receipt.CONTENT_TYPE)
                .headers(Map.of(TrailHeaders.SENT, 1L))
                .build();
        String handled = "[{\"id\":\"x1\",\"flow\":\"f\",\"parent\":\"k1\",\"entered\":1,\"left\":2},"
                + "{\"id\":\"x2\",\"flow\":\"f\",\"parent\":\"k2\",\"entered\":3,\"left\":4}]";
        wires.publish(
                Names.afterExchange("a.x"), Names.receiptKey(1), properties, handled.getBytes(StandardCharsets.UTF_8));
        wires.publish(Names.afterExchange("a.x"), Names.receiptKey(1), properties, new byte[0]);
        publishOutputs(1);
        // Two inputs in the receipt, and one with an output. The empty receipt is ignored.
        await().atMost(SOON).until(() -> board.snapshotForViewer().totals().kanban() == 3);
        BoardState.Line line = board.snapshotForViewer().services().getFirst();
        assertThat(line.in()).isEqualTo(3);
        assertThat(line.out()).as("a receipt is not an output").isEqualTo(1);
    }

    @Test
    void boardShowsProgressUntilTheKanbanIsHandled() throws Exception {
        board.updateRoutes(FILE);
        // "tiger" is a secret.
        board.setMasker(new Masker(List.of("tiger"))::maskMessage);
        log.start();
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .contentType(Progress.CONTENT_TYPE)
                .build();
        String half = "{\"parent\":\"k1\",\"flow\":\"f\",\"done\":0.5,\"text\":\"tile 4 of 8 for tiger\"}";
        // An empty report is ignored.
        wires.publish(Names.afterExchange("a.x"), Names.progressKey(1), properties, new byte[0]);
        wires.publish(
                Names.afterExchange("a.x"), Names.progressKey(1), properties, half.getBytes(StandardCharsets.UTF_8));
        await().atMost(SOON)
                .until(() -> board.snapshotForViewer().services().getFirst().progress() != null);
        BoardState.Line line = board.snapshotForViewer().services().getFirst();
        BoardState.Progress progress = Objects.requireNonNull(line.progress());
        assertThat(progress.id()).isEqualTo("k1");
        assertThat(progress.done()).isEqualTo(0.5);
        assertThat(progress.text()).isEqualTo("tile 4 of 8 for ***");
        assertThat(line.out()).as("a progress report is not an output").isZero();

        // After the receipt for k1, a late progress report is ignored. The output shows that the log has been read.
        AMQP.BasicProperties receipt = new AMQP.BasicProperties.Builder()
                .contentType(Receipt.CONTENT_TYPE)
                .build();
        String handled = "[{\"id\":\"x1\",\"flow\":\"f\",\"parent\":\"k1\",\"entered\":1,\"left\":2}]";
        wires.publish(
                Names.afterExchange("a.x"), Names.receiptKey(1), receipt, handled.getBytes(StandardCharsets.UTF_8));
        wires.publish(
                Names.afterExchange("a.x"), Names.progressKey(1), properties, half.getBytes(StandardCharsets.UTF_8));
        publishOutputs(1);
        await().atMost(SOON).until(() -> board.snapshotForViewer().totals().kanban() == 2);
        assertThat(board.snapshotForViewer().services().getFirst().progress()).isNull();
    }

    @Test
    void boardShowsWaitingDeadAndUnroutedCounts() throws Exception {
        board.updateRoutes(FILE);
        log.start();
        depths.start();
        // Queues 7 kanban for b.
        wires.put("b", 0, 7);
        wires.publish(Names.DEAD, "", new AMQP.BasicProperties(), new byte[0]);
        wires.publish(Names.UNROUTED, "", new AMQP.BasicProperties(), new byte[0]);
        await().atMost(SOON).untilAsserted(() -> {
            BoardState state = board.snapshotForViewer();
            assertThat(state.services().getLast().waiting()).isEqualTo(7);
            assertThat(state.totals().waiting()).isEqualTo(7);
            assertThat(state.totals().dead()).isEqualTo(1);
            assertThat(state.totals().unrouted()).isEqualTo(1);
        });
        wires.purge(Names.beforeQueue("b", 1));
        wires.put("b", 0, 2);
        await().atMost(SOON)
                .until(() -> Long.valueOf(2)
                        .equals(board.snapshotForViewer().services().getLast().waiting()));
    }

    @Test
    void watchWaitsForAMissingLogAndCountsKanbanOfThirdPartyClients() throws Exception {
        wires.delete(Names.LOG_STREAM);
        log.start();
        await().during(Duration.ofMillis(300)).until(() -> !log.isReading());
        wires.makeLog("b");
        await().atMost(SOON).until(log::isReading);
        // A third-party client sends none of AION's headers.
        wires.publish(
                Names.afterExchange("b"),
                "default.1",
                new AMQP.BasicProperties(),
                "{}".getBytes(StandardCharsets.UTF_8));
        // A routing key without an instance number is not counted.
        wires.publish(Names.afterExchange("b"), "no number", new AMQP.BasicProperties(), new byte[] {1, 2, 3});
        publishOutputsOf("b", 1);
        await().atMost(SOON).until(() -> board.snapshotForViewer().totals().kanban() == 2);
        assertThat(board.snapshotForViewer().services().getFirst().out()).isEqualTo(2);
    }

    private void publishOutputs(int count) throws Exception {
        publishOutputsOf("a.x", count);
    }

    private void publishOutputsOf(String service, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            long now = CLOCK.millis() * 1_000;
            Trail trail = new Trail(KanbanId.newFlowId(CLOCK), "f", List.of("p" + i), service, 1, now, now, now, "");
            wires.publish(
                    Names.afterExchange(service),
                    Names.afterKey("default", 1),
                    TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                    "{}".getBytes(StandardCharsets.UTF_8));
        }
    }
}

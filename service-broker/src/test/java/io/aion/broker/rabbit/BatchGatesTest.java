package io.aion.broker.rabbit;

import static io.aion.broker.rabbit.SpillScene.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.messaging.message.ReadingBatch;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.ReadingBatches;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests when AION lets a sender use batches, which carry many kanban (messages) in one AMQP message, on a real
 * RabbitMQ. Only some of AION's built-in receivers can read them, so AION must otherwise remove the batch route and
 * unpack any backlog. Each test starts with an open batch route from {@code sensor} to {@code store}, which
 * acknowledges nothing.
 */
@OnRabbitMq
@Tag("more")
@Execution(ExecutionMode.CONCURRENT)
class BatchGatesTest {
    private static final String STORE_QUEUE = "before.store.001";
    private static final String STORE_AS_SQL_CONNECTOR = "store: {readyMade: {sql: {url: 'sqlite:a.db', table: a}}}";
    private static final String STORE_AS_USER_PROGRAM = "store: {always: yes, startup: yes}";

    private final TestVirtualHost host = TestBroker.get().newVirtualHost();

    @TempDir
    private Path home;

    /** Runs the topology reconciler, and sends and reads numbered kanban. {@code sendAll(n)} sends up to number n. */
    private SpillScene scene;

    private Connection connection;
    private Channel store;

    /**
     * Returns a services.yml in which {@code sensor} sends to {@code targets}, with {@code receiver} as a further
     * microservice.
     */
    private static String services(String targets, String receiver) {
        return """
devices: {hall: {addr: 127.0.0.1}}
microservices:
  sensor:
    readyMade: {modbus: {machines: {a: {host: 127.0.0.1}}, read: {n: holding 0}}}
    nextService: {default: [%s]}
  %s
""".formatted(targets, receiver);
    }

    @BeforeEach
    void open() throws IOException {
        scene = new SpillScene(host, home, 1 << 30, services("{name: store}", STORE_AS_SQL_CONNECTOR));
        connection = host.connect();
        store = connection.createChannel();
        store.basicConsume(STORE_QUEUE, false, ReadingBatch.CONSUMER_TAG, (_, _) -> {}, _ -> {});
        soon("batches have a route", this::hasBatchRoute);
    }

    @AfterEach
    void close() {
        connection.abort();
        scene.close();
    }

    @Test
    void usersBindingNeverGetsABatchAndDisablesBatching() throws Exception {
        store.queueDeclare("mine", true, false, false, Map.of());
        for (Map<String, Object> arguments : Set.<Map<String, Object>>of(Map.of(), Map.of("owner", "me"))) {
            store.queueBind("mine", "after.sensor", "#", arguments);
            soon("the route is gone", () -> !hasBatchRoute());
            store.queueUnbind("mine", "after.sensor", "#", arguments);
            soon("the route is back", this::hasBatchRoute);
        }
        // RabbitMQ returns a batch that has no route.
        store.queueBind("mine", "after.sensor", "#");
        soon("batches are returned", () -> !sendBatch(0));
        assertThat(store.messageCount("mine")).isZero();
    }

    @Test
    void receiverOnAnotherDeviceUserProgramOrMachineConnectorDisablesBatching() throws Exception {
        // Maps a second receiver of the sensor to its definition, which starts with "name:".
        Map<String, String> others = Map.of(
                "{name: far, device: hall}",
                "",
                "{name: mine}",
                "mine: {always: yes, startup: yes}",
                "{name: plc}",
                "plc: {readyMade: {modbus: {host: 127.0.0.1, write: {n: holding 0}}}}");
        for (Map.Entry<String, String> other : others.entrySet()) {
            scene.apply(
                    services("{name: store}, " + other.getKey(), STORE_AS_SQL_CONNECTOR + "\n  " + other.getValue()));
            if (!other.getValue().isEmpty()) {
                String queue = Names.beforeQueue(other.getValue().split(":", 2)[0], 1);
                connection.createChannel().basicConsume(queue, false, ReadingBatch.CONSUMER_TAG, (_, _) -> {}, _ -> {});
                soon(
                        "its consumer is counted",
                        () -> scene.owner().queue(queue).orElseThrow().consumers() == 1);
            }
            assertThat(sendBatch(0)).as(other.getKey()).isFalse();
        }
    }

    @Test
    void aConsumerOfAnOlderVersionGetsNoBatches() throws Exception {
        store.close();
        soon(
                "the route is gone",
                () -> !hasBatchRoute()
                        && scene.owner().queue(STORE_QUEUE).orElseThrow().consumers() == 0);
        // This consumer lacks the consumer tag that announces support for batches.
        scene.hold(STORE_QUEUE);
        soon(
                "its consumer is counted",
                () -> scene.owner().queue(STORE_QUEUE).orElseThrow().consumers() == 1);
        assertThat(sendBatch(0)).isFalse();
    }

    /** The files in "upgrades" describe the versions of AION to which a managed device can roll back. */
    @Test
    void batchingIsOffWhileTheDeviceMayRollBackToAVersionWithoutIt() throws Exception {
        Path upgrades = Files.createDirectories(home.resolve("upgrades"));
        // An installed version reads batches if it declares "formats=batches".
        Files.writeString(upgrades.resolve("package"), "0.1.0+1\n");
        Files.writeString(upgrades.resolve("running"), "new\n");
        soon("the installed version is too old", () -> !hasBatchRoute());

        Files.writeString(upgrades.resolve("package"), "0.2.0+2\nformats=batches\n");
        soon("the installed version reads batches", this::hasBatchRoute);

        // For the previous version, its launcher script tells. At first it has none.
        Path scripts = Files.createDirectories(upgrades.resolve("other/scripts"));
        Files.writeString(upgrades.resolve("previous"), "other\n");
        soon("the previous version is too old", () -> !hasBatchRoute());

        Files.copy(Path.of("../package/launcher"), scripts.resolve("launcher"));
        soon("the previous version reads batches", this::hasBatchRoute);
    }

    @Test
    void aProgramThatTakesOverTheQueueGetsSingleKanbanInOrder() throws Exception {
        // Once unpacked, these batches exceed the queue's limit.
        leaveBacklog(8);
        scene.sendAll(600);
        scene.apply(services("{name: store}", STORE_AS_USER_PROGRAM));
        scene.restartServiceBroker();
        readAsProgram().getsInOrder(600);
    }

    /** A spill is a disk buffer that takes new kanban while their receiver is stalled. */
    @Test
    void programAlsoGetsSingleKanbanInOrderIfPartOfTheBacklogIsSpilled() throws Exception {
        leaveBacklog(2);
        scene.sendAll(280);
        soon("a spill takes new kanban", scene::isDiverted);
        scene.sendAll(800);
        scene.apply(services("{name: store}", STORE_AS_USER_PROGRAM));
        readAsProgram().getsInOrder(800);
    }

    @Test
    void aRenameUnpacksTheBacklog() throws Exception {
        leaveBacklog(3);
        scene.apply(services("{name: mine}", "mine: {renamedFrom: store, always: yes}"));
        // 3 batches of 64.
        scene.read("before.mine.001").getsInOrder(192);
    }

    @Test
    void aBacklogThatIsSetAsideBecomesSingleDeadLetters() throws Exception {
        leaveBacklog(2);
        try (QueueTakeover takeover = new QueueTakeover(scene.owner().mover(), STORE_QUEUE, Clock.systemUTC())) {
            assertThat(takeover.moveTo(new KanbanMover.QueueDestination(Names.DEAD))
                            .count())
                    .isEqualTo(128);
        }
        scene.read(Names.DEAD).getsInOrder(128);
    }

    @Test
    void stalledReceiverDisablesBatchingUntilItAcknowledges() throws Exception {
        assertThat(sendBatch(0)).isTrue();
        soon("the route is gone", () -> !hasBatchRoute());
        store.basicAck(1, false);
        soon("the route is back", this::hasBatchRoute);
    }

    private SpillScene.Reader readAsProgram() throws IOException {
        soon(
                "the program may start",
                () -> scene.owner().batchGates().queuesWithBatches().equals(Optional.of(Set.of()))
                        && scene.owner()
                                .queue(STORE_QUEUE)
                                .filter(queue -> !queue.draining() && queue.messages() > 0)
                                .isPresent());
        return scene.read(STORE_QUEUE);
    }

    /** Queues batches of 64 kanban each, and disconnects their consumer. */
    private void leaveBacklog(int batches) throws Exception {
        for (int batch = 0; batch < batches; batch++) {
            assertThat(sendBatch(64 * batch)).isTrue();
        }
        scene.skip(64 * batches);
        store.close();
    }

    /** Publishes a batch of 64 kanban, numbered from {@code from}, and returns whether RabbitMQ has routed it. */
    private boolean sendBatch(int from) throws Exception {
        try (Channel channel = connection.createChannel()) {
            AtomicBoolean routed = new AtomicBoolean(true);
            channel.addReturnListener(_ -> routed.set(false));
            channel.confirmSelect();
            byte[] body = ReadingBatches.body(
                    from, from + 64, Integer::toString, _ -> "{\"text\":\"" + "x".repeat(3_000) + "\"}");
            channel.basicPublish(Names.BATCH_EXCHANGE, "sensor.1", true, ReadingBatches.PROPERTIES, body);
            channel.waitForConfirmsOrDie(60_000);
            return routed.get();
        }
    }

    private boolean hasBatchRoute() {
        return host.api()
                .get("/bindings/" + host.name())
                .findValuesAsString("source")
                .contains(Names.BATCH_EXCHANGE);
    }
}

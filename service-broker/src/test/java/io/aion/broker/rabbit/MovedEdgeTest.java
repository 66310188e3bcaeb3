package io.aion.broker.rabbit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import io.aion.broker.dead.QueueEmptier;
import io.aion.broker.topology.Files;
import io.aion.broker.topology.HoldPlan;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.DesiredSettings;
import io.aion.fleet.master.FleetStore;
import io.aion.spring.ServicesView;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import io.aion.topology.StuckQueue;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a change of services.yml that replaces the chain a, b, c with a direct edge (route) from a to c, while a keeps
 * sending numbered kanban (messages). To avoid losses and duplicates, the reconciler ({@code owner}) holds a's new
 * kanban in a queue until b has finished its backlog. It releases them once the routes have changed and the rules
 * (built-in microservices) have adopted the new file.
 *
 * <p>{@code apply} and {@code preview} (a dry run) return their warnings in {@code faults()}.
 */
@Tag("more")
class MovedEdgeTest extends OwnedTopology {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    /** The placeholders are the receivers of a and of b. */
    private static final String FILE = """
            microservices:
              a: {startup: yes, nextService: {default: [%s]}}
              b: {startup: yes, nextService: {default: [%s]}}
              c: {startup: yes}
              rule: {readyMade: {compute: {where: n > 0}}}
            """;
    /** An Erlang expression. A tiny limit raises RabbitMQ's memory alarm, which blocks publishers. */
    private static final String SET_MEMORY_LIMIT = "ok = vm_memory_monitor:set_vm_memory_high_watermark(%s)";

    private static final byte[] CHAIN = bytes(FILE.formatted("{name: b}", "{name: c}"));
    private static final byte[] DIRECT = bytes(FILE.formatted("{name: b}, {name: c}", ""));

    private final Queue<Integer> arrived = new ConcurrentLinkedQueue<>();
    private final AtomicInteger ruleChecks = new AtomicInteger();
    private volatile boolean rulesAdopted;
    private int sent;

    @Test
    void eachKanbanArrivesOnceDespiteABacklogARestartAndARollback() throws Exception {
        try (DesiredFile file = openDesiredFile()) {
            file.apply(CHAIN);
            await().atMost(TIMEOUT).until(() -> owner.status().inPlace());
            sendUntil(() -> sent == 50);
            assertThat(file.apply(DIRECT).faults().toString()).contains("reroutes kanban");
            sendUntil(() -> new HoldPlan(observe()).isHoldingAll(Set.of("a")));
            owner.close();
        }
        // After a restart, the change is still pending. "view" is the file that AION's other services see.
        owner = Owners.open(host, home);
        try (DesiredFile file = openDesiredFile()) {
            ServicesView view = new ServicesView(home.resolve("services.yml"));
            assertThat(file.pendingEdges()).isPresent();
            assertThat(view.current(Duration.ZERO)).isEqualTo(file.current());
            startReceivers();
            // b has finished its backlog, but the hold lasts until the rules have adopted the file.
            sendUntil(() -> ruleChecks.get() >= 2);
            assertThat(new HoldPlan(observe()).isHoldingAll(Set.of("a"))).isTrue();
            // A queue may reject the held kanban when they are released, so a further change to a's routes must wait.
            byte[] withExtraStep = bytes(
                    FILE.formatted("{name: b}, {name: step}", "") + "  step: {nextService: {default: [{name: c}]}}\n");
            assertThat(file.preview(withExtraStep).faults().toString()).contains("that receives from a");
            rulesAdopted = true;
            sendUntil(() -> file.pendingEdges().isEmpty() && owner.status().inPlace());
            assertThat(view.current(Duration.ZERO)).isEqualTo(file.current());

            // The rollback.
            file.apply(CHAIN);
            sendUntil(() -> file.pendingEdges().isEmpty() && owner.status().inPlace());
        }

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(arrived.stream().sorted().toList())
                        .isEqualTo(IntStream.range(0, sent).boxed().toList()));
        assertThat(names("queues")).doesNotContain(Names.HOLD_QUEUE);
        assertThat(names("exchanges")).noneMatch(name -> name.startsWith(Names.HOLD_PREFIX));
    }

    @Test
    void heldKanbanAreSentOnceEvenIfRabbitMqBlocksPublishersForAWhile() throws Exception {
        try (TestBroker own = TestBroker.own();
                TestVirtualHost ownHost = own.newVirtualHost();
                TopologyReconciler blocked = Owners.open(ownHost, home)) {
            owner.close();
            connection.close();
            owner = blocked;
            connection = ownHost.connect();
            channel = connection.createChannel();
            channel.confirmSelect();
            try (DesiredFile file = openDesiredFile()) {
                file.apply(CHAIN);
                await().atMost(TIMEOUT).until(() -> owner.status().inPlace());
                startReceivers();
                file.apply(DIRECT);
                sendUntil(() -> ruleChecks.get() > 0);

                // changed(set, undo) evaluates the first expression now, and the second when it is closed.
                CompletableFuture<TestBroker.Changed> alarm = new CompletableFuture<>();
                // The reconciler calls this just before it sends the held kanban, after its check for an alarm.
                owner.watchPendingFile(
                        file,
                        () -> alarm.isDone()
                                || alarm.complete(own.changed(
                                        SET_MEMORY_LIMIT.formatted("0.000001"),
                                        SET_MEMORY_LIMIT.formatted("{absolute, \"400MB\"}"))));
                try (TestBroker.Changed _ = alarm.get(1, TimeUnit.MINUTES)) {
                    await().atMost(TIMEOUT).until(() -> owner.status().alarm().contains("low on memory"));
                    // The alarm names the memory limit once the confirms of the held kanban are overdue.
                    await().atMost(TIMEOUT).until(() -> owner.status().alarm().contains("its limit"));
                }
                sendUntil(() -> owner.status().inPlace());
            }
            await().atMost(TIMEOUT).until(() -> arrived.contains(sent - 1));
            assertThat(arrived).doesNotHaveDuplicates().hasSize(sent);
        }
    }

    /** A sender resends a rejected kanban to all its receivers. On a new route, they would not detect the duplicate. */
    @Test
    void routeChangeWaitsWhileANearlyFullQueueMayRejectItsSender() throws Exception {
        String step = "  step: {startup: yes, nextService: {default: [{name: %s}]}}\n";
        byte[] withExtraStep = bytes(FILE.formatted("{name: b}, {name: step}", "") + step.formatted("c"));
        byte[] stepBeforeFullQueue = bytes(FILE.formatted("{name: step}, {name: c}", "") + step.formatted("b"));
        try (DesiredFile file = openDesiredFile()) {
            file.apply(DIRECT);
            await().atMost(TIMEOUT).until(() -> owner.status().inPlace());
            assertThat(file.preview(withExtraStep).faults().toString()).doesNotContain("waits");
            channel.basicConsume(Names.beforeQueue("c", 1), true, (_, _) -> {}, _ -> {});
            // With a reader that is only slow, the queue gets no disk buffer, so it fills up.
            channel.basicQos(1);
            channel.basicConsume(Names.beforeQueue("b", 1), false, (_, _) -> {}, _ -> {});
            for (int i = 0; i < 70; i++) { // fills b's queue to 70 %
                publish(Names.afterExchange("a"), "default.1", "x".repeat((int) (Files.LIMITS.queueBytes() / 100)));
            }
            await().atMost(TIMEOUT)
                    .until(() -> file.preview(withExtraStep).faults().toString().contains("that receives from a"));
            // A step before the full queue itself can't cause a duplicate.
            assertThat(file.preview(stepBeforeFullQueue).faults().toString()).doesNotContain("waits");

            file.apply(CHAIN);
            await().atMost(TIMEOUT)
                    .until(() -> owner.status().pending().toString().contains("waits for free space"));
            assertThat(names("queues")).doesNotContain(Names.HOLD_QUEUE);
            file.apply(withExtraStep);
            assertThat(file.current().microservices()).doesNotContainKey("step");
        }
        // The change still waits after a restart, and takes effect once b's queue is empty.
        try (DesiredFile restarted = openDesiredFile()) {
            assertThat(restarted.current().microservices()).doesNotContainKey("step");

            channel.queuePurge(Names.beforeQueue("b", 1));
            ServicesView view = new ServicesView(home.resolve("services.yml"));
            await().atMost(TIMEOUT)
                    .until(() -> view.current(Duration.ZERO).microservices().containsKey("step"));
        }
    }

    @Test
    void outageEndsTheHoldAndEachKanbanArrivesOrIsDeadLettered() throws Exception {
        rulesAdopted = true;
        QueueEmptier emptier = new QueueEmptier(owner, owner.mover(), _ -> {}, Clock.systemUTC());
        owner.bypassedBacklogs().setBacklogMover(emptier::bypass);
        try (DesiredFile file = openDesiredFile()) {
            file.apply(CHAIN);
            await().atMost(TIMEOUT).until(() -> owner.status().inPlace());
            sendUntil(() -> sent == 50);
            file.apply(DIRECT);
            sendUntil(() -> new HoldPlan(observe()).isHoldingAll(Set.of("a")));

            // Reports b as stuck for 10 s, with 50 kanban waiting, because of a database outage.
            owner.bypassedBacklogs()
                    .setStuckQueues(List.of(new StuckQueue("b", 1, 10_000, 10_000, 50, 0, "", "", "no database")));

            sendUntil(() ->
                    emptier.progress("b").filter(state -> !state.running()).isPresent());
            assertThat(names("queues")).doesNotContain(Names.HOLD_QUEUE);
            assertThat(file.preview(CHAIN).faults().toString())
                    .contains("around b", "moves them to the dead-letter queue");
        }
        startReceivers();
        channel.basicConsume(
                Names.DEAD, true, (_, one) -> arrived.add(Integer.valueOf(new String(one.getBody(), UTF_8))), _ -> {});
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(Set.copyOf(arrived)).hasSize(sent));
    }

    private DesiredFile openDesiredFile() throws IOException {
        DesiredSettings settings = new DesiredSettings(home, 10_000, 20, Duration.ofSeconds(1));
        DesiredFile file = DesiredFile.open(
                settings.createFolderSource(),
                settings,
                new FleetStore(home),
                _ -> List.of(),
                () -> true,
                Clock.systemUTC());
        owner.watchPendingFile(file, this::haveRulesAdoptedFile);
        file.onChange(owner::setDesired);
        owner.setDesired(file.current());
        return file;
    }

    private boolean haveRulesAdoptedFile() {
        ruleChecks.incrementAndGet();
        return rulesAdopted;
    }

    /** Acts as b, which forwards each kanban, and as c, which records it in {@code arrived}. */
    private void startReceivers() throws IOException {
        Channel own = connection.createChannel();
        own.basicConsume(
                Names.beforeQueue("b", 1),
                true,
                (_, one) -> own.basicPublish(Names.afterExchange("b"), "default.1", null, one.getBody()),
                _ -> {});
        own.basicConsume(
                Names.beforeQueue("c", 1),
                true,
                (_, one) -> arrived.add(Integer.valueOf(new String(one.getBody(), UTF_8))),
                _ -> {});
    }

    private void sendUntil(Callable<Boolean> done) {
        await().atMost(TIMEOUT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    publish(Names.afterExchange("a"), "default.1", Integer.toString(sent++));
                    return done.call();
                });
    }
}

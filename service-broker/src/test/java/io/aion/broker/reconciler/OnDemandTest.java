package io.aion.broker.reconciler;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import io.aion.messaging.message.DeadHeaders;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names.Instance;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests on-demand instances, which start when a kanban (message) waits for them, with a real RabbitMQ and real
 * processes. The process only waits, while the test acts for it: {@code world.handle(id)} acknowledges a kanban, and
 * {@code world.end(code)} makes the process exit. AION notices a kanban through a hint (a copy in an activation queue)
 * or at a periodic resync.
 */
@OnRabbitMq
@Tag("more")
class OnDemandTest {

    /** A command that exits with the code that the test writes to the file {@code go}. */
    private static final String CONTROLLED_COMMAND =
            "[sh, -c, 'while ! test -s go; do sleep 0.02; done; read code <go; rm go; exit $code']";

    private static final String FILE = """
        microservices:
          alert:
            command: %s
        """.formatted(CONTROLLED_COMMAND);

    @TempDir
    Path home;

    @Test
    void kanbanStartsTheInstanceAndTheQueueDecidesWhetherTheRunFailed(TestVirtualHost host) throws Exception {
        // The durations are the resync interval and the first backoff.
        try (OnDemandWorld world = new OnDemandWorld(home, host, Fixture.NEVER, Duration.ofSeconds(3))) {
            world.fixture.apply(FILE);
            world.awaitState("waiting", "no kanban is waiting");

            long sent = System.nanoTime();
            world.send("k1");
            world.awaitState("running");
            System.out.printf("kanban sent to process running: %d ms%n", (System.nanoTime() - sent) / 1_000_000);
            world.handle("k1");
            world.end(1);
            // The run acknowledged a kanban, so there is no backoff.
            world.awaitState("waiting", "no kanban is waiting; its last run exited 1");

            // Hints resume after a run. The resync is off, so only a hint can trigger this start.
            world.send("k2");
            world.awaitState("running");
            await().untilAsserted(() -> assertThat(world.view().waiting()).isEqualTo(1));
            // An exit without an acknowledgement is a failure, even with code 0.
            world.end(0);
            world.awaitState("backing-off", "exited 0 without acknowledging a kanban, next try in");
            world.awaitState("running");
            world.handle("k2");
            world.end(0);
            world.awaitState("waiting", "no kanban is waiting");
        }
    }

    @Test
    void renamedServiceStartsWithTheCompleteStateOfTheOldName(TestVirtualHost host) throws Exception {
        Path state = Files.createDirectories(home.resolve("Data/former_1/.state"));
        try (OnDemandWorld world = new OnDemandWorld(home, host, Duration.ofMillis(200))) {
            // "former" writes "first" to its state when it starts, and "last" when it is stopped. Its successor copies
            // that state to "seen" when it starts.
            world.declare("before.former.001");
            world.fixture.apply("""
                microservices:
                  former:
                    startup: yes
                    command: [sh, -c, 'trap "echo last >>$0; exit" TERM; echo first >$0; while :; do sleep 0.02; done', '%s/journal']
                """.formatted(state));
            await().until(() -> Files.exists(state.resolve("journal")));
            world.fixture.apply("""
                microservices:
                  alert: {renamedFrom: former, startup: yes, command: [cp, '%s/Data/alert_1/.state/journal', seen]}
                """.formatted(home));
            await().untilAsserted(
                            () -> assertThat(world.folder().resolve("seen")).hasContent("first\nlast"));
            assertThat(state).doesNotExist();
        }
    }

    @Test
    void longRunningInstanceNeedsNoHintsUntilItExits(TestVirtualHost host) throws Exception {
        try (OnDemandWorld world = new OnDemandWorld(home, host, Duration.ofMillis(200))) {
            AtomicReference<Set<Instance>> longRunning = new AtomicReference<>(Set.of());
            world.fixture.reconciler.setLongRunningListener(longRunning::set);
            world.fixture.apply(FILE);
            world.send("k1");
            world.awaitState("running");
            Instant since = Objects.requireNonNull(world.view().since());
            await().until(() -> Set.of(new Instance("alert", 1)).equals(longRunning.get()));
            // HINT_FOR is how long an instance must run before its hints are switched off.
            assertThat(Duration.between(since, Instant.now())).isGreaterThanOrEqualTo(Fixture.HINT_FOR);
            world.handle("k1");
            world.end(0);
            await().until(() -> Set.of().equals(longRunning.get()));
        }
    }

    @Test
    void runIsEvaluatedOnlyAfterItsKanbanWereRequeued(TestVirtualHost host) throws Exception {
        try (OnDemandWorld world = new OnDemandWorld(home, host, Fixture.NEVER, Duration.ofSeconds(10))) {
            world.fixture.apply(FILE);
            world.send("k1");
            world.awaitState("running");
            Connection instance = host.connect();
            world.take(instance, "k1");
            // The process exits first and its connection closes a moment later, as after a kill.
            world.end(137); // 128 + SIGKILL
            await().until(() -> world.view().pid() == null);
            world.awaitState("waiting", "checking whether the instance's last run acknowledged a kanban");
            instance.abort();
            world.awaitState("backing-off", "killed by signal 9 without acknowledging a kanban");
        }
    }

    @Test
    void afterFiveFailedRunsTheHeadIsDeadLetteredAndTheNextKanbanIsHandled(TestVirtualHost host) throws Exception {
        try (OnDemandWorld world = new OnDemandWorld(home, host, Fixture.NEVER)) {
            // The program fails with code 3 until the file "work" exists.
            world.fixture.apply(
                    """
                    microservices:
                      alert:
                        command: [sh, -c, 'test -e work || { echo no camera; exit 3; }; %s']
                    """.formatted("while ! test -s go; do sleep 0.02; done; read code <go; rm go; exit $code"));
            world.send("bad");
            world.send("good");
            GetResponse dead = await().until(() -> world.channel.basicGet("dead", true), Objects::nonNull);
            Files.createFile(world.folder().resolve("work"));
            assertThat(dead.getProps().getMessageId()).isEqualTo("bad");
            assertThat(dead.getBody()).isEqualTo("{}".getBytes(StandardCharsets.UTF_8));
            DeadHeaders.FailureInfo failure = DeadHeaders.read(dead.getProps().getHeaders());
            assertThat(failure.reason())
                    .isEqualTo("5 runs of alert-001 ended without acknowledging this kanban; the last run exited 3;"
                            + " last lines: no camera");
            assertThat(failure.queue()).isEqualTo(OnDemandWorld.QUEUE);
            assertThat(failure.service()).isEqualTo("alert");
            await().untilAsserted(() -> assertThat(world.view().state()).isEqualTo("running"));
            world.handle("good");
            world.end(0);
            world.awaitState("waiting");
        }
    }

    @Test
    void kanbanStaysInItsQueueIfTheDeadLetterQueueIsMissing(TestVirtualHost host) throws Exception {
        try (OnDemandWorld world = new OnDemandWorld(home, host, Fixture.NEVER)) {
            world.channel.queueDelete("dead");
            world.fixture.apply("""
                microservices:
                  alert:
                    command: [sh, -c, 'exit 3']
                """);
            world.send("bad");
            // Waits for more than the five failures after which the kanban would be dead-lettered.
            await().until(() -> world.view().reason().matches(".* ([6-9]|[1-9][0-9]+) times in .*"));
            await().until(() -> host.countMessages(OnDemandWorld.QUEUE) == 1);
        }
    }

    @Test
    void eachInstanceIsStartedByItsOwnKanbanAndOnlyTheRemovedOneIsDrained(TestVirtualHost host) throws Exception {
        try (OnDemandWorld world = new OnDemandWorld(home, host, Duration.ofMillis(200))) {
            String twoInstances = FILE + "    scale: 2\n";
            world.fixture.apply(twoInstances);
            world.send("k1");
            world.awaitState("running");
            Long first = world.view().pid();
            await().untilAsserted(() ->
                    assertThat(world.fixture.all("alert").get(1).state()).isEqualTo("waiting"));
            world.publish(2, "k2");
            await().until(() -> world.fixture.all("alert").get(1).state().equals("running"));

            // Scales down to one instance. The second stays until its queue is empty.
            world.fixture.apply(FILE);
            await().untilAsserted(() -> {
                assertThat(world.fixture.all("alert").get(1).state()).isEqualTo("draining");
                assertThat(world.fixture.all("alert").get(1).reason()).contains("1 kanban are still in its queue");
            });
            try (Channel instance = host.connect().createChannel()) {
                instance.basicConsume(OnDemandWorld.SECOND, true, (tag, delivery) -> {}, tag -> {});
                await().until(() -> world.fixture.all("alert").size() == 1);
            }
            assertThat(world.view().pid()).isEqualTo(first);
        }
    }

    @Test
    void alwaysOnInstanceWaitsForItsQueueAndSurvivesALostConnection(TestVirtualHost host) throws Exception {
        try (OnDemandWorld world = new OnDemandWorld(home, host, Duration.ofMillis(200))) {
            world.channel.queueDelete(OnDemandWorld.QUEUE);
            world.fixture.apply(FILE + "    always: yes\n    startup: yes\n");
            world.awaitState("waiting", "its queue before.alert.001 does not exist yet");
            world.declare(OnDemandWorld.QUEUE);
            world.awaitState("running");
            Long pid = world.view().pid();
            host.closeConnections();
            // The reconciler can see this kanban only after it has reconnected.
            try (Connection again = host.connect();
                    Channel sends = again.createChannel()) {
                sends.basicPublish("", OnDemandWorld.QUEUE, null, "{}".getBytes(StandardCharsets.UTF_8));
                await().until(() -> Integer.valueOf(1).equals(world.view().waiting()));
            }
            assertThat(world.view().pid()).isEqualTo(pid);
        }
    }
}

package io.aion.broker.rabbit;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MessageProperties;
import io.aion.broker.dead.Drain;
import io.aion.broker.topology.Binding;
import io.aion.broker.topology.Files;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Tests how kanban (messages) are routed through the topology that the reconciler ({@code owner}) creates, on a real
 * RabbitMQ. The inherited file {@code WATCH} and the names are:
 *
 * <ul>
 *   <li>"sensor" sends to "watch", which has two instances. "watch" sends the key "alert" to "report", both here and on
 *       the device "ot.her", and all other keys to "recorder". "keyed" routes only "alert".
 *   <li>A microservice publishes to the exchange {@code after.NAME} with the routing key {@code key.instanceNumber}.
 *       The queue {@code to.NAME.00N} forwards there with the key "default".
 *   <li>Instance N reads the queue {@code before.NAME.00N}. The exchange {@code before.NAME} addresses it directly by
 *       number.
 *   <li>{@code activate.report} gets a hint, which is a copy of a kanban that makes AION start the on-demand
 *       microservice "report".
 * </ul>
 */
class KanbanWaysTest extends OwnedTopology {

    @Test
    void kanbanFollowTheRoutesOfTheFile() throws Exception {
        apply(WATCH);
        publish("after.sensor", "default.1", "a");
        assertThat(take("before.watch.001")).isEqualTo("a");
        publish("after.watch", "alert.2", "b");
        assertThat(take("before.report.001")).isEqualTo("b");
        assertThat(take("device.ot%2Eher.report.002")).isEqualTo("b");
        assertThat(take("activate.report")).isEqualTo("b");
        // An unlisted key takes the default route. Without one, the kanban goes to "unrouted".
        publish("after.watch", "nonsense.2", "c");
        assertThat(take("before.recorder.001")).isEqualTo("c");
        publish("after.keyed", "nonsense.1", "d");
        assertThat(take("unrouted")).isEqualTo("d");
        // The key "default" without a route is only logged.
        publish("after.keyed", "default.1", "e");
        // Direct sends to instance 2, and to instance 9, which does not exist.
        publish("before.watch", "2", "f");
        assertThat(take("before.watch.002")).isEqualTo("f");
        publish("before.watch", "9", "g");
        assertThat(take("unrouted")).isEqualTo("g");
        publish("", "to.watch.002", "h");
        assertThat(take("before.recorder.001")).isEqualTo("h");
        await().until(() -> loggedCount() == 6); // a to e, and h. f and g bypassed the "after" exchanges.
    }

    @Test
    void eachKanbanTakesExactlyOneRouteWhileItsReceiverChanges() throws Exception {
        apply(sendingTo("a"));
        CompletableFuture<Void> changes = CompletableFuture.runAsync(
                () -> List.of("b", "a", "b").forEach(next -> apply(sendingTo(next))), Thread::startVirtualThread);
        AtomicLong sent = new AtomicLong();
        await().pollInterval(Duration.ofMillis(2)).until(() -> {
            publish("after.sensor", "default.1", Long.toString(sent.incrementAndGet()));
            return changes.isDone();
        });
        changes.join();

        await().until(() -> channel.messageCount("before.b.001") > 0);
        await().until(
                        () -> channel.messageCount("before.a.001") + channel.messageCount("before.b.001"),
                        count -> count == sent.get());
        // The temporary exchanges that switch a route are gone.
        assertThat(names("exchanges")).noneMatch(name -> name.startsWith(Names.SWITCH_PREFIX));
    }

    private static ServicesFile sendingTo(String next) {
        return Files.file(
                Files.startup("sensor", 1, Map.of("default", List.of(Files.to(next)))),
                Files.startup("a", 1, Map.of()),
                Files.startup("b", 1, Map.of()));
    }

    /** A kanban whose key has an empty list of receivers is only logged. */
    @Test
    void anEmptyListEndsTheFlow() throws Exception {
        apply(Files.file(
                Files.always("loop", 1, Map.of("default", List.of(Files.to("loop")), "done", List.of())),
                Files.always("last", 1, Map.of("default", List.of(), "alert", List.of(Files.to("loop"))))));
        publish("after.loop", "done.1", "a");
        publish("after.last", "default.1", "b");
        publish("after.last", "nonsense.1", "c");
        publish("after.loop", "again.1", "d");
        assertThat(take("before.loop.001")).isEqualTo("d");
        await().until(() -> loggedCount() == 4);
        assertThat(host.countMessages("before.loop.001")).isZero();
        assertThat(host.countMessages("unrouted")).isZero();
    }

    /**
     * A rule is a built-in microservice. Its outputs "soFar" and "seen" are delivered only if services.yml lists them,
     * because rules and routes do not pick up a change at the same moment.
     */
    @Test
    void optInOutputsOfARuleNeverTakeTheDefaultRoute() throws Exception {
        String file = """
                microservices:
                  sum: {readyMade: {window: {every: 1m, fields: {n: [sum]}}}, nextService: {default: [{name: rows}]}}
                  hot: {readyMade: {alarm: {when: n > 1}}, nextService: {default: [{name: rows}]}}
                  rows: {always: yes, startup: yes}
                """;
        apply(ServicesParser.parse(file.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow());
        publish("after.sum", "soFar.1", "a");
        publish("after.hot", "seen.1", "b");
        publish("after.hot", "raised.1", "c");
        assertThat(take("before.rows.001")).isEqualTo("c");
        assertThat(host.countMessages("unrouted")).isZero();
    }

    @Test
    void kanbanThatNameADeviceGoToItsQueueOrToUnrouted() throws Exception {
        // This device is "me". A queue name escapes the dot of "ot.her" as %2E.
        apply(Files.withDevices(WATCH, "me", "ot.her"));
        publish("after.watch", Names.afterKey("alert", 2, "ot.her"), "a");
        publish("after.watch", Names.afterKey("nonsense", 1, "ot.her"), "b");
        assertThat(take("device.ot%2Eher")).isEqualTo("a");
        assertThat(take("device.ot%2Eher")).isEqualTo("b");
        publish("after.watch", Names.afterKey("alert", 1, "nobody"), "c");
        assertThat(take("unrouted")).isEqualTo("c");
        publish("after.recorder", Names.afterKey("default", 1, "nobody"), "d"); // Only logged: no nextService.
        publish("after.watch", Names.afterKey("alert", 1), "e");
        assertThat(take("before.report.001")).isEqualTo("e");
        await().until(() -> loggedCount() == 5);
        for (String queue : List.of("unrouted", "before.recorder.001", "before.report.001", "device.ot%2Eher")) {
            assertThat(host.countMessages(queue)).as(queue).isZero();
        }
    }

    @Test
    void backlogForARemovedDeviceStaysUntilItIsDrained() throws Exception {
        apply(Files.withDevices(WATCH, "me", "ot.her"));
        publish("after.watch", Names.afterKey("alert", 1, "ot.her"), "a");
        owner.setDesired(Files.withDevices(WATCH));
        await().until(() ->
                owner.queues().stream().anyMatch(queue -> queue.name().equals("device.ot%2Eher") && queue.draining()));
        await().until(() -> observe().bindings().stream()
                .noneMatch(binding -> binding.destination().equals("device.ot%2Eher")));
        publish("after.watch", Names.afterKey("alert", 1, "ot.her"), "b");
        assertThat(take("unrouted")).isEqualTo("b");

        try (UnhurriedMover mover = new UnhurriedMover(host)) {
            Drain drain = new Drain(owner, mover.get(), Clock.systemUTC());
            // A removed device is drained by the name of its queue.
            assertThat(drain.hasLeftovers("ot.her")).isFalse();
            assertThat(drain.hasLeftovers("device.ot%2Eher")).isTrue();
            assertThat(drain.drainToDeadLetters("device.ot%2Eher"))
                    .containsExactly(new Drain.QueueResult("device.ot%2Eher", "dead", 1, ""));
        }
        assertThat(take("dead")).isEqualTo("a");
        await().until(() -> observe().queues().get("device.ot%2Eher") == null);
    }

    /** Returns the number of kanban in the log. */
    private long loggedCount() throws IOException, TimeoutException {
        try (Channel reader = connection.createChannel()) {
            AMQP.Queue.DeclareOk state = reader.queueDeclarePassive("kanban.log");
            return state.getMessageCount();
        }
    }

    @Test
    void hintQueueKeepsOneHintAndAFullInputQueueRejectsKanban() throws Exception {
        apply(WATCH);
        for (int i = 0; i < 5; i++) {
            publish("after.watch", "alert.1", "kanban " + i);
        }
        await().until(() -> host.countMessages("activate.report") == 1);
        // An input queue holds 1 MB.
        byte[] large = new byte[300_000];
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 10; i++) {
                        channel.basicPublish("before.recorder", "1", MessageProperties.PERSISTENT_BASIC, large);
                        channel.waitForConfirmsOrDie(20_000);
                    }
                })
                .isInstanceOf(IOException.class)
                .hasMessageContaining("nacks");
    }

    @Test
    void runningInstanceGetsNoHintsUntilItStops() throws Exception {
        apply(WATCH);
        owner.setRunning(Set.of(new Instance("report", 1)));
        await().until(() -> hintBindingKeys().isEmpty());
        assertThat(owner.status().inPlace()).isTrue();
        publish("after.watch", "alert.1", "a");
        publish("before.report", "1", "b");
        assertThat(take("before.report.001")).isEqualTo("a");
        assertThat(take("before.report.001")).isEqualTo("b");

        Semaphore changes = new Semaphore(0);
        owner.setChangeListener(changes::release);
        owner.setRunning(Set.of());
        // The listener is called after the bindings exist, so that the caller can check for kanban that arrived before
        // them. Calls for earlier changes may come first.
        do {
            assertThat(changes.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        } while (hintBindingKeys().size() < 3);
        // One binding for each instance of "watch", and one for direct sends to instance 1.
        assertThat(hintBindingKeys()).containsExactlyInAnyOrder("alert.1", "alert.2", "1");
        publish("after.watch", "alert.1", "c");
        // This is the first hint, because a and b produced none.
        assertThat(take("activate.report")).isEqualTo("c");
    }

    private List<String> hintBindingKeys() throws Exception {
        return observe().bindings().stream()
                .filter(binding -> binding.destination().equals("activate.report"))
                .map(Binding::key)
                .toList();
    }

    @Test
    void microservicesMayPublishAndConsumeButNotConfigure() throws Exception {
        apply(WATCH);
        String url = owner.microserviceUrl().orElseThrow();
        assertThat(url).endsWith("/" + host.name()).doesNotContain("guest");
        var factory = new com.rabbitmq.client.ConnectionFactory();
        factory.setUri(url);
        factory.setAutomaticRecoveryEnabled(false);
        try (Connection microservice = factory.newConnection()) {
            Channel own = microservice.createChannel();
            own.confirmSelect();
            own.basicPublish("after.sensor", "default.1", MessageProperties.PERSISTENT_BASIC, bytes("x"));
            own.basicPublish("", "to.sensor.001", MessageProperties.PERSISTENT_BASIC, bytes("y"));
            own.basicPublish("dead", "before.watch.001", MessageProperties.PERSISTENT_BASIC, bytes("z"));
            own.waitForConfirmsOrDie(20_000);
            own.queueDeclarePassive("before.watch.001");
            own.basicQos(1);
            own.basicConsume("before.watch.001", true, (tag, delivery) -> {}, tag -> {});
            await().until(() -> host.countMessages("before.watch.001") == 0);
            assertThatThrownBy(() -> microservice
                            .createChannel()
                            .queueDeclare("mine", true, false, false, Map.of("x-queue-type", "quorum")))
                    .hasRootCauseMessage(refusal("queue 'mine'", host));
            assertThatThrownBy(() -> microservice.createChannel().basicGet("dead", true))
                    .isInstanceOf(IOException.class);
        } finally {
            host.broker().api().delete("/users/aion-" + host.name());
        }
    }

    private static String refusal(String what, TestVirtualHost host) {
        return "channel error; protocol method: #method<channel.close>(reply-code=403, reply-text=ACCESS_REFUSED - "
                + (host.broker().atLeast(3, 11) ? "configure access to " : "access to ") + what + " in vhost '"
                + host.name() + "' refused for user 'aion-" + host.name() + "', class-id=50, method-id=10)";
    }
}

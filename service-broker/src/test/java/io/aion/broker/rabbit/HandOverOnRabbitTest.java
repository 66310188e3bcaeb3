package io.aion.broker.rabbit;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.SetClock;
import io.aion.broker.topology.Files;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests on a real RabbitMQ that waiting kanban (messages) survive in order when their receiver is renamed or its queue
 * changes type. Microservice "a" publishes numbered kanban to the exchange {@code after.a}. Its receiver is called
 * "old" and then "new", and reads the queue {@code before.NAME.001}.
 */
@OnRabbitMq
@Tag("more")
class HandOverOnRabbitTest {

    private static final ServicesFile OLD = Files.file(
            Files.startup("a", 1, Map.of("default", List.of(Files.to("old")))), Files.startup("old", 1, Map.of()));
    private static final ServicesFile RENAMED = Files.file(
            Files.startup("a", 1, Map.of("default", List.of(Files.to("new")))),
            Files.renamed(Files.startup("new", 1, Map.of()), "old"));
    /** Gives "old" the flag {@code multiple}, which needs a queue without a single active consumer. */
    private static final ServicesFile MULTIPLE = Files.file(
            Files.startup("a", 1, Map.of("default", List.of(Files.to("old")))),
            Files.service("old", 1, true, true, true, false, Map.of()));

    private final TestVirtualHost host = TestBroker.get().newVirtualHost();
    private Connection connection;
    private Channel channel;

    @TempDir
    private Path home;

    @BeforeEach
    void open() throws Exception {
        connection = host.connect();
        channel = connection.createChannel();
        channel.confirmSelect();
    }

    @AfterEach
    void close() {
        connection.abort();
        host.close();
    }

    @Test
    void newQueueIsBoundOnlyAfterItsDelayEvenIfTheClockJumps() {
        SetClock clock = new SetClock();
        Duration newQueueDelay = Duration.ofSeconds(3);
        try (TopologyReconciler reconciler = Owners.open(host, home, newQueueDelay, clock)) {
            long begin = System.nanoTime();
            reconciler.setDesired(OLD);
            awaitTrue(() -> reconciler.isNew("before.old.001")
                    && reconciler.queue("before.old.001").isPresent());
            clock.set(Duration.ofHours(1));
            awaitTrue(() -> reconciler.status().inPlace());
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(newQueueDelay);
            assertThat(reconciler.isNew("before.old.001")).isFalse();
            assertThat(bindingCount("before.old.001")).isEqualTo(2); // the route from "a", and the one for direct sends
        }
    }

    @Test
    void backlogOfARenamedServiceMovesInOrderWhileMoreKanbanArrive() throws Exception {
        try (TopologyReconciler reconciler = Owners.open(host, home)) {
            apply(reconciler, OLD);
            for (int i = 0; i < 300; i++) {
                publish(channel, i);
            }
            AtomicBoolean stop = new AtomicBoolean();
            AtomicInteger sent = new AtomicInteger(300);
            Thread sender = Thread.ofVirtual().start(() -> {
                try (Channel own = connection.createChannel()) {
                    own.confirmSelect();
                    while (!stop.get()) {
                        publish(own, sent.getAndIncrement());
                    }
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
            });
            apply(reconciler, RENAMED);
            stop.set(true);
            sender.join();
            awaitTrue(() -> reconciler.queue("before.old.001").isEmpty());
            List<Integer> receivedNumbers = drain("before.new.001", sent.get());
            // The backlog keeps its order. The later kanban all arrive, possibly reordered or repeated.
            assertThat(receivedNumbers.subList(0, 300))
                    .isEqualTo(IntStream.range(0, 300).boxed().toList());
            assertThat(receivedNumbers.stream().distinct().sorted().toList())
                    .isEqualTo(IntStream.range(0, sent.get()).boxed().toList());
        }
    }

    @Test
    void aNewReceiverGetsKanbanWhileTheBacklogOfARenamedOneCannotMove() throws Exception {
        Microservice sender = Files.startup("a", 1, Map.of("default", List.of(Files.to("new"), Files.to("history"))));
        ServicesFile edited = Files.file(
                sender, Files.renamed(Files.startup("new", 1, Map.of()), "old"), Files.startup("history", 1, Map.of()));
        String limitPolicyPath = "/policies/" + host.name() + "/limit";
        try (TopologyReconciler reconciler = Owners.open(host, home)) {
            apply(reconciler, OLD);
            for (int i = 0; i < 300; i++) {
                publish(channel, i);
            }
            // The renamed receiver's queue takes only 10 kanban, which blocks the move.
            host.api()
                    .put(
                            limitPolicyPath,
                            Map.of(
                                    "pattern",
                                    "^before.new",
                                    "priority",
                                    1000,
                                    "definition",
                                    Map.of("max-length", 10, "overflow", "reject-publish")));

            reconciler.setDesired(edited);
            awaitTrue(() -> reconciler.routes().has(edited, sender));
            publish(channel, 300);
            assertThat(drain("before.history.001", 1)).containsExactly(300);
            assertThat(reconciler.status().pending()).anyMatch(reason -> reason.contains("before.new.001 is full"));

            host.api().delete(limitPolicyPath);
            awaitTrue(() -> reconciler.status().inPlace());
            assertThat(drain("before.new.001", 301).stream().distinct())
                    .containsExactlyElementsOf(IntStream.range(0, 301).boxed().toList());
        }
    }

    @Test
    void senderThatWaitsForTheNewNameLosesNothingToUnrouted() throws Exception {
        try (TopologyReconciler reconciler = Owners.open(host, home)) {
            apply(reconciler, OLD);
            reconciler.setDesired(RENAMED);
            // Retries without a pause, so that a publish falls between the declaration and the binding.
            AtomicBoolean isAccepted = new AtomicBoolean();
            await().pollInterval(Duration.ofNanos(1)).pollInSameThread().until(() -> {
                if (!channel.isOpen()) {
                    channel = connection.createChannel();
                    channel.confirmSelect();
                }
                isAccepted.set(true);
                channel.addReturnListener(_ -> isAccepted.set(false));
                channel.basicPublish("before.new", "1", true, properties(1), body(1));
                try {
                    return channel.waitForConfirms() && isAccepted.get();
                } catch (ShutdownSignalException _) {
                    return false; // The exchange is still missing.
                }
            });

            awaitTrue(() -> reconciler.status().inPlace());
            assertThat(host.countMessages("unrouted")).isZero();
            assertThat(drain("before.new.001", 1)).containsExactly(1);
        }
    }

    @Test
    void renameWaitsForTheConsumerOfTheOldQueue() throws Exception {
        try (TopologyReconciler reconciler = Owners.open(host, home)) {
            apply(reconciler, OLD);
            publish(channel, 1);
            publish(channel, 2);
            Channel reader = connection.createChannel();
            reader.basicQos(1);
            AtomicInteger deliveries = new AtomicInteger();
            reader.basicConsume("before.old.001", false, (tag, delivery) -> deliveries.incrementAndGet(), tag -> {});
            awaitTrue(() -> deliveries.get() == 1);
            reconciler.setDesired(RENAMED);
            awaitTrue(() ->
                    reconciler.status().pending().stream().anyMatch(reason -> reason.contains("still has a consumer")));
            publish(channel, 3);
            assertThat(host.countMessages("before.new.001")).isZero();
            reader.abort(); // Requeues the unacknowledged kanban.
            awaitTrue(() -> reconciler.status().inPlace());
            List<Delivery> moved = new CopyOnWriteArrayList<>();
            channel.basicConsume("before.new.001", true, (tag, delivery) -> moved.add(delivery), tag -> {});
            awaitTrue(() -> moved.size() >= 3);
            assertThat(moved).map(Delivery::getBody).containsExactly(body(1), body(2), body(3));
            // A header records the queue in which the kanban was already delivered.
            assertThat(moved.getFirst().getProperties().getHeaders().get(KanbanMover.DELIVERED_IN_HEADER))
                    .hasToString("before.old.001");
        }
    }

    @Test
    void queueKeepsItsBacklogWhenItsTypeChanges() throws Exception {
        try (TopologyReconciler reconciler = Owners.open(host, home)) {
            apply(reconciler, OLD);
            for (int i = 0; i < 5; i++) {
                publish(channel, i);
            }
            reconciler.setDesired(MULTIPLE);
            // A temporary queue, ".next", takes new kanban while the old one is declared again.
            awaitTrue(() -> reconciler.queue("before.old.001.next").isPresent());
            publish(channel, 5);
            awaitTrue(() -> reconciler.status().inPlace());
            assertThat(drain("before.old.001", 6)).containsExactly(0, 1, 2, 3, 4, 5);
            assertThat(host.api()
                            .get("/queues/" + host.name() + "/before.old.001")
                            .path("arguments")
                            .has("x-single-active-consumer"))
                    .isFalse();
            awaitTrue(() -> reconciler.queue("before.old.001.next").isEmpty());
        }
    }

    @Test
    void kanbanStayInTheSourceQueueIfAMoveFails() throws Exception {
        channel.queueDeclare("from", true, false, false, Map.of("x-queue-type", "quorum"));
        channel.queueDeclare("to", true, false, false, Map.of("x-queue-type", "quorum"));
        for (int i = 0; i < 3; i++) {
            channel.basicPublish("", "from", properties(i), body(i));
        }
        channel.waitForConfirmsOrDie(20_000);
        try (UnhurriedMover unhurried = new UnhurriedMover(host)) {
            KanbanMover mover = unhurried.get();
            // A result is the number moved and the error. First the destination is missing, and then the source.
            assertThat(mover.move("from", new KanbanMover.QueueDestination("nowhere"), false))
                    .isEqualTo(new KanbanMover.MoveResult(0, "from was not moved: nowhere routes to no queue"));
            assertThat(mover.move("gone", new KanbanMover.QueueDestination("to"), false))
                    .isEqualTo(new KanbanMover.MoveResult(0, "gone no longer exists"));
            awaitTrue(() -> host.countMessages("from") == 3);
            KanbanMover.MoveResult moved = mover.move("from", new KanbanMover.QueueDestination("to"), false);
            assertThat(moved).isEqualTo(new KanbanMover.MoveResult(3, ""));
        }
        assertThat(drain("to", 3)).containsExactly(0, 1, 2);
        assertThat(host.countMessages("from")).isZero();
    }

    @Test
    void requeuedKanbanKeepTheirOrderAfterAFailedMove() throws Exception {
        int held = 512;
        channel.queueDeclare("from", true, false, false, Map.of("x-queue-type", "quorum", "x-delivery-limit", 99));
        channel.queueDeclare("to", true, false, false, Map.of("x-queue-type", "quorum"));
        for (int i = 0; i < held; i++) {
            channel.basicPublish("", "from", properties(i), body(i));
        }
        channel.waitForConfirmsOrDie(20_000);
        // Closing this channel requeues all the kanban.
        try (Channel reader = connection.createChannel()) {
            AtomicInteger received = new AtomicInteger();
            reader.basicConsume("from", false, (_, _) -> received.incrementAndGet(), _ -> {});
            awaitTrue(() -> received.get() == held);
        }
        try (UnhurriedMover unhurried = new UnhurriedMover(host)) {
            for (String target : List.of("nowhere", "to")) {
                awaitTrue(() -> channel.messageCount("from") == held);
                KanbanMover.MoveResult moved =
                        unhurried.get().move("from", new KanbanMover.QueueDestination(target), false);
                assertThat(moved.count()).isEqualTo(target.equals("to") ? held : 0);
            }
        }
        assertThat(drain("to", held)).hasSize(held).isSorted();
    }

    private void apply(TopologyReconciler reconciler, ServicesFile file) {
        reconciler.setDesired(file);
        awaitTrue(() -> reconciler.status().inPlace());
        assertThat(reconciler.status().refused()).isEmpty();
    }

    private static void awaitTrue(Callable<Boolean> condition) {
        await().until(condition);
    }

    private long bindingCount(String queue) {
        return host.api().get("/bindings/" + host.name()).findValuesAsString("destination").stream()
                        .filter(queue::equals)
                        .count()
                - 1; // Excludes the default exchange's binding.
    }

    private static void publish(Channel channel, int i) throws Exception {
        channel.basicPublish("after.a", "default.1", properties(i), body(i));
        channel.waitForConfirmsOrDie(20_000);
    }

    private static AMQP.BasicProperties properties(int i) {
        // RabbitMQ would act on these two headers again if a move republished them.
        Map<String, Object> headers = new HashMap<>(Map.of("CC", List.of("nowhere"), "x-delivery-count", 3));
        return new AMQP.BasicProperties.Builder()
                .messageId("k" + i)
                .headers(headers)
                .deliveryMode(2)
                .build();
    }

    private static byte[] body(int i) {
        return Integer.toString(i).getBytes(StandardCharsets.UTF_8);
    }

    /** Consumes until at least that many distinct numbers have arrived, and returns all in order of arrival. */
    private List<Integer> drain(String queue, int atLeast) throws Exception {
        List<Integer> receivedNumbers = Collections.synchronizedList(new ArrayList<>());
        try (Channel own = connection.createChannel()) {
            own.basicConsume(
                    queue,
                    true,
                    (tag, delivery) -> receivedNumbers.add(
                            Integer.parseInt(new String(delivery.getBody(), StandardCharsets.UTF_8))),
                    tag -> {});
            await().until(() -> new HashSet<>(copy(receivedNumbers)).size() >= atLeast);
        }
        return copy(receivedNumbers);
    }

    private static List<Integer> copy(List<Integer> shared) {
        synchronized (shared) {
            return List.copyOf(shared);
        }
    }
}

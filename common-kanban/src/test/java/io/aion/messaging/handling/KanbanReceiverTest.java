package io.aion.messaging.handling;

import static io.aion.messaging.BrokerScene.CLOCK;
import static io.aion.messaging.BrokerScene.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.rabbitmq.client.GetResponse;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.Handler;
import io.aion.messaging.OutageException;
import io.aion.messaging.Progress;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.Work;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.message.TrailHeaders;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.sending.KanbanSender;
import io.aion.messaging.sending.OutputSender;
import io.aion.topology.Names;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a receiver passes kanban (messages) to a handler, sends the outputs, retries, dead-letters and
 * acknowledges. The handler sends an output with {@code work.finish}.
 *
 * <p>The receiver is instance 1 of the service "b" on a real RabbitMQ. It reads {@code queue}, and {@code finished}
 * collects its outputs. {@code scene.fill(queue, 0, 3)} publishes the kanban numbered 0 to 2 with the ids k0 to k2, and
 * {@code scene.drain} waits for a number of messages and removes them.
 */
class KanbanReceiverTest extends ServiceScene {

    /** Three attempts, with pauses of 5 to 10 ms. */
    private static final ReceiverSettings SETTINGS =
            ReceiverSettings.of("b", 1).withAttempts(3, Duration.ofMillis(5), Duration.ofMillis(10));

    private BrokerConnection receiving;
    private KanbanSender sender;

    @BeforeEach
    void open() throws Exception {
        receiving = BrokerConnection.open(scene.address, "test receive");
        sender = KanbanSender.open(scene.address, SenderSettings.DEFAULT.withWaitForExchange(true), CLOCK);
    }

    @AfterEach
    void close() throws Exception {
        sender.close();
        receiving.close();
    }

    @Test
    void anOutputAfterTheHandlerHasReturnedIsAnError() throws Exception {
        scene.fill(queue, 0, 1);
        CompletableFuture<Work> late = new CompletableFuture<>();
        try (KanbanReceiver receiver = receiver(SETTINGS, work -> {
            work.finish(work.kanban());
            late.complete(work);
        })) {
            scene.drain(finished, 1);
            assertThatIllegalStateException()
                    .isThrownBy(() -> late.join().finish(Kanban.empty()))
                    .withMessage(
                            "finish(...) of kanban k0 was called after its handler had returned; call it before the handler returns");
        }
    }

    @Test
    void outputsGoOutInOrderWithTheirTrailAndTheInputIsAcknowledged() throws Exception {
        scene.fill(queue, 0, 100);
        try (KanbanReceiver receiver = receiver(SETTINGS, work -> {
            work.finish(work.kanban().withConnectionKey("left"));
            work.finish(work.kanban().withConnectionKey("right"));
        })) {
            List<GetResponse> out = scene.drain(finished, 200);
            // The routing key is the connection key and the instance number.
            assertThat(numbersWithKey(out, "left.1")).isEqualTo(BrokerScene.upTo(100));
            assertThat(numbersWithKey(out, "right.1")).isEqualTo(BrokerScene.upTo(100));
            // The trail holds a kanban's ids and times. This is the second output (index 1) of k1.
            Trail trail = TrailHeaders.read(out.get(3).getProps(), CLOCK);
            assertThat(trail.id()).isEqualTo(KanbanId.derive("k1", "b", 1, 1));
            assertThat(trail.flow()).isEqualTo("k1");
            assertThat(trail.parents()).containsExactly("k1");
            assertThat(trail.service()).isEqualTo("b");
            assertThat(trail.number()).isEqualTo(1);
            assertThat(trail.entered()).isPositive().isLessThanOrEqualTo(trail.left());
            assertThat(trail.left()).isLessThanOrEqualTo(trail.sent());
            soon().until(() -> receiver.stats().handled() == 100);
        }
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    /** A receipt tells AION's log which kanban were handled without an output. */
    @Test
    void kanbanWithoutOutputsAreReportedInBatchedReceipts() throws Exception {
        scene.fill(queue, 0, 500);
        try (KanbanReceiver receiver = receiver(SETTINGS, _ -> {})) {
            soon().until(() -> receiver.stats().handled() == 500);
        }
        List<GetResponse> out = scene.drain(finished);
        assertThat(out)
                .hasSizeBetween(1, 499)
                .allMatch(m -> Names.isReceiptKey(m.getEnvelope().getRoutingKey()));
        List<Trail> handled = out.stream()
                .flatMap(m -> Receipt.read(m.getProps(), m.getBody()).stream())
                .toList();
        assertThat(handled.stream().map(trail -> trail.parents().getFirst()))
                .containsExactlyElementsOf(
                        BrokerScene.upTo(500).stream().map(i -> "k" + i).toList());
        assertThat(handled).allMatch(trail -> trail.service().equals("b") && trail.number() == 1);
        // An entry has the id that the kanban's first output would have had.
        assertThat(handled.getLast().id()).isEqualTo(KanbanId.derive("k499", "b", 1, 0));
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    @Test
    void progressReportsAreThrottled() throws Exception {
        soon().until(() -> sender.stats().connects() > 0);
        scene.fill(queue, 0, 1);
        try (KanbanReceiver receiver = receiver(SETTINGS, work -> {
            for (int tile = 0; tile < 100; tile++) {
                work.progress(tile / 100.0, "tile " + tile);
            }
            work.finish(work.kanban());
        })) {
            soon().until(() -> receiver.stats().handled() == 1);
        }
        List<GetResponse> out = scene.drain(finished);
        // The output, and far fewer than the 100 reports.
        assertThat(out).hasSizeBetween(2, 50);
        assertThat(Names.isProgressKey(out.getFirst().getEnvelope().getRoutingKey()))
                .isTrue();
        // The kanban's id, its flow (trace), the completed fraction and the text.
        assertThat(Progress.read(out.getFirst().getBody())).isEqualTo(new Progress("k0", "k0", 0, "tile 0"));
        assertThat(Names.isProgressKey(out.getLast().getEnvelope().getRoutingKey()))
                .isFalse();
    }

    @Test
    void failedHandlerIsRetriedAndItsPartialOutputsAreDiscarded() throws Exception {
        scene.fill(queue, 0, 3);
        AtomicInteger calls = new AtomicInteger();
        try (KanbanReceiver receiver = receiver(SETTINGS, work -> {
            work.finish(work.kanban());
            if (BrokerScene.number(work.kanban()) == 1 && work.attempt() < 3) {
                calls.incrementAndGet();
                throw new IllegalStateException("not yet");
            }
        })) {
            assertThat(BrokerScene.numbers(scene.drain(finished, 3))).containsExactly(0L, 1L, 2L);
            assertThat(calls).hasValue(2);
        }
        assertThat(scene.host.countMessages(finished)).isZero();
    }

    @Test
    void kanbanWaitInOrderDuringAnOutage() throws Exception {
        soon().until(() -> sender.stats().connects() > 0);
        scene.fill(queue, 0, 3);
        try (KanbanReceiver receiver = receiver(SETTINGS, work -> {
            work.finish(work.kanban());
            // An outage (an unreachable remote system) is retried beyond the limit on attempts.
            if (BrokerScene.number(work.kanban()) == 1 && work.attempt() <= SETTINGS.attempts() + 1) {
                throw new IllegalStateException("wrapped", new OutageException("the ERP is unreachable"));
            }
        })) {
            soon().until(() -> receiver.stats().handled() == 3);
        }
        Map<Boolean, List<GetResponse>> byIsReport = scene.drain(finished).stream()
                .collect(Collectors.partitioningBy(
                        m -> Names.isProgressKey(m.getEnvelope().getRoutingKey())));
        assertThat(BrokerScene.numbers(byIsReport.getOrDefault(false, List.of())))
                .containsExactly(0L, 1L, 2L);
        // An empty text reports the end of the outage.
        assertThat(byIsReport.getOrDefault(true, List.of()).stream().map(m -> Progress.read(m.getBody())))
                .allMatch(report -> report.kanban().equals(Progress.OUTAGE))
                .extracting(Progress::text)
                .startsWith("the ERP is unreachable")
                .endsWith("");
        assertThat(scene.host.countMessages(Names.DEAD)).isZero();
    }

    @Test
    void aStopEndsABlockedAttemptOfAnOutageAndKeepsTheKanban() throws Exception {
        scene.fill(queue, 0, 1);
        CountDownLatch blocked = new CountDownLatch(1);
        KanbanReceiver receiver = receiver(SETTINGS, work -> {
            if (work.attempt() > 1) {
                blocked.countDown();
                new CountDownLatch(1).await();
            }
            throw new OutageException("the ERP is unreachable");
        });
        assertThat(blocked.await(20, TimeUnit.SECONDS)).isTrue();
        long start = System.nanoTime();
        receiver.close();
        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isLessThan(SETTINGS.reader().stopWait());
        soon().until(() -> scene.host.countMessages(queue) == 1);
        assertThat(scene.host.countMessages(Names.DEAD)).isZero();
    }

    @Test
    void kanbanThatAlwaysFailsIsDeadLetteredAndTheNextIsHandled() throws Exception {
        scene.fill(queue, 0, 3);
        try (KanbanReceiver receiver = receiver(SETTINGS, work -> {
            if (BrokerScene.number(work.kanban()) == 1) {
                throw new IllegalStateException("no such camera");
            }
            work.finish(work.kanban());
        })) {
            assertThat(BrokerScene.numbers(scene.drain(finished, 2))).containsExactly(0L, 2L);
            GetResponse dead = scene.drain(Names.DEAD, 1).getFirst();
            assertThat(DeadHeaders.read(dead.getProps().getHeaders()).reason())
                    .contains("failed 3 times")
                    .contains("no such camera")
                    .contains("KanbanReceiverTest");
            assertThat(DeadHeaders.read(dead.getProps().getHeaders()).queue()).isEqualTo(queue);
            assertThat(dead.getProps().getMessageId()).isEqualTo("k1");
            assertThat(BrokerScene.numbers(List.of(dead))).containsExactly(1L);
        }
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    @Test
    void aStackOverflowInTheHandlerIsAFailureLikeOthers() throws Exception {
        scene.fill(queue, 0, 2);
        try (KanbanReceiver receiver = receiver(SETTINGS, work -> {
            if (BrokerScene.number(work.kanban()) == 0) {
                throw new StackOverflowError();
            }
            work.finish(work.kanban());
        })) {
            assertThat(BrokerScene.numbers(scene.drain(finished, 1))).containsExactly(1L);
            assertThat(scene.drain(Names.DEAD, 1)).hasSize(1);
        }
    }

    @Test
    void invalidOutputDeadLettersTheKanbanWithoutARetry() throws Exception {
        scene.fill(queue, 0, 2);
        AtomicInteger calls = new AtomicInteger();
        try (KanbanReceiver receiver = receiver(SETTINGS, work -> {
            calls.incrementAndGet();
            // The first output is too large, and the second has another instance's number.
            long i = BrokerScene.number(work.kanban());
            work.finish(
                    i == 0
                            ? Kanban.of(Map.of("a", "x".repeat(1 << 20)))
                            : work.kanban().withProcessNumber(4));
        })) {
            List<GetResponse> dead = scene.drain(Names.DEAD, 2);
            assertThat(dead.stream()
                            .map(m ->
                                    DeadHeaders.read(m.getProps().getHeaders()).reason()))
                    .satisfiesExactlyInAnyOrder(
                            r -> assertThat(r).contains("the limit is 1048576"),
                            r -> assertThat(r).contains("processNumber 4").contains("leave processNumber"));
            assertThat(calls).hasValue(2);
        }
    }

    /** The input stays unacknowledged until the outputs are confirmed. The handler is free in the meantime. */
    @Test
    void theInputIsAcknowledgedAfterItsOutputsAreConfirmed() throws Exception {
        // Without the output exchange, RabbitMQ closes the sender's channel instead of confirming. "In hand" means
        // unacknowledged.
        scene.channel.exchangeDelete(Names.afterExchange("b"));
        scene.fill(queue, 0, 1);
        try (KanbanReceiver receiver = receiver(SETTINGS, _ -> {})) {
            soon().until(() -> sender.stats().sent() == 1 && sender.stats().connects() > 1);
            assertThat(receiver.stats()).matches(stats -> stats.handled() == 0 && stats.inHand() == 1);
            // Declares the deleted exchange again, so that the pending receipt is confirmed.
            scene.after("b");
            soon().until(() -> receiver.stats().handled() == 1);
        }
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    @Test
    void stopDuringHandlingDoesNotDeadLetterTheKanban() throws Exception {
        scene.fill(queue, 0, 5);
        CountDownLatch entered = new CountDownLatch(1);
        ReceiverSettings settings = SETTINGS.withReader(SETTINGS.reader().withStopWait(Duration.ofMillis(200)));
        KanbanReceiver receiver = receiver(settings, _ -> {
            entered.countDown();
            new CountDownLatch(1).await();
        });
        assertThat(entered.await(BrokerScene.SOON.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        receiver.close();
        // The first stop interrupted the handler. The second comes during the 5 s pause before a retry.
        KanbanReceiver failing =
                receiver(SETTINGS.withAttempts(2, Duration.ofSeconds(5), Duration.ofSeconds(5)), work -> {
                    throw new IllegalStateException("always");
                });
        soon().until(() -> failing.stats().delivered() == 1);
        failing.close();
        assertThat(scene.host.countMessages(Names.DEAD)).isZero();
        try (KanbanReceiver good = receiver(SETTINGS, work -> work.finish(work.kanban()))) {
            assertThat(BrokerScene.numbers(scene.drain(finished, 5))).isEqualTo(BrokerScene.upTo(5));
        }
        assertThat(scene.host.countMessages(Names.DEAD)).isZero();
    }

    /** A process that crashes in the handler leaves a crash mark. An orderly stop does not. */
    @Test
    void kanbanThatRepeatedlyCrashesTheProcessIsDeadLettered(@TempDir Path marks) throws Exception {
        scene.fill(queue, 0, 2);
        // Three crashes use up the three attempts, so the handler gets only k1.
        ReceiverSettings settings = SETTINGS.withMarks(marks);
        for (int i = 0; i < 3; i++) {
            // Simulate a killed process: the kanban stays unacknowledged and its crash mark remains.
            List<Delivery> received = BrokerScene.shared();
            KanbanReader dying = scene.reader(queue, settings.reader(), received::add);
            soon().until(() -> received.size() == 2);
            if (received.getFirst().isRedelivered()) {
                new CrashMarks(marks).markAndCountCrashes("k0");
            }
            dying.close(Duration.ZERO);
        }
        AtomicInteger calls = new AtomicInteger();
        try (KanbanReceiver receiver = receiver(settings, work -> {
            calls.incrementAndGet();
            work.finish(work.kanban());
        })) {
            assertThat(BrokerScene.numbers(scene.drain(finished, 1))).containsExactly(1L);
            GetResponse dead = scene.drain(Names.DEAD, 1).getFirst();
            assertThat(DeadHeaders.read(dead.getProps().getHeaders()).reason())
                    .contains("ended 3 times while it handled this kanban");
        }
        assertThat(calls).hasValue(1);
        assertThat(marks).isEmptyDirectory();
    }

    @Test
    void redeliveredKanbanIsAcknowledgedBeforeTheNextIsHandled() throws Exception {
        scene.fill(queue, 0, 10);
        // Takes all ten kanban and closes without acknowledging, so that RabbitMQ redelivers them.
        KanbanReader dying = scene.reader(queue, SETTINGS.reader(), _ -> {});
        soon().until(() -> dying.stats().inHand() == 10);
        dying.close(Duration.ZERO);
        CompletableFuture<KanbanReceiver> opened = new CompletableFuture<>();
        List<Long> acknowledged = BrokerScene.shared();
        try (KanbanReceiver receiver = receiver(SETTINGS, work -> {
            acknowledged.add(opened.join().stats().handled());
            work.finish(work.kanban());
        })) {
            opened.complete(receiver);
            soon().until(() -> acknowledged.size() == 10);
        }
        // When the handler got kanban n, n kanban had been acknowledged.
        assertThat(acknowledged).isEqualTo(BrokerScene.upTo(10));
    }

    @Test
    void lostConnectionsLoseNoKanbanAndKeepTheOrder() throws Exception {
        scene.fill(queue, 0, 2_000);
        try (KanbanReceiver receiver = receiver(SETTINGS, work -> work.finish(work.kanban()))) {
            for (int i = 1; i <= 2; i++) {
                int threshold = i * 600;
                soon().until(() -> receiver.stats().handled() >= threshold);
                scene.host.closeConnections();
            }
            soon().until(() -> receiver.stats().handled() == 2_000);
            scene.reconnect();
            List<GetResponse> out = scene.drain(finished, 2_000);
            assertThat(BrokerScene.numbers(out).stream().distinct().toList()).isEqualTo(BrokerScene.upTo(2_000));
            assertThat(out.stream().map(m -> m.getProps().getMessageId()).distinct())
                    .as("distinct output ids: a kanban that is handled twice repeats its output's id")
                    .hasSize(2_000);
            // This kanban arrives after all redeliveries.
            scene.fill(queue, 2_000, 2_001);
            soon().until(() -> receiver.stats().handled() == 2_001);
        }
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    private KanbanReceiver receiver(ReceiverSettings settings, Handler handler) {
        return KanbanReceiver.open(
                receiving,
                OutputSender.persistent(sender),
                queue,
                settings,
                handler,
                ServiceScene.NO_PAYLOADS,
                CLOCK,
                Duration.ZERO);
    }

    private static List<Long> numbersWithKey(List<GetResponse> all, String key) {
        return all.stream()
                .filter(m -> m.getEnvelope().getRoutingKey().equals(key))
                .map(m -> BrokerScene.number(KanbanCodec.fromJson(m.getBody())))
                .toList();
    }
}

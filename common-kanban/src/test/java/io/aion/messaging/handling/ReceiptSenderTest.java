package io.aion.messaging.handling;

import static io.aion.messaging.BrokerScene.CLOCK;
import static io.aion.messaging.BrokerScene.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.GetResponse;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.Handler;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.sending.KanbanSender;
import io.aion.messaging.sending.OutputSender;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Tests failures to send a receipt, which tells AION's log that kanban (messages) were handled without an output. The
 * receiver reads kanban with the ids k0, k1 and so on from {@code queue}, and {@code finished} collects its receipts.
 */
class ReceiptSenderTest extends ServiceScene {

    private static final int KANBAN_COUNT = 20;

    /** The first is a special case: while it is unacknowledged, RabbitMQ delivers no other kanban. */
    @Test
    void theFirstReceiptFailsAndAllAreHandled() throws Exception {
        assertAllHandledWhenReceiptFails(0);
    }

    @Test
    void aLaterReceiptFailsAndAllAreHandled() throws Exception {
        assertAllHandledWhenReceiptFails(7);
    }

    @Test
    void handlerThatInterruptsItsThreadStillCompletes() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        try (BrokerConnection receiving = BrokerConnection.open(scene.address, "test receive");
                KanbanSender sender = KanbanSender.open(scene.address, SenderSettings.DEFAULT, CLOCK);
                KanbanReceiver receiver = receiver(receiving, sender, _ -> {
                    calls.incrementAndGet();
                    Thread.currentThread().interrupt();
                })) {
            soon().until(() -> receiver.stats().handled() == KANBAN_COUNT);
        }
        assertThat(calls).hasValue(KANBAN_COUNT);
        assertThat(reportedNumbers(scene.drain(finished))).isEqualTo(BrokerScene.upTo(KANBAN_COUNT));
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    /** Makes the sender's clock throw once after kanban {@code bad} is handled, so that one receipt fails. */
    private void assertAllHandledWhenReceiptFails(int bad) throws Exception {
        AtomicBoolean broken = new AtomicBoolean();
        AtomicInteger badDeliveries = new AtomicInteger();
        AtomicInteger failures = new AtomicInteger();
        AtomicInteger calls = new AtomicInteger();
        InstantSource source = () -> {
            if (broken.getAndSet(false)) {
                failures.incrementAndGet();
                throw new DateTimeException("the clock has stopped");
            }
            return Instant.now();
        };
        Clock clock = source.withZone(ZoneOffset.UTC);
        try (BrokerConnection receiving = BrokerConnection.open(scene.address, "test receive");
                KanbanSender sender = KanbanSender.open(scene.address, SenderSettings.DEFAULT, clock);
                KanbanReceiver receiver = receiver(receiving, sender, work -> {
                    calls.incrementAndGet();
                    if (BrokerScene.number(work.kanban()) == bad) {
                        broken.set(badDeliveries.incrementAndGet() == 1);
                    }
                })) {
            soon().until(() -> receiver.stats().handled() == KANBAN_COUNT);
            // This kanban arrives after all redeliveries.
            scene.fill(queue, KANBAN_COUNT, KANBAN_COUNT + 1);
            soon().until(() -> receiver.stats().handled() == KANBAN_COUNT + 1);
            assertThat(receiver.stats().inHand()).isZero();
        }
        assertThat(failures).as("receipts that could not be sent").hasValue(1);
        // The kanban of the failed receipt were redelivered.
        assertThat(calls.get()).as("handler calls, including redeliveries").isGreaterThan(KANBAN_COUNT + 1);
        assertThat(reportedNumbers(scene.drain(finished)))
                .as("each kanban is in exactly one receipt")
                .containsExactlyInAnyOrderElementsOf(BrokerScene.upTo(KANBAN_COUNT + 1));
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    /** Fills the queue, and opens a receiver as instance 1 of the service "b". */
    private KanbanReceiver receiver(BrokerConnection receiving, KanbanSender sender, Handler handler)
            throws InterruptedException {
        scene.fill(queue, 0, KANBAN_COUNT);
        return KanbanReceiver.open(
                receiving,
                OutputSender.persistent(sender),
                queue,
                ReceiverSettings.of("b", 1),
                handler,
                ServiceScene.NO_PAYLOADS,
                CLOCK,
                Duration.ZERO);
    }

    /** Returns the numbers of the kanban that the receipts report. */
    private static List<Long> reportedNumbers(List<GetResponse> receipts) {
        return receipts.stream()
                .flatMap(m -> Receipt.read(m.getProps(), m.getBody()).stream())
                .map(trail -> Long.parseLong(trail.parents().getFirst().substring(1)))
                .toList();
    }
}

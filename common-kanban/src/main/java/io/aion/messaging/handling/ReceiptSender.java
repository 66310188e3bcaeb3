package io.aion.messaging.handling;

import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.connection.AckBatch;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.message.Target;
import io.aion.messaging.receiving.QueueDelivery;
import io.aion.messaging.sending.KanbanSender;
import io.aion.threads.Monitors;
import io.aion.threads.Threads;
import io.aion.topology.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a {@link Receipt}, which tells the kanban log that kanban were handled without an output. Acknowledges these
 * kanban when RabbitMQ confirms the receipt. One receipt is in flight at a time, and kanban that finish meanwhile share
 * the next one. The prefetch limits the number of waiting kanban.
 *
 * <p>A receipt also waits up to {@link #linger} for more kanban, because each receipt costs RabbitMQ about as much work
 * as a kanban.
 */
final class ReceiptSender {

    private static final Logger LOG = LoggerFactory.getLogger(ReceiptSender.class);

    private record Handled(QueueDelivery kanban, Trail trail) {}

    private final KanbanSender sender;
    private final Target target;
    private final ReceiverSettings settings;
    private final Duration linger;
    /** The number of kanban at which a receipt is sent without further waiting. */
    private final int batchSize;

    private final Object lock = new Object();
    private List<Handled> waiting = new ArrayList<>();
    private boolean inFlight;

    ReceiptSender(KanbanSender sender, ReceiverSettings settings, Duration linger) {
        this.sender = sender;
        this.settings = settings;
        this.linger = linger;
        // A batch takes only a quarter of the prefetch, so that kanban keep arriving until its receipt is confirmed.
        batchSize = linger.toNanos() > 0 ? Math.max(1, settings.reader().maxPrefetch() / 4) : 1;
        target = new Target(settings.exchange(), Names.receiptKey(settings.number()));
    }

    /**
     * Adds a handled kanban. May block while RabbitMQ is slow.
     *
     * @param trail the IDs and times to log. An output of this kanban would have had the same trail
     */
    void add(QueueDelivery kanban, Trail trail) {
        synchronized (lock) {
            waiting.add(new Handled(kanban, trail));
            if (inFlight) {
                if (waiting.size() == batchSize) {
                    lock.notifyAll();
                }
                return;
            }
            inFlight = true;
        }
        if (batchSize > 1) {
            sendInBackground();
        } else {
            send();
        }
    }

    private void sendInBackground() {
        Threads.start("receipt", () -> {
            awaitBatch();
            send();
        });
    }

    private void awaitBatch() {
        synchronized (lock) {
            try {
                // The next kanban waits until a redelivered kanban is acknowledged, so the batch would not fill up.
                Monitors.await(
                        lock,
                        linger,
                        () -> waiting.size() >= batchSize
                                || waiting.get(0).kanban().repeated());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void send() {
        List<Handled> batch;
        synchronized (lock) {
            batch = waiting;
            waiting = new ArrayList<>();
            if (batch.isEmpty()) {
                inFlight = false;
                return;
            }
        }
        CompletableFuture<Void> confirm;
        try {
            byte[] body = Receipt.write(batch.stream().map(Handled::trail).toList());
            confirm = sender.sendNotice(target, settings.service(), settings.number(), Receipt.CONTENT_TYPE, body);
        } catch (InterruptedException | RuntimeException | Error e) {
            // This usually means a shutdown. In any case, the next receipt must not wait for this one.
            batch.forEach(item -> item.kanban().giveBack());
            giveBackWaiting();
            LOG.info(
                    "the log was not told that {} kanban were handled; they come again: {}",
                    batch.size(),
                    e.toString());
            return;
        }
        confirm.whenComplete((done, failure) -> settle(batch, failure));
    }

    /**
     * Acknowledges the batch once its receipt is confirmed, or refused permanently. Any other failure requeues the
     * kanban.
     */
    private void settle(List<Handled> batch, @Nullable Throwable failure) {
        if (failure == null || failure instanceof KanbanRefused) {
            if (failure != null) {
                LOG.warn("the log does not know that {} kanban were handled: {}", batch.size(), failure.getMessage());
            }
            AckBatch.run(() -> batch.forEach(item -> item.kanban().handled()));
            boolean more;
            synchronized (lock) {
                more = !waiting.isEmpty();
                inFlight = more;
            }
            if (more) {
                // Switch threads: this one reads RabbitMQ's confirms, and sending may have to wait for a confirm.
                sendInBackground();
            }
        } else {
            batch.forEach(item -> item.kanban().giveBack());
            giveBackWaiting();
        }
    }

    private void giveBackWaiting() {
        List<Handled> rest;
        synchronized (lock) {
            rest = waiting;
            waiting = new ArrayList<>();
            inFlight = false;
        }
        rest.forEach(item -> item.kanban().giveBack());
    }
}

package io.aion.messaging.handling;

import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.connection.AckBatch;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.message.Receipt;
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
 * kanban when RabbitMQ confirms the receipt. One receipt is in flight at a time, and the kanban that are handled
 * meanwhile share the next receipt. The reader's prefetch limits how many kanban can wait.
 *
 * <p>A receipt also waits up to {@link #maxDelay} for more kanban, because each receipt costs RabbitMQ about as much
 * work as a kanban.
 */
final class ReceiptSender {

    private static final Logger LOG = LoggerFactory.getLogger(ReceiptSender.class);

    private record HandledKanban(QueueDelivery kanban, Trail trail) {}

    private final KanbanSender sender;
    private final PublishTarget target;
    private final ReceiverSettings settings;
    private final Duration maxDelay;
    /** The number of kanban at which a receipt is sent without further waiting. */
    private final int batchSize;

    private final Object lock = new Object();
    private List<HandledKanban> nextBatch = new ArrayList<>();
    private boolean isReceiptInFlight;

    ReceiptSender(KanbanSender sender, ReceiverSettings settings, Duration maxDelay) {
        this.sender = sender;
        this.settings = settings;
        this.maxDelay = maxDelay;
        // A batch takes only a quarter of the prefetch, so that kanban keep arriving until its receipt is confirmed.
        batchSize = maxDelay.toNanos() > 0 ? Math.max(1, settings.reader().maxPrefetch() / 4) : 1;
        target = new PublishTarget(settings.exchange(), Names.receiptKey(settings.number()));
    }

    /**
     * Adds a handled kanban. May block while RabbitMQ is slow.
     *
     * @param trail the IDs and times to log. An output of this kanban would have had the same trail
     */
    void add(QueueDelivery kanban, Trail trail) {
        synchronized (lock) {
            nextBatch.add(new HandledKanban(kanban, trail));
            if (isReceiptInFlight) {
                if (nextBatch.size() == batchSize) {
                    lock.notifyAll();
                }
                return;
            }
            isReceiptInFlight = true;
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
                // Do not delay a redelivered kanban: no further kanban is handled until it is acknowledged.
                Monitors.await(
                        lock,
                        maxDelay,
                        () -> nextBatch.size() >= batchSize
                                || nextBatch.get(0).kanban().isRedelivered());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void send() {
        List<HandledKanban> batch;
        synchronized (lock) {
            batch = nextBatch;
            nextBatch = new ArrayList<>();
            if (batch.isEmpty()) {
                isReceiptInFlight = false;
                return;
            }
        }
        CompletableFuture<Void> confirm;
        try {
            byte[] body = Receipt.write(batch.stream().map(HandledKanban::trail).toList());
            confirm = sender.sendNotice(target, settings.service(), settings.number(), Receipt.CONTENT_TYPE, body);
        } catch (InterruptedException | RuntimeException | Error e) {
            // This usually means a shutdown. In any case, the next receipt must not wait for this one.
            batch.forEach(item -> item.kanban().requeue());
            requeueNextBatch();
            LOG.info(
                    "could not record in the kanban log that {} kanban were handled; RabbitMQ will redeliver them: {}",
                    batch.size(),
                    e.toString());
            return;
        }
        confirm.whenComplete((ignored, failure) -> onReceiptCompleted(batch, failure));
    }

    /**
     * Acknowledges the batch once its receipt is confirmed, or refused permanently. Any other failure requeues the
     * kanban.
     */
    private void onReceiptCompleted(List<HandledKanban> batch, @Nullable Throwable failure) {
        if (failure == null || failure instanceof KanbanRefused) {
            if (failure != null) {
                LOG.warn(
                        "could not record in the kanban log that {} kanban were handled: {}",
                        batch.size(),
                        failure.getMessage());
            }
            AckBatch.run(() -> batch.forEach(item -> item.kanban().acknowledge()));
            boolean hasMore;
            synchronized (lock) {
                hasMore = !nextBatch.isEmpty();
                isReceiptInFlight = hasMore;
            }
            if (hasMore) {
                // Switch threads: this one reads RabbitMQ's confirms, and sending may have to wait for a confirm.
                sendInBackground();
            }
        } else {
            batch.forEach(item -> item.kanban().requeue());
            requeueNextBatch();
        }
    }

    private void requeueNextBatch() {
        List<HandledKanban> batch;
        synchronized (lock) {
            batch = nextBatch;
            nextBatch = new ArrayList<>();
            isReceiptInFlight = false;
        }
        batch.forEach(item -> item.kanban().requeue());
    }
}

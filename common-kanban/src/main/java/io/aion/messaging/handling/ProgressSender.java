package io.aion.messaging.handling;

import io.aion.kanban.Trail;
import io.aion.messaging.Progress;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.KanbanSender;
import io.aion.topology.Names;
import java.time.Duration;

/**
 * Sends a handler's progress to AION's kanban log, from which the live status reads it. Sending never blocks: a report
 * is dropped if it comes too soon, or if the sender has too many unconfirmed messages.
 */
final class ProgressSender {

    /**
     * Limits the load on AION's kanban log: a hundred instances that report at this interval use a tenth of its
     * throughput.
     */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(500);

    private final KanbanSender sender;
    private final ReceiverSettings settings;
    private final PublishTarget target;
    private long lastSentNanos = System.nanoTime() - MIN_INTERVAL.toNanos();

    ProgressSender(KanbanSender sender, ReceiverSettings settings) {
        this.sender = sender;
        this.settings = settings;
        target = new PublishTarget(settings.exchange(), Names.progressKey(settings.number()));
    }

    synchronized void report(Trail trail, double fractionDone, String text) throws InterruptedException {
        long now = System.nanoTime();
        if (now - lastSentNanos < MIN_INTERVAL.toNanos()) {
            return;
        }
        if (trySend(new Progress(trail.id(), trail.flow(), fractionDone, text))) {
            lastSentNanos = now;
        }
    }

    /** Reports why the handler waits for its remote system. An empty reason ends the outage. */
    void reportOutage(String reason) throws InterruptedException {
        trySend(new Progress(Progress.OUTAGE, Progress.OUTAGE, 0, reason));
    }

    private boolean trySend(Progress progress) throws InterruptedException {
        return sender.trySendNotice(
                target, settings.service(), settings.number(), Progress.CONTENT_TYPE, progress.write());
    }
}

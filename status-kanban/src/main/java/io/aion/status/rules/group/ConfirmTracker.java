package io.aion.status.rules.group;

import io.aion.messaging.KanbanRefused;
import io.aion.messaging.receiving.QueueDelivery;
import io.aion.status.rules.journal.Rejection;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Tracks the outstanding publisher confirms of a {@link RuleGroup}: connected rules that run on one thread. Confined to
 * that thread.
 */
final class ConfirmTracker {

    /** How long a stop waits for confirms. Unconfirmed outputs are sent again after the next start. */
    private static final long STOP_TIMEOUT_MILLIS = 2_000;

    private final Executor groupThread;
    private int outstandingCount;

    /**
     * Creates the tracker.
     *
     * @param groupThread runs a task on the group's thread
     */
    ConfirmTracker(Executor groupThread) {
        this.groupThread = groupThread;
    }

    /** Runs one of the two callbacks on the group's thread once RabbitMQ has confirmed or refused the kanban. */
    void track(CompletableFuture<Void> confirm, Runnable onConfirm, Consumer<String> onRefusal) {
        outstandingCount++;
        confirm.whenComplete((_, failure) -> groupThread.execute(() -> {
            outstandingCount--;
            if (failure == null) {
                onConfirm.run();
            } else if (failure.getCause() instanceof KanbanRefused refusal) {
                onRefusal.accept(String.valueOf(refusal.getMessage()));
            } else {
                throw new IllegalStateException("a kanban was not sent", failure);
            }
        }));
    }

    /** Sends a kanban to the dead-letter queue, and then acknowledges it. */
    void deadLetter(GroupMember member, QueueDelivery delivery, Rejection rejection) {
        // If RabbitMQ refuses the message, fall back to the delivery's own dead-lettering, which can handle an
        // oversized body.
        track(
                member.outbox.deadLetter(delivery.properties(), delivery.body(), rejection),
                delivery::acknowledge,
                _ -> delivery.deadLetter(rejection.reason()));
    }

    /** Runs the group's queued tasks until all confirms have arrived, for at most 2 s. Called when the group stops. */
    void awaitAll(BlockingQueue<Runnable> tasks) throws InterruptedException {
        long deadline = Uptime.millis() + STOP_TIMEOUT_MILLIS;
        while (outstandingCount > 0
                && tasks.poll(deadline - Uptime.millis(), TimeUnit.MILLISECONDS) instanceof Runnable task) {
            task.run();
        }
    }
}

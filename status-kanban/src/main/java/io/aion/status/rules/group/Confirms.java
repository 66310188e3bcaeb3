package io.aion.status.rules.group;

import io.aion.messaging.KanbanRefused;
import io.aion.messaging.receiving.QueueDelivery;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Tracks the outstanding publisher confirms of a {@link RuleGroup}: connected rules that run on one thread. Confined to
 * that thread.
 */
final class Confirms {

    /** How long a stop waits for confirms. Unconfirmed outputs are sent again after the next start. */
    private static final long STOP_WAIT = 2_000;

    private final Executor groupThread;
    private int outstanding;

    /**
     * Creates the tracker.
     *
     * @param groupThread runs a task on the group's thread
     */
    Confirms(Executor groupThread) {
        this.groupThread = groupThread;
    }

    /** Runs one of the two callbacks on the group's thread once RabbitMQ has confirmed or refused the kanban. */
    void settle(CompletableFuture<Void> confirm, Runnable onConfirm, Consumer<String> onRefusal) {
        outstanding++;
        confirm.whenComplete((_, failure) -> groupThread.execute(() -> {
            outstanding--;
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
    void park(GroupMember member, QueueDelivery delivery, String reason) {
        // If RabbitMQ refuses the message, fall back to the delivery's own dead-lettering, which can handle an
        // oversized body.
        settle(
                member.outbox.park(delivery.properties(), delivery.body(), reason),
                delivery::acknowledge,
                _ -> delivery.deadLetter(reason));
    }

    /** Runs the group's queued tasks until all confirms have arrived, for at most 2 s. Called when the group stops. */
    void await(BlockingQueue<Runnable> tasks) throws InterruptedException {
        long deadline = Uptime.millis() + STOP_WAIT;
        while (outstanding > 0
                && tasks.poll(deadline - Uptime.millis(), TimeUnit.MILLISECONDS) instanceof Runnable task) {
            task.run();
        }
    }
}

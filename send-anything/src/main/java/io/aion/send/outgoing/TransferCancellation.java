package io.aion.send.outgoing;

import io.aion.messaging.receiving.Delivery;
import io.aion.send.plan.Peer;
import io.aion.send.transfer.Transfer;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Cancels transfers to one device. The cancelled kanban moves to the dead-letter queue, and the following kanban keep
 * their order.
 *
 * @param queueLock the lock that is held while the queues are consumed
 */
record TransferCancellation(DeviceSenderContext context, ReentrantLock queueLock) {

    private static final String CANCEL_REASON =
            "cancelled by an operator; 'aionctl dead resend' sends the kanban again";
    /**
     * How long to search the queues for the kanban. RabbitMQ delivers the head of a queue in milliseconds, unless this
     * device is busy.
     */
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(3);

    CancelResult cancel(String kanbanId) throws InterruptedException {
        Optional<Transfer> transfer = context.traffic().findOutgoing(kanbanId);
        if (transfer.isPresent() && !transfer.get().isInterrupted()) {
            return transfer.get().cancel(CANCEL_REASON) ? CancelResult.DONE : CancelResult.TOO_LATE;
        }
        // The kanban may still be in its queue. The queues can be searched only while no connection consumes them.
        if (!queueLock.tryLock(1, TimeUnit.SECONDS)) {
            return CancelResult.UNKNOWN;
        }
        try {
            if (!findAndDeadLetter(kanbanId)) {
                return CancelResult.UNKNOWN;
            }
            transfer.ifPresent(context.traffic()::remove);
            return CancelResult.DONE;
        } finally {
            queueLock.unlock();
        }
    }

    /**
     * Searches for a kanban near the head of each queue, and moves it to the dead-letter queue. The other kanban are
     * requeued in order.
     *
     * @return whether the kanban was found
     */
    private boolean findAndDeadLetter(String kanbanId) throws InterruptedException {
        CountDownLatch found = new CountDownLatch(1);
        Queue<Delivery> otherDeliveries = new ConcurrentLinkedQueue<>();
        DeviceQueueReaders readers = new DeviceQueueReaders(context);
        for (Peer.DeviceQueue queue : context.peer().queues()) {
            readers.startConsuming(queue.queue(), context.settings().window(), delivery -> {
                if (delivery.trail().id().equals(kanbanId)) {
                    delivery.deadLetter(
                            "not forwarded to device '" + context.peer().name() + "': " + CANCEL_REASON);
                    found.countDown();
                } else {
                    otherDeliveries.add(delivery);
                }
            });
        }
        try {
            return found.await(SEARCH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            readers.close(() -> otherDeliveries.forEach(Delivery::requeue));
        }
    }
}

package io.aion.messaging.receiving;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.aion.messaging.ReaderStats;
import io.aion.messaging.connection.Spool;
import io.aion.messaging.receiving.QueueSubscription.DeliveryTag;
import io.aion.threads.Monitors;
import io.aion.threads.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of a reader: its unsettled deliveries, the IDs that were handled recently, and its current subscription.
 * This class detects duplicates, acknowledges settled deliveries, and lets a closing reader wait for them. Its monitor
 * is never held during a call to RabbitMQ.
 *
 * <p>The window is the set of unsettled deliveries. A delivery is settled once its kanban has been handled or moved to
 * the dead-letter queue.
 */
final class ReceiveWindow {

    /** What the reader does with a message. */
    enum Admission {
        /** Pass it to the consumer. */
        NEW,
        /** Acknowledge it: a message with its id was handled recently. */
        HANDLED,
        /** Do nothing: the message duplicates an unsettled one, and both will be acknowledged together. */
        COPY,
        /** Do nothing: the reader is closing or the channel was replaced, so RabbitMQ will redeliver the message. */
        IGNORED
    }

    /** One delivery in the window. Compared by identity. */
    static final class WindowSlot {

        /** The message ID, or null if the sender set none. */
        final @Nullable String id;

        final boolean redelivered;
        /** Whether the body is third-party data rather than a kanban. */
        final boolean isForeign;

        final Spool.SpooledBody body;
        /** Whether the delivery came from no queue, and so has no tag. */
        final boolean isLocal;
        /** The delivery's own tag, followed by the tags of its duplicates. */
        private final List<DeliveryTag> tags = new ArrayList<>(1);

        /** Whether the kanban is being moved to the dead-letter queue. */
        private boolean isDeadLettering;

        /** The kanban's position in its batch, or -1 if it came alone. */
        int batchIndex = -1;

        WindowSlot(
                @Nullable String id,
                @Nullable DeliveryTag tag,
                boolean redelivered,
                boolean isForeign,
                Spool.SpooledBody body) {
            this.body = body;
            this.id = id;
            this.redelivered = redelivered;
            this.isForeign = isForeign;
            isLocal = tag == null;
            if (tag != null) {
                tags.add(tag);
            }
        }
    }

    private final Set<WindowSlot> unsettled = new HashSet<>();
    private final Map<String, WindowSlot> unsettledById = new HashMap<>();
    /** The most recently handled IDs, oldest first. */
    private final Set<String> handledIds = new LinkedHashSet<>();

    private final int maxHandledIds;
    private volatile @Nullable QueueSubscription subscription;
    private boolean isReading;
    /** The number of threads in {@link #awaitSettled}. */
    private int waiterCount;
    /**
     * The number of {@link QueueSubscription#acknowledge} calls whose acknowledgements are not yet written to the
     * channel.
     */
    private int unwrittenAcks;

    private long lastActivityNanos = System.nanoTime();
    private boolean closing;
    private boolean closed;

    private long deliveredCount;
    private long handledCount;
    private long deadLetteredCount;
    private long duplicateCount;
    private long redeliveredCount;
    private long foreignCount;
    private long subscriptionCount;

    ReceiveWindow(int maxHandledIds) {
        this.maxHandledIds = maxHandledIds;
    }

    /** Decides what to do with a message. Adds the message to the window if it is new. */
    synchronized Admission admit(QueueSubscription source, WindowSlot slot) {
        if (source != subscription || closing) {
            return Admission.IGNORED;
        }
        // The first message can arrive before another thread has reported the subscription as started.
        isReading = true;
        lastActivityNanos = System.nanoTime();
        if (slot.id != null) {
            if (handledIds.contains(slot.id)) {
                duplicateCount++;
                unwrittenAcks++;
                return Admission.HANDLED;
            }
            WindowSlot original = unsettledById.get(slot.id);
            // A message with the ID of an unsettled kanban is normally a duplicate. If that kanban is being
            // dead-lettered, however, the message may be a copy that an operator has resent, which must be handled as
            // new. In that case, only the first redelivery on a new channel counts as a duplicate.
            if (original != null
                    && (!original.isDeadLettering || (slot.redelivered && !source.ownsAnyTag(original.tags)))) {
                duplicateCount++;
                original.tags.addAll(slot.tags);
                return Admission.COPY;
            }
            unsettledById.put(slot.id, slot);
        }
        unsettled.add(slot);
        deliveredCount++;
        redeliveredCount += slot.redelivered ? 1 : 0;
        foreignCount += slot.isForeign ? 1 : 0;
        return Admission.NEW;
    }

    /**
     * Acknowledges a delivery and its duplicates. Does nothing if it was already settled or requeued.
     *
     * @param wasHandled true if the kanban was handled, false if it was moved to the dead-letter queue
     * @param afterAck runs when the acknowledgement is written
     */
    void settle(WindowSlot slot, boolean wasHandled, @Nullable Runnable afterAck) {
        releaseAndDeferAck(slot, wasHandled, afterAck).run();
    }

    /** Frees a delivery like {@link #settle}, but returns the action that acknowledges it, which must run only once. */
    Runnable releaseAndDeferAck(WindowSlot slot, boolean wasHandled, @Nullable Runnable afterAck) {
        synchronized (this) {
            lastActivityNanos = System.nanoTime();
            if (!remove(slot)) {
                return () -> {};
            }
            if (wasHandled) {
                handledCount++;
                rememberHandledId(slot.id);
            } else {
                // Do not remember the ID, because an operator may resend the dead letter with the same ID.
                deadLetteredCount++;
            }
            unwrittenAcks++;
        }
        slot.body.release();
        List<DeliveryTag> tags = slot.tags;
        return () -> acknowledge(tags, afterAck);
    }

    private void acknowledge(List<DeliveryTag> tags, @Nullable Runnable afterAck) {
        QueueSubscription current = subscription;
        if (current == null) {
            onAcksWritten(1);
        } else {
            current.acknowledge(tags, afterAck);
        }
    }

    /** Records that this many calls of {@link QueueSubscription#acknowledge} have been written. */
    synchronized void onAcksWritten(int count) {
        unwrittenAcks -= count;
        if (closing || waiterCount > 0) {
            notifyAll();
        }
    }

    /** Marks a delivery as being moved to the dead-letter queue. {@link #settle} follows after RabbitMQ's confirm. */
    synchronized void markDeadLettering(WindowSlot slot) {
        slot.isDeadLettering = true;
        notifyAll();
    }

    /**
     * Waits until a delivery has left the window and all pending acknowledgements are written, or until the reader is
     * closing. Does not wait for dead-lettering, because a full dead-letter queue must not block this queue.
     */
    synchronized void awaitSettled(WindowSlot slot) {
        waiterCount++;
        try {
            while (!closing && !slot.isDeadLettering && (unsettled.contains(slot) || unwrittenAcks > 0)) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            waiterCount--;
        }
    }

    /**
     * Drops a delivery without acknowledging it. Unless the reader is closing, this closes the channel, because
     * RabbitMQ redelivers the message only on a new channel.
     */
    synchronized void requeue(WindowSlot slot) {
        slot.body.abandon();
        if (remove(slot) && !closing && subscription != null) {
            subscription.closeAsync();
        }
        notifyAll();
    }

    /** Makes a new subscription the current one. Returns false if the reader is closing. */
    synchronized boolean trySetSubscription(QueueSubscription next) {
        if (!closing) {
            subscription = next;
        }
        return !closing;
    }

    /**
     * Records that a subscription has started. The reader counts as reading only if that subscription is still the
     * current one.
     */
    synchronized void onSubscribed(QueueSubscription started) {
        subscriptionCount++;
        isReading = subscription == started;
        lastActivityNanos = System.nanoTime();
        notifyAll();
    }

    /** Records that a subscription's channel has closed. */
    synchronized void onSubscriptionLost(QueueSubscription lostSubscription) {
        if (subscription == lostSubscription) {
            subscription = null;
            isReading = false;
            notifyAll();
        }
    }

    synchronized void awaitLost(QueueSubscription current) throws InterruptedException {
        while (subscription == current && !closed) {
            wait();
        }
    }

    /**
     * Waits until the reader has been reading with an empty window for the given time. Returns false if the reader
     * closes first.
     */
    synchronized boolean awaitIdle(Duration idleTime) throws InterruptedException {
        while (!closing) {
            boolean isEmpty = isReading && unsettled.isEmpty();
            long remainingNanos =
                    isEmpty ? idleTime.toNanos() - (System.nanoTime() - lastActivityNanos) : idleTime.toNanos();
            if (remainingNanos <= 0) {
                return true;
            }
            NANOSECONDS.timedWait(this, remainingNanos);
        }
        return false;
    }

    /**
     * Returns whether the reader has been reading with an empty window for the given time, and has written all
     * acknowledgements.
     */
    synchronized boolean isIdle(Duration idleTime) {
        return isReading
                && unsettled.isEmpty()
                && unwrittenAcks <= 0
                && System.nanoTime() - lastActivityNanos >= idleTime.toNanos();
    }

    synchronized boolean isReading() {
        return isReading;
    }

    synchronized ReaderStats stats() {
        return new ReaderStats(
                deliveredCount,
                handledCount,
                deadLetteredCount,
                duplicateCount,
                redeliveredCount,
                foreignCount,
                subscriptionCount,
                unsettled.size());
    }

    /** Stops admitting messages. */
    synchronized void beginClosing() {
        closing = true;
        notifyAll();
    }

    /**
     * Waits up to the timeout until all deliveries are acknowledged. Returns the subscription to close, if there is
     * one.
     */
    synchronized @Nullable QueueSubscription finishClosing(Duration timeout) {
        Threads.runUntilInterrupted(
                () -> Monitors.await(this, timeout, () -> unsettled.isEmpty() && unwrittenAcks <= 0));
        unsettled.forEach(slot -> slot.body.abandon());
        QueueSubscription lastSubscription = subscription;
        closed = true;
        subscription = null;
        isReading = false;
        notifyAll();
        return lastSubscription;
    }

    private boolean remove(WindowSlot slot) {
        if (slot.id != null) {
            unsettledById.remove(slot.id, slot);
        }
        return unsettled.remove(slot);
    }

    private void rememberHandledId(@Nullable String id) {
        if (id != null && handledIds.add(id) && handledIds.size() > maxHandledIds) {
            handledIds.remove(handledIds.iterator().next());
        }
    }
}

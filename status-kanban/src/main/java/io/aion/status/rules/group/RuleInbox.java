package io.aion.status.rules.group;

import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.message.TrailHeaders;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.receiving.QueueDelivery;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/**
 * Consumes the queue of one instance of a rule, a processing step built into AION. The reader's thread adds each kanban
 * (message) to a bounded buffer, and blocks while it is full. The thread of the {@link RuleGroup}, which runs the rule,
 * takes the kanban from there.
 *
 * <p>An empty buffer does not prove that the queue is empty, because RabbitMQ may still be delivering. The inbox
 * therefore counts as drained only {@link #TRANSIT_MILLIS} milliseconds after a backlog was last seen.
 */
final class RuleInbox implements AutoCloseable {

    /**
     * Large enough for 100 kanban per second to wait for Redis's disk sync. It is no larger, because each kanban uses
     * memory until it is acknowledged.
     */
    static final int PREFETCH = 512;

    /**
     * The maximum total size of the buffered kanban. A larger kanban is buffered alone. The other prefetched kanban
     * wait undecoded in the connection's buffer.
     */
    private static final int MAX_BUFFER_BYTES = 4 << 20;
    /** The minimum size charged per kanban, which limits the buffer to 64 kanban. */
    private static final int MIN_CHARGED_BYTES = MAX_BUFFER_BYTES / 64;
    /** How long kanban may still be in transit after subscribing or after a backlog. */
    private static final long TRANSIT_MILLIS = 300;

    /** If subscribing takes longer than this, the queue is assumed not to exist. */
    private static final long SUBSCRIBE_TIMEOUT_MILLIS = 2_000;

    private record BufferedKanban(QueueDelivery delivery, int chargedBytes) {}

    private final Queue<BufferedKanban> buffer = new LinkedBlockingQueue<>();
    private final Semaphore freeBytes = new Semaphore(MAX_BUFFER_BYTES);
    private final Runnable wakeUp;
    private final KanbanReader reader;
    private volatile long lastBacklogSeenAt = Uptime.millis();
    private volatile boolean closed;
    private boolean wasReading;
    private final long openedAt = Uptime.millis();

    RuleInbox(RuleDefinition definition, GroupContext context, Runnable wakeUp) {
        this.wakeUp = wakeUp;
        // The reader need not remember any IDs, because the rule's journal recognizes duplicates.
        ReaderSettings settings = ReaderSettings.DEFAULT
                .withDeviceName(definition.deviceName())
                .withFolder(context.home().data().resolve(definition.folderName()))
                .withRemembered(0)
                .withMaxPrefetch(PREFETCH)
                .withStopWait(Duration.ZERO);
        KanbanReader.DeferringConsumer consumer = this::add;
        // With null as its dead-letter sender, the reader opens its own on demand.
        reader = KanbanReader.open(
                context.connections().receiveConnection,
                null,
                definition.queueName(),
                settings,
                consumer,
                context.clock());
    }

    /**
     * Returns the send time of the first kanban in epoch microseconds, or {@link Long#MAX_VALUE} if the inbox is empty.
     */
    long firstSentAt() {
        // Cap the send time, because Long.MAX_VALUE is reserved for an empty inbox.
        return buffer.peek() instanceof BufferedKanban first
                ? Math.min(first.delivery().trail().sent(), Long.MAX_VALUE - 1)
                : Long.MAX_VALUE;
    }

    boolean isFirstFrom(Instance sender) {
        return buffer.peek() instanceof BufferedKanban first
                && first.delivery().trail().number() == sender.number()
                && first.delivery().trail().service().equals(sender.service());
    }

    QueueDelivery take() {
        // The reader is waiting for space, so more kanban will follow.
        if (freeBytes.hasQueuedThreads()) {
            expectMore();
        }
        BufferedKanban first = buffer.remove();
        freeBytes.release(first.chargedBytes());
        return first.delivery();
    }

    /**
     * Returns an upper bound on the number of kanban that were received but not yet taken by the group. If the reader
     * may hold further kanban outside this buffer, returns {@link #PREFETCH}.
     */
    int unhandledCount() {
        return freeBytes.hasQueuedThreads() || closed || reader.isUnpacking() ? PREFETCH : buffer.size();
    }

    /** Returns whether the queue is being consumed. If not, an empty inbox does not mean that no kanban were sent. */
    synchronized boolean isReading() {
        if (wasReading != reader.isReading()) {
            wasReading = !wasReading;
            lastBacklogSeenAt = Uptime.millis();
        }
        return wasReading;
    }

    /** Returns whether the group has taken everything that RabbitMQ has delivered. */
    boolean isDrained() {
        return isReading()
                && !reader.isUnpacking()
                && buffer.isEmpty()
                && Uptime.millis() - lastBacklogSeenAt > TRANSIT_MILLIS;
    }

    /**
     * Returns whether the inbox is drained and every kanban is acknowledged, so that closing it would requeue nothing.
     */
    boolean isDrainedAndAcked() {
        return isDrained() && reader.isIdle(Duration.ZERO);
    }

    /** Returns whether the inbox may be empty only because RabbitMQ has not delivered the backlog yet. */
    boolean isAwaitingDelivery() {
        return buffer.isEmpty() && (isReading() ? !isDrained() : Uptime.millis() - openedAt < SUBSCRIBE_TIMEOUT_MILLIS);
    }

    /** Sends a kanban to the dead-letter queue; see {@link KanbanReader#deadLetter}. */
    CompletableFuture<Void> deadLetter(Trail trail, byte[] body, String reason) {
        return reader.deadLetter(TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE), body, reason);
    }

    /** Records that RabbitMQ may be delivering kanban right now. */
    void expectMore() {
        lastBacklogSeenAt = Uptime.millis();
    }

    /** Stops consuming and requeues the unacknowledged kanban. */
    @Override
    public void close() {
        closed = true;
        reader.stop();
        buffer.clear();
        // Unblock the reader if it is waiting in add().
        freeBytes.release(MAX_BUFFER_BYTES);
        reader.closeAndAwaitRequeue();
    }

    private void add(QueueDelivery delivery) {
        try {
            int bytes = Math.clamp(delivery.size(), MIN_CHARGED_BYTES, MAX_BUFFER_BYTES);
            if (!closed && !freeBytes.tryAcquire(bytes)) {
                freeBytes.acquire(bytes);
                expectMore();
            }
            buffer.add(new BufferedKanban(delivery, bytes));
            wakeUp.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

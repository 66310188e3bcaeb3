package io.aion.status.rules.group;

import io.aion.messaging.connection.AckBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Holds the kanban that a {@link RuleGroup} (built-in processing steps that share a thread) has handled but not yet
 * acknowledged, oldest first. RabbitMQ redelivers them after a crash or power failure.
 *
 * <p>A kanban is uncommitted until the group has written its effects to Redis. It is then committed, and is normally
 * acknowledged once Redis has synced that write to disk.
 */
final class HeldKanban {

    /** A commit is needed after this many messages, or after {@link #BATCH_BYTES}. Either amount is called a batch. */
    private static final int BATCH = RuleInbox.PREFETCH / 4;

    private static final long BATCH_BYTES = 1 << 20;
    /**
     * The number of unacknowledged batches at which RabbitMQ's prefetch limit is about to stop deliveries. Beyond it,
     * one batch of committed messages is acknowledged before Redis has synced it, unless the disk is stalled.
     */
    private static final int MAX_BATCHES = 3;

    private record Held(List<Runnable> acknowledge, int bytes) {}

    private record Committed(Held held, long at) {}

    private final List<Held> uncommitted = new ArrayList<>();
    private final Deque<Committed> committed = new ArrayDeque<>();
    private long uncommittedBytes;
    private long bytes;

    void add(Runnable acknowledge, int size) {
        uncommitted.add(new Held(new ArrayList<>(List.of(acknowledge)), size));
        uncommittedBytes += size;
        bytes += size;
    }

    /**
     * Adds one of several kanban that arrived in a single RabbitMQ message; {@code first} marks the first of them. They
     * count as one message, as they do for the prefetch limit, and as 0 bytes, because the body is already freed.
     */
    void addBatched(Runnable acknowledge, boolean first) {
        if (first || uncommitted.isEmpty()) {
            add(acknowledge, 0);
        } else {
            uncommitted.getLast().acknowledge().add(acknowledge);
        }
    }

    boolean hasUncommitted() {
        return !uncommitted.isEmpty();
    }

    boolean needsCommit() {
        return uncommitted.size() >= BATCH || uncommittedBytes >= BATCH_BYTES;
    }

    boolean hasCommitted() {
        return !committed.isEmpty();
    }

    void markCommitted(long now) {
        uncommitted.forEach(held -> committed.add(new Committed(held, now)));
        uncommitted.clear();
        uncommittedBytes = 0;
    }

    /**
     * Acknowledges the kanban that were committed before {@code safeUntil}, the time up to which Redis has synced.
     * Acknowledgements are combined, because each separate one costs RabbitMQ a disk sync.
     */
    void acknowledge(long safeUntil, boolean diskStalls) {
        AckBatch.run(() -> {
            // The number of messages to acknowledge before their sync; see MAX_BATCHES.
            int early = !diskStalls
                            && (uncommitted.size() + committed.size() > MAX_BATCHES * BATCH
                                    || bytes > MAX_BATCHES * BATCH_BYTES)
                    ? BATCH
                    : 0;
            while (!committed.isEmpty() && (early-- > 0 || committed.getFirst().at() < safeUntil)) {
                Held held = committed.remove().held();
                bytes -= held.bytes();
                held.acknowledge().forEach(Runnable::run);
            }
        });
    }
}

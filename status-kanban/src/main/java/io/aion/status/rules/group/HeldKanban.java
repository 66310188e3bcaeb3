package io.aion.status.rules.group;

import io.aion.messaging.connection.AckBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The kanban that a group has handled and not acknowledged, oldest first. After a kill or a power cut they come again. */
final class HeldKanban {

    /** Redis syncs its file once a second, and can't be asked to do so now. This leaves a second for the disk. */
    private static final long SYNCED_AFTER = 2_000;

    private static final int BATCH = RuleInbox.PREFETCH / 4;
    private static final long BATCH_BYTES = 1 << 20;
    /** Beyond so many batches the queue would stop, so the oldest one does not wait for the disk. */
    private static final int MAX_BATCHES = 3;

    private record Held(Runnable acknowledge, int bytes) {}

    private record Committed(Held held, long due) {}

    private final List<Held> open = new ArrayList<>();
    private final Deque<Committed> committed = new ArrayDeque<>();
    private long openBytes;
    private long bytes;

    void add(Runnable acknowledge, int size) {
        open.add(new Held(acknowledge, size));
        openBytes += size;
        bytes += size;
    }

    boolean hasUncommitted() {
        return !open.isEmpty();
    }

    boolean needsCommit() {
        return open.size() >= BATCH || openBytes >= BATCH_BYTES;
    }

    /** @param stored whether Redis has their effects, and has yet to sync them */
    void committed(boolean stored, long now) {
        open.forEach(held -> committed.add(new Committed(held, stored ? now + SYNCED_AFTER : now)));
        open.clear();
        openBytes = 0;
    }

    /** Acknowledges those that are due. Those of one commit go as one message, because each costs RabbitMQ a sync. */
    void acknowledge(long now) {
        AckBatch.run(() -> {
            int early = open.size() + committed.size() > MAX_BATCHES * BATCH || bytes > MAX_BATCHES * BATCH_BYTES
                    ? BATCH
                    : 0;
            while (!committed.isEmpty() && (early-- > 0 || committed.getFirst().due() <= now)) {
                Held held = committed.remove().held();
                bytes -= held.bytes();
                held.acknowledge().run();
            }
        });
    }
}

package io.aion.status.board;

import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Tracks the kanban that were sent to an instance but are not finished yet, oldest first. The oldest is the one being
 * handled.
 */
final class UnfinishedKanban {

    /**
     * A kanban that was sent to the instance.
     *
     * @param position the number of kanban sent to the instance before this one
     */
    record TrackedKanban(String id, String flow, long position) {}

    /** The maximum number of tracked kanban. In a longer queue, the oldest kanban may be unknown. */
    private static final int MAX_TRACKED = 1_000;

    private final LinkedHashMap<String, TrackedKanban> unfinished = new LinkedHashMap<>();
    private long sentCount;
    /** Whether the instance has ever reported which input (the parent) it finished. */
    private boolean reportsParents;

    void recordSent(String id, String flow) {
        if (unfinished.size() < MAX_TRACKED) {
            unfinished.putLast(id, new TrackedKanban(id, flow, sentCount));
        }
        sentCount++;
    }

    /**
     * Removes a finished kanban and all earlier ones. Queues are FIFO, so the earlier ones were dead-lettered or lost.
     */
    void recordFinished(String id) {
        reportsParents = true;
        TrackedKanban finishedKanban = unfinished.get(id);
        if (finishedKanban != null) {
            forgetBefore(finishedKanban.position() + 1);
        }
    }

    /**
     * Records that kanban have left the queue. Each output normally names the input that it finishes, its parent. If
     * the program has never named a parent, the kanban that left can't be identified, so all are forgotten.
     */
    void recordDequeued() {
        if (!reportsParents) {
            unfinished.clear();
        }
    }

    /** Returns the number of kanban sent so far. */
    long sentCount() {
        return sentCount;
    }

    void forgetBefore(long position) {
        while (!unfinished.isEmpty() && unfinished.firstEntry().getValue().position() < position) {
            unfinished.pollFirstEntry();
        }
    }

    /**
     * Returns the oldest unfinished kanban, or empty if the given queue depth shows that older, untracked kanban are
     * waiting.
     */
    Optional<TrackedKanban> oldest(long queueDepth) {
        return unfinished.values().stream().findFirst().filter(first -> sentCount - first.position() >= queueDepth);
    }
}

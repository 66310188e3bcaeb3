package io.aion.status.rules.group;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Determines which commits Redis has synced to disk. A commit writes the state of AION's built-in rules.
 *
 * <p>Redis 7.0 has no command for this question. However, it reports whether a sync is running, and always starts the
 * next sync within a second. A commit is therefore durable once two later polls, more than a second apart, have both
 * found no sync running.
 *
 * <p>Times are {@link Uptime} milliseconds.
 */
final class RedisSync {

    static final long POLL_INTERVAL = 400;

    /** One second plus a margin, because Redis checks its clock only ten times a second. */
    private static final long SYNC_PERIOD = 1_150;

    /** A sync that takes this long counts as stalled. A healthy disk is much faster. */
    private static final long STALLS_AFTER = 2_000;

    /**
     * Commits of this age are assumed to be durable. On a slow disk, other writers may keep Redis busy forever, and the
     * rules must still make progress.
     */
    private static final long MAX_WAIT = 60_000;

    /** The times of the recent polls that found no sync running, oldest first. */
    private final Deque<Long> idleAt = new ArrayDeque<>();
    private long lastPoll;
    private long busySince = Long.MAX_VALUE;
    private long safeUntil = -1;

    boolean isDue(long now) {
        return now - lastPoll >= POLL_INTERVAL;
    }

    /** Records whether Redis was syncing, according to a query that began and ended at the given times. */
    void record(boolean syncing, long start, long end) {
        lastPoll = end;
        busySince = syncing ? Math.min(busySince, start) : Long.MAX_VALUE;
        safeUntil = Math.max(safeUntil, start - MAX_WAIT);
        if (!syncing) {
            while (!idleAt.isEmpty() && idleAt.getFirst() + SYNC_PERIOD <= start) {
                safeUntil = Math.max(safeUntil, idleAt.remove());
            }
            idleAt.add(end);
        }
    }

    /** Returns the time before which all commits are durable. */
    long safeUntil() {
        return safeUntil;
    }

    boolean isStalled() {
        return lastPoll - busySince >= STALLS_AFTER;
    }
}

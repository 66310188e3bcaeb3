package io.aion.status.rules.group;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Determines which commits Redis has synced to disk. A commit is one write of the state of AION's built-in rules to
 * Redis.
 *
 * <p>Redis 7.0 cannot report whether a particular write is on disk. However, it reports whether a sync is running, and
 * always starts the next sync within a second. A commit is therefore durable once two later polls, more than a second
 * apart, have both found no sync running.
 *
 * <p>Times are {@link Uptime} milliseconds.
 */
final class RedisSyncTracker {

    static final long POLL_INTERVAL_MILLIS = 400;

    /** One second plus a margin, because Redis checks its clock only ten times a second. */
    private static final long SYNC_PERIOD_MILLIS = 1_150;

    /** A sync that takes this long counts as stalled. A healthy disk is much faster. */
    private static final long STALL_THRESHOLD_MILLIS = 2_000;

    /**
     * Commits of this age are assumed to be durable. On a slow disk, other writers may keep Redis busy forever, and the
     * rules must still make progress.
     */
    private static final long MAX_WAIT_MILLIS = 60_000;

    /** The times of the recent polls that found no sync running, oldest first. */
    private final Deque<Long> idlePollTimes = new ArrayDeque<>();

    private long lastPollAt;
    /** Since when every poll has found a sync running, or {@link Long#MAX_VALUE} if the last poll found none. */
    private long syncingSince = Long.MAX_VALUE;
    /** The time before which all commits are durable, or -1 if no commit is known to be durable yet. */
    private long syncedUntil = -1;

    boolean isPollDue(long now) {
        return now - lastPollAt >= POLL_INTERVAL_MILLIS;
    }

    /** Records whether Redis was syncing, according to a query that began and ended at the given times. */
    void recordPoll(boolean isSyncing, long start, long end) {
        lastPollAt = end;
        syncingSince = isSyncing ? Math.min(syncingSince, start) : Long.MAX_VALUE;
        syncedUntil = Math.max(syncedUntil, start - MAX_WAIT_MILLIS);
        if (!isSyncing) {
            while (!idlePollTimes.isEmpty() && idlePollTimes.getFirst() + SYNC_PERIOD_MILLIS <= start) {
                syncedUntil = Math.max(syncedUntil, idlePollTimes.remove());
            }
            idlePollTimes.add(end);
        }
    }

    /**
     * Returns the time before which all commits count as durable, or -1 if there is none yet. After
     * {@link #MAX_WAIT_MILLIS}, a commit counts as durable without proof.
     */
    long syncedUntil() {
        return syncedUntil;
    }

    boolean isStalled() {
        return lastPollAt - syncingSince >= STALL_THRESHOLD_MILLIS;
    }
}

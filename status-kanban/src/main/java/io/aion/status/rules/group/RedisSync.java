package io.aion.status.rules.group;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Finds out which commits are on the disk. Redis 7.0 can't be asked that, but it says whether it is syncing its file, and it begins a
 * sync within a second of having none. So a commit is safe when Redis was idle after it, and again over a second later.
 *
 * <p>Times are milliseconds of {@link Uptime}.
 */
final class RedisSync {

    static final long ASK_EVERY = 400;

    /** Redis looks at its clock ten times a second. */
    private static final long SYNC_BEGUN = 1_150;

    /** A sound disk is done much sooner. */
    private static final long STALLS_AFTER = 2_000;

    /** On a disk that is always slow, other writers may never let Redis be idle. The rules must go on all the same. */
    private static final long GIVE_UP = 60_000;

    private final Deque<Long> idleAt = new ArrayDeque<>();
    private long asked;
    private long busySince = Long.MAX_VALUE;
    private long safeUntil = -1;

    boolean isDue(long now) {
        return now - asked >= ASK_EVERY;
    }

    /** Takes the answer to a question that began and ended at these times. */
    void answered(boolean syncing, long begun, long ended) {
        asked = ended;
        busySince = syncing ? Math.min(busySince, begun) : Long.MAX_VALUE;
        safeUntil = Math.max(safeUntil, begun - GIVE_UP);
        if (!syncing) {
            while (!idleAt.isEmpty() && idleAt.getFirst() + SYNC_BEGUN <= begun) {
                safeUntil = Math.max(safeUntil, idleAt.remove());
            }
            idleAt.add(ended);
        }
    }

    /** Commits before this time are on the disk. */
    long safeUntil() {
        return safeUntil;
    }

    boolean stalls() {
        return asked - busySince >= STALLS_AFTER;
    }
}

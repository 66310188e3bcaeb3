package io.aion.send.transfer;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the sending rate to one device. Kanban (messages) have priority and wait only for other kanban. File transfers
 * share the remaining bandwidth: they take turns to send a small portion of data, called a slice.
 */
public final class Throttle {

    /** The number of slices per second. Small slices give each transfer frequent turns, and keep the link busy. */
    private static final int SLICES_PER_SECOND = 20;
    /** Smaller slices would have too much overhead. */
    private static final int MIN_SLICE = 1_024;

    /**
     * Files get a slice at least this often, even if kanban use the whole limit. Otherwise their connection would time
     * out.
     */
    private static final long MAX_FILE_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final double NANOS = 1e9;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Bucket kanban = new Bucket();
    /**
     * Counts the bytes of both kanban and files. Files wait for this bucket, whereas kanban wait for the kanban bucket.
     */
    private final Bucket total = new Bucket();
    /** Bytes per second; 0 for no limit. */
    private volatile long limit;

    private volatile boolean open;

    /** A token bucket whose waiters are served in order. */
    private static final class Bucket {
        private final ReentrantLock turn = new ReentrantLock(true);
        /** The bytes sent beyond what the rate has allowed so far. A negative value is unused credit. */
        private double debt;

        private long refilledAt;

        private void refill(long now, long limit) {
            // Keep at most one slice of unused credit, which compensates for threads that wake late.
            debt = Math.max(-(double) limit / SLICES_PER_SECOND, debt - (now - refilledAt) / NANOS * limit);
            refilledAt = now;
        }
    }

    /**
     * Changes the limit, also for waiting threads.
     *
     * @param bytes bytes per second; 0 for no limit
     */
    public void limit(long bytes) {
        if (bytes == limit) {
            return;
        }
        lock.lock();
        try {
            long now = System.nanoTime();
            for (Bucket bucket : new Bucket[] {kanban, total}) {
                if (limit == 0) {
                    bucket.debt = 0;
                    bucket.refilledAt = now;
                } else {
                    bucket.refill(now, limit);
                }
            }
            limit = bytes;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the limit in bytes per second, or 0 if there is none. */
    public long limit() {
        return limit;
    }

    /** Enables throttling for a new connection. */
    public void open() {
        open = true;
    }

    /** Releases all waiting threads when the connection ends. */
    public void close() {
        lock.lock();
        try {
            open = false;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until a kanban of this size may be sent. */
    public void acquireKanban(int bytes) {
        if (limit > 0) {
            acquire(kanban, bytes);
        }
    }

    /**
     * Waits until the next slice of a file may be sent.
     *
     * @return the size of the slice, at most {@code wanted}
     */
    public int acquireSlice(int wanted) {
        long rate = limit;
        if (rate == 0) {
            return wanted;
        }
        int slice = (int) Math.min(wanted, Math.max(MIN_SLICE, rate / SLICES_PER_SECOND));
        acquire(total, slice);
        return slice;
    }

    private void acquire(Bucket bucket, int bytes) {
        bucket.turn.lock();
        try {
            lock.lock();
            try {
                boolean timedOut = await(bucket);
                total.debt += bytes;
                if (bucket == kanban || timedOut) {
                    kanban.debt += bytes;
                }
            } finally {
                lock.unlock();
            }
        } finally {
            bucket.turn.unlock();
        }
    }

    /**
     * Waits until the bucket has no debt, and returns whether the wait timed out instead. Only a file slice can time
     * out, after {@link #MAX_FILE_WAIT_NANOS}. The caller then charges the slice to the kanban bucket too, so that the
     * overall limit holds.
     */
    private boolean await(Bucket bucket) {
        long start = System.nanoTime();
        while (open && limit > 0) {
            long now = System.nanoTime();
            bucket.refill(now, limit);
            if (bucket.debt <= 0) {
                return false;
            }
            long remaining = bucket == total ? MAX_FILE_WAIT_NANOS - (now - start) : Long.MAX_VALUE;
            if (remaining <= 0) {
                return true;
            }
            try {
                changed.awaitNanos(Math.min(remaining, (long) (bucket.debt * NANOS / limit) + 1));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return false;
    }
}

package io.aion.send.transfer;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the sending rate to one device. Kanban (messages) have priority and wait only for other kanban. File transfers
 * share the remaining bandwidth: they take turns to send a small portion of data, called a slice.
 */
public final class Throttle {

    /** The number of slices per second. Small slices give each transfer frequent turns, and keep the link busy. */
    private static final int SLICES_PER_SECOND = 20;
    /** Smaller slices would have too much overhead. */
    private static final int MIN_SLICE_BYTES = 1_024;

    /**
     * Files get a slice at least this often, even if kanban use the whole limit. Otherwise their connection would time
     * out.
     */
    private static final long MAX_FILE_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final double NANOS_PER_SECOND = 1e9;

    private final Bucket kanbanBucket = new Bucket();
    /**
     * Counts the bytes of both kanban and files. Files wait for this bucket, whereas kanban wait for the kanban bucket.
     */
    private final Bucket totalBucket = new Bucket();
    /** Bytes per second; 0 for no limit. */
    private volatile long bytesPerSecond;

    private volatile boolean isOpen;

    /** A token bucket whose waiters are served in order. */
    private static final class Bucket {
        private final ReentrantLock turnLock = new ReentrantLock(true);
        /** The bytes sent beyond what the rate has allowed so far. A negative value is unused credit. */
        private double debtBytes;

        private long refilledAtNanos;

        private void refill(long nowNanos, long rate) {
            // Keep at most one slice of unused credit, which compensates for threads that wake late.
            debtBytes = Math.max(
                    -(double) rate / SLICES_PER_SECOND,
                    debtBytes - (nowNanos - refilledAtNanos) / NANOS_PER_SECOND * rate);
            refilledAtNanos = nowNanos;
        }
    }

    /**
     * Changes the limit, also for waiting threads.
     *
     * @param newBytesPerSecond bytes per second; 0 for no limit
     */
    public synchronized void setRateLimit(long newBytesPerSecond) {
        if (newBytesPerSecond == bytesPerSecond) {
            return;
        }
        long now = System.nanoTime();
        for (Bucket bucket : new Bucket[] {kanbanBucket, totalBucket}) {
            if (bytesPerSecond == 0) {
                bucket.debtBytes = 0;
                bucket.refilledAtNanos = now;
            } else {
                bucket.refill(now, bytesPerSecond);
            }
        }
        bytesPerSecond = newBytesPerSecond;
        notifyAll();
    }

    /** Returns the limit in bytes per second, or 0 if there is none. */
    public long rateLimit() {
        return bytesPerSecond;
    }

    /** Enables throttling for a new connection. */
    public void open() {
        isOpen = true;
    }

    /** Releases all waiting threads when the connection ends. */
    public synchronized void close() {
        isOpen = false;
        notifyAll();
    }

    /** Waits until a kanban of this size may be sent. */
    public void acquireKanban(int bytes) {
        if (bytesPerSecond > 0) {
            acquire(kanbanBucket, bytes);
        }
    }

    /**
     * Waits until the next slice of a file may be sent.
     *
     * @return the size of the slice, at most {@code maxBytes}
     */
    public int acquireSlice(int maxBytes) {
        long rate = bytesPerSecond;
        if (rate == 0) {
            return maxBytes;
        }
        int sliceBytes = (int) Math.min(maxBytes, Math.max(MIN_SLICE_BYTES, rate / SLICES_PER_SECOND));
        acquire(totalBucket, sliceBytes);
        return sliceBytes;
    }

    private void acquire(Bucket bucket, int bytes) {
        bucket.turnLock.lock();
        try {
            synchronized (this) {
                boolean timedOut = awaitCredit(bucket);
                totalBucket.debtBytes += bytes;
                if (bucket == kanbanBucket || timedOut) {
                    kanbanBucket.debtBytes += bytes;
                }
            }
        } finally {
            bucket.turnLock.unlock();
        }
    }

    /**
     * Waits until the bucket has no debt, and returns whether the wait timed out instead. Only a file slice can time
     * out, after {@link #MAX_FILE_WAIT_NANOS}. The caller then charges the slice to the kanban bucket too, so that the
     * overall limit holds.
     */
    private boolean awaitCredit(Bucket bucket) {
        long start = System.nanoTime();
        while (isOpen && bytesPerSecond > 0) {
            long now = System.nanoTime();
            bucket.refill(now, bytesPerSecond);
            if (bucket.debtBytes <= 0) {
                return false;
            }
            long remainingNanos = bucket == totalBucket ? MAX_FILE_WAIT_NANOS - (now - start) : Long.MAX_VALUE;
            if (remainingNanos <= 0) {
                return true;
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(
                        this,
                        Math.min(remainingNanos, (long) (bucket.debtBytes * NANOS_PER_SECOND / bytesPerSecond) + 1));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return false;
    }
}

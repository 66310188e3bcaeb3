package io.aion.broker.api;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Limits the number of clients that follow a log. A disconnect is noticed only on a write, and an instance may print
 * nothing for hours. At the limit, a new client therefore evicts the client that has been idle longest. That client has
 * most likely disconnected.
 */
final class LogFollowers {

    private final int maxFollowers;
    private final LongSupplier nanoClock;
    private final List<Follower> followers = new ArrayList<>();

    /**
     * Creates an empty set of followers.
     *
     * @param nanoClock a monotonic clock such as {@link System#nanoTime()}
     */
    LogFollowers(int maxFollowers, LongSupplier nanoClock) {
        this.maxFollowers = maxFollowers;
        this.nanoClock = nanoClock;
    }

    /** Registers a new follower, evicting another one if necessary. */
    synchronized Follower register() {
        if (followers.size() >= maxFollowers) {
            followers.stream()
                    .max(Comparator.comparingLong(Follower::idleNanos))
                    .ifPresent(Follower::close);
        }
        Follower follower = new Follower();
        followers.add(follower);
        return follower;
    }

    private synchronized void unregister(Follower follower) {
        followers.remove(follower);
    }

    /** One client that follows a log. */
    final class Follower implements AutoCloseable {
        private volatile long lastWriteNanos = nanoClock.getAsLong();
        private volatile boolean closed;

        /** Records a successful write to the client. */
        void markWritten() {
            lastWriteNanos = nanoClock.getAsLong();
        }

        /** Returns the nanoseconds since the last write. */
        long idleNanos() {
            return nanoClock.getAsLong() - lastWriteNanos;
        }

        /** Returns whether this follower has been closed or evicted. */
        boolean isClosed() {
            return closed;
        }

        @Override
        public void close() {
            closed = true;
            unregister(this);
        }
    }
}

package io.aion.store;

import de.bwaldvogel.mongo.exception.MongoServerError;

/** Enforces the {@code maxTimeMS} of the current thread's command, using the monotonic clock. */
final class Deadline {

    private static final ThreadLocal<Long> DEADLINE_NANOS = new ThreadLocal<>();

    private Deadline() {}

    /** Sets the current thread's deadline. A timeout of 0 means no limit. */
    static void start(long timeoutNanos) {
        if (timeoutNanos > 0) {
            DEADLINE_NANOS.set(System.nanoTime() + timeoutNanos);
        }
    }

    static void clear() {
        DEADLINE_NANOS.remove();
    }

    /**
     * Checks the time limit.
     *
     * @throws MongoServerError with MongoDB's code 50 (MaxTimeMSExpired) if the limit is exceeded
     */
    static void check() {
        Long deadline = DEADLINE_NANOS.get();
        if (deadline != null && System.nanoTime() - deadline > 0) {
            throw new MongoServerError(50, "MaxTimeMSExpired", "operation exceeded time limit");
        }
    }
}

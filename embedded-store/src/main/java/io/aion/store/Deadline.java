package io.aion.store;

import de.bwaldvogel.mongo.exception.MongoServerError;

/** Enforces the {@code maxTimeMS} of the current thread's command, using the monotonic clock. */
final class Deadline {

    private static final ThreadLocal<Long> END = new ThreadLocal<>();

    private Deadline() {}

    /** Sets the current thread's deadline. A timeout of 0 means no limit. */
    static void start(long nanos) {
        if (nanos > 0) {
            END.set(System.nanoTime() + nanos);
        }
    }

    static void end() {
        END.remove();
    }

    /**
     * Checks the time limit.
     *
     * @throws MongoServerError with MongoDB's code 50 (MaxTimeMSExpired) if the limit is exceeded
     */
    static void check() {
        Long end = END.get();
        if (end != null && System.nanoTime() - end > 0) {
            throw new MongoServerError(50, "MaxTimeMSExpired", "operation exceeded time limit");
        }
    }
}

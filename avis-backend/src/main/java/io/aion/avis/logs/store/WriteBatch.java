package io.aion.avis.logs.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The state of one pending write of the {@link LogWriter}. Guarded by the writer's lock. */
final class WriteBatch {

    /**
     * The write interval if a caller is waiting. Writing more often would be expensive, because each write recompresses
     * whole blocks of lines. A full batch is written at once.
     */
    static final long AWAITED_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    /** The write interval if no caller is waiting. A crash then loses only lines that needed no acknowledgement. */
    private static final long DEFAULT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);
    /**
     * The write interval if no caller is waiting, and all lines can be read again after a crash of AION. A
     * microservice's output file is such a source. Only a power cut can lose these lines.
     */
    private static final long REREADABLE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    final CompletableFuture<Void> stored = new CompletableFuture<>();
    int bytes;
    /** Whether a caller is waiting for this batch to be stored. */
    boolean isAwaited;
    /** Whether the batch has lines that can't be read again after a crash. */
    boolean hasVolatileLines;

    long intervalNanos() {
        return isAwaited
                ? AWAITED_INTERVAL_NANOS
                : hasVolatileLines ? DEFAULT_INTERVAL_NANOS : REREADABLE_INTERVAL_NANOS;
    }
}

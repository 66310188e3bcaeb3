package io.aion.avis.logs.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** What goes into one write of the {@link LogWriter}, whose lock guards it. */
final class WriteBatch {

    /** From one write to the beginning of the next, unless much waits: each compresses and writes blocks anew. */
    static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    /** The same while nobody waits for it: a kill takes what nobody wanted to have acknowledged. */
    private static final long LONG_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** The same for the output of microservices alone, which is read again after a kill, but not after a power cut. */
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    final CompletableFuture<Void> stored = new CompletableFuture<>();
    int weight;
    /** Whether somebody waits until it is stored. */
    boolean awaited;
    /** Whether a kill would take lines that nobody has any more. */
    boolean fleeting;

    long pause() {
        return awaited ? PAUSE_NANOS : fleeting ? LONG_PAUSE_NANOS : LONGEST_PAUSE_NANOS;
    }
}

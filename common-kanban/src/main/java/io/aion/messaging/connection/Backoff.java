package io.aion.messaging.connection;

import java.time.Duration;

/** Computes exponentially growing pauses, up to a maximum. Not thread-safe. */
public final class Backoff {

    private final Duration firstPause;
    private final Duration maxPause;
    private final int factor;
    private Duration nextPause;

    /**
     * Creates a backoff.
     *
     * @param factor the multiplier from one pause to the next
     */
    public Backoff(Duration firstPause, Duration maxPause, int factor) {
        this.firstPause = firstPause;
        this.maxPause = maxPause;
        this.factor = factor;
        nextPause = firstPause;
    }

    /** Returns the current pause, and advances to the next. */
    public Duration next() {
        Duration current = nextPause;
        Duration grown = current.multipliedBy(factor);
        nextPause = grown.compareTo(maxPause) > 0 ? maxPause : grown;
        return current;
    }

    /** Starts over with the first pause. */
    public void reset() {
        nextPause = firstPause;
    }
}

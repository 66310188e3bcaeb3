package io.aion.avis.userpages.pipeline;

import io.aion.threads.Monitors;
import java.time.Duration;

/** Wakes the WebSocket threads of all pages. It carries no data: each thread fetches its own updates. */
public final class ChangeSignal {

    private long signalCount;

    public synchronized void raise() {
        signalCount++;
        notifyAll();
    }

    /**
     * Waits until the signal count differs from {@code lastSeenCount}, or the timeout expires. Returns the current
     * count, which the caller passes to its next call.
     */
    public synchronized long await(long lastSeenCount, Duration timeout) throws InterruptedException {
        Monitors.await(this, timeout, () -> signalCount != lastSeenCount);
        return signalCount;
    }
}

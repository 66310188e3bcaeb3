package io.aion.send.outgoing;

import io.aion.threads.Monitors;
import java.time.Duration;

/** Holds the state of a {@link DeviceSender}: running, paused by an operator, or closed. */
final class PauseSwitch {

    private volatile boolean paused;
    private volatile boolean closed;

    PauseSwitch(boolean paused) {
        this.paused = paused;
    }

    boolean isPaused() {
        return paused;
    }

    boolean isClosed() {
        return closed;
    }

    /** Returns whether the sender is paused or closed. */
    boolean isStopped() {
        return paused || closed;
    }

    /** Pauses or resumes, and returns whether the state changed. */
    synchronized boolean setPaused(boolean shouldPause) {
        boolean hasChanged = paused != shouldPause;
        paused = shouldPause;
        notifyAll();
        return hasChanged;
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }

    /** Blocks until resumed or closed, and returns whether the sender was paused. */
    synchronized boolean awaitResume() throws InterruptedException {
        boolean wasPaused = paused;
        while (paused && !closed) {
            wait();
        }
        return wasPaused;
    }

    /** Waits up to the timeout, and returns whether the sender is closed. */
    synchronized boolean awaitClosed(Duration timeout) throws InterruptedException {
        return Monitors.await(this, timeout, () -> closed);
    }
}

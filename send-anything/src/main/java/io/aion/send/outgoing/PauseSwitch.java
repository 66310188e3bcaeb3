package io.aion.send.outgoing;

import io.aion.threads.Monitors;
import java.time.Duration;

/** Whether a {@link DeviceSender} runs, is paused by a person, or is closed. */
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

    boolean isStopped() {
        return paused || closed;
    }

    /** Pauses it, or lets it go on. @return whether that is a change */
    synchronized boolean pause(boolean now) {
        boolean change = paused != now;
        paused = now;
        notifyAll();
        return change;
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }

    /** Returns when it is not paused, or closed. @return whether it was paused */
    synchronized boolean awaitResume() throws InterruptedException {
        boolean before = paused;
        while (paused && !closed) {
            wait();
        }
        return before;
    }

    /** @return whether it was closed within that time */
    synchronized boolean awaitClosed(Duration atMost) throws InterruptedException {
        return Monitors.await(this, atMost, () -> closed);
    }
}

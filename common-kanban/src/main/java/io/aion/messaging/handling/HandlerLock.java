package io.aion.messaging.handling;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that only one thread runs the handler at a time. Timers use their own thread, and after a reconnect the next
 * kanban may arrive on another thread while the handler is still running.
 */
final class HandlerLock {

    /**
     * The lock is fair, which keeps the kanban in order: each reconnect can add a thread that waits with a later
     * kanban.
     */
    private final ReentrantLock lock = new ReentrantLock(true);

    private volatile @Nullable Thread owner;

    void runExclusively(Runnable task) {
        lock.lock();
        owner = Thread.currentThread();
        try {
            task.run();
        } finally {
            owner = null;
            lock.unlock();
            // Clear an interrupt that was meant for the handler, so that it does not affect this thread's next task.
            boolean unused = Thread.interrupted();
        }
    }

    /** Returns the thread that is in the handler, or null. */
    @Nullable
    Thread owner() {
        return owner;
    }

    /** Waits for the handler to return, and returns false on timeout. */
    boolean awaitUnlocked(Duration timeout) {
        try {
            if (lock.tryLock(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                lock.unlock();
                return true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}

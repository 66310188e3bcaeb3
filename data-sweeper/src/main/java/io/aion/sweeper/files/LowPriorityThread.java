package io.aion.sweeper.files;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Runs work on a thread with low priority, so that the work does not delay the delivery of kanban. */
public final class LowPriorityThread {

    private LowPriorityThread() {}

    /** Runs the work and waits for its result. An interrupt does not end the wait, and its flag stays set. */
    public static <T> T call(Supplier<T> work) {
        Supplier<T> task = () -> {
            LinuxCalls.lowerPriority();
            return work.get();
        };
        Executor executor = Thread.ofPlatform().daemon().name("data-sweeper-low-priority")::start;
        return CompletableFuture.supplyAsync(task, executor).join();
    }
}

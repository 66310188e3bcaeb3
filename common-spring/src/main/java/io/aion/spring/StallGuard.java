package io.aion.spring;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Limits how long a caller waits for file I/O. A network volume stalls while its server moves, and such I/O can't be
 * interrupted. After one timeout, the guard skips all further tasks until the overdue one has finished. Thread-safe.
 */
public final class StallGuard {

    /** The usual timeout. A busy local disk answers a read sooner. */
    public static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

    /** The JDK's own limit. It starts carrier threads only on demand. */
    private static final int MAX_CARRIERS = 256;

    private final Duration timeout;
    /** Uses a platform thread, because stalled I/O on a virtual thread would also block its carrier. */
    private final Executor worker = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("file-io").factory());

    private volatile CompletableFuture<?> overdue = CompletableFuture.completedFuture(null);

    /** Creates a guard. It has a thread only while it is in use. */
    public StallGuard(Duration timeout) {
        this.timeout = timeout;
    }

    /**
     * Runs the task, and returns its result or throws its exception. Returns empty if the task was skipped or has timed
     * out. A task that has timed out keeps running.
     */
    public <T> Optional<T> call(Supplier<T> task) {
        if (isStalled()) {
            return Optional.empty();
        }
        CompletableFuture<Optional<T>> running = CompletableFuture.supplyAsync(() -> Optional.of(task.get()), worker);
        try {
            Optional<T> result = running.copy()
                    .completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            if (result.isEmpty()) {
                overdue = running;
                addCarriersUntilDone(running);
            }
            return result;
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Runs a task without a result, as {@link #call} does. */
    public void run(Runnable task) {
        var _ = call(() -> {
            task.run();
            return true;
        });
    }

    /**
     * Lets virtual threads continue during a stall. Each one that waits for the same storage blocks its carrier thread,
     * and there is only one carrier per processor. Senders and HTTP calls would stop too.
     */
    private static synchronized void addCarriersUntilDone(CompletableFuture<?> task) {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int usualCount = scheduler.getParallelism();
        if (usualCount < MAX_CARRIERS) {
            scheduler.setParallelism(MAX_CARRIERS);
            var _ = task.whenComplete((_, _) -> scheduler.setParallelism(usualCount));
        }
    }

    /** Returns whether a task has timed out and is still running. */
    public boolean isStalled() {
        return !overdue.isDone();
    }
}

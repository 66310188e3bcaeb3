package io.aion.cache;

import io.aion.threads.Threads;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs payload cleanup tasks in sequence on a background thread, which exits when idle. A failed or rejected task is
 * only logged, because payloads expire anyway.
 */
final class PayloadCleaner implements AutoCloseable {

    interface CleanupTask {
        void run() throws Exception;
    }

    private static final Logger LOG = LoggerFactory.getLogger(PayloadCleaner.class);

    /** The queue capacity. A full queue is a few seconds of work, and each task takes a few hundred bytes of memory. */
    private static final int MAX_QUEUED_TASKS = 1_000;

    private static final Duration THREAD_KEEP_ALIVE = Duration.ofSeconds(10);
    /** How long {@link #close} waits for queued tasks. A microservice has 10 s in total to stop. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final LogThrottle throttle;
    private final ThreadPoolExecutor executor;

    PayloadCleaner(String instance, Clock clock) {
        throttle = new LogThrottle(clock);
        executor = new ThreadPoolExecutor(
                1,
                1,
                THREAD_KEEP_ALIVE.toSeconds(),
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_QUEUED_TASKS),
                Threads.daemonFactory("payloads of " + instance + "-"));
        executor.allowCoreThreadTimeOut(true);
    }

    /**
     * Queues a task.
     *
     * @param action describes the task in the log if it fails, for example "delete the file ..."
     */
    void submit(String action, CleanupTask task) {
        try {
            executor.execute(() -> runTask(action, task));
        } catch (RejectedExecutionException e) {
            logFailure(
                    action,
                    executor.isShutdown()
                            ? "this microservice is stopping"
                            : MAX_QUEUED_TASKS + " other tasks are already pending");
        }
    }

    /** Stops accepting tasks, and waits briefly for the queued ones. */
    @Override
    public void close() {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                int droppedCount = executor.shutdownNow().size();
                LOG.info(
                        "{} payloads (binary attachments of kanban) were not deleted before the shutdown. They will expire automatically",
                        droppedCount);
            }
        } catch (InterruptedException e) {
            executor.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    private void runTask(String action, CleanupTask task) {
        try {
            task.run();
        } catch (Exception e) {
            logFailure(action, e.toString());
        }
    }

    private void logFailure(String action, String reason) {
        if (throttle.shouldLog()) {
            LOG.warn(
                    "could not {}: {}. The payload data will expire later (logged at most once a minute)",
                    action,
                    reason);
        }
    }

    /** Limits a log message to once a minute. */
    static final class LogThrottle {

        private static final Duration INTERVAL = Duration.ofMinutes(1);

        private final Clock clock;
        private Instant lastLoggedAt = Instant.EPOCH;

        LogThrottle(Clock clock) {
            this.clock = clock;
        }

        synchronized boolean shouldLog() {
            Instant now = clock.instant();
            // Use the absolute difference, so that a clock that is set back does not suppress messages.
            if (Duration.between(lastLoggedAt, now).abs().compareTo(INTERVAL) < 0) {
                return false;
            }
            lastLoggedAt = now;
            return true;
        }
    }
}

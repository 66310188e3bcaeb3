package io.aion.spring;

import io.aion.threads.Threads;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Runs the background tasks of one component in sequence, on a Spring {@link ThreadPoolTaskScheduler} with one thread.
 * Each component has its own scheduler, so a task that blocks delays no other component, and the component decides when
 * its tasks stop.
 *
 * <p>Delays use the monotonic clock. A failure is reported and does not end the schedule. A task that is added after the
 * scheduler has stopped is cancelled.
 */
public final class SerialScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SerialScheduler.class);

    private final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
    private final Consumer<Throwable> onFailure;

    /** A background task. An {@link InterruptedException} is not reported as a failure. */
    @FunctionalInterface
    public interface Task {
        /** Runs the task once. */
        void run() throws IOException, InterruptedException;
    }

    /** Creates a scheduler that logs each failure as an error. The thread starts with the first task. */
    public SerialScheduler(Thread.Builder thread) {
        this(thread, e -> LOG.error("a background task failed; AION will retry", e));
    }

    /** Creates a scheduler that passes each failure to {@code onFailure}, on the scheduler's thread. */
    public SerialScheduler(Thread.Builder thread, Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
        scheduler.setThreadFactory(thread.factory());
        scheduler.setErrorHandler(onFailure::accept);
        scheduler.setRejectedExecutionHandler((task, _) -> ((Future<?>) task).cancel(false));
        // Spring subtracts its clock's time from a start time. With a fixed clock, a clock jump cannot alter a delay.
        scheduler.setClock(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
        scheduler.initialize();
    }

    /** Runs a task repeatedly, with a delay before each run. */
    public Future<?> repeat(Duration delay, Task task) {
        return repeat(delay, delay, task);
    }

    /** Runs a task after {@code initialDelay}, and again {@code delay} after the end of each run. */
    public Future<?> repeat(Duration initialDelay, Duration delay, Task task) {
        return scheduler.scheduleWithFixedDelay(() -> run(task), Instant.EPOCH.plus(initialDelay), delay);
    }

    /** Runs a task once, after a delay. */
    public void runAfter(Duration delay, Task task) {
        scheduler.schedule(() -> run(task), Instant.EPOCH.plus(delay));
    }

    /** Runs a task as soon as the thread is free. A failure is not reported: the returned future throws it. */
    public <T> Future<T> submit(Callable<T> task) {
        // Spring's own submit method would pass the failure to the error handler, and return null.
        return scheduler.getScheduledExecutor().submit(task);
    }

    private void run(Task task) {
        try {
            task.run();
        } catch (IOException e) {
            onFailure.accept(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether {@link #stopGracefully} or {@link #close} was called. */
    public boolean isStopped() {
        return scheduler.getScheduledExecutor().isShutdown();
    }

    /** Cancels the repeating tasks without interrupting one. Other tasks still run. Does not wait. */
    public void stopGracefully() {
        scheduler.initiateShutdown();
    }

    /** Waits for the last task to end after a stop, and returns whether it has ended. */
    public boolean awaitStop(Duration timeout) {
        Threads.runUntilInterrupted(
                () -> scheduler.getScheduledExecutor().awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS));
        return scheduler.getScheduledExecutor().isTerminated();
    }

    /** Cancels all tasks, and interrupts the running one. Does not wait. */
    @Override
    public void close() {
        scheduler.shutdown();
    }
}

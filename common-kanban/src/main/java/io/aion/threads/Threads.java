package io.aion.threads;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Starts the client's threads. The client is compiled for Java 17, and uses virtual threads from Java 24 on. */
public final class Threads {

    /**
     * Before Java 24, a virtual thread that blocks in {@code synchronized} pins its carrier thread. A pod with one CPU
     * has only one carrier thread.
     */
    private static final int VIRTUAL_THREADS_MIN_JAVA = 24;

    private static final Executor BACKGROUND_EXECUTOR = createBackgroundExecutor();

    private Threads() {}

    /** Runs a task that mostly waits: on a virtual thread, or before Java 24 on a pooled daemon thread. */
    public static void start(String name, Runnable task) {
        BACKGROUND_EXECUTOR.execute(() -> {
            Thread.currentThread().setName(name);
            task.run();
        });
    }

    /** Returns a factory for daemon platform threads, named with the prefix and a number. */
    public static ThreadFactory daemonFactory(String prefix) {
        AtomicLong count = new AtomicLong();
        return task -> {
            Thread thread = new Thread(task, prefix + count.getAndIncrement());
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Runs a blocking task. If the caller is interrupted, returns early with the interrupt status set. */
    public static void runUntilInterrupted(BlockingTask task) {
        try {
            task.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits for a thread to end, up to the timeout or until the caller is interrupted. Returns false if the thread
     * still runs.
     */
    public static boolean join(Thread thread, Duration timeout) {
        runUntilInterrupted(() -> TimeUnit.NANOSECONDS.timedJoin(thread, timeout.toNanos()));
        return !thread.isAlive();
    }

    /** A task that an interrupt ends. */
    public interface BlockingTask {
        /** Runs the task on the calling thread. */
        void run() throws InterruptedException;
    }

    private static Executor createBackgroundExecutor() {
        if (Runtime.version().feature() < VIRTUAL_THREADS_MIN_JAVA) {
            return Executors.newCachedThreadPool(daemonFactory("background-"));
        }
        try {
            Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
            ThreadFactory virtualThreadFactory = (ThreadFactory) Class.forName("java.lang.Thread$Builder")
                    .getMethod("factory")
                    .invoke(builder);
            return task -> virtualThreadFactory.newThread(task).start();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("could not use virtual threads, although this is Java 21 or later", e);
        }
    }
}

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
    private static final int VIRTUAL_FROM = 24;

    private static final Executor BACKGROUND = background();

    private Threads() {}

    /** Runs a task that mostly waits: on a virtual thread, or before Java 24 on a pooled daemon thread. */
    public static void start(String name, Runnable task) {
        BACKGROUND.execute(() -> {
            Thread.currentThread().setName(name);
            task.run();
        });
    }

    /** Returns a factory for daemon platform threads, named with the prefix and a number. */
    public static ThreadFactory daemons(String prefix) {
        AtomicLong count = new AtomicLong();
        return task -> {
            Thread thread = new Thread(task, prefix + count.getAndIncrement());
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Runs a blocking task. If the caller is interrupted, returns early with the interrupt status set. */
    public static void untilInterrupted(BlockingTask task) {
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
    public static boolean join(Thread thread, Duration limit) {
        untilInterrupted(() -> TimeUnit.NANOSECONDS.timedJoin(thread, limit.toNanos()));
        return !thread.isAlive();
    }

    /** A task that an interrupt ends. */
    public interface BlockingTask {
        /** Runs the task on the calling thread. */
        void run() throws InterruptedException;
    }

    private static Executor background() {
        if (Runtime.version().feature() < VIRTUAL_FROM) {
            return Executors.newCachedThreadPool(daemons("background-"));
        }
        try {
            Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
            ThreadFactory virtual = (ThreadFactory) Class.forName("java.lang.Thread$Builder")
                    .getMethod("factory")
                    .invoke(builder);
            return task -> virtual.newThread(task).start();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("every Java from 21 on has virtual threads", e);
        }
    }
}

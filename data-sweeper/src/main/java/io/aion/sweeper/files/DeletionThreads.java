package io.aion.sweeper.files;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Threads that look at files and delete them together. Most of a deletion is often to wait: some file systems tell the disk of each block
 * that becomes free before they go on.
 */
final class DeletionThreads implements AutoCloseable {

    /** On such a file system, 8 deleted twice as fast as 2. But RabbitMQ waits for the same disk, and kanban with it. */
    static final int WORKERS = 2;
    /** Entries that a thread looks at before it takes the next ones. */
    private static final int LOOKS = 32;
    /** For fewer files, or pieces of a batch, it is not worth to wake another thread. */
    private static final int FEW = 4;

    /** While kanban flow, a thread pauses so many times as long as it worked. */
    private static final long PAUSE_FACTOR = 4;
    /** In nanoseconds. The kernel wakes nobody much sooner. */
    private static final long SHORTEST_PAUSE = 200_000;

    private final ExecutorService helpers = Executors.newFixedThreadPool(
            WORKERS - 1, Thread.ofPlatform().daemon().name("data-sweeper-", 1).factory());
    /** Nanoseconds that this thread still has to pause. */
    private long pauseDue;

    /**
     * Deletes entries of a folder, and returns once all are done.
     *
     * @param places of the entries
     * @param count how many of these places count
     * @param slowly whether others come first
     * @return for each of them why it could not be deleted; null if it was
     */
    @Nullable
    IOException[] delete(OpenFolder folder, int[] places, int count, boolean slowly) {
        @Nullable IOException[] failures = new IOException[count];
        Task deletion = (worker, i) -> {
            try {
                folder.delete(worker, places[i]);
            } catch (IOException e) {
                failures[i] = e;
            }
        };
        if (slowly) {
            slowly(count, deletion);
        } else {
            share(count, 1, deletion);
        }
        return failures;
    }

    /** Looks at entries of a folder, from one place up to another. @param slowly whether others come first */
    void look(OpenFolder folder, int from, int to, boolean slowly) {
        if (!slowly) {
            share(to - from, LOOKS, (worker, i) -> folder.look(worker, from + i));
            return;
        }
        long begin = System.nanoTime();
        for (int place = from; place < to; place++) {
            folder.look(0, place);
        }
        pause(begin);
    }

    /** Something to do with one of several things. */
    private interface Task {
        void carryOut(int worker, int which);
    }

    /** Does all of it, and returns then. @param piece how many things a thread takes at once */
    private void share(int count, int piece, Task task) {
        AtomicInteger next = new AtomicInteger();
        CompletableFuture<?> others = CompletableFuture.allOf(IntStream.range(1, Math.min(WORKERS, count / piece / FEW))
                .mapToObj(worker -> CompletableFuture.runAsync(() -> work(worker, count, piece, next, task), helpers))
                .toArray(CompletableFuture<?>[]::new));
        try {
            work(0, count, piece, next, task);
        } finally {
            // Also if this thread is interrupted: nobody may be at work in a folder that is closed.
            others.join();
        }
    }

    private static void work(int worker, int count, int piece, AtomicInteger next, Task task) {
        for (int from = next.getAndAdd(piece); from < count; from = next.getAndAdd(piece)) {
            for (int i = from; i < Math.min(count, from + piece); i++) {
                task.carryOut(worker, i);
            }
        }
    }

    /** One at a time, and after each the disk is free for others for several times as long. */
    private void slowly(int count, Task task) {
        for (int i = 0; i < count; i++) {
            long begin = System.nanoTime();
            task.carryOut(0, i);
            pause(begin);
        }
    }

    /** Pauses after work, in proportion to its length. @param begin of the work, by {@link System#nanoTime} */
    private void pause(long begin) {
        pauseDue += PAUSE_FACTOR * (System.nanoTime() - begin);
        if (pauseDue >= SHORTEST_PAUSE) {
            LockSupport.parkNanos(pauseDue);
            pauseDue = 0;
        }
    }

    @Override
    public void close() {
        helpers.shutdown();
    }
}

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
 * Reads file attributes and deletes files in parallel. A deletion often spends most of its time waiting, because some
 * file systems discard each freed block synchronously.
 */
final class DeletionThreads implements AutoCloseable {

    /**
     * The number of threads, including the calling thread, which has the index 0. Eight threads would delete twice as
     * fast, but would delay RabbitMQ, which uses the same disk.
     */
    static final int THREAD_COUNT = 2;
    /** The number of entries that a thread claims at once when it reads attributes. */
    private static final int STAT_CHUNK_SIZE = 32;
    /** The minimum number of chunks per thread. Less work does not justify waking another thread. */
    private static final int MIN_CHUNKS = 4;

    /** The ratio of pause to working time while the sweep is throttled. */
    private static final long PAUSE_FACTOR = 4;
    /** The shortest pause. The kernel cannot time much shorter ones. */
    private static final long MIN_PAUSE_NANOS = 200_000;

    private final ExecutorService helpers = Executors.newFixedThreadPool(
            THREAD_COUNT - 1,
            Thread.ofPlatform().daemon().name("data-sweeper-", 1).factory());
    /** The accumulated pause that the calling thread has not taken yet. */
    private long pendingPauseNanos;

    /**
     * Deletes entries of a folder, and waits for all deletions.
     *
     * @param indexes indexes of the entries in the folder's current batch
     * @param count the number of valid elements in {@code indexes}
     * @param throttled whether to throttle in favor of other disk users
     * @return the failure for each entry, or null where it was deleted
     */
    @Nullable
    IOException[] delete(OpenFolder folder, int[] indexes, int count, boolean throttled) {
        @Nullable IOException[] failures = new IOException[count];
        Task deletion = (thread, i) -> {
            try {
                folder.delete(thread, indexes[i]);
            } catch (IOException e) {
                failures[i] = e;
            }
        };
        if (throttled) {
            runThrottled(count, deletion);
        } else {
            runParallel(count, 1, deletion);
        }
        return failures;
    }

    /**
     * Reads the attributes of a range of entries.
     *
     * @param throttled whether to throttle in favor of other disk users
     */
    void stat(OpenFolder folder, int from, int to, boolean throttled) {
        if (!throttled) {
            runParallel(to - from, STAT_CHUNK_SIZE, (thread, i) -> folder.stat(thread, from + i));
            return;
        }
        long startNanos = System.nanoTime();
        for (int index = from; index < to; index++) {
            folder.stat(0, index);
        }
        pause(startNanos);
    }

    /** An operation on the item with the given index. */
    private interface Task {
        void run(int thread, int index);
    }

    /**
     * Runs the task for all items in parallel, and waits for completion.
     *
     * @param chunkSize the number of items that a thread claims at once
     */
    private void runParallel(int count, int chunkSize, Task task) {
        AtomicInteger nextIndex = new AtomicInteger();
        // The calling thread works as thread 0. Helpers join in only if each thread gets enough chunks.
        CompletableFuture<?> helperTasks =
                CompletableFuture.allOf(IntStream.range(1, Math.min(THREAD_COUNT, count / chunkSize / MIN_CHUNKS))
                        .mapToObj(thread -> CompletableFuture.runAsync(
                                () -> processChunks(thread, count, chunkSize, nextIndex, task), helpers))
                        .toArray(CompletableFuture<?>[]::new));
        try {
            processChunks(0, count, chunkSize, nextIndex, task);
        } finally {
            // Wait even if interrupted: no thread may use the folder after it is closed.
            helperTasks.join();
        }
    }

    private static void processChunks(int thread, int count, int chunkSize, AtomicInteger nextIndex, Task task) {
        for (int from = nextIndex.getAndAdd(chunkSize); from < count; from = nextIndex.getAndAdd(chunkSize)) {
            for (int i = from; i < Math.min(count, from + chunkSize); i++) {
                task.run(thread, i);
            }
        }
    }

    /** Runs the task for one item at a time, with pauses that leave the disk to other processes. */
    private void runThrottled(int count, Task task) {
        for (int i = 0; i < count; i++) {
            long startNanos = System.nanoTime();
            task.run(0, i);
            pause(startNanos);
        }
    }

    /**
     * Pauses in proportion to the time worked.
     *
     * @param startNanos start of the work, from {@link System#nanoTime}
     */
    private void pause(long startNanos) {
        pendingPauseNanos += PAUSE_FACTOR * (System.nanoTime() - startNanos);
        if (pendingPauseNanos >= MIN_PAUSE_NANOS) {
            LockSupport.parkNanos(pendingPauseNanos);
            pendingPauseNanos = 0;
        }
    }

    @Override
    public void close() {
        helpers.shutdown();
    }
}

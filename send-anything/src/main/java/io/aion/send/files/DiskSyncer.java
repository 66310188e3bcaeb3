package io.aion.send.files;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Syncs files to disk on 16 threads, because parallel syncs take little longer than one. If all threads are busy and
 * their queue is full, the calling thread does the sync itself.
 */
final class DiskSyncer implements AutoCloseable {

    private static final int THREADS = 16;
    private static final int KEEP_ALIVE_SECONDS = 5;
    /**
     * Above this number of files, a batch syncs the whole file system once instead of each file, where that is
     * supported. Such a sync also flushes the data of other programs, so it does not pay off for a few files.
     */
    static final int SYNCFS_THRESHOLD = 100;

    private final ThreadPoolExecutor executor;

    DiskSyncer() {
        executor = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                KEEP_ALIVE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(THREADS),
                Thread.ofPlatform().daemon().name("disk-", 0).factory(),
                new ThreadPoolExecutor.CallerRunsPolicy());
        executor.allowCoreThreadTimeOut(true);
    }

    /** A group of writes within a transfer. Its callback runs when this batch and all earlier ones are on disk. */
    final class SyncBatch {
        /**
         * The number of events that the batch still waits for: the call of {@link #end}, the completion of the previous
         * batch if there is one, and each running sync.
         */
        private final AtomicInteger pendingEvents;

        private volatile @Nullable IOException failure;
        private volatile Runnable onSynced = () -> {};
        private int fileCount;
        /** Syncs the files that were closed without an individual sync. */
        private @Nullable LinuxFile fileSystemSync;

        private SyncBatch(int pendingEvents) {
            this.pendingEvents = new AtomicInteger(pendingEvents);
        }

        /**
         * Closes a complete file. The file is durable once the batch completes.
         *
         * @param folder a folder on the same file system
         */
        void finishFile(FileChannel file, Path folder) throws IOException {
            fileCount++;
            if (fileSystemSync == null && fileCount > SYNCFS_THRESHOLD) {
                fileSystemSync = FileSystemSync.open(folder).orElse(null);
            }
            if (fileSystemSync == null) {
                // The argument true closes the file after the sync.
                syncInBackground(file, true);
            } else {
                file.close();
            }
        }

        /** Returns whether this batch syncs the whole file system. */
        boolean syncsFileSystem() {
            return fileSystemSync != null;
        }

        void syncInBackground(FileChannel file, boolean closeAfter) {
            pendingEvents.incrementAndGet();
            executor.execute(() -> {
                try {
                    file.force(false);
                    if (closeAfter) {
                        file.close();
                    }
                } catch (ClosedChannelException e) {
                    // The file was completed and closed in the meantime. Completing a file also syncs it.
                } catch (IOException e) {
                    failure = e;
                } finally {
                    countDown();
                }
            });
        }

        /**
         * Ends this batch.
         *
         * @param callback runs when the batch has been synced, or has failed
         * @return the next batch
         */
        SyncBatch end(Runnable callback) {
            // The next batch waits for two events: its own end, and the completion of this batch.
            SyncBatch next = new SyncBatch(2);
            onSynced = () -> {
                if (failure != null) {
                    next.failure = failure;
                }
                callback.run();
                next.countDown();
            };
            LinuxFile detached = detachFileSystemSync();
            if (detached == null) {
                countDown();
            } else {
                executor.execute(() -> {
                    try (detached) {
                        detached.syncFileSystem();
                    } catch (IOException e) {
                        failure = e;
                    } finally {
                        countDown();
                    }
                });
            }
            return next;
        }

        /** Releases the resources of a batch that was not ended. */
        void discard() {
            LinuxFile detached = detachFileSystemSync();
            if (detached != null) {
                detached.close();
            }
        }

        private synchronized @Nullable LinuxFile detachFileSystemSync() {
            LinuxFile detached = fileSystemSync;
            fileSystemSync = null;
            return detached;
        }

        /** Returns the sync failure of this or an earlier batch, or null. */
        @Nullable
        IOException failure() {
            return failure;
        }

        private void countDown() {
            if (pendingEvents.decrementAndGet() == 0) {
                onSynced.run();
            }
        }
    }

    /** Returns the first batch of a transfer. */
    SyncBatch firstBatch() {
        // The first batch waits only for its own end.
        return new SyncBatch(1);
    }

    /**
     * Syncs all folders in a tree, unless the batch syncs the whole file system anyway. With {@code includeFiles},
     * always syncs both the folders and the files. That is needed for files that were written before a crash.
     */
    static void syncTree(Path folder, SyncBatch batch, boolean includeFiles) throws IOException {
        if (batch.syncsFileSystem() && !includeFiles) {
            return;
        }
        try (var paths = Files.walk(folder)) {
            for (Path path : (Iterable<Path>) paths::iterator) {
                if (Files.isDirectory(path)) {
                    batch.syncInBackground(FileChannel.open(path, StandardOpenOption.READ), true);
                } else if (includeFiles) {
                    batch.syncInBackground(FileChannel.open(path, StandardOpenOption.WRITE), true);
                }
            }
        }
    }

    @Override
    public void close() {
        executor.shutdown();
    }
}

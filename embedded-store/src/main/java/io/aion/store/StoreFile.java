package io.aion.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.LongDataType;
import org.h2.mvstore.type.StringDataType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The H2 MVStore file that holds all maps. Writes run one at a time, and reads take no lock. A commit stores all maps
 * at one version, and happens only between writes, or between the batches of a large deletion. After a crash, the file
 * therefore holds a prefix of the writes, with every index consistent with its documents.
 */
final class StoreFile implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(StoreFile.class);

    static final String FILE_NAME = "store.mv";

    /** The amount of uncommitted changes in memory that forces a commit. */
    private static final int MAX_UNSAVED_BYTES = 8 << 20;
    /** The file is compacted while the share of live data in its chunks is below this percentage. */
    private static final int TARGET_FILL_PERCENT = 50;

    private static final int BYTES_PER_COMPACTION = 2 << 20;
    /**
     * Disables H2's time-based retention, which would reuse no space after the clock is set back. Space is reused once
     * no reader needs it and five synced commits have followed, so a power cut leaves a consistent file.
     */
    private static final int NO_RETENTION = -1;

    /** The bytes written between two compactions. Compaction thus at most doubles the writes, and stops when idle. */
    private static final long BYTES_BETWEEN_COMPACTIONS = 2L * BYTES_PER_COMPACTION;

    private final MVStore store;
    private final OrderedFileStore fileStore;
    private final ReentrantLock writeLock = new ReentrantLock();
    private final Thread committer;
    private final Consumer<Throwable> onFailure;
    private volatile boolean closed;
    private long bytesWrittenAtLastCompaction;
    private int appendOnlyRequests;

    private StoreFile(MVStore store, OrderedFileStore fileStore, StoreOptions options, Consumer<Throwable> onFailure) {
        this.store = store;
        this.fileStore = fileStore;
        this.onFailure = onFailure;
        this.committer = Thread.ofPlatform().daemon().name("commit").unstarted(() -> commitLoop(options));
    }

    static StoreFile open(StoreOptions options, Consumer<Throwable> onFailure) {
        return open(options, new OrderedFileStore(options.cacheMegabytes()), onFailure);
    }

    /**
     * Opens the data file.
     *
     * @param fileStore an unopened file store; unused if the store is in memory
     */
    static StoreFile open(StoreOptions options, OrderedFileStore fileStore, Consumer<Throwable> onFailure) {
        MVStore.Builder builder = new MVStore.Builder()
                .autoCommitDisabled()
                .autoCommitBufferSize(0)
                .compress();
        Path dataFolder = options.dataFolder();
        try {
            if (dataFolder != null) {
                Files.createDirectories(dataFolder);
                // Open the file for writing (not read-only) and without an encryption key.
                fileStore.open(dataFolder.resolve(FILE_NAME).toAbsolutePath().toString(), false, null);
                builder.adoptFileStore(fileStore);
            }
            MVStore store = builder.open();
            if (dataFolder != null) {
                store.setRetentionTime(NO_RETENTION);
            }
            StoreFile file = new StoreFile(store, fileStore, options, onFailure);
            file.committer.start();
            return file;
        } catch (IOException | MVStoreException e) {
            throw new StoreUnavailableException(
                    "can't open the data in " + dataFolder + ": " + e.getMessage()
                            + "; another store process may be using the folder, or the folder is not writable",
                    e);
        }
    }

    MVMap<byte[], Long> openIndexMap(String name) {
        return store.openMap(
                name,
                new MVMap.Builder<byte[], Long>()
                        .keyType(ByteArrayDataType.INSTANCE)
                        .valueType(LongDataType.INSTANCE));
    }

    MVMap<Long, byte[]> openDocumentMap(String name) {
        return store.openMap(
                name,
                new MVMap.Builder<Long, byte[]>()
                        .keyType(new ExactSizeDataType<>(LongDataType.INSTANCE))
                        .valueType(new ExactSizeDataType<>(ByteArrayDataType.INSTANCE)));
    }

    /** Returns the map of metadata: collection sizes and index flags. */
    MVMap<String, Long> metadata() {
        return store.openMap(
                "facts",
                new MVMap.Builder<String, Long>()
                        .keyType(StringDataType.INSTANCE)
                        .valueType(LongDataType.INSTANCE));
    }

    Iterable<String> mapNames() {
        return store.getMapNames();
    }

    void removeMap(String mapName) {
        store.removeMap(mapName);
    }

    long fileBytes() {
        FileStore<?> file = store.getFileStore();
        return file == null ? 0 : file.size();
    }

    /**
     * Runs a write under the write lock.
     *
     * @param durable whether the write must be on disk before this method returns
     */
    <T extends @Nullable Object> T write(boolean durable, Supplier<T> work) {
        writeLock.lock();
        try {
            T result = work.get();
            if (durable) {
                commit();
            } else {
                commitIfLarge();
            }
            return result;
        } catch (MVStoreException e) {
            onFailure.accept(e);
            throw e;
        } finally {
            writeLock.unlock();
        }
    }

    /** Runs a read without a lock. The pages that it may visit are retained until it returns. */
    <T extends @Nullable Object> T read(Supplier<T> work) {
        MVStore.TxCounter version = store.registerVersionUsage();
        try {
            return work.get();
        } catch (MVStoreException e) {
            // Report corruption, so that the file is replaced. Otherwise each deletion of old data would fail at the
            // same page, and the file would grow without limit.
            if (DamagedFile.isCauseOf(e)) {
                onFailure.accept(e);
            }
            throw e;
        } finally {
            store.deregisterVersionUsage(version);
        }
    }

    /** Makes commits append-only until {@link #endAppendOnly}, so that a sequential copy of the file is consistent. */
    void beginAppendOnly() {
        addAppendOnlyRequests(1);
    }

    void endAppendOnly() {
        addAppendOnlyRequests(-1);
    }

    private void addAppendOnlyRequests(int delta) {
        // Commit at once (true), so that the file holds all earlier writes.
        write(true, () -> {
            appendOnlyRequests += delta;
            store.setReuseSpace(appendOnlyRequests == 0);
            return null;
        });
    }

    /**
     * Commits if uncommitted changes use too much memory. Call it only when each index matches its documents or is not
     * yet marked as complete.
     */
    void commitIfLarge() {
        if (store.getUnsavedMemory() > MAX_UNSAVED_BYTES) {
            commit();
        }
    }

    private void commit() {
        if (fileStore.bytesWritten() - bytesWrittenAtLastCompaction >= BYTES_BETWEEN_COMPACTIONS) {
            bytesWrittenAtLastCompaction = fileStore.bytesWritten();
            // A target fill rate of 100 % makes H2 merge small chunks even if they are well filled.
            store.compact(fileStore.isFragmented() ? 100 : TARGET_FILL_PERCENT, BYTES_PER_COMPACTION);
        }
        store.commit();
        store.sync();
    }

    private void commitLoop(StoreOptions options) {
        while (!closed) {
            try {
                Thread.sleep(options.commitInterval());
                writeLock.lock();
                try {
                    if (closed) {
                        return;
                    }
                    if (store.hasUnsavedChanges()) {
                        commit();
                    }

                } finally {
                    writeLock.unlock();
                }
            } catch (InterruptedException e) {
                return;
            } catch (OutOfMemoryError e) {
                // If the error has left the store unusable, the next commit fails and reports that.
                log.error("ran out of memory while writing the data file; retrying", e);
            } catch (RuntimeException e) {
                if (!closed) {
                    log.error("the data file can't be written: {}", e.getMessage());
                    onFailure.accept(e);
                }
                return;
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        writeLock.lock();
        try {
            // Interrupt under the lock, because an interrupt during a write would close the file.
            committer.interrupt();
            if (!store.isClosed()) {
                // Do an empty read first. H2 requires all reads to have ended before it closes. If a read ended during
                // a commit, H2 notices that only at the next read.
                store.deregisterVersionUsage(store.registerVersionUsage());
                // Close without compaction: H2 checks its time limit only after moving up to 16 MB, with a sync per
                // chunk.
                store.close();
            }
        } catch (MVStoreException e) {
            log.warn("could not close the data file: {}", e.getMessage());
        } finally {
            writeLock.unlock();
        }
    }
}

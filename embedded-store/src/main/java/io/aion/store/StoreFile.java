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
 * The one file with all maps. One writer at a time; readers take no lock and see the maps as they are. A commit writes
 * all maps at one version, and commits happen only between writes: what is read after a kill is a prefix of what was
 * written, with every index in step with its documents.
 */
final class StoreFile implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(StoreFile.class);

    static final String NAME = "store.mv";

    /** Changed pages wait in memory for the next commit; more than this is committed at once. */
    private static final int MOST_UNSAVED_BYTES = 8 << 20;
    /** Below this share of live data in its chunks the file is rewritten, a bounded piece at a time. */
    private static final int FILL_PERCENT = 50;

    private static final int REWRITE_BYTES = 2 << 20;
    /**
     * Replaced pieces are free as soon as no reader needs them and five commits have come after, each synced: what a power cut leaves is
     * whole. H2 would go by the clock as well, and after one that was set back reuse nothing.
     */
    private static final int NO_RETENTION = -1;

    /** Bytes written from one rewrite to the next. So rewriting at most doubles the writes, and stops at rest. */
    private static final long REWRITE_EVERY = 2L * REWRITE_BYTES;

    private final MVStore store;
    private final OrderedFileStore disk;
    private final ReentrantLock writing = new ReentrantLock();
    private final Thread committer;
    private final Consumer<Throwable> onFailure;
    private volatile boolean closed;
    private long rewrittenAt;
    private int holds;

    private StoreFile(MVStore store, OrderedFileStore disk, StoreOptions options, Consumer<Throwable> onFailure) {
        this.store = store;
        this.disk = disk;
        this.onFailure = onFailure;
        this.committer = Thread.ofPlatform().daemon().name("commit").unstarted(() -> commitEvery(options));
    }

    static StoreFile open(StoreOptions options, Consumer<Throwable> onFailure) {
        return open(options, new OrderedFileStore(options.cacheMegabytes()), onFailure);
    }

    /** @param disk not opened yet; unused if the store is in memory */
    static StoreFile open(StoreOptions options, OrderedFileStore disk, Consumer<Throwable> onFailure) {
        MVStore.Builder builder = new MVStore.Builder()
                .autoCommitDisabled()
                .autoCommitBufferSize(0)
                .compress();
        Path data = options.data();
        try {
            if (data != null) {
                Files.createDirectories(data);
                disk.open(data.resolve(NAME).toAbsolutePath().toString(), false, null);
                builder.adoptFileStore(disk);
            }
            MVStore store = builder.open();
            if (data != null) {
                store.setRetentionTime(NO_RETENTION);
            }
            StoreFile file = new StoreFile(store, disk, options, onFailure);
            file.committer.start();
            return file;
        } catch (IOException | MVStoreException e) {
            throw new StoreUnavailable(
                    "can't open the data in " + data + ": " + e.getMessage()
                            + "; another store may be running on it, or the folder can't be written",
                    e);
        }
    }

    MVMap<byte[], Long> index(String name) {
        return store.openMap(
                name,
                new MVMap.Builder<byte[], Long>()
                        .keyType(ByteArrayDataType.INSTANCE)
                        .valueType(LongDataType.INSTANCE));
    }

    MVMap<Long, byte[]> documents(String name) {
        return store.openMap(
                name,
                new MVMap.Builder<Long, byte[]>()
                        .keyType(new ExactSize<>(LongDataType.INSTANCE))
                        .valueType(new ExactSize<>(ByteArrayDataType.INSTANCE)));
    }

    /** Small facts about collections and indexes: sizes, marks. */
    MVMap<String, Long> facts() {
        return store.openMap(
                "facts",
                new MVMap.Builder<String, Long>()
                        .keyType(StringDataType.INSTANCE)
                        .valueType(LongDataType.INSTANCE));
    }

    Iterable<String> mapNames() {
        return store.getMapNames();
    }

    void remove(String mapName) {
        store.removeMap(mapName);
    }

    long fileBytes() {
        FileStore<?> file = store.getFileStore();
        return file == null ? 0 : file.size();
    }

    /**
     * Does one write, alone.
     *
     * @param durable whether it must be on the disk before this returns
     */
    <T extends @Nullable Object> T write(boolean durable, Supplier<T> work) {
        writing.lock();
        try {
            T result = work.get();
            if (durable) {
                commit();
            } else {
                relieve();
            }
            return result;
        } catch (MVStoreException e) {
            onFailure.accept(e);
            throw e;
        } finally {
            writing.unlock();
        }
    }

    /** Reads without a lock: the pages of the versions that may be met are kept until it has ended. */
    <T extends @Nullable Object> T read(Supplier<T> work) {
        MVStore.TxCounter version = store.registerVersionUsage();
        try {
            return work.get();
        } catch (MVStoreException e) {
            // Otherwise each clean-up would fail at the same page, and the file would grow without limit.
            if (DamagedFile.isCauseOf(e)) {
                onFailure.accept(e);
            }
            throw e;
        } finally {
            store.deregisterVersionUsage(version);
        }
    }

    /** Until {@link #release}, commits only append. A copy of the file from its front to its end is whole then. */
    void hold() {
        changeHolds(1);
    }

    void release() {
        changeHolds(-1);
    }

    private void changeHolds(int by) {
        write(true, () -> {
            holds += by;
            store.setReuseSpace(holds == 0);
            return null;
        });
    }

    /** Commits if much waits in memory. Only where the documents and their indexes are in step, or marked as not. */
    void relieve() {
        if (store.getUnsavedMemory() > MOST_UNSAVED_BYTES) {
            commit();
        }
    }

    private void commit() {
        if (disk.written() - rewrittenAt >= REWRITE_EVERY) {
            rewrittenAt = disk.written();
            store.compact(disk.isScattered() ? 100 : FILL_PERCENT, REWRITE_BYTES);
        }
        store.commit();
        store.sync();
    }

    private void commitEvery(StoreOptions options) {
        while (!closed) {
            try {
                Thread.sleep(options.commitEvery());
                writing.lock();
                try {
                    if (closed) {
                        return;
                    }
                    if (store.hasUnsavedChanges()) {
                        commit();
                    }

                } finally {
                    writing.unlock();
                }
            } catch (InterruptedException e) {
                return;
            } catch (OutOfMemoryError e) {
                // If it has left the store unusable, the next commit fails.
                log.error("no memory to write the data file; trying again", e);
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
        writing.lock();
        try {
            // Under the lock: an interrupt during a write would close the file.
            committer.interrupt();
            if (!store.isClosed()) {
                // H2 misses the end of a read during a commit until the next read ends, and expects none to be open.
                store.deregisterVersionUsage(store.registerVersionUsage());
                // Without compaction: H2 looks at its time limit only after moving up to 16 MB, with a sync for each
                // chunk.
                store.close();
            }
        } catch (MVStoreException e) {
            log.warn("closing the data file: {}", e.getMessage());
        } finally {
            writing.unlock();
        }
    }
}

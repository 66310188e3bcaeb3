package io.aion.store;

import de.bwaldvogel.mongo.MongoServer;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A running MongoDB-compatible server. Writes become durable in the order of their acknowledgement, and atomically with
 * their index entries. A write with {@code j: true} is on disk when it is acknowledged, and any other write is on disk
 * within {@link StoreOptions#commitInterval()}. There is no authentication, so bind it to loopback.
 */
public final class EmbeddedStore implements AutoCloseable {

    /**
     * A command blocks its worker thread. With several threads, a long query need not delay writes on other
     * connections.
     */
    private static final int WORKER_THREADS = 8;

    private final StoreFile file;
    private final MongoServer server;
    private final int port;
    /** Completes with the first failure of the data file, or with null when the store is closed. */
    private final CompletableFuture<@Nullable Throwable> termination;

    private EmbeddedStore(
            StoreFile file, MongoServer server, int port, CompletableFuture<@Nullable Throwable> termination) {
        this.file = file;
        this.server = server;
        this.port = port;
        this.termination = termination;
    }

    /**
     * Opens the data file and starts accepting connections.
     *
     * @throws StoreUnavailableException if the file is locked or not writable, or the port is in use
     */
    public static EmbeddedStore open(StoreOptions options) {
        return reopen(options, null);
    }

    /**
     * Opens the store after a failure. If the failure suggests corruption, verifies the whole file first. A corrupt
     * file is moved aside.
     *
     * @param failure null at the first start
     */
    static EmbeddedStore reopen(StoreOptions options, @Nullable Throwable failure) {
        try {
            return start(options, DamagedFile.isCauseOf(failure));
        } catch (StoreUnavailableException e) {
            if (options.dataFolder() == null || !DamagedFile.isCauseOf(e)) {
                throw e;
            }
            // Start again with an empty file, which needs no verification.
            DamagedFile.moveAside(options.dataFolder().resolve(StoreFile.FILE_NAME), e);
            return start(options, false);
        }
    }

    private static EmbeddedStore start(StoreOptions options, boolean shouldVerify) {
        CompletableFuture<@Nullable Throwable> termination = new CompletableFuture<>();
        StoreFile file = StoreFile.open(options, termination::complete);
        MongoServer server;
        try {
            if (shouldVerify) {
                // Verify under the write lock. No commit is needed (false).
                file.write(false, () -> {
                    verifyAll(file);
                    return null;
                });
            }
            server = new MongoServer(new StoreBackend(file));
        } catch (RuntimeException e) {
            file.close();
            throw new StoreUnavailableException(
                    "can't read the data in " + options.dataFolder() + ": " + e.getMessage(), e);
        }
        try {
            // The 1 is the number of threads that accept connections.
            server.bind(new InetSocketAddress(options.bindAddress(), options.port()), 1, WORKER_THREADS);
        } catch (RuntimeException e) {
            file.close();
            throw new StoreUnavailableException(
                    "can't listen on " + options.bindAddress() + ":" + options.port() + " (" + e.getMessage()
                            + "); choose another --port, or 0 for any free port",
                    e);
        }
        return new EmbeddedStore(file, server, server.getLocalAddress().getPort(), termination);
    }

    /** Throws if a page of documents or of an index can't be read. */
    private static void verifyAll(StoreFile file) {
        for (String name : file.mapNames()) {
            if (name.startsWith(FileBackedDatabase.DOCUMENTS_PREFIX)) {
                file.openDocumentMap(name).values().forEach(Bson::checkFrame);
            } else if (name.startsWith(FileBackedDatabase.INDEX_PREFIX)) {
                file.openIndexMap(name).forEach((_, _) -> {});
            }
        }
    }

    /** Returns the port on which the store listens. */
    public int port() {
        return port;
    }

    /** Returns the connection string for a MongoDB driver. */
    public String url() {
        return "mongodb://" + server.getLocalAddress().getHostString() + ":" + port;
    }

    /** Returns the size of the data file in bytes, or 0 for an in-memory store. */
    public long fileBytes() {
        return file.fileBytes();
    }

    /** Waits until the data file fails and returns the failure. Returns {@code null} if the store is closed first. */
    @Nullable
    Throwable awaitFailure() throws InterruptedException, ExecutionException {
        return termination.get();
    }

    @Override
    public void close() {
        server.shutdownNow();
        file.close();
        termination.complete(null);
    }
}

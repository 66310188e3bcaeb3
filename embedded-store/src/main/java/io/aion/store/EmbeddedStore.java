package io.aion.store;

import de.bwaldvogel.mongo.MongoServer;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A running store. Writes become durable in the order in which they were acknowledged, several maps of one write
 * together or not at all; a write with {@code j: true} is on the disk when it is acknowledged, any other within
 * {@link StoreOptions#commitEvery()}. There is no password: bind it to loopback.
 */
public final class EmbeddedStore implements AutoCloseable {

    /** One connection at a time occupies a thread; a long scan must not hold up the writers beside it. */
    private static final int WORKERS = 8;

    private final StoreFile file;
    private final MongoServer server;
    private final int port;
    /** Completes with the first failure of the data file, or with null at the close. */
    private final CompletableFuture<@Nullable Throwable> over;

    private EmbeddedStore(StoreFile file, MongoServer server, int port, CompletableFuture<@Nullable Throwable> over) {
        this.file = file;
        this.server = server;
        this.port = port;
        this.over = over;
    }

    /**
     * Opens the data and accepts connections.
     *
     * @throws StoreUnavailable the file is in use or can't be written, or the port is taken
     */
    public static EmbeddedStore open(StoreOptions options) {
        return reopen(options, null);
    }

    /**
     * Opens the data after a failure. If that points to damage, the whole file is read first. A damaged file is moved aside.
     *
     * @param failure null at the first start
     */
    static EmbeddedStore reopen(StoreOptions options, @Nullable Throwable failure) {
        try {
            return start(options, DamagedFile.isCauseOf(failure));
        } catch (StoreUnavailable e) {
            if (options.data() == null || !DamagedFile.isCauseOf(e)) {
                throw e;
            }
            DamagedFile.moveAside(options.data().resolve(StoreFile.NAME), e);
            return start(options, false);
        }
    }

    private static EmbeddedStore start(StoreOptions options, boolean readAll) {
        CompletableFuture<@Nullable Throwable> over = new CompletableFuture<>();
        StoreFile file = StoreFile.open(options, over::complete);
        MongoServer server;
        try {
            if (readAll) {
                file.write(false, () -> {
                    readAll(file);
                    return null;
                });
            }
            server = new MongoServer(new StoreBackend(file));
        } catch (RuntimeException e) {
            file.close();
            throw new StoreUnavailable("can't read the data in " + options.data() + ": " + e.getMessage(), e);
        }
        try {
            server.bind(new InetSocketAddress(options.bind(), options.port()), 1, WORKERS);
        } catch (RuntimeException e) {
            file.close();
            throw new StoreUnavailable(
                    "can't listen on " + options.bind() + ":" + options.port() + " (" + e.getMessage()
                            + "); choose another --port, or 0 for a free one",
                    e);
        }
        return new EmbeddedStore(file, server, server.getLocalAddress().getPort(), over);
    }

    /** Throws if a page of documents or of an index can't be read. */
    private static void readAll(StoreFile file) {
        for (String name : file.mapNames()) {
            if (name.startsWith(StoreDatabase.DOCUMENTS)) {
                file.documents(name).values().forEach(Bson::checkFrame);
            } else if (name.startsWith(StoreDatabase.INDEX)) {
                file.index(name).forEach((_, _) -> {});
            }
        }
    }

    /** The port that accepts connections. */
    public int port() {
        return port;
    }

    /** The address to give to a MongoDB driver. */
    public String url() {
        return "mongodb://" + server.getLocalAddress().getHostString() + ":" + port;
    }

    /** Size of the data file in bytes; 0 in memory. */
    public long fileBytes() {
        return file.fileBytes();
    }

    /** Waits until the data file fails or the store is closed; the failure, or {@code null} after a close. */
    @Nullable
    Throwable awaitFailure() throws InterruptedException, ExecutionException {
        return over.get();
    }

    @Override
    public void close() {
        server.shutdownNow();
        file.close();
        over.complete(null);
    }
}

package io.aion.store;

import java.nio.file.Files;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the store as a process, and reopens its data file automatically after a disk failure. */
public final class EmbeddedStoreMain {

    private static final Logger log = LoggerFactory.getLogger(EmbeddedStoreMain.class);

    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

    private EmbeddedStoreMain() {}

    /**
     * Starts the store. Exits with 2 for invalid flags, and with 1 if the file or the port is unavailable at startup.
     *
     * @param arguments see {@link StoreOptions#USAGE}
     */
    public static void main(String... arguments) throws Exception {
        StoreOptions options;
        try {
            options = StoreOptions.parse(arguments);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        EmbeddedStore store;
        try {
            store = EmbeddedStore.open(options);
        } catch (StoreUnavailableException e) {
            System.err.println("embedded-store: " + e.getMessage());
            System.exit(1);
            return;
        }
        HeapTrimmer.start();
        keepOpen(store, options);
    }

    /** Reopens the store on the same port after each failure, with exponential backoff, until the JVM shuts down. */
    private static void keepOpen(EmbeddedStore initialStore, StoreOptions options) throws Exception {
        EmbeddedStore store = initialStore;
        int port = initialStore.port();
        Duration backoff = INITIAL_BACKOFF;
        while (true) {
            Thread hook = closeAtExit(store);
            announceReady(options, port);
            Throwable failure = store.awaitFailure();
            if (!removeHook(hook)) {
                return;
            }
            log.error("could not access the data file; reopening the file in {} s", backoff.toSeconds(), failure);
            store.close();
            while (true) {
                Thread.sleep(backoff);
                backoff = backoff.multipliedBy(2).compareTo(MAX_BACKOFF) > 0 ? MAX_BACKOFF : backoff.multipliedBy(2);
                try {
                    store = EmbeddedStore.reopen(options.withPort(port), failure);
                    break;
                } catch (StoreUnavailableException e) {
                    log.error("{}; retrying in {} s", e.getMessage(), backoff.toSeconds());
                }
            }
        }
    }

    private static Thread closeAtExit(EmbeddedStore store) {
        Thread hook = new Thread(store::close, "close");
        Runtime.getRuntime().addShutdownHook(hook);
        return hook;
    }

    private static boolean removeHook(Thread hook) {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            return false; // The JVM is already shutting down.
        }
    }

    /** Logs the address, and atomically writes the port to the ready file if one is configured. */
    private static void announceReady(StoreOptions options, int port) throws Exception {
        log.info("accepting connections on {}:{}, data in {}", options.bindAddress(), port, options.dataFolder());
        if (options.readyFile() != null) {
            java.nio.file.Path temporary =
                    options.readyFile().resolveSibling(options.readyFile().getFileName() + ".part");
            Files.writeString(temporary, port + "\n");
            Files.move(temporary, options.readyFile(), java.nio.file.StandardCopyOption.ATOMIC_MOVE);
        }
    }
}

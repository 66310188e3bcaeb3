package io.aion.store;

import java.nio.file.Files;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the store as a process, and reopens its data file automatically after a disk failure. */
public final class EmbeddedStoreMain {

    private static final Logger log = LoggerFactory.getLogger(EmbeddedStoreMain.class);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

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
    private static void keepOpen(EmbeddedStore first, StoreOptions options) throws Exception {
        EmbeddedStore store = first;
        int port = first.port();
        Duration pause = FIRST_PAUSE;
        while (true) {
            Thread hook = closeAtExit(store);
            announce(options, port);
            Throwable failure = store.awaitFailure();
            if (!removeHook(hook)) {
                return;
            }
            log.error("the data file failed; trying to open it again in {} s", pause.toSeconds(), failure);
            store.close();
            while (true) {
                Thread.sleep(pause);
                pause = pause.multipliedBy(2).compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : pause.multipliedBy(2);
                try {
                    store = EmbeddedStore.reopen(options.onPort(port), failure);
                    break;
                } catch (StoreUnavailableException e) {
                    log.error("{}; next try in {} s", e.getMessage(), pause.toSeconds());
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

    private static void announce(StoreOptions options, int port) throws Exception {
        log.info("accepting connections on {}:{}, data in {}", options.bind(), port, options.data());
        if (options.readyFile() != null) {
            java.nio.file.Path temporary =
                    options.readyFile().resolveSibling(options.readyFile().getFileName() + ".part");
            Files.writeString(temporary, port + "\n");
            Files.move(temporary, options.readyFile(), java.nio.file.StandardCopyOption.ATOMIC_MOVE);
        }
    }
}

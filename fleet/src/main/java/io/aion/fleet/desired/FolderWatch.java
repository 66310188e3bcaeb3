package io.aion.fleet.desired;

import io.aion.threads.Threads;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a callback when a folder may have changed. It uses change notifications, and also polls, because network and
 * ConfigMap file systems send none.
 */
final class FolderWatch implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(FolderWatch.class);
    private static final long CLOSE_TIMEOUT_MILLIS = 5_000;

    private final WatchServiceFactory watchServiceFactory;
    private final Path folder;
    private final Duration pollInterval;
    private final Runnable onChange;
    private final Thread thread;

    FolderWatch(WatchServiceFactory watchServiceFactory, Path folder, Duration pollInterval, Runnable onChange) {
        this.watchServiceFactory = watchServiceFactory;
        this.folder = folder;
        this.pollInterval = pollInterval;
        this.onChange = onChange;
        this.thread = Thread.ofVirtual().name("services.yml").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    @Override
    public void close() {
        thread.interrupt();
        // A running callback may still be writing a revision.
        Threads.runUntilInterrupted(() -> thread.join(CLOSE_TIMEOUT_MILLIS));
    }

    interface WatchServiceFactory {
        WatchService open() throws IOException;
    }

    private void run() {
        try {
            watch();
        } catch (InterruptedException | ClosedWatchServiceException e) {
            // The service broker is shutting down.
        }
    }

    private void watch() throws InterruptedException {
        try (WatchService service = watchServiceFactory.open()) {
            @Nullable WatchKey registration = null;
            while (!Thread.currentThread().isInterrupted()) {
                if (registration == null || !registration.isValid()) {
                    registration = register(service);
                }
                @Nullable WatchKey key = service.poll(pollInterval.toMillis(), TimeUnit.MILLISECONDS);
                if (key != null) {
                    key.pollEvents();
                    key.reset();
                }
                runCallback();
            }
        } catch (IOException e) {
            log.warn(
                    "{} can't be watched ({}); AION polls it every {} s instead",
                    folder,
                    e.getMessage(),
                    pollInterval.toMillis() / 1_000.0);
            while (!Thread.currentThread().isInterrupted()) {
                Thread.sleep(pollInterval);
                runCallback();
            }
        }
    }

    /** Runs the callback. Catches exceptions, so that later changes are still detected. */
    private void runCallback() {
        try {
            onChange.run();
        } catch (RuntimeException e) {
            log.error("could not check {} for changes; AION will retry", folder, e);
        }
    }

    /** Registers the folder for change notifications. Returns null if that fails. */
    private @Nullable WatchKey register(WatchService service) {
        try {
            return folder.register(
                    service,
                    StandardWatchEventKinds.ENTRY_CREATE,
                    StandardWatchEventKinds.ENTRY_MODIFY,
                    StandardWatchEventKinds.ENTRY_DELETE);
        } catch (IOException e) {
            log.debug("{} does not support change notifications, so AION polls it every {}", folder, pollInterval);
            return null;
        }
    }
}

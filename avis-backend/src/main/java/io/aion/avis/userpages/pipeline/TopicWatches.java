package io.aion.avis.userpages.pipeline;

import io.aion.spring.ServiceResponse;
import io.aion.threads.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.web.ErrorResponseException;

/**
 * Caches the static kanban (stored values) of each topic that a browser follows. All browsers share one watch per
 * topic. A watch rereads its topic periodically, and also whenever the status-kanban service sends an event for the
 * topic.
 */
public final class TopicWatches implements AutoCloseable {

    /** The polling interval. Polling detects deletions, for which status-kanban sends no event. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private static final Duration MIN_READ_INTERVAL = Duration.ofMillis(50);
    /**
     * A watch stops if {@link #current} is not called for this long. Each WebSocket calls that method with every
     * heartbeat, unless a slow browser blocks the socket.
     */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    private final ServiceCalls calls;
    private final ChangeSignal changes;
    private final Map<String, Watch> watches = new HashMap<>();
    private volatile boolean closed;

    TopicWatches(ServiceCalls calls, ChangeSignal changes) {
        this.calls = calls;
        this.changes = changes;
    }

    /**
     * The last result of reading a topic. The same instance is kept until the content changes.
     *
     * @param entriesJson the entries as JSON, or empty before the first read and after an error
     * @param problem the error of the last read, or empty
     */
    public record TopicListing(String entriesJson, String problem) {}

    /** Returns a topic's cached content, and starts or extends its watch. */
    public synchronized TopicListing current(String topic) {
        Watch watch = watches.get(topic);
        if (watch == null) {
            watch = new Watch(topic);
            watches.put(topic, watch);
            Thread.ofVirtual().name("page topic " + topic).start(watch::run);
        }
        watch.lastUsedNanos = System.nanoTime();
        return watch.listing;
    }

    /** Triggers a new read after a page has changed the topic. */
    public synchronized void markChanged(String topic) {
        Optional.ofNullable(watches.get(topic)).ifPresent(watch -> watch.readTrigger.release());
    }

    @Override
    public void close() {
        closed = true;
    }

    /** Returns whether the watch is still needed. If not, removes it. */
    private synchronized boolean continueOrRemove(Watch watch) {
        boolean isNeeded = !closed && System.nanoTime() - watch.lastUsedNanos < IDLE_TIMEOUT.toNanos();
        if (!isNeeded) {
            watches.remove(watch.topic);
        }
        return isNeeded;
    }

    private final class Watch {

        private final String topic;
        /** Released when the topic may have changed, which ends the wait for the next poll. */
        private final Semaphore readTrigger = new Semaphore(0);

        private long lastUsedNanos;
        private volatile TopicListing listing = new TopicListing("", "");

        Watch(String topic) {
            this.topic = topic;
        }

        private void run() {
            Thread listener = Thread.ofVirtual()
                    .name("page topic events " + topic)
                    .start(() -> Threads.runUntilInterrupted(this::listen));
            try {
                while (continueOrRemove(this)) {
                    readTrigger.drainPermits();
                    TopicListing latest = read();
                    if (!latest.equals(listing)) {
                        listing = latest;
                        changes.raise();
                    }
                    Thread.sleep(latest.problem().isEmpty() ? MIN_READ_INTERVAL : POLL_INTERVAL);
                    readTrigger.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                listener.interrupt();
            }
        }

        private TopicListing read() throws InterruptedException {
            try {
                return new TopicListing(calls.listStatic(topic).toString(), "");
            } catch (ErrorResponseException e) {
                return new TopicListing(
                        "", "topic '" + topic + "': " + e.getBody().getDetail());
            }
        }

        private void listen() throws InterruptedException {
            while (true) {
                listenOnce();
                Thread.sleep(POLL_INTERVAL);
            }
        }

        private void listenOnce() throws InterruptedException {
            try (ServiceResponse events = calls.openStaticEvents(topic)) {
                byte[] ignored = new byte[8192];
                // The content of an event does not matter: any data triggers a new read of the topic.
                while (events.body().read(ignored) >= 0) {
                    readTrigger.release();
                }
            } catch (IOException | ErrorResponseException e) {
                // The next read of the topic reports the error.
                readTrigger.release();
            }
        }
    }
}

package io.aion.avis.userpages.pipeline;

import io.aion.spring.ServiceAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.web.ErrorResponseException;

/** Keeps the current list of each topic that a browser follows: one subscription for a topic, however many browsers there are. */
public final class TopicWatches implements AutoCloseable {

    /** status-kanban tells of new static kanban only. Looking again finds the deleted ones. */
    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);
    /** Between two readings, however fast a topic changes. */
    private static final Duration PAUSE = Duration.ofMillis(50);
    /** Sockets ask at least with each heartbeat, unless they wait for their browser. */
    private static final Duration LINGER = Duration.ofSeconds(30);

    private final ServiceCalls calls;
    private final ChangeSignal changes;
    private final Map<String, Watch> watches = new HashMap<>();
    private volatile boolean closed;

    TopicWatches(ServiceCalls calls, ChangeSignal changes) {
        this.calls = calls;
        this.changes = changes;
    }

    /**
     * A topic as it was last read. It stays the same object until it changes.
     *
     * @param entries JSON; empty where there is a problem, and before the first reading
     */
    public record Listing(String entries, String problem) {}

    /** Begins to watch the topic, or goes on. */
    public synchronized Listing current(String topic) {
        Watch watch = watches.get(topic);
        if (watch == null) {
            watch = new Watch(topic);
            watches.put(topic, watch);
            Thread.ofVirtual().name("page topic " + topic).start(watch::run);
        }
        watch.used = System.nanoTime();
        return watch.listing;
    }

    /** A page has changed the topic. */
    public synchronized void changed(String topic) {
        Optional.ofNullable(watches.get(topic)).ifPresent(watch -> watch.stale.release());
    }

    @Override
    public void close() {
        closed = true;
    }

    private synchronized boolean goesOn(Watch watch) {
        boolean needed = !closed && System.nanoTime() - watch.used < LINGER.toNanos();
        if (!needed) {
            watches.remove(watch.topic);
        }
        return needed;
    }

    private final class Watch {

        private final String topic;
        private final Semaphore stale = new Semaphore(0);
        private long used;
        private volatile Listing listing = new Listing("", "");

        Watch(String topic) {
            this.topic = topic;
        }

        private void run() {
            Thread listener =
                    Thread.ofVirtual().name("page topic events " + topic).start(this::listen);
            try {
                while (goesOn(this)) {
                    stale.drainPermits();
                    Listing now = read();
                    if (!now.equals(listing)) {
                        listing = now;
                        changes.raise();
                    }
                    Thread.sleep(now.problem().isEmpty() ? PAUSE : LOOK_EVERY);
                    stale.tryAcquire(LOOK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                listener.interrupt();
            }
        }

        private Listing read() throws InterruptedException {
            try {
                return new Listing(calls.entries(topic).toString(), "");
            } catch (ErrorResponseException e) {
                return new Listing("", "topic '" + topic + "': " + e.getBody().getDetail());
            }
        }

        private void listen() {
            try {
                while (true) {
                    listenOnce();
                    Thread.sleep(LOOK_EVERY);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void listenOnce() throws InterruptedException {
            try (ServiceAnswer events = calls.events(topic)) {
                byte[] ignored = new byte[8192];
                while (events.body().read(ignored) >= 0) {
                    stale.release();
                }
            } catch (IOException | ErrorResponseException e) {
                // The next reading reports what is wrong.
                stale.release();
            }
        }
    }
}

package io.aion.spring;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Serves a limited number of subscribers to an {@link EventStream}. Each holds a server thread until it disconnects or
 * the service stops.
 */
public final class EventSubscribers {

    /** The maximum number of subscribers. This is enough for all browser tabs that are usually open on one device. */
    public static final int MAX_SUBSCRIBERS = 32;

    private static final Logger LOG = LoggerFactory.getLogger(EventSubscribers.class);
    /** The minimum interval between updates. Users can't read faster than that. */
    private static final long UPDATE_INTERVAL_MILLIS = 1_000;
    /** The keep-alive interval. A browser or proxy may drop a connection that is silent for longer. */
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(10);

    private final String contentName;
    private final ConfigurableApplicationContext context;
    private final Semaphore slots = new Semaphore(MAX_SUBSCRIBERS);

    /**
     * Creates an instance without subscribers.
     *
     * @param contentName a plural noun for the content, used in the error when the limit is reached
     * @param context the application context. The streams end when it closes, because a graceful shutdown waits for all
     *     open requests
     */
    public EventSubscribers(String contentName, ConfigurableApplicationContext context) {
        this.contentName = contentName;
        this.context = context;
    }

    /** One iteration of a subscriber's loop. */
    @FunctionalInterface
    public interface Iteration {
        /** Sends any new events, and then waits for at most a second, so that the service can stop. */
        void run(EventStream events) throws IOException, InterruptedException;
    }

    /** Sends one value. */
    @FunctionalInterface
    public interface EventSender<T> {
        void send(EventStream events, T value) throws IOException;
    }

    /**
     * Serves a subscriber until it disconnects or the service stops.
     *
     * @throws ProblemException if there are already {@link #MAX_SUBSCRIBERS} subscribers
     */
    public void serve(HttpServletResponse response, Iteration iteration) throws InterruptedException {
        if (!slots.tryAcquire()) {
            throw ProblemException.unavailable(MAX_SUBSCRIBERS + " browser tabs are already showing " + contentName
                    + ", which is the maximum. Close one of those tabs");
        }
        try {
            EventStream events = new EventStream(response);
            while (!context.isClosed()) {
                iteration.run(events);
                events.sendKeepAliveIfIdle(KEEP_ALIVE_INTERVAL);
            }
        } catch (IOException e) {
            LOG.debug("a page that watched {} disconnected: {}", contentName, e.toString());
        } finally {
            slots.release();
        }
    }

    /**
     * Sends a subscriber each changed value, at most once a second.
     *
     * @param initialValue the value that the subscriber already has; {@code null} sends the first value immediately
     * @throws ProblemException if there are already {@link #MAX_SUBSCRIBERS} subscribers
     */
    public <T> void serveChanges(
            HttpServletResponse response, @Nullable T initialValue, Supplier<T> valueSupplier, EventSender<T> sender)
            throws InterruptedException {
        serve(response, new Iteration() {
            private @Nullable T lastSent = initialValue;

            @Override
            public void run(EventStream events) throws IOException, InterruptedException {
                T value = valueSupplier.get();
                if (!value.equals(lastSent)) {
                    sender.send(events, value);
                    lastSent = value;
                }
                Thread.sleep(UPDATE_INTERVAL_MILLIS);
            }
        });
    }
}

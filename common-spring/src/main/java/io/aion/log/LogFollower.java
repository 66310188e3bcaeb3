package io.aion.log;

import io.aion.log.LogTail.TailListener;
import io.aion.messaging.connection.Backoff;
import io.aion.threads.Threads;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the entries of the kanban log, a RabbitMQ stream, to a {@link LogHandler} until the follower is closed. After
 * a failure of RabbitMQ or the handler, it retries with backoff from the handler's position.
 *
 * <p>If the process has a {@link SharedLog}, the follower switches to that shared consumer once it has caught up, and
 * back to a consumer of its own when it falls behind.
 */
public final class LogFollower implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(LogFollower.class);

    /** The poll timeout, which bounds the time to notice a close. */
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);
    /** How long closing waits for the handler to finish. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final LogReader reader;
    private final LogHandler handler;
    private final Backoff backoff;
    private final Clock clock;
    private final CountDownLatch closeSignal = new CountDownLatch(1);
    private final Thread thread;
    private volatile LogState state = new LogState.Stopped();

    /** Creates a follower, which takes ownership of the reader. */
    public LogFollower(LogReader reader, LogHandler handler, Clock clock) {
        this.reader = reader;
        this.handler = handler;
        this.backoff = new Backoff(
                reader.settings().initialBackoff(), reader.settings().maxBackoff(), 2);
        this.clock = clock;
        // Use a platform thread. On a virtual thread, a long computation would block a carrier thread that other
        // services and HTTP requests need.
        this.thread = Thread.ofPlatform().daemon().name(reader.name()).unstarted(this::run);
    }

    /** Starts reading in the background. */
    public void start() {
        thread.start();
    }

    /** Returns the current state. */
    public LogState state() {
        return state;
    }

    private void run() {
        try {
            while (closeSignal.getCount() > 0) {
                String reason;
                try {
                    follow();
                    break;
                } catch (LogUnavailableException | IOException e) {
                    reason = String.valueOf(e.getMessage());
                } catch (RuntimeException | OutOfMemoryError e) {
                    // Retry even after an OutOfMemoryError, because the failed batch can now be garbage-collected.
                    log.error("{}: unexpected error; retrying after a pause", reader.name(), e);
                    reason = "unexpected: " + e;
                }
                recordFailure(reason);
                handler.onFailure();
                if (closeSignal.await(backoff.next().toMillis(), TimeUnit.MILLISECONDS)) {
                    break;
                }
            }
        } catch (InterruptedException e) {
            log.debug("{}: interrupted while stopping", reader.name());
        } finally {
            state = new LogState.Stopped();
            handler.onStopped();
            // This also closes a connection that was still being opened when close() stopped waiting.
            reader.close();
        }
    }

    private void recordFailure(String reason) {
        if (!(state instanceof LogState.Waiting waiting && waiting.reason().equals(reason))) {
            log.warn("{} can't read the log: {}; retrying", reader.name(), reason);
            state = new LogState.Waiting(clock.instant(), reason);
        }
    }

    /** Reads until the follower is closed, and throws if RabbitMQ or the handler fails. */
    private void follow() throws LogUnavailableException, IOException, InterruptedException {
        while (closeSignal.getCount() > 0) {
            try (TailListener listener = readWithOwnConsumer()) {
                if (listener != null) {
                    readShared(listener);
                }
            }
        }
    }

    /**
     * Reads with a consumer of its own until it can join a {@link SharedLog}. Returns null if the follower is closed
     * first.
     */
    private @Nullable TailListener readWithOwnConsumer()
            throws LogUnavailableException, IOException, InterruptedException {
        LogStart start = handler.startPoint();
        try (LogSubscription subscription = reader.open(start)) {
            if (subscription.wasRecreated()) {
                handler.onRecreated();
            }
            handler.onOpened(subscription.missedCount());
            log.info("{} reads the log, {}", reader.name(), describe(start));
            state = new LogState.Reading(clock.instant());
            LogEntry lastEntry = null;
            TailListener listener = null;
            while (listener == null && closeSignal.getCount() > 0) {
                List<LogEntry> entries = subscription.nextMessages(POLL_TIMEOUT);
                handle(entries);
                lastEntry = entries.isEmpty() ? lastEntry : entries.getLast();
                listener = lastEntry == null ? null : reader.joinShared(lastEntry);
            }
            return listener;
        }
    }

    /** Reads from the shared consumer until the follower is closed or falls behind. */
    private void readShared(TailListener listener) throws LogUnavailableException, IOException, InterruptedException {
        log.debug(
                "{} has caught up with the kanban log, and now shares one RabbitMQ consumer with the other log readers",
                reader.name());
        while (closeSignal.getCount() > 0) {
            List<LogEntry> entries = listener.next(POLL_TIMEOUT);
            if (entries == null) {
                return;
            }
            // The follower does not need its own connection now, but other classes borrow it. Fail if it is closed, so
            // that the retry reopens it.
            if (reader.connection().isEmpty()) {
                throw new LogUnavailableException("RabbitMQ closed the connection", null);
            }
            handle(entries);
        }
    }

    private void handle(List<LogEntry> messages) throws IOException {
        if (messages.isEmpty()) {
            handler.onIdle();
            return;
        }
        // Unpack only a few messages at a time. A message with several kanban is never split, because a position cannot
        // point inside a message.
        List<LogEntry> entries = new ArrayList<>();
        for (LogEntry message : messages) {
            if (entries.size() >= reader.settings().batchKanban()) {
                handler.handle(entries);
                entries = new ArrayList<>();
            }
            entries.addAll(handler.acceptsPackedBatches() ? List.of(message) : message.unpack());
        }
        handler.handle(entries);
        backoff.reset();
    }

    private static String describe(LogStart start) {
        return switch (start) {
            case LogStart.Oldest() -> "from its beginning";
            case LogStart.Now() -> "from now on";
            case LogStart.Since(var time) -> "since " + time.truncatedTo(ChronoUnit.SECONDS);
            case LogStart.After(LogPosition last, var fallback) -> "behind offset " + last.offset();
        };
    }

    /** Gives the handler up to five seconds to finish its current entries, and then closes the connection. */
    @Override
    public void close() {
        closeSignal.countDown();
        reader.disableDelay();
        if (!Threads.join(thread, CLOSE_TIMEOUT)) {
            thread.interrupt();
        }
        reader.close();
    }
}

package io.aion.avis.logs.store;

import io.aion.messaging.connection.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a source of log lines on its own thread. Restarts the source with exponential backoff when it returns or fails.
 */
public final class LogSourceRunner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogSourceRunner.class);

    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(250);
    /** Short, so that recovery after a long outage is quick. An attempt costs only milliseconds. */
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);

    private final String errorPrefix;
    private final boolean shouldWarn;
    private final LogSource source;
    private final Thread thread;
    private final Backoff backoff = new Backoff(INITIAL_BACKOFF, MAX_BACKOFF, 2);
    private volatile String problem = "";
    private volatile boolean closed;

    /** A source of log lines. */
    @FunctionalInterface
    public interface LogSource {
        /**
         * Reads lines until the source ends.
         *
         * @throws IOException with a reason that can be shown to users
         */
        void read() throws IOException, InterruptedException, ExecutionException;
    }

    /**
     * Creates the runner without starting it.
     *
     * @param errorPrefix the start of the message to report if the source fails
     * @param shouldWarn whether to log a warning each time the source fails for a new reason
     * @param threadBuilder creates the thread, which {@link #close} interrupts
     */
    public LogSourceRunner(String errorPrefix, boolean shouldWarn, Thread.Builder threadBuilder, LogSource source) {
        this.errorPrefix = errorPrefix;
        this.shouldWarn = shouldWarn;
        this.source = source;
        this.thread = threadBuilder.unstarted(this::run);
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    /** Returns the source's current error message, or an empty string. */
    public String problem() {
        return problem;
    }

    /** Clears the error and resets the backoff. The source calls this when it is working. */
    public void markHealthy() {
        problem = "";
        backoff.reset();
    }

    /** Returns whether the source must stop. */
    public boolean isClosed() {
        return closed;
    }

    private void run() {
        try {
            while (!closed) {
                try {
                    source.read();
                } catch (IOException e) {
                    recordFailure(errorPrefix + ": " + e.getMessage());
                } catch (ExecutionException | CancellationException e) {
                    return; // The log writer, for which the source was waiting, has closed.
                } catch (RuntimeException e) {
                    recordFailure(errorPrefix + ": " + e);
                }
                Thread.sleep(backoff.next());
            }
        } catch (InterruptedException e) {
            LOG.debug("{} ends", Thread.currentThread().getName(), e);
        }
    }

    private void recordFailure(String reason) {
        if (shouldWarn && !closed && !reason.equals(problem)) {
            LOG.warn("{}; trying again", reason);
        }
        problem = reason;
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}

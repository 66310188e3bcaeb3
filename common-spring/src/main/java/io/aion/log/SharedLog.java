package io.aion.log;

import io.aion.messaging.BrokerAddress;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Duration;

/**
 * Reads the end of the log once for all services of a process, because each stream consumer costs RabbitMQ CPU time for
 * every kanban.
 *
 * <p>A {@link LogFollower} always starts with its own consumer, at its own position. Once it has caught up, it closes
 * that consumer and gets its entries from here. If it falls behind, it opens its own consumer again. So no follower
 * waits for another, and this class stores no position.
 */
public final class SharedLog implements LogReaderFactory, AutoCloseable {

    /**
     * The settings of the shared consumer. Its read delay is only 5 ms, because one follower, kanban-replicator, needs
     * such a short delay. Each follower does its own batching.
     */
    private static final LogReaderSettings SETTINGS = new LogReaderSettings(
            Names.LOG_STREAM,
            128, // prefetch
            Duration.ofMillis(5), // read delay
            128, // entries per batch
            1 << 20, // bytes per batch
            Duration.ZERO, // linger
            Duration.ofSeconds(20), // timeout for the first entry
            Duration.ofMillis(100), // initial backoff
            Duration.ofSeconds(5)); // maximum backoff

    private final BrokerAddress address;
    private final LogTail tail = new LogTail();
    private final LogFollower follower;

    /** Creates an instance that connects when {@link #start} is called. */
    public SharedLog(BrokerAddress address, Clock clock) {
        this.address = address;
        follower = new LogFollower(new LogReader(address, "shared log reader", SETTINGS), tail, clock);
    }

    /** Starts reading in the background. */
    public void start() {
        follower.start();
    }

    @Override
    public LogReader createReader(String name, LogReaderSettings settings) {
        return new LogReader(address, name, settings, tail);
    }

    /** Stops the shared consumer. Running followers fall back to their own consumers. */
    @Override
    public void close() {
        follower.close();
    }
}

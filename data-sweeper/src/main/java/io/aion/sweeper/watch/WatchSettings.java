package io.aion.sweeper.watch;

import io.aion.log.LogReaderSettings;
import io.aion.sweeper.waiting.Delays;
import io.aion.topology.Names;
import java.time.Duration;

/**
 * How often the watch looks, and how late news can be.
 *
 * @param every pause between two looks at the queues
 * @param delays of what RabbitMQ says
 * @param change how long after a change of {@code services.yml} kanban may still take the old ways
 * @param save pause between two copies on disk of what it knows
 */
public record WatchSettings(Duration every, Delays delays, Duration change, Duration save) {

    /**
     * RabbitMQ counts its queues every 5 s and tells it within 10 s; 30 s are for a busy device. The gateway may wait up to 10 s for a
     * confirm before it acknowledges what came before. After a crash, 5 minutes of the log are read again.
     */
    public static final WatchSettings DEFAULT = new WatchSettings(
            Duration.ofSeconds(5), new Delays(30_000, 30_000), Duration.ofMinutes(1), Duration.ofMinutes(5));

    /**
     * Entries may gather for a moment, since no file goes before it is a minute old. A stream that
     * is there answers within milliseconds.
     */
    static final LogReaderSettings LOG = new LogReaderSettings(
            Names.LOG,
            64,
            Duration.ofMillis(100),
            500,
            1 << 20,
            Duration.ZERO,
            Duration.ofSeconds(20),
            Duration.ofMillis(100),
            Duration.ofSeconds(10));
}

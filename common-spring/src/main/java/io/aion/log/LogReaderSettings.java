package io.aion.log;

import java.time.Duration;
import org.springframework.util.Assert;

/**
 * The settings for reading the log stream.
 *
 * @param stream the stream's name
 * @param prefetch the consumer's prefetch count. Without TLS, reading also pauses while 1 MiB is unprocessed
 * @param readDelay how long socket reads are delayed, so that messages arrive in batches
 * @param batchKanban the number of entries at which a batch (one call of the handler) is full. A message with several
 *     kanban is never split, so a batch may be larger
 * @param batchBytes the total body size at which a batch is full
 * @param linger how long a batch waits for more entries after its first
 * @param firstEntryTimeout how long to wait for the entry at a stored position before the stream counts as recreated
 * @param initialBackoff the first retry delay of a {@link LogFollower}, which then doubles
 * @param maxBackoff the maximum retry delay
 */
public record LogReaderSettings(
        String stream,
        int prefetch,
        Duration readDelay,
        int batchKanban,
        long batchBytes,
        Duration linger,
        Duration firstEntryTimeout,
        Duration initialBackoff,
        Duration maxBackoff) {

    /**
     * The maximum size of a stream segment. After a crash, RabbitMQ scans the last segment before it confirms any
     * kanban, so small segments speed up recovery.
     */
    public static final int MAX_SEGMENT_BYTES = 10_000_000;

    public LogReaderSettings {
        Assert.isTrue(prefetch >= 1 && prefetch <= 10_000, "prefetch must be 1 to 10000, not " + prefetch);
        Assert.isTrue(batchKanban >= 1 && batchKanban <= 10_000, "batch-kanban must be 1 to 10000, not " + batchKanban);
        Assert.isTrue(batchBytes >= 1 && batchBytes <= 32 << 20, "batch-bytes must be 1 B to 32 MB, not " + batchBytes);
    }
}

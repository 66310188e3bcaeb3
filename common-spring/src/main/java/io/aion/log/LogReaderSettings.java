package io.aion.log;

import java.time.Duration;

/**
 * Limits of reading.
 *
 * @param stream its name
 * @param prefetch messages that RabbitMQ may send ahead; without TLS no more are read while 1 MiB of them waits
 *     and nobody is in a hurry
 * @param gather how long messages gather on their way in before they are read
 * @param batchKanban entries of a batch at most
 * @param batchBytes bytes of the bodies of a batch after which no further entry is added
 * @param linger how long a batch waits for more after its first entry
 * @param firstAnswer how long the entry at a stored position may take to come before the stream counts as made anew
 * @param firstPause before a {@link LogFollower} tries again; each further pause is twice as long
 * @param longestPause the longest of them
 */
public record LogReaderSettings(
        String stream,
        int prefetch,
        Duration gather,
        int batchKanban,
        long batchBytes,
        Duration linger,
        Duration firstAnswer,
        Duration firstPause,
        Duration longestPause) {

    /**
     * Largest segment of the stream. After a kill RabbitMQ reads through the last one, chunk by chunk, before it takes another kanban, and
     * until then no sender gets a confirm: the smaller it is, the sooner kanban flow again.
     */
    public static final int MOST_SEGMENT_BYTES = 10_000_000;

    public LogReaderSettings {
        if (prefetch < 1 || prefetch > 10_000) {
            throw new IllegalArgumentException("prefetch must be 1 to 10000, not " + prefetch);
        }
        if (batchKanban < 1 || batchKanban > 10_000) {
            throw new IllegalArgumentException("batch-kanban must be 1 to 10000, not " + batchKanban);
        }
        if (batchBytes < 1 || batchBytes > 32 << 20) {
            throw new IllegalArgumentException("batch-bytes must be 1 B to 32 MB, not " + batchBytes);
        }
    }
}

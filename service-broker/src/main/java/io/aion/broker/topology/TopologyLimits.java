package io.aion.broker.topology;

import io.aion.log.LogReaderSettings;
import java.time.Duration;

/**
 * The size limits of queues and the log.
 *
 * @param queueBytes the limit of each queue for an instance or another device
 * @param parkedBytes the limit of {@code dead} and of {@code unrouted}
 * @param logBytes the maximum size of the log stream
 * @param logAge the maximum age of entries in the log stream
 */
public record TopologyLimits(long queueBytes, long parkedBytes, long logBytes, Duration logAge) {

    /**
     * Returns the segment size of the log stream. RabbitMQ deletes whole segments only, so a segment of a tenth of the
     * limit keeps the stream's size within 10% of the limit.
     */
    long logSegmentBytes() {
        return Math.clamp(logBytes / 10, 1, LogReaderSettings.MAX_SEGMENT_BYTES);
    }
}

package io.aion.sweeper.erase;

import io.aion.spring.AtomicFile;
import io.aion.spring.erase.LogCalls;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes filler messages (padding) to RabbitMQ's log stream once a day, so that erased personal data does not stay
 * there. RabbitMQ drops expired messages only when it starts a new segment, which takes months on a quiet device. See
 * {@link LogStreamCleaner}.
 *
 * @param marker the file whose modification time records the last daily run, even if that run needed no padding
 */
record LogPadding(AtomicFile marker, ErasureClient client, LogStreamCleaner logStream) {

    private static final Logger log = LoggerFactory.getLogger(LogPadding.class);

    /** Padding is rare, because it writes 10 MB each time. */
    private static final Duration INTERVAL = Duration.ofDays(1);

    /**
     * Pads the stream if a day has passed and personal data may be in it. The stream may hold such data while an
     * erasure is open, or if services.yml sets a retention period.
     *
     * <p>Does nothing while the kanban-replicator is unavailable. That service copies the stream to the database, and
     * RabbitMQ must not drop kanban that are not copied yet.
     */
    void padIfDue(ErasureStore erasures, RetentionEnforcer retention, Instant now) throws InterruptedException {
        boolean isDue = marker.lastModified()
                .filter(lastPadding -> Duration.between(lastPadding, now).abs().compareTo(INTERVAL) < 0)
                .isEmpty();
        List<String> openIds = erasures.openErasures().stream().map(Erasure::id).toList();
        if (!isDue || (erasures.all().isEmpty() && retention.statuses().isEmpty())) {
            return;
        }
        try {
            // The replicator records which kanban each erasure has removed. Let it delete these records for all
            // erasures that are no longer open. The call also tests that the replicator is available: if it throws,
            // nothing is padded.
            client.changeLog(LogCalls.DELETE_MARKS_PATH, openIds);
            if (!openIds.isEmpty() || !retention.statuses().isEmpty()) {
                logStream.pad();
            }
            // Set the marker's modification time.
            marker.lastModified(now);
        } catch (IOException e) {
            log.debug(
                    "could not write the filler messages that make old data expire from RabbitMQ's log stream; AION will retry",
                    e);
        }
    }
}

package io.aion.messaging;

import io.aion.kanban.KanbanLimits;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@code KanbanReader}, which consumes one queue.
 *
 * @param maxPrefetch the maximum number of unacknowledged kanban, which may be redelivered after a crash. The default
 *     is 64, as in AION's gRPC gateway. A lower value makes a fast handler wait for the confirms of its outputs
 * @param deviceName the value to set as each kanban's {@code nextDeviceName}; empty leaves it unchanged
 * @param service the microservice to name in dead letters; empty derives it from the queue name
 * @param number the instance number; 0 derives it from the queue name
 * @param remembered the size of the deduplication cache: how many recent kanban IDs to keep. The default of 10,000
 *     takes about 1 MB, and far exceeds the number of kanban that a sender can resend
 * @param stopWait the shutdown timeout: how long {@code KanbanReader.close()} waits for delivered kanban to be
 *     acknowledged
 * @param longestPause the maximum pause between attempts to connect or to consume a missing queue
 * @param limits the size limits beyond which a kanban moves to the dead-letter queue. They exceed a sender's limits,
 *     because a kanban from gRPC may have 4 MiB
 * @param folder the instance's data folder. If RabbitMQ rejects a dead letter as too large, for example after its size
 *     limit was lowered, the body is saved there. With null, such a kanban stays in its queue
 */
public record ReaderSettings(
        int maxPrefetch,
        String deviceName,
        String service,
        int number,
        int remembered,
        Duration stopWait,
        Duration longestPause,
        KanbanLimits limits,
        @Nullable Path folder) {

    /** The default settings. */
    public static final ReaderSettings DEFAULT = new ReaderSettings(
            64, "", "", 0, 10_000, Duration.ofSeconds(10), Duration.ofSeconds(5), KanbanLimits.GRPC, null);

    public ReaderSettings {
        if (maxPrefetch < 1 || maxPrefetch > 2_000) {
            // A quorum queue delivers at most 2,000 unacknowledged messages to a consumer.
            throw new IllegalArgumentException("the prefetch must be 1 to 2000, not " + maxPrefetch);
        }
        if (number < 0 || remembered < 0) {
            throw new IllegalArgumentException("the reader settings 'number' (" + number + ") and 'remembered' ("
                    + remembered + ") must not be negative");
        }
    }

    public ReaderSettings withMaxPrefetch(int prefetch) {
        return new ReaderSettings(
                prefetch, deviceName, service, number, remembered, stopWait, longestPause, limits, folder);
    }

    public ReaderSettings withDeviceName(String name) {
        return new ReaderSettings(
                maxPrefetch, name, service, number, remembered, stopWait, longestPause, limits, folder);
    }

    /** Returns a copy that names the instance, for a queue whose name does not identify it. */
    public ReaderSettings withInstance(String serviceName, int instanceNumber) {
        return new ReaderSettings(
                maxPrefetch,
                deviceName,
                serviceName,
                instanceNumber,
                remembered,
                stopWait,
                longestPause,
                limits,
                folder);
    }

    public ReaderSettings withRemembered(int idCount) {
        return new ReaderSettings(
                maxPrefetch, deviceName, service, number, idCount, stopWait, longestPause, limits, folder);
    }

    public ReaderSettings withStopWait(Duration timeout) {
        return new ReaderSettings(
                maxPrefetch, deviceName, service, number, remembered, timeout, longestPause, limits, folder);
    }

    public ReaderSettings withLimits(KanbanLimits kanbanLimits) {
        return new ReaderSettings(
                maxPrefetch, deviceName, service, number, remembered, stopWait, longestPause, kanbanLimits, folder);
    }

    public ReaderSettings withFolder(Path path) {
        return new ReaderSettings(
                maxPrefetch, deviceName, service, number, remembered, stopWait, longestPause, limits, path);
    }
}

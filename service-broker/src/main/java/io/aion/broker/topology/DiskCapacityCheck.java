package io.aion.broker.topology;

import io.aion.services.Fault;
import io.aion.services.ServicesFile;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether the disk is large enough for all queues at their size limits. RabbitMQ blocks all publishers when the
 * disk is full.
 */
public final class DiskCapacityCheck {

    private static final long MEGABYTE = 1_000_000;

    private DiskCapacityCheck() {}

    /** Returns a warning if the sum of all limits exceeds the free disk space. */
    public static List<Fault> warnings(ServicesFile file, TopologyLimits limits, Optional<Long> freeDiskBytes) {
        if (freeDiskBytes.isEmpty()) {
            return List.of();
        }
        long queueCount = TopologyCompiler.compile(file, limits).queues().values().stream()
                .filter(queue -> queue.kind().isQuorum() || queue.kind().isFast())
                .count();
        // Two of the queues, 'dead' and 'unrouted', have a limit of their own.
        long maxBytes = (queueCount - 2) * limits.queueBytes() + 2 * limits.parkedBytes() + limits.logBytes();
        if (maxBytes <= freeDiskBytes.get()) {
            return List.of();
        }
        // The warning concerns the whole file, so it points at line 1.
        return List.of(Fault.warning(
                1,
                "when full, the queues and the kanban log need " + maxBytes / MEGABYTE + " MB, but RabbitMQ's disk has "
                        + freeDiskBytes.get() / MEGABYTE + " MB free",
                "free up disk space, or lower aion.service-broker.queue-limit or log-limit"));
    }
}

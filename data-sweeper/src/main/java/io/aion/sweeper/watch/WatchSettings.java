package io.aion.sweeper.watch;

import io.aion.log.LogReaderSettings;
import io.aion.sweeper.waiting.SafetyMargins;
import io.aion.topology.Names;
import java.time.Duration;

/**
 * The intervals and safety margins of {@link KanbanWatch}, which protects files from deletion while queued kanban refer
 * to them. The watch learns of the kanban from the kanban log, and polls the queues to see when the kanban have left.
 *
 * @param pollInterval interval between polls of the queues
 * @param margins how old RabbitMQ's statistics may be, and how long a kanban still counts as queued after it has left
 * @param routeChangeGrace how long old routes may still apply after a change of {@code services.yml}
 * @param checkpointInterval interval between saves of the tracked state to disk
 */
public record WatchSettings(
        Duration pollInterval, SafetyMargins margins, Duration routeChangeGrace, Duration checkpointInterval) {

    /**
     * The defaults. RabbitMQ counts its queues every 5 s and reports within 10 s, so a lag of 30 s allows for a busy
     * device. A kanban counts as queued for 30 s after it has left. That covers the gRPC gateway, which may wait 10 s
     * for the confirm of an output before it acknowledges the input. After a crash, up to 5 minutes of the log are read
     * again.
     */
    public static final WatchSettings DEFAULT = new WatchSettings(
            Duration.ofSeconds(5), new SafetyMargins(30_000, 30_000), Duration.ofMinutes(1), Duration.ofMinutes(5));

    /**
     * The settings of the log reader. It may delay reads by 100 ms to form batches, because by default no file is
     * deleted before it is a minute old. It waits 20 s for the first entry, which is ample: an available stream
     * responds within milliseconds. It prefetches 64 messages, and a batch is full at 500 kanban or 1 MiB. The retry
     * delay grows from 100 ms to 10 s.
     */
    static final LogReaderSettings LOG_READER = new LogReaderSettings(
            Names.LOG_STREAM,
            64,
            Duration.ofMillis(100),
            500,
            1 << 20,
            Duration.ZERO,
            Duration.ofSeconds(20),
            Duration.ofMillis(100),
            Duration.ofSeconds(10));
}

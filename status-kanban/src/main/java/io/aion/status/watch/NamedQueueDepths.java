package io.aion.status.watch;

import io.aion.spring.ManagementQueues;
import io.aion.spring.ManagementQueues.QueueStats;
import io.aion.spring.NamedQueueFile;
import io.aion.spring.NamedQueueFile.QueueReader;
import io.aion.status.board.ReportedDepths;
import io.aion.status.board.ReportedDepths.ApiCounts;
import io.aion.topology.Names.Instance;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The depths of the <em>named queues</em>. An instance reads such a queue because its {@code env} in services.yml names
 * it, in addition to or instead of the input queue that AION gives it.
 *
 * @param lossUnknownSince when the earliest recent overflow of such a queue began. RabbitMQ may have dropped messages
 *     since then
 */
record NamedQueueDepths(Map<QueueReader, QueueStats> queues, Optional<Instant> lossUnknownSince) {

    static final NamedQueueDepths NONE = new NamedQueueDepths(Map.of(), Optional.empty());

    static NamedQueueDepths read(NamedQueueFile.Content content, ManagementQueues management) throws IOException {
        Map<QueueReader, QueueStats> queues = new HashMap<>();
        // Count a shared queue only once, for its first reader.
        var readersByHost = content.readers().stream()
                .filter(QueueReader::first)
                .collect(Collectors.groupingBy(QueueReader::virtualHost));
        for (var host : readersByHost.entrySet()) {
            try {
                Map<String, QueueStats> hostQueues = management.read(host.getKey());
                for (QueueReader reader : host.getValue()) {
                    if (hostQueues.get(reader.queue()) instanceof QueueStats queue && queue.hasCounts()) {
                        queues.put(reader, queue);
                    }
                }
            } catch (FileNotFoundException _) {
                // The service broker has not created this virtual host yet.
            }
        }
        return new NamedQueueDepths(
                queues,
                content.overflows().stream().map(NamedQueueFile.Overflow::since).min(Instant::compareTo));
    }

    /**
     * Adds the named queues to the given counts of AION's own queues, which it modifies, and returns the combined
     * depths.
     */
    ReportedDepths addTo(
            Map<Instance, Long> waitingCounts,
            Map<Instance, ApiCounts> polledCounts,
            long deadLetterCount,
            long unroutedCount) {
        Map<Instance, Double> consumeRates = new HashMap<>();
        queues.forEach((reader, queue) -> {
            ApiCounts namedCounts =
                    new ApiCounts(queue.ready() + queue.unacknowledged(), queue.unacknowledged(), queue.consumed());
            waitingCounts.merge(reader.instance(), namedCounts.waiting(), Long::sum);
            consumeRates.put(reader.instance(), queue.consumeRate());
            // If the instance does not read its input queue, AION forwards those kanban to the named queue. Then only
            // the named queue shows how many are unacknowledged or dequeued.
            polledCounts.merge(
                    reader.instance(),
                    namedCounts,
                    (inputCounts, _) -> reader.readsKanban()
                            ? new ApiCounts(
                                    inputCounts.waiting() + namedCounts.waiting(),
                                    inputCounts.unacknowledged() + namedCounts.unacknowledged(),
                                    inputCounts.dequeued() + namedCounts.dequeued())
                            : new ApiCounts(
                                    inputCounts.waiting() + namedCounts.waiting(),
                                    namedCounts.unacknowledged(),
                                    namedCounts.dequeued()));
        });
        return new ReportedDepths(
                waitingCounts, polledCounts, deadLetterCount, unroutedCount, consumeRates, lossUnknownSince);
    }
}

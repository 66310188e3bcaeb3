package io.aion.status.watch;

import io.aion.spring.ManagementQueues;
import io.aion.spring.ManagementQueues.QueueStats;
import io.aion.spring.NamedQueueFile;
import io.aion.spring.NamedQueueFile.QueueReader;
import io.aion.status.board.Depths;
import io.aion.status.board.Depths.Count;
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
record NamedDepths(Map<QueueReader, QueueStats> queues, Optional<Instant> lossUnknownSince) {

    static final NamedDepths NONE = new NamedDepths(Map.of(), Optional.empty());

    static NamedDepths read(NamedQueueFile.Content named, ManagementQueues management) throws IOException {
        Map<QueueReader, QueueStats> queues = new HashMap<>();
        // Count a shared queue only once, for its first reader.
        var byHost = named.readers().stream()
                .filter(QueueReader::first)
                .collect(Collectors.groupingBy(QueueReader::virtualHost));
        for (var host : byHost.entrySet()) {
            try {
                Map<String, QueueStats> all = management.read(host.getKey());
                for (QueueReader reader : host.getValue()) {
                    if (all.get(reader.queue()) instanceof QueueStats queue && queue.hasCounts()) {
                        queues.put(reader, queue);
                    }
                }
            } catch (FileNotFoundException _) {
                // The service broker has not created this virtual host yet.
            }
        }
        return new NamedDepths(
                queues,
                named.overflows().stream().map(NamedQueueFile.Overflow::since).min(Instant::compareTo));
    }

    /**
     * Adds the named queues to the given counts of AION's own queues, which it modifies, and returns the combined
     * depths.
     */
    Depths addTo(Map<Instance, Long> waiting, Map<Instance, Count> counted, long dead, long unrouted) {
        Map<Instance, Double> rates = new HashMap<>();
        queues.forEach((reader, queue) -> {
            Count named = new Count(queue.ready() + queue.unacknowledged(), queue.unacknowledged(), queue.consumed());
            waiting.merge(reader.instance(), named.waiting(), Long::sum);
            rates.put(reader.instance(), queue.consumeRate());
            // If the instance does not read its input queue, AION forwards those kanban to the named queue. Then only
            // the named queue shows how many are unacknowledged (held) or done (left).
            counted.merge(
                    reader.instance(),
                    named,
                    (own, _) -> reader.readsKanban()
                            ? new Count(
                                    own.waiting() + named.waiting(),
                                    own.held() + named.held(),
                                    own.left() + named.left())
                            : new Count(own.waiting() + named.waiting(), named.held(), named.left()));
        });
        return new Depths(waiting, counted, dead, unrouted, rates, lossUnknownSince);
    }
}

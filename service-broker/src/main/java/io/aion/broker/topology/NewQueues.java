package io.aion.broker.topology;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.topology.Names;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The queues that must not receive kanban yet. If RabbitMQ is killed within about a second of declaring a quorum queue,
 * the queue can lose confirmed messages, because its metadata reaches the disk later than they do (tested on 4.3). A
 * new queue is therefore bound only after a delay. A queue that is already bound needs no delay.
 *
 * @param names the queues that are missing or too new
 * @param nextReadyAt when the first of these queues is old enough
 */
record NewQueues(Set<String> names, Optional<Instant> nextReadyAt) {

    static NewQueues of(Topology desired, ObservedTopology observed, Instant now, Duration delay) {
        Set<String> names = new TreeSet<>();
        List<Instant> readyTimes = new ArrayList<>();
        Set<String> boundQueues = observed.boundQueues();
        Set<String> queuesToBind = Topology.boundQueues(desired.bindings());
        for (Queue queue : desired.queues().values()) {
            ObservedQueue existing = observed.queues().get(queue.name());
            // To split waiting batches of readings into single kanban, AION moves them to a temporary queue
            // (UNPACKED_SUFFIX) and back. Both queues then receive kanban, even without a binding.
            boolean willReceive = queuesToBind.contains(queue.name())
                    || queue.name().endsWith(Names.UNPACKED_SUFFIX)
                    || observed.queues().containsKey(queue.name() + Names.UNPACKED_SUFFIX);
            if (delay.isZero() || !queue.kind().isQuorum() || boundQueues.contains(queue.name()) || !willReceive) {
                continue;
            }
            if (existing == null) {
                names.add(queue.name());
            } else if (existing.firstSeenAt().plus(delay).isAfter(now)) {
                names.add(queue.name());
                readyTimes.add(existing.firstSeenAt().plus(delay));
            }
        }
        return new NewQueues(names, readyTimes.stream().min(Instant::compareTo));
    }
}

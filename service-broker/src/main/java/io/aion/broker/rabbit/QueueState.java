package io.aion.broker.rabbit;

import io.aion.broker.topology.ObservedTopology;
import io.aion.broker.topology.Ownership;
import io.aion.spring.SpillFile.Spill;
import io.aion.topology.Names;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The last observed state of one of AION's queues.
 *
 * @param name its name
 * @param messages the number of kanban, including unacknowledged ones; -1 if RabbitMQ has not counted them yet
 * @param consumers the number of consumers
 * @param emptySince since when all polls have found it empty; absent while it holds kanban
 * @param draining whether it was removed from services.yml; it is then unbound, and deleted once it stays empty without
 *     a consumer
 */
public record QueueState(String name, long messages, int consumers, Optional<Instant> emptySince, boolean draining) {

    /**
     * Returns the state of each of AION's queues by name.
     *
     * <p>A spill is a disk buffer for the backlog of a stalled receiver. The kanban in a spill are added to the count
     * of the queue that they will go to. The spill's intake queue, through which kanban enter the buffer, is omitted.
     */
    static Map<String, QueueState> of(ObservedTopology observed, Collection<String> draining, List<Spill> spills) {
        Map<String, QueueState> states = new LinkedHashMap<>();
        observed.queues().forEach((name, queue) -> {
            if (Ownership.owns(queue.queue())) {
                boolean isDraining = draining.contains(name);
                states.put(
                        name,
                        new QueueState(name, queue.messages(), queue.consumers(), queue.emptySince(), isDraining));
            }
        });
        for (Spill spill : spills) {
            if (spill.ended() == null) {
                states.remove(Names.intakeQueue(spill.queue()));
                states.computeIfPresent(spill.target(), (_, queue) -> queue.plusSpilled(spill.totalKanban()));
            }
        }
        return states;
    }

    private QueueState plusSpilled(long spilledCount) {
        return spilledCount == 0 || messages < 0
                ? this
                : new QueueState(name, messages + spilledCount, consumers, Optional.empty(), draining);
    }
}

package io.aion.broker.rabbit;

import io.aion.broker.named.NamedQueueBudget;
import io.aion.broker.named.NamedQueueLoad;
import io.aion.broker.named.NamedTopology;
import io.aion.broker.named.QueueId;
import io.aion.broker.topology.QueueSize;
import io.aion.spring.HealthFacts.SpillStatus;
import io.aion.spring.NamedQueueFile.Overflow;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks how full the named queues are. Users name these queues in the {@code env} of their microservices. The queues
 * share one storage limit, the {@link NamedQueueBudget}.
 *
 * <p>A queue has a <em>backlog</em> while many messages wait in it. An <em>overflow</em> is a period in which a queue
 * is full and rejects messages. Only one thread may update this object.
 */
public final class NamedQueueUsage {

    /**
     * How long an ended overflow is kept. RabbitMQ does not count rejected messages, so the live status reports the
     * number of lost messages as unknown during this time.
     */
    private static final Duration OVERFLOW_RETENTION = Duration.ofDays(1);

    private static final Duration GROWTH_WINDOW = Duration.ofMinutes(5);

    /** Recent samples of the queues' total size, from which their growth is estimated. */
    private final NavigableMap<Instant, QueueSize> sizeHistory = new TreeMap<>();

    private volatile Map<QueueId, SpillStatus> backlogs = Map.of();
    private volatile List<Overflow> overflows = List.of();

    /**
     * Returns the queues that have a backlog. Each is described by a {@link SpillStatus}, the same record that describes
     * AION's own disk buffers.
     */
    public Collection<SpillStatus> backlogs() {
        return backlogs.values();
    }

    /** Returns the last overflow of each queue that has been full in the last day. */
    public List<Overflow> overflows() {
        return overflows;
    }

    void restore(List<Overflow> saved) {
        overflows = saved;
    }

    /**
     * Returns whether a queue had a backlog at its last count, and now has no statistics.
     *
     * @param uncountedQueues the queues for which RabbitMQ has no statistics
     */
    boolean hasUncountedBacklog(Set<QueueId> uncountedQueues) {
        return uncountedQueues.stream().anyMatch(backlogs::containsKey);
    }

    /**
     * Updates the overflows and backlogs, and estimates from recent growth when the budget runs out.
     *
     * @param uncountedQueues the queues without statistics, which keep their previous state
     */
    void update(
            NamedTopology topology,
            Map<QueueId, NamedQueueLoad> loads,
            Set<QueueId> uncountedQueues,
            NamedQueueBudget budget,
            Instant now) {
        // Keep only the samples within the growth window, and none if there is no backlog. Also drop samples from the
        // future, which appear when the clock is set back.
        sizeHistory
                .keySet()
                .removeIf(at -> at.isAfter(now) || at.isBefore(now.minus(GROWTH_WINDOW)) || backlogs.isEmpty());
        sizeHistory.put(now, budget.used());
        Double hoursLeft =
                budget.hoursLeft(sizeHistory.firstEntry().getValue(), Duration.between(sizeHistory.firstKey(), now));
        Instant timestamp = now.truncatedTo(ChronoUnit.SECONDS);
        Map<QueueId, Overflow> nextOverflows = new TreeMap<>();
        for (Overflow previous : overflows) {
            QueueId id = new QueueId(previous.virtualHost(), previous.queue());
            boolean isFull = loads.get(id) instanceof NamedQueueLoad load
                    ? load.isFull()
                    : uncountedQueues.contains(id) && previous.ended() == null;
            Instant endedAt = Objects.requireNonNullElse(previous.ended(), timestamp);
            // Keep an ended overflow for a day. If the queue is full again within GROWTH_WINDOW, as happens with a slow
            // consumer, the same overflow continues. If it fills up later, the loop below starts a new overflow.
            if (Duration.between(endedAt, now).abs().compareTo(isFull ? GROWTH_WINDOW : OVERFLOW_RETENTION) < 0) {
                nextOverflows.put(
                        id,
                        new Overflow(
                                previous.receiver(),
                                id.virtualHost(),
                                id.name(),
                                previous.since(),
                                isFull ? null : endedAt));
            }
        }
        Map<QueueId, SpillStatus> nextBacklogs = new TreeMap<>(backlogs);
        nextBacklogs.keySet().retainAll(uncountedQueues);
        loads.forEach((id, load) -> {
            if (load.isFull()) {
                nextOverflows.putIfAbsent(
                        id, new Overflow(topology.receiverName(id), id.virtualHost(), id.name(), timestamp, null));
            }
            if (load.limit().isPresent() && budget.isBacklog(load.size())) {
                Instant since = backlogs.get(id) instanceof SpillStatus previous ? previous.since() : timestamp;
                nextBacklogs.put(
                        id,
                        new SpillStatus(
                                topology.receiverName(id), since, load.size().messages(), hoursLeft, null, null));
            }
        });
        backlogs = nextBacklogs;
        overflows = List.copyOf(nextOverflows.values());
    }
}

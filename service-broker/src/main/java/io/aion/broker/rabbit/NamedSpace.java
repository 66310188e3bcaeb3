package io.aion.broker.rabbit;

import io.aion.broker.named.NamedBudget;
import io.aion.broker.named.NamedLoad;
import io.aion.broker.named.NamedTopology;
import io.aion.broker.named.QueueId;
import io.aion.broker.topology.QueueSize;
import io.aion.spring.HealthFacts.Spilled;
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
 * share one storage limit, the {@link NamedBudget}.
 *
 * <p>A queue has a <em>backlog</em> while many messages wait in it. An <em>overflow</em> is a period in which a queue
 * is full and rejects messages. Only one thread may update this object.
 */
public final class NamedSpace {

    /**
     * How long an ended overflow is kept. RabbitMQ does not count rejected messages, so the live status reports the
     * number of lost messages as unknown during this time.
     */
    private static final Duration OVERFLOW_RETENTION = Duration.ofDays(1);

    private static final Duration GROWTH_WINDOW = Duration.ofMinutes(5);

    /** Recent samples of the queues' total size, from which their growth is estimated. */
    private final NavigableMap<Instant, QueueSize> history = new TreeMap<>();

    private volatile Map<QueueId, Spilled> backlogs = Map.of();
    private volatile List<Overflow> overflows = List.of();

    /**
     * Returns the queues that have a backlog. Each is described by a {@link Spilled}, the same record that describes
     * AION's own disk buffers.
     */
    public Collection<Spilled> backlogs() {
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
     * @param uncounted the queues for which RabbitMQ has no statistics
     */
    boolean awaitsCount(Set<QueueId> uncounted) {
        return uncounted.stream().anyMatch(backlogs::containsKey);
    }

    /**
     * Updates the overflows and backlogs, and estimates from recent growth when the budget runs out.
     *
     * @param uncounted the queues without statistics, which keep their previous state
     */
    void update(
            NamedTopology topology,
            Map<QueueId, NamedLoad> loads,
            Set<QueueId> uncounted,
            NamedBudget budget,
            Instant now) {
        // Keep the samples of the growth window, and only while there is a backlog. Drop samples from the future, which
        // appear when the clock is set back.
        history.keySet().removeIf(at -> at.isAfter(now) || at.isBefore(now.minus(GROWTH_WINDOW)) || backlogs.isEmpty());
        history.put(now, budget.used());
        Double hours = budget.hoursLeft(history.firstEntry().getValue(), Duration.between(history.firstKey(), now));
        Instant timestamp = now.truncatedTo(ChronoUnit.SECONDS);
        Map<QueueId, Overflow> nextOverflows = new TreeMap<>();
        for (Overflow old : overflows) {
            QueueId id = new QueueId(old.virtualHost(), old.queue());
            boolean full = loads.get(id) instanceof NamedLoad load
                    ? load.isFull()
                    : uncounted.contains(id) && old.ended() == null;
            Instant ended = Objects.requireNonNullElse(old.ended(), timestamp);
            // Keep an ended overflow for a day. If the queue is full again within GROWTH_WINDOW, as happens with a slow
            // consumer, the same overflow continues. If it fills up later, the loop over the loads starts a new
            // overflow.
            if (Duration.between(ended, now).abs().compareTo(full ? GROWTH_WINDOW : OVERFLOW_RETENTION) < 0) {
                nextOverflows.put(
                        id,
                        new Overflow(old.receiver(), id.virtualHost(), id.name(), old.since(), full ? null : ended));
            }
        }
        Map<QueueId, Spilled> nextBacklogs = new TreeMap<>(backlogs);
        nextBacklogs.keySet().retainAll(uncounted);
        loads.forEach((id, load) -> {
            if (load.isFull()) {
                nextOverflows.putIfAbsent(
                        id, new Overflow(topology.receiver(id), id.virtualHost(), id.name(), timestamp, null));
            }
            if (load.limit().isPresent() && budget.isBacklog(load.size())) {
                Instant since = backlogs.get(id) instanceof Spilled old ? old.since() : timestamp;
                nextBacklogs.put(
                        id,
                        new Spilled(topology.receiver(id), since, load.size().messages(), hours, null, null));
            }
        });
        backlogs = nextBacklogs;
        overflows = List.copyOf(nextOverflows.values());
    }
}

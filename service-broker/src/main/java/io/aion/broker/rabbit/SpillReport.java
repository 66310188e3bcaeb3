package io.aion.broker.rabbit;

import io.aion.broker.rabbit.SpillPump.PumpStats;
import io.aion.broker.topology.SpillBudget;
import io.aion.broker.topology.SpillPlan;
import io.aion.spring.SpillFile;
import io.aion.spring.SpillFile.DroppedKanban;
import io.aion.spring.SpillFile.Spill;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of full queues, and of spills (disk buffers for stalled receivers). The topology thread updates it and
 * saves it in the {@link SpillFile}. Any thread may read it.
 */
public final class SpillReport {
    private static final Logger log = LoggerFactory.getLogger(SpillReport.class);
    /** The minimum interval between writes, which matches how often RabbitMQ updates its counts. */
    private static final Duration WRITE_INTERVAL = Duration.ofSeconds(5);
    /** How long an ended spill is still reported if it dropped kanban. AION reports other past events equally long. */
    private static final Duration ENDED_SPILL_RETENTION = Duration.ofHours(1);

    private final SpillFile file;
    private final Clock clock;
    private final DeduplicatingLogger warnings = new DeduplicatingLogger(SpillReport.class, "spill");
    private volatile SpillFile.State state = SpillFile.State.NONE;
    private volatile List<FullQueue> fullQueues = List.of();
    private volatile SpillBudget diskSpace = new SpillBudget(0, 0, 0);
    /** The content of the file as last read or written, or null if it must be read first. */
    private SpillFile.@Nullable State savedState;

    private long lastWriteNanos;

    /**
     * A queue that rejects kanban.
     *
     * @param staysFull whether it will stay full, because its receiver is stalled and no disk space is left for a spill
     */
    public record FullQueue(String queue, boolean staysFull) {}

    SpillReport(TopologySettings settings, Clock clock) {
        this.file = new SpillFile(settings.home());
        this.clock = clock;
    }

    /** Returns the active spills and the recently ended ones that dropped kanban. */
    public List<Spill> spills() {
        return state.spills();
    }

    /** Returns the queues that reject kanban. */
    public List<FullQueue> fullQueues() {
        return fullQueues;
    }

    /** Returns the space on RabbitMQ's disk. */
    public SpillBudget diskSpace() {
        return diskSpace;
    }

    /** Returns the saved state of an active spill, which may come from an earlier service broker. */
    Optional<Spill> findActive(String queue) {
        return loadIfNeeded().activeSpills().stream()
                .filter(entry -> entry.queue().equals(queue))
                .findAny();
    }

    /**
     * Builds the entry of an active spill.
     *
     * @param stats the statistics of the spill's thread; if empty, the saved statistics are used
     * @param intakeCount the number of new kanban that have not been compressed into packs yet
     * @param hoursLeft the time until the disk budget is used up, or null if the spill is not growing
     */
    Spill toEntry(SpillPlan.Spill spill, Optional<PumpStats> stats, long intakeCount, @Nullable Double hoursLeft) {
        Optional<Spill> saved = findActive(spill.queue());
        return new Spill(
                spill.queue(),
                spill.target(),
                saved.map(Spill::since).orElseGet(clock::instant),
                stats.map(PumpStats::packedCount)
                        .or(() -> saved.map(Spill::packed))
                        .orElse(0L),
                intakeCount,
                hoursLeft,
                stats.map(PumpStats::dropped)
                        .or(() -> saved.map(Spill::dropped))
                        .orElse(null),
                null);
    }

    /** Replaces the state. A spill that has ended stays listed for {@link #ENDED_SPILL_RETENTION} if it dropped kanban. */
    void update(List<Spill> activeSpills, List<FullQueue> newFullQueues, boolean areSendersBlocked, SpillBudget space) {
        List<Spill> spills = new ArrayList<>(activeSpills);
        for (Spill previous : loadIfNeeded().spills()) {
            if (previous.ended() != null) {
                if (Duration.between(previous.ended(), clock.instant()).abs().compareTo(ENDED_SPILL_RETENTION) < 0) {
                    spills.add(previous);
                }
            } else if (previous.dropped() instanceof DroppedKanban dropped
                    && activeSpills.stream().noneMatch(entry -> entry.queue().equals(previous.queue()))) {
                log.warn("for {}, {}", previous.target(), dropped.describe());
                spills.add(new Spill(
                        previous.queue(), previous.target(), previous.since(), 0, 0, null, dropped, clock.instant()));
            }
        }
        state = new SpillFile.State(spills, areSendersBlocked);
        fullQueues = List.copyOf(newFullQueues);
        diskSpace = space;
        saveIfDue();
    }

    /** Discards the cached state, because another service broker may now write the file. */
    void reset() {
        savedState = null;
        state = SpillFile.State.NONE;
        fullQueues = List.of();
    }

    private SpillFile.State loadIfNeeded() {
        if (savedState == null) {
            state = file.read();
            savedState = state;
            lastWriteNanos = System.nanoTime() - WRITE_INTERVAL.toNanos();
        }
        return state;
    }

    private void saveIfDue() {
        if (state.equals(savedState) || System.nanoTime() - lastWriteNanos < WRITE_INTERVAL.toNanos()) {
            return;
        }
        lastWriteNanos = System.nanoTime();
        try {
            file.write(state);
            savedState = state;
            warnings.warn(List.of());
        } catch (IOException e) {
            warnings.warn(List.of(
                    "could not save the disk buffers' state, so the displayed number of waiting kanban may be too low: "
                            + e));
        }
    }
}

package io.aion.broker.rabbit;

import io.aion.broker.rabbit.SpillPump.Stats;
import io.aion.broker.topology.SpillBudget;
import io.aion.broker.topology.SpillPlan;
import io.aion.spring.SpillFile;
import io.aion.spring.SpillFile.Dropped;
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
    /** How long an ended spill is still reported if it dropped kanban. AION reports other events for the same time. */
    private static final Duration RETENTION = Duration.ofHours(1);

    private final SpillFile file;
    private final Clock clock;
    private final DeduplicatingLogger warnings = new DeduplicatingLogger(SpillReport.class, "spill");
    private volatile SpillFile.State state = SpillFile.State.NONE;
    private volatile List<FullQueue> full = List.of();
    private volatile SpillBudget diskSpace = new SpillBudget(0, 0, 0);
    /** The content of the file as last read or written, or null if it must be read first. */
    private SpillFile.@Nullable State written;

    private long writtenAt;

    /**
     * A queue that rejects kanban.
     *
     * @param lasts whether it will stay full, because its receiver is stalled and no disk space is left for a spill
     */
    public record FullQueue(String queue, boolean lasts) {}

    SpillReport(TopologySettings settings, Clock clock) {
        this.file = new SpillFile(settings.home());
        this.clock = clock;
    }

    /** Returns the active spills and the recently ended ones that dropped kanban. */
    public List<Spill> spills() {
        return state.spills();
    }

    /** Returns the queues that reject kanban. */
    public List<FullQueue> full() {
        return full;
    }

    /** Returns the space on RabbitMQ's disk. */
    public SpillBudget diskSpace() {
        return diskSpace;
    }

    /** Returns the saved state of an active spill, which may come from an earlier service broker. */
    Optional<Spill> findActive(String queue) {
        return load().activeSpills().stream()
                .filter(entry -> entry.queue().equals(queue))
                .findAny();
    }

    /**
     * Builds the entry of an active spill.
     *
     * @param figures the statistics of the spill's thread; if empty, the saved statistics are used
     * @param intake the number of new kanban that have not been compressed into packs yet
     * @param hoursLeft the time until the disk budget is used up, or null if the spill is not growing
     */
    Spill toEntry(SpillPlan.Spill spill, Optional<Stats> figures, long intake, @Nullable Double hoursLeft) {
        Optional<Spill> recorded = findActive(spill.queue());
        return new Spill(
                spill.queue(),
                spill.target(),
                recorded.map(Spill::since).orElseGet(clock::instant),
                figures.map(Stats::packed).or(() -> recorded.map(Spill::packed)).orElse(0L),
                intake,
                hoursLeft,
                figures.map(Stats::dropped)
                        .or(() -> recorded.map(Spill::dropped))
                        .orElse(null),
                null);
    }

    /** Replaces the state. A spill that has ended stays listed for {@link #RETENTION} if it dropped kanban. */
    void update(List<Spill> open, List<FullQueue> fullNow, boolean sendersWait, SpillBudget space) {
        List<Spill> all = new ArrayList<>(open);
        for (Spill old : load().spills()) {
            if (old.ended() != null) {
                if (Duration.between(old.ended(), clock.instant()).abs().compareTo(RETENTION) < 0) {
                    all.add(old);
                }
            } else if (old.dropped() instanceof Dropped dropped
                    && open.stream().noneMatch(entry -> entry.queue().equals(old.queue()))) {
                log.warn("for {}, {}", old.target(), dropped.describe());
                all.add(new Spill(old.queue(), old.target(), old.since(), 0, 0, null, dropped, clock.instant()));
            }
        }
        state = new SpillFile.State(all, sendersWait);
        full = List.copyOf(fullNow);
        diskSpace = space;
        write();
    }

    /** Discards the cached state, because another service broker may now write the file. */
    void reset() {
        written = null;
        state = SpillFile.State.NONE;
        full = List.of();
    }

    private SpillFile.State load() {
        if (written == null) {
            state = file.read();
            written = state;
            writtenAt = System.nanoTime() - WRITE_INTERVAL.toNanos();
        }
        return state;
    }

    private void write() {
        if (state.equals(written) || System.nanoTime() - writtenAt < WRITE_INTERVAL.toNanos()) {
            return;
        }
        writtenAt = System.nanoTime();
        try {
            file.write(state);
            written = state;
            warnings.warn(List.of());
        } catch (IOException e) {
            warnings.warn(List.of("the board may show too few waiting kanban: " + e));
        }
    }
}

package io.aion.broker.rabbit;

import io.aion.broker.rabbit.SpillPump.Figures;
import io.aion.broker.topology.SpillPlan;
import io.aion.broker.topology.SpillRoom;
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

/** What is known of spills and full queues. The topology's thread writes it, also into the {@link SpillFile}; any thread may read it. */
public final class SpillReport {
    private static final Logger log = LoggerFactory.getLogger(SpillReport.class);
    /** As often as RabbitMQ counts its queues. */
    private static final Duration WRITE_EVERY = Duration.ofSeconds(5);
    /** A spill that has dropped kanban is shown so long after its end, like other events. */
    private static final Duration SHOWN = Duration.ofHours(1);

    private final SpillFile file;
    private final Clock clock;
    private final OnceLogged complaints = new OnceLogged(SpillReport.class, "spill");
    private volatile SpillFile.State state = SpillFile.State.NONE;
    private volatile List<FullQueue> full = List.of();
    private volatile SpillRoom room = new SpillRoom(0, 0, 0);
    private SpillFile.@Nullable State written;
    private long writtenAt;

    /**
     * A queue that refuses kanban.
     *
     * @param lasts whether its receiver is stalled and the room on disk has ended
     */
    public record FullQueue(String queue, boolean lasts) {}

    SpillReport(TopologySettings settings, Clock clock) {
        this.file = new SpillFile(settings.home());
        this.clock = clock;
    }

    /** The spills that exist, and those that have lately ended after dropping kanban. */
    public List<Spill> spills() {
        return state.spills();
    }

    /** The queues that refuse kanban. */
    public List<FullQueue> full() {
        return full;
    }

    /** RabbitMQ's disk. */
    public SpillRoom room() {
        return room;
    }

    /** What this or an earlier service broker has noted of a spill that has not ended. */
    Optional<Spill> known(String queue) {
        return load().open().stream().filter(one -> one.queue().equals(queue)).findAny();
    }

    Spill of(SpillPlan.Spill spill, Optional<Figures> figures, long intake, @Nullable Double hoursLeft) {
        Optional<Spill> known = known(spill.queue());
        return new Spill(
                spill.queue(),
                spill.target(),
                known.map(Spill::since).orElseGet(clock::instant),
                figures.map(Figures::packed).or(() -> known.map(Spill::packed)).orElse(0L),
                intake,
                hoursLeft,
                figures.map(Figures::dropped)
                        .or(() -> known.map(Spill::dropped))
                        .orElse(null),
                null);
    }

    void seen(List<Spill> open, List<FullQueue> fullNow, boolean sendersWait, SpillRoom roomNow) {
        List<Spill> all = new ArrayList<>(open);
        for (Spill old : load().spills()) {
            if (old.ended() != null) {
                if (Duration.between(old.ended(), clock.instant()).abs().compareTo(SHOWN) < 0) {
                    all.add(old);
                }
            } else if (old.dropped() instanceof Dropped dropped
                    && open.stream().noneMatch(one -> one.queue().equals(old.queue()))) {
                log.warn("for {}, {}", old.target(), dropped.describe());
                all.add(new Spill(old.queue(), old.target(), old.since(), 0, 0, null, dropped, clock.instant()));
            }
        }
        state = new SpillFile.State(all, sendersWait);
        full = List.copyOf(fullNow);
        room = roomNow;
        write();
    }

    /** Another service broker may write the file now. */
    void forget() {
        written = null;
        state = SpillFile.State.NONE;
        full = List.of();
    }

    private SpillFile.State load() {
        if (written == null) {
            state = file.read();
            written = state;
            writtenAt = System.nanoTime() - WRITE_EVERY.toNanos();
        }
        return state;
    }

    private void write() {
        if (state.equals(written) || System.nanoTime() - writtenAt < WRITE_EVERY.toNanos()) {
            return;
        }
        writtenAt = System.nanoTime();
        try {
            file.write(state);
            written = state;
            complaints.say(List.of());
        } catch (IOException e) {
            complaints.say(List.of("the board may show too few waiting kanban: " + e));
        }
    }
}

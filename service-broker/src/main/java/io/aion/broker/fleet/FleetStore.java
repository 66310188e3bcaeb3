package io.aion.broker.fleet;

import io.aion.broker.desired.FleetFacts;
import io.aion.broker.desired.ParsedFile;
import io.aion.broker.fleet.programs.Programs;
import io.aion.broker.fleet.rollout.Rollout;
import io.aion.broker.fleet.rollout.RolloutState;
import io.aion.services.split.SplitFile;
import io.aion.services.split.Worker;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** What a master keeps on disk about its fleet: the workers, their programs, and the newest roll-out. */
public final class FleetStore implements FleetFacts {

    private final WorkerList workers;
    private final RolloutFile rollouts;
    private final Programs programs;

    /** @param folder {@code AION_HOME/config} */
    public FleetStore(Path folder, Programs programs) {
        workers = new WorkerList(folder);
        rollouts = new RolloutFile(folder);
        this.programs = programs;
    }

    /** For a folder in AION's home that also has the programs. */
    public FleetStore(Path folder) {
        this(folder, new Programs(folder.resolve("..").normalize(), folder));
    }

    WorkerList workerList() {
        return workers;
    }

    RolloutFile rollouts() {
        return rollouts;
    }

    Programs programs() {
        return programs;
    }

    @Override
    public void read() {
        workers.read();
        rollouts.synchronize();
    }

    @Override
    public List<Worker> workers() {
        return workers.all();
    }

    @Override
    public Set<String> joined() {
        return workers.joined();
    }

    @Override
    public boolean hasTakenBack() {
        return rollouts.state() instanceof RolloutState state && state.takenBack();
    }

    @Override
    public Optional<TakeBack> takeBackOf(byte[] content) {
        return rollouts.takenBack(content)
                .map(state -> new TakeBack(
                        state.earlier().text(), state.rollout() instanceof Rollout rollout ? rollout.why() : ""));
    }

    @Override
    public void tryAgain(byte[] content) {
        rollouts.takenBack(content).ifPresent(state -> rollouts.replace(state, state.atOnce(state.earlier())));
    }

    @Override
    public ParsedFile pinned(ParsedFile next, ParsedFile inEffect, String name, Function<byte[], SplitFile> parse) {
        return MissingPins.complete(next, inEffect, programs, name, parse);
    }
}

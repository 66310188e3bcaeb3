package io.aion.fleet.master;

import io.aion.fleet.desired.FleetFacts;
import io.aion.fleet.desired.ParsedFile;
import io.aion.fleet.programs.ProgramSnapshots;
import io.aion.fleet.rollout.Rollout;
import io.aion.fleet.rollout.RolloutState;
import io.aion.services.split.SplitFile;
import io.aion.services.split.Worker;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The persistent state of a master, which is a device that manages other devices (its workers). Holds the list of
 * workers, the record of the files sent to them, their programs, and the newest roll-out of a changed services.yml.
 */
public final class FleetStore implements FleetFacts {

    private final WorkerList workers;
    private final StoredJson<RolloutState> rolloutState;
    private final StoredJson<PartLedger> ledger;
    private final ProgramSnapshots programs;

    /**
     * Creates a store.
     *
     * @param folder {@code AION_HOME/config}
     */
    public FleetStore(Path folder, ProgramSnapshots programs) {
        workers = new WorkerList(folder);
        rolloutState = new StoredJson<>(folder.resolve("rollout.json"), RolloutState.class);
        ledger = new StoredJson<>(folder.resolve("parts.json"), PartLedger.class);
        this.programs = programs;
    }

    /**
     * Creates a store for a folder directly below {@code AION_HOME}. The folder also serves as
     * {@code AION_SERVICES_DIR}.
     */
    public FleetStore(Path folder) {
        this(folder, new ProgramSnapshots(folder.resolve("..").normalize(), folder));
    }

    WorkerList workerList() {
        return workers;
    }

    StoredJson<RolloutState> rolloutState() {
        return rolloutState;
    }

    StoredJson<PartLedger> ledger() {
        return ledger;
    }

    ProgramSnapshots programs() {
        return programs;
    }

    @Override
    public void reload() {
        workers.reload();
        rolloutState.writeOrReload();
        ledger.writeOrReload();
    }

    @Override
    public List<Worker> workers() {
        return workers.all();
    }

    @Override
    public Set<String> joinedDevices() {
        return workers.joinedDevices();
    }

    @Override
    public boolean isRolledBack() {
        return rolloutState.get() instanceof RolloutState state && state.wasRolledBack();
    }

    @Override
    public Optional<Rollback> rollbackOf(byte[] content) {
        return rolledBackState(content)
                .map(state -> new Rollback(
                        state.earlier().text(), state.rollout() instanceof Rollout rollout ? rollout.why() : ""));
    }

    @Override
    public void clearRollback(byte[] content) {
        rolledBackState(content).ifPresent(state -> rolloutState.replace(state, state.withoutRollout(state.earlier())));
    }

    @Override
    public ParsedFile pinPrograms(
            ParsedFile next, ParsedFile inEffect, String fileName, Function<byte[], SplitFile> parse) {
        return MissingPins.addTo(next, inEffect, programs, fileName, parse);
    }

    private Optional<RolloutState> rolledBackState(byte[] content) {
        return Optional.ofNullable(rolloutState.get()).filter(state -> state.matchesRolledBackTarget(content));
    }
}

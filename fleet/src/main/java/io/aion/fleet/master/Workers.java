package io.aion.fleet.master;

import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.master.PartLedger.SentPart;
import io.aion.fleet.master.WorkerStatus.Decision;
import io.aion.fleet.rollout.Rollout;
import io.aion.fleet.rollout.RolloutView;
import io.aion.programs.ContentHash;
import io.aion.services.DevicePart;
import io.aion.services.split.Worker;
import io.aion.spring.ProblemException;
import io.aion.spring.WorkerHealth;
import io.aion.spring.WorkerReport;
import io.aion.spring.WorkerReport.Assignment;
import io.aion.spring.WorkerReport.FileStatus;
import io.aion.spring.WorkerReport.Roster;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the workers of a master, which are the devices that it manages. Decides which of them need a new
 * <em>part</em>: the services.yml that the master generates for one worker. A <em>ledger</em> records the parts that
 * were sent.
 *
 * <p>The send-anything service reports the <em>roster</em>, which lists the joined (paired) and the connected devices.
 * That service also delivers the parts.
 *
 * <p>A <em>version</em> is the hash of a part, whereas a <em>revision</em> identifies the master's own file. A changed
 * file reaches the workers in a roll-out of up to three steps: first one worker, then a tenth of them, then all. A held
 * worker gets no new part; see {@link WorkerHolds}.
 *
 * <p>This class omits the workers that run the original Go implementation of AION; see {@link OriginalWorkers}.
 */
public final class Workers {

    private static final Logger log = LoggerFactory.getLogger(Workers.class);

    /**
     * The roster expires after this time without an update. send-anything sends one twice a second while a worker is
     * connected.
     */
    private static final Duration ROSTER_TTL = Duration.ofSeconds(15);

    private final DesiredFile desiredFile;
    private final WorkerList workers;
    private final Clock clock;
    private final LongSupplier nanoClock;
    private final WorkerHolds holds;
    private final RolloutCoordinator rollouts;
    private final Map<String, WorkerState> workerStates = new HashMap<>();
    private Roster roster = new Roster(Map.of(), Map.of(), Map.of(), null);
    private long rosterAtNanos;
    private boolean hasWriteFailed;

    /**
     * The state of one worker. {@code part} is the file that it should run, {@code version} is that file's hash, and
     * {@code assignedVersion} is the hash of the part last handed out for delivery.
     */
    private static final class WorkerState {
        private @Nullable WorkerReport report;
        private @Nullable WorkerHealth health;
        private long healthAtNanos;
        private @Nullable DevicePart part;
        private String version = "";
        private String assignedVersion = "";
        private @Nullable Instant manuallyEditedAt;
        private String lastLoggedStatus = "";
    }

    /**
     * Creates an instance without reports.
     *
     * @param trialStarter starts the dry run that tests a roll-out step if the step gets no kanban
     * @param minStepDuration the minimum duration of a roll-out step; zero sends each change to all workers at once
     * @param clock provides the timestamps of roll-outs and manual changes
     * @param nanoClock a monotonic clock, like {@link System#nanoTime()}
     */
    public Workers(
            DesiredFile desiredFile,
            FleetStore store,
            TrialStarter trialStarter,
            Duration minStepDuration,
            Clock clock,
            LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        holds = new WorkerHolds(desiredFile, store.ledger());
        rollouts = new RolloutCoordinator(desiredFile, store, holds, trialStarter, minStepDuration, clock, nanoClock);
        this.desiredFile = desiredFile;
        workers = store.workerList();
        this.clock = clock;
    }

    /**
     * Processes the current roster from send-anything. A device becomes a worker with its first report.
     *
     * @return the part for each connected worker that runs a different file and may be sent its part
     */
    public synchronized Map<String, Assignment> update(Roster newRoster) {
        roster = newRoster;
        rosterAtNanos = nanoClock.getAsLong();
        storeWorkers(newRoster);
        updateRollout();
        Map<String, Assignment> assignments = new TreeMap<>();
        PartLedger ledger = holds.ledger();
        for (Worker worker : workers.whereRunsOriginal(false)) {
            WorkerState state = stateOf(worker.name());
            WorkerReport report = newRoster.connected().get(worker.name());
            if (report != null) {
                detectManualEdit(worker.name(), state, report);
                state.report = report;
                holds.updateUnknownPart(
                        worker.name(),
                        unknownPartVersion(worker.name(), state, report.file()),
                        rollouts.finalTarget(worker.name()));
                if (report.health() != null && !report.health().equals(state.health)) {
                    state.health = report.health();
                    state.healthAtNanos = rosterAtNanos;
                }
            }
            Decision decision = decide(worker, state);
            if (decision.shouldSend() && state.part != null) {
                state.assignedVersion = state.version;
                assignments.put(worker.name(), new Assignment(state.version, state.part.text()));
            }
            if (decision.shouldSend()
                    || (report != null && report.file().version().equals(state.version))) {
                ledger = ledger.withSentPart(
                        worker.name(), new SentPart(state.version, rollouts.currentRevision(worker.name())));
            }
            logChange(worker.name(), state, decision);
        }
        // Store the ledger before delivery, or a crash would leave a worker with an unknown part.
        holds.storeLedger(ledger);
        return assignments;
    }

    /** Returns the status of all workers, sorted by name. */
    public synchronized List<WorkerStatus> status() {
        updateRollout();
        return workers.whereRunsOriginal(false).stream()
                .filter(worker -> !worker.removed() || desiredFile.workerParts().containsKey(worker.name()))
                .map(this::status)
                .toList();
    }

    /**
     * Holds a worker at its revision, or releases it.
     *
     * @throws ProblemException if there is no such worker
     */
    public synchronized WorkerStatus setHeld(String name, boolean isHeld) {
        Worker worker = requireWorker(name);
        if (isHeld) {
            holds.storeLedger(holds.ledger().withHold(name, true));
        } else {
            holds.release(name);
        }
        updateRollout();
        return status(worker);
    }

    /**
     * Chooses the worker that gets each change first.
     *
     * @param name empty to let AION choose
     * @throws ProblemException if there is no such worker
     */
    public synchronized void setFirstWorker(String name) {
        holds.storeLedger(holds.ledger()
                .withFirstWorker(name.isEmpty() ? name : requireWorker(name).name()));
    }

    /** Returns the workers that run a part which this master never generated. */
    synchronized List<String> namesWithUnknownParts() {
        return workers.whereRunsOriginal(false).stream()
                .map(Worker::name)
                .filter(holds::runsUnknownPart)
                .toList();
    }

    /**
     * Returns the IDs of the programs in the worker's part, which it may fetch. A held worker gets none, which also
     * stops a running fetch.
     */
    public synchronized List<String> fetchableProgramIds(String worker) {
        return workerStates.get(worker) instanceof WorkerState state
                        && state.part instanceof DevicePart part
                        && holds.holdReason(worker, rollouts.finalTarget(worker))
                                .isEmpty()
                ? List.copyOf(part.file().programs().values())
                : List.of();
    }

    /** Returns the status of the newest roll-out. */
    public synchronized RolloutView rollout() {
        updateRollout();
        return rollouts.view();
    }

    /**
     * Changes the state of the roll-out for an operator.
     *
     * @param requestedState the new state. {@code PAUSED} pauses the roll-out. {@code RUNNING} resumes it, or starts it
     *     anew after a rollback. {@code UNDONE} rolls it back. {@code PROMOTED} sends the change to all workers now
     * @throws ProblemException if the current state does not allow the change
     */
    public synchronized RolloutView changeRollout(Rollout.State requestedState) {
        updateRollout();
        rollouts.changeState(requestedState);
        return rollout();
    }

    private Worker requireWorker(String name) {
        return workers.whereRunsOriginal(false).stream()
                .filter(worker -> worker.name().equals(name) && !worker.removed())
                .findFirst()
                .orElseThrow(() -> ProblemException.notFound("'" + name
                        + "' is not a worker that joined this device; 'aionctl get devices' lists the workers"));
    }

    private WorkerStatus status(Worker worker) {
        WorkerState state = stateOf(worker.name());
        int microserviceCount =
                state.part == null ? 0 : state.part.file().microservices().size();
        WorkerStatus status =
                decide(worker, state).toStatus(worker.name(), microserviceCount, statusNote(worker.name(), state));
        if (state.report instanceof WorkerReport report) {
            status = status.withVersions(
                    holds.ledger()
                            .find(worker.name(), report.file().version())
                            .map(SentPart::revision)
                            .orElse(""),
                    Objects.requireNonNullElse(report.file().aionVersion(), ""));
        }
        return state.health == null
                ? status
                : status.withHealth(state.health, Duration.ofNanos(nanoClock.getAsLong() - state.healthAtNanos));
    }

    /**
     * Returns the version of the worker's file if that file is an unknown part: a master wrote it, but this master has
     * no record of it. Otherwise returns null.
     */
    private @Nullable String unknownPartVersion(String worker, WorkerState state, FileStatus runningFile) {
        // If the worker does not report whether its file was edited, use what this master has detected.
        boolean isEdited = Objects.requireNonNullElse(runningFile.edited(), state.manuallyEditedAt != null);
        boolean isKnown = runningFile.version().isEmpty()
                || runningFile.version().equals(state.version)
                || holds.ledger().find(worker, runningFile.version()).isPresent();
        return runningFile.fromMaster() && !isEdited && !isKnown ? runningFile.version() : null;
    }

    private void updateRollout() {
        rollouts.update(isRosterFresh() ? roster.connected() : Map.of(), roster.health());
    }

    /**
     * Updates the stored list from the roster. A worker that has left, or has a new key, is marked as removed, and is
     * dropped once services.yml has no part for it.
     */
    private void storeWorkers(Roster newRoster) {
        Map<String, Worker> next = new TreeMap<>();
        for (Worker stored : workers.whereRunsOriginal(false)) {
            if (!stored.removed()
                    && stored.publicKey().equals(newRoster.joined().get(stored.name()))) {
                next.put(stored.name(), stored);
            } else if (!stored.removed() || desiredFile.workerParts().containsKey(stored.name())) {
                next.put(stored.name(), stored.asRemoved());
            }
        }
        newRoster.connected().forEach((name, report) -> {
            if (newRoster.joined().get(name) instanceof String key) {
                next.put(
                        name,
                        new Worker(name, key, report.master(), report.file().secrets(), false));
            }
        });
        try {
            workers.replaceJoined(next.values(), newRoster.joined().keySet());
            desiredFile.syncWithFleet();
            hasWriteFailed = false;
        } catch (IOException e) {
            if (!hasWriteFailed) {
                log.warn(
                        "the list of workers can't be written, so the previous list stays in effect: {}", e.toString());
            }
            hasWriteFailed = true;
        }
        workerStates.keySet().retainAll(next.keySet());
    }

    /** Returns a worker's state, updated with its current part. */
    private WorkerState stateOf(String worker) {
        WorkerState state = workerStates.computeIfAbsent(worker, _ -> new WorkerState());
        DevicePart part = rollouts.currentPart(worker);
        String text = part == null ? "" : part.text();
        if (state.part == null || !state.part.text().equals(text)) {
            state.version = ContentHash.of(text);
            state.manuallyEditedAt = null;
        }
        state.part = part;
        return state;
    }

    private Decision decide(Worker worker, WorkerState state) {
        String name = worker.name();
        boolean isWaiting = rollouts.isWaiting(name);
        // A waiting worker normally gets the part from before the roll-out. If it runs an unknown and probably newer
        // part, hold it instead, to avoid a downgrade.
        String waitReason = isWaiting && holds.runsUnknownPart(name)
                ? "until the roll-out reaches this worker, it runs " + WorkerHolds.UNKNOWN_PART_TEXT
                : "";
        return WorkerStatus.decide(
                worker,
                state.part,
                state.version,
                state.report,
                isWaiting,
                holds.holdReason(name, rollouts.finalTarget(name)).orElse(waitReason),
                isRosterFresh() && roster.connected().containsKey(name));
    }

    private boolean isRosterFresh() {
        return nanoClock.getAsLong() - rosterAtNanos < ROSTER_TTL.toNanos();
    }

    /** Records a manual edit if the worker ran the right part, and now runs a file that was not assigned to it. */
    private void detectManualEdit(String worker, WorkerState state, WorkerReport report) {
        String runningVersion = report.file().version();
        if (state.report != null
                && state.report.file().version().equals(state.version)
                && !runningVersion.equals(state.version)
                && !runningVersion.equals(state.assignedVersion)) {
            state.manuallyEditedAt = clock.instant().truncatedTo(ChronoUnit.SECONDS);
            log.warn("services.yml of worker {} was changed by hand", worker);
        }
    }

    private String statusNote(String worker, WorkerState state) {
        String duplicateHost = isRosterFresh() ? roster.duplicates().get(worker) : null;
        if (duplicateHost != null) {
            return "a second device with this name and key connects from " + duplicateHost
                    + " and is refused. On that device, delete AION_HOME/devices, set another deviceName, and run 'aionctl device join' again."
                    + " If you have no such device, ignore this message: it also appears briefly when a worker reconnects";
        }
        if (state.manuallyEditedAt != null) {
            return "its services.yml was changed by hand at " + state.manuallyEditedAt
                    + "; 'aionctl get revisions' on the worker lists that version";
        }
        return worker.equals(holds.ledger().first()) ? "roll-outs start with this worker" : "";
    }

    /** Logs a worker's state and reason if they have changed. */
    private static void logChange(String worker, WorkerState state, Decision decision) {
        String line = decision.toStatus(worker, 0, "").state()
                + (decision.reason().isEmpty() ? "" : ": " + decision.reason());
        if (!line.equals(state.lastLoggedStatus)) {
            state.lastLoggedStatus = line;
            switch (decision.state()) {
                case REFUSED, HELD, REMOVED -> log.warn("worker {} is {}", worker, line);
                case CURRENT, PENDING, WAITING, AWAY, UNUSED -> log.info("worker {} is {}", worker, line);
            }
        }
    }
}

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
 * Tracks a master's workers, and decides which of them need a new part (the services.yml generated for one worker). The
 * send-anything service reports the joined and connected devices (the roster), and delivers the parts. A ledger records
 * the parts that were sent.
 *
 * <p>A version is the hash of a part, whereas a revision identifies the master's own file. A changed file reaches the
 * workers in a roll-out of up to three steps: first one worker, then a tenth of them, then all. A held worker gets no
 * new part; see {@link WorkerHolds}.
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

    private final DesiredFile file;
    private final WorkerList workers;
    private final Clock clock;
    private final LongSupplier nanos;
    private final WorkerHolds holds;
    private final RolloutOwner rollouts;
    private final Map<String, WorkerState> histories = new HashMap<>();
    private Roster roster = new Roster(Map.of(), Map.of(), Map.of());
    private long rosterAt;
    private boolean writeFailed;

    /**
     * The state of one worker. {@code part} is the file that it should run, {@code version} is that file's hash, and
     * {@code assigned} is the hash of the part last handed out for delivery.
     */
    private static final class WorkerState {
        private @Nullable WorkerReport report;
        private @Nullable WorkerHealth health;
        private long healthAt;
        private @Nullable DevicePart part;
        private String version = "";
        private String assigned = "";
        private @Nullable Instant editedAt;
        private String lastLogged = "";
    }

    /**
     * Creates an instance without reports.
     *
     * @param trials evaluates a roll-out step that gets no kanban
     * @param step the minimum duration of a roll-out step; zero sends each change to all workers at once
     * @param clock provides the timestamps of roll-outs and manual changes
     * @param nanos a monotonic clock, like {@link System#nanoTime()}
     */
    public Workers(
            DesiredFile file, FleetStore store, LogTrials trials, Duration step, Clock clock, LongSupplier nanos) {
        this.nanos = nanos;
        holds = new WorkerHolds(file, store.ledger());
        rollouts = new RolloutOwner(file, store, holds, trials, step, clock, nanos);
        this.file = file;
        workers = store.workerList();
        this.clock = clock;
    }

    /**
     * Processes the current roster from send-anything. A device becomes a worker with its first report.
     *
     * @return the part for each connected worker that runs a different file and may be sent its part
     */
    public synchronized Map<String, Assignment> update(Roster latest) {
        roster = latest;
        rosterAt = nanos.getAsLong();
        storeWorkers(latest);
        updateRollout();
        Map<String, Assignment> assignments = new TreeMap<>();
        PartLedger ledger = holds.ledger();
        for (Worker worker : workers.ofKind(false)) {
            WorkerState state = stateOf(worker.name());
            WorkerReport report = latest.connected().get(worker.name());
            if (report != null) {
                detectManualEdit(worker.name(), state, report);
                state.report = report;
                holds.observe(
                        worker.name(),
                        unknownPart(worker.name(), state, report.file()),
                        rollouts.target(worker.name()));
                if (report.health() != null && !report.health().equals(state.health)) {
                    state.health = report.health();
                    state.healthAt = rosterAt;
                }
            }
            Decision decision = decide(worker, state);
            if (decision.send() && state.part != null) {
                state.assigned = state.version;
                assignments.put(worker.name(), new Assignment(state.version, state.part.text()));
            }
            if (decision.send() || (report != null && report.file().version().equals(state.version))) {
                ledger = ledger.with(worker.name(), new SentPart(state.version, rollouts.revision(worker.name())));
            }
            logChange(worker.name(), state, decision);
        }
        // Store the ledger before delivery, or a crash would leave a worker with an unknown part.
        holds.store(ledger);
        return assignments;
    }

    /** Returns the status of all workers, sorted by name. */
    public synchronized List<WorkerStatus> status() {
        updateRollout();
        return workers.ofKind(false).stream()
                .filter(worker -> !worker.removed() || file.parts().containsKey(worker.name()))
                .map(this::status)
                .toList();
    }

    /**
     * Holds a worker at its revision, or releases it.
     *
     * @throws ProblemException if there is no such worker
     */
    public synchronized WorkerStatus hold(String name, boolean held) {
        Worker worker = requireWorker(name);
        if (held) {
            holds.store(holds.ledger().withHold(name, true));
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
    public synchronized void chooseFirst(String name) {
        holds.store(holds.ledger()
                .withFirst(name.isEmpty() ? name : requireWorker(name).name()));
    }

    /** Returns the workers that run a part which this master never generated. */
    synchronized List<String> withUnknownParts() {
        return workers.ofKind(false).stream()
                .map(Worker::name)
                .filter(holds::runsUnknownPart)
                .toList();
    }

    /**
     * Returns the IDs of the programs in the worker's part, which it may fetch. A held worker gets none, which also
     * stops a running fetch.
     */
    public synchronized List<String> programs(String worker) {
        return histories.get(worker) instanceof WorkerState state
                        && state.part instanceof DevicePart part
                        && holds.reason(worker, rollouts.target(worker)).isEmpty()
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
     * @param requested the new state. {@code RUNNING} restarts after a rollback, and {@code PROMOTED} sends the change to
     *     all workers now
     * @throws ProblemException if the current state does not allow the change
     */
    public synchronized RolloutView changeRollout(Rollout.State requested) {
        updateRollout();
        rollouts.changeState(requested);
        return rollout();
    }

    private Worker requireWorker(String name) {
        return workers.ofKind(false).stream()
                .filter(worker -> worker.name().equals(name) && !worker.removed())
                .findFirst()
                .orElseThrow(() -> ProblemException.notFound(
                        "'" + name + "' is not a worker that joined this device; 'aionctl get devices' lists them"));
    }

    private WorkerStatus status(Worker worker) {
        WorkerState state = stateOf(worker.name());
        int count = state.part == null ? 0 : state.part.file().microservices().size();
        WorkerStatus status = decide(worker, state).status(worker.name(), count, note(worker.name(), state));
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
                : status.withHealth(state.health, Duration.ofNanos(nanos.getAsLong() - state.healthAt));
    }

    /**
     * Returns the version of the worker's file if that file is an unknown part: a master wrote it, but this master has
     * no record of it. Otherwise returns null.
     */
    private @Nullable String unknownPart(String worker, WorkerState state, FileStatus running) {
        boolean edited = Objects.requireNonNullElse(running.edited(), state.editedAt != null);
        boolean known = running.version().isEmpty()
                || running.version().equals(state.version)
                || holds.ledger().find(worker, running.version()).isPresent();
        return running.fromMaster() && !edited && !known ? running.version() : null;
    }

    private void updateRollout() {
        rollouts.update(isFresh() ? roster.connected() : Map.of());
    }

    /**
     * Updates the stored list from the roster. A worker that has left, or has a new key, is marked as removed, and is
     * dropped once services.yml has no part for it.
     */
    private void storeWorkers(Roster latest) {
        Map<String, Worker> next = new TreeMap<>();
        for (Worker known : workers.ofKind(false)) {
            if (!known.removed() && known.publicKey().equals(latest.joined().get(known.name()))) {
                next.put(known.name(), known);
            } else if (!known.removed() || file.parts().containsKey(known.name())) {
                next.put(known.name(), known.asRemoved());
            }
        }
        latest.connected().forEach((name, report) -> {
            if (latest.joined().get(name) instanceof String key) {
                next.put(
                        name,
                        new Worker(name, key, report.master(), report.file().secrets(), false));
            }
        });
        try {
            workers.write(next.values(), latest.joined().keySet());
            file.syncWithFleet();
            writeFailed = false;
        } catch (IOException e) {
            if (!writeFailed) {
                log.warn("the list of workers can't be written, so the earlier one stays in effect: {}", e.toString());
            }
            writeFailed = true;
        }
        histories.keySet().retainAll(next.keySet());
    }

    /** Returns a worker's state, updated with its current part. */
    private WorkerState stateOf(String worker) {
        WorkerState state = histories.computeIfAbsent(worker, _ -> new WorkerState());
        DevicePart part = rollouts.part(worker);
        String text = part == null ? "" : part.text();
        if (state.part == null || !state.part.text().equals(text)) {
            state.version = ContentHash.of(text);
            state.editedAt = null;
        }
        state.part = part;
        return state;
    }

    private Decision decide(Worker worker, WorkerState state) {
        String name = worker.name();
        boolean waits = rollouts.isWaiting(name);
        // A waiting worker normally gets the part from before the roll-out. If it runs an unknown and probably newer
        // part, hold it instead, to avoid a downgrade.
        String waitReason = waits && holds.runsUnknownPart(name)
                ? "until its step of the roll-out, it runs " + WorkerHolds.UNKNOWN_PART
                : "";
        return WorkerStatus.decide(
                worker,
                state.part,
                state.version,
                state.report,
                waits,
                holds.reason(name, rollouts.target(name)).orElse(waitReason),
                isFresh() && roster.connected().containsKey(name));
    }

    private boolean isFresh() {
        return nanos.getAsLong() - rosterAt < ROSTER_TTL.toNanos();
    }

    /** Records a manual edit if the worker ran the right part, and now runs a file that was not assigned to it. */
    private void detectManualEdit(String worker, WorkerState state, WorkerReport report) {
        String running = report.file().version();
        if (state.report != null
                && state.report.file().version().equals(state.version)
                && !running.equals(state.version)
                && !running.equals(state.assigned)) {
            state.editedAt = clock.instant().truncatedTo(ChronoUnit.SECONDS);
            log.warn("services.yml of worker {} was changed by hand", worker);
        }
    }

    private String note(String worker, WorkerState state) {
        String duplicate = isFresh() ? roster.duplicates().get(worker) : null;
        if (duplicate != null) {
            return "a second device with this name and key connects from " + duplicate
                    + ", and gets nothing. On it, delete AION_HOME/devices, set another deviceName, and join."
                    + " If there is only one, it has lost its old connection, and this passes";
        }
        if (state.editedAt != null) {
            return "was changed by hand at " + state.editedAt + "; 'aionctl get revisions' there has that file";
        }
        return worker.equals(holds.ledger().first()) ? "it gets each change first" : "";
    }

    private static void logChange(String worker, WorkerState state, Decision decision) {
        String line = decision.status(worker, 0, "").state() + (decision.why().isEmpty() ? "" : ": " + decision.why());
        if (!line.equals(state.lastLogged)) {
            state.lastLogged = line;
            switch (decision.state()) {
                case REFUSED, HELD, REMOVED -> log.warn("worker {} is {}", worker, line);
                case CURRENT, PENDING, WAITING, AWAY, UNUSED -> log.info("worker {} is {}", worker, line);
            }
        }
    }
}

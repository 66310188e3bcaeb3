package io.aion.fleet.master;

import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.FileInEffect;
import io.aion.fleet.rollout.ActivityHistory;
import io.aion.fleet.rollout.AffectedWorker;
import io.aion.fleet.rollout.PartChanges;
import io.aion.fleet.rollout.ReleasePlan;
import io.aion.fleet.rollout.Rollout;
import io.aion.fleet.rollout.Rollout.State;
import io.aion.fleet.rollout.RolloutMessages;
import io.aion.fleet.rollout.RolloutPlan;
import io.aion.fleet.rollout.RolloutState;
import io.aion.fleet.rollout.RolloutState.Release;
import io.aion.fleet.rollout.RolloutView;
import io.aion.fleet.rollout.StepVerdict;
import io.aion.programs.ContentHash;
import io.aion.services.DevicePart;
import io.aion.services.split.SplitFile;
import io.aion.spring.ProblemException;
import io.aion.spring.WorkerHealth;
import io.aion.spring.WorkerReport;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a master's roll-outs. A master is a device that manages other devices, its workers. A <em>roll-out</em> gives a
 * changed services.yml to the workers in steps. A <em>release</em> is one version of the master's file. It is split
 * into <em>parts</em>, one services.yml for each worker.
 *
 * <p>This class executes the decisions of {@link RolloutPlan}, and determines which part each worker should run now. A
 * <em>held</em> worker gets no new part, for example at an operator's request.
 *
 * <p>{@link StepWatch} evaluates each step from the workers' activity, which is recorded in time slots. If a step gets
 * no kanban, {@code StepWatch} starts a <em>trial</em>: a dry run of the change on logged kanban.
 *
 * <p>Each transition is stored before any worker sees it. Guarded by the lock of {@link Workers}.
 */
final class RolloutCoordinator {

    private static final Logger log = LoggerFactory.getLogger(RolloutCoordinator.class);

    private final DesiredFile desiredFile;
    private final FleetStore store;
    private final WorkerHolds holds;
    private final boolean isStaged;
    private final Clock clock;
    private final WorkerActivity activity;
    private final StepWatch stepWatch;

    /** The file for which {@link #plannedState} and {@link #changesByWorker} were computed. */
    private SplitFile plannedFile = SplitFile.invalid(List.of());

    private @Nullable RolloutState plannedState;
    private String revisionInEffect = "";

    private Map<String, PartChanges.WorkerChange> changesByWorker = Map.of();

    /**
     * Creates a coordinator.
     *
     * @param minStepDuration the minimum duration of a step; zero disables staged roll-outs
     */
    RolloutCoordinator(
            DesiredFile desiredFile,
            FleetStore store,
            WorkerHolds holds,
            TrialStarter trialStarter,
            Duration minStepDuration,
            Clock clock,
            LongSupplier nanoClock) {
        this.desiredFile = desiredFile;
        this.store = store;
        this.holds = holds;
        isStaged = minStepDuration.isPositive();
        this.clock = clock;
        long slotNanos = Math.max(1, minStepDuration.toNanos() / ActivityHistory.MIN_STEP_SLOTS);
        activity = new WorkerActivity(slotNanos, nanoClock);
        stepWatch = new StepWatch(activity, trialStarter, slotNanos, nanoClock);
    }

    /** Processes the reports of the connected workers and the master's own health, and advances the roll-out. */
    void update(Map<String, WorkerReport> reports, @Nullable WorkerHealth masterHealth) {
        activity.recordReports(reports, masterHealth);
        replan();
        if (stepWatch.isDue()
                && plannedState instanceof RolloutState state
                && state.rollout() instanceof Rollout rollout
                && rollout.underEvaluation()) {
            Rollout next = stepWatch.evaluate(state, rollout, affectedWorkers(), changesByWorker, clock.instant());
            if (!next.equals(rollout)) {
                transition(state.with(next));
            }
        }
        if (plannedState == null || !plannedState.active()) {
            stepWatch.cancelTrial();
        }
    }

    /** Returns the part that the worker should run now, or null while the master has no valid file. */
    @Nullable
    DevicePart currentPart(String worker) {
        return isWaiting(worker) && changesByWorker.get(worker) instanceof PartChanges.WorkerChange workerChange
                ? workerChange.earlierPart()
                : plannedFile.workerParts().get(worker);
    }

    /** Returns the ID of the revision that {@link #currentPart} comes from; may be empty. */
    String currentRevision(String worker) {
        return plannedState != null && isWaiting(worker)
                ? plannedState.earlier().revision()
                : revisionInEffect;
    }

    /** Returns the release and the part that the worker should run once the roll-out is over. */
    WorkerHolds.TargetPart finalTarget(String worker) {
        return new WorkerHolds.TargetPart(
                plannedState == null ? "" : plannedState.inEffect().version(),
                plannedFile.workerParts().get(worker) instanceof DevicePart part ? part.text() : "");
    }

    /** Returns whether the roll-out has yet to reach this worker. */
    boolean isWaiting(String worker) {
        return changesByWorker.containsKey(worker)
                && plannedState instanceof RolloutState state
                && state.rollout() instanceof Rollout rollout
                && rollout.active()
                && !rollout.hasReached(worker);
    }

    RolloutView view() {
        if (!(plannedState instanceof RolloutState state && state.rollout() instanceof Rollout rollout)) {
            return RolloutView.NONE;
        }
        boolean isRunning = rollout.state() == State.RUNNING;
        return RolloutView.of(
                rollout,
                affectedWorkers(),
                rollout.underEvaluation() ? stepWatch.verdict() : rollout.verdict(),
                state.target().revision(),
                state.earlier().revision(),
                isRunning ? stepWatch.timeLeft().toSeconds() : 0,
                plannedFile.workerParts().keySet().stream().filter(this::isHeld).toList(),
                isRunning && stepWatch.isUntestedTooLong(),
                rollout.active() ? stepWatch.trialVerdict().text() : "");
    }

    /** Pauses, resumes, promotes or undoes the roll-out for an operator. See {@link Workers#changeRollout}. */
    void changeState(State requestedState) {
        if (!(plannedState instanceof RolloutState state && state.rollout() instanceof Rollout rollout)) {
            throw ProblemException.conflict(
                    "there is no roll-out; one starts when 'aionctl apply' changes a worker's configuration");
        }
        Instant now = clock.instant();
        StepVerdict verdict = stepWatch.verdict();
        if (rollout.active()) {
            transition(state.with(
                    switch (requestedState) {
                        case PROMOTED -> RolloutPlan.promote(rollout, affectedWorkers(), verdict, now);
                        case UNDONE -> rollout.ended(requestedState, verdict, "", now);
                        default -> rollout.withState(requestedState);
                    }));
        } else if (rollout.underEvaluation() && requestedState == State.PROMOTED) {
            // All steps are over, but the workers are still being evaluated. Promoting ends that evaluation.
            transition(state.with(rollout.ended(rollout.state(), verdict, "", now)));
        } else if (!rollout.wasRolledBack() || requestedState == State.PAUSED || requestedState == State.UNDONE) {
            throw ProblemException.conflict(
                    rollout.wasRolledBack()
                            ? "the roll-out was already rolled back"
                            : "the roll-out is done; 'aionctl rollback' returns all devices to the previous file");
        } else if (!desiredFile.inEffect().isSourceRolledBack()) {
            throw ProblemException.conflict(
                    "the roll-out cannot continue, because services.yml no longer contains the rolled-back change; apply the change again");
        } else if (requestedState == State.PROMOTED) {
            // Overrule the rollback: all workers get the change.
            transition(state.with(RolloutPlan.promote(rollout, List.of(), verdict, now)
                    .ended(requestedState, rollout.verdict(), "", now)));
        } else {
            // Forget the rollback, so that the change gets a new roll-out.
            transition(state.withoutRollout(state.earlier()));
        }
    }

    /** Plans for the current file, and retries if a concurrent apply has changed the stored state. */
    private void replan() {
        RolloutState state;
        do {
            state = store.rolloutState().get();
        } while (!tryPlan(state, desiredFile.inEffect()));
    }

    /**
     * Updates the plan if the file or the state has changed. Returns false if another writer changed the state first.
     */
    private boolean tryPlan(@Nullable RolloutState state, FileInEffect inEffect) {
        // The identity check avoids comparing all parts on every report.
        @SuppressWarnings("ReferenceEquality")
        boolean isUnchanged = inEffect.split() == plannedFile && state == plannedState;
        // masterFile() is empty while the master has no valid file.
        if (isUnchanged || inEffect.split().masterFile().isEmpty()) {
            return true;
        }
        Map<String, DevicePart> parts = inEffect.split().workerParts();
        if (state != null || !parts.isEmpty()) {
            Release release = new Release(ContentHash.of(inEffect.text()), inEffect.revision(), inEffect.text());
            ReleasePlan plan = createPlan(release, parts);
            RolloutState next = state == null
                    ? RolloutState.of(release)
                    : plan.nextState(state, release, stepWatch.verdict(), clock.instant());
            if (!next.equals(state) && !storeTransition(state, next)) {
                return false;
            }
            plannedState = next;
            changesByWorker = plan.changes(next);
        }
        plannedFile = inEffect.split();
        revisionInEffect = inEffect.revision();
        activity.retainOnly(parts.keySet());
        return true;
    }

    /** Creates a plan that splits each release only once, because splitting is slow for a hundred workers. */
    private ReleasePlan createPlan(Release inEffect, Map<String, DevicePart> parts) {
        Map<String, Map<String, DevicePart>> byVersion = new HashMap<>(Map.of(inEffect.version(), parts));
        // Omit the workers that run the original AION, because roll-outs do not include them.
        return new ReleasePlan(
                release -> byVersion.computeIfAbsent(
                        release.version(),
                        _ -> desiredFile.parseAccepted(release.bytes()).workerParts()),
                store.workerList().whereRunsOriginal(false),
                activity.histories(),
                isStaged);
    }

    private boolean isHeld(String worker) {
        return holds.holdReason(worker, finalTarget(worker)).isPresent();
    }

    /**
     * Returns the workers whose part changes. The ledger of sent parts also stores which worker the operator wants to
     * go first.
     */
    private List<AffectedWorker> affectedWorkers() {
        List<AffectedWorker> workers = new ArrayList<>();
        changesByWorker.forEach((name, workerChange) -> workers.add(activity.describeAffected(
                name, workerChange, isHeld(name), name.equals(holds.ledger().first()))));
        return workers;
    }

    private void transition(RolloutState next) {
        storeTransition(plannedState, next);
        replan();
    }

    /** Stores and logs a transition. Returns false if the stored state is no longer {@code from}. */
    private boolean storeTransition(@Nullable RolloutState from, RolloutState next) {
        if (!store.rolloutState().replace(from, next)) {
            return false;
        }
        if (next.rollout() instanceof Rollout rollout
                && !rollout.currentStep().devices().isEmpty()) {
            String summary = RolloutMessages.summary(rollout, affectedWorkers());
            if (rollout.state() == State.STOPPED) {
                log.error(summary);
            } else {
                log.info(summary);
            }
        } else {
            stepWatch.reset();
            activity.histories().values().forEach(ActivityHistory::startRollout);
        }
        return true;
    }
}

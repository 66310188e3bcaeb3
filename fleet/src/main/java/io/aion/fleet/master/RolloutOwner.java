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
 * Runs a master's roll-outs, which give a changed services.yml to the workers in steps. This class executes the
 * decisions of {@link RolloutPlan}, and determines which part (the services.yml generated for one worker) each worker
 * should run now. Each transition is stored before any worker sees it. Guarded by the lock of {@link Workers}.
 *
 * <p>A master is a device that manages other devices, its workers. A release is one version of the master's file, which
 * is split into the parts. {@link StepWatch} evaluates each step. It uses the workers' activity, which is recorded in
 * time slots, and a trial: a dry run of the changed rules on logged kanban. A held worker gets no new part, for example
 * because an operator has asked for that.
 */
final class RolloutOwner {

    private static final Logger log = LoggerFactory.getLogger(RolloutOwner.class);

    private final DesiredFile file;
    private final FleetStore store;
    private final WorkerHolds holds;
    private final boolean staged;
    private final Clock clock;
    private final WorkerActivity activity;
    private final StepWatch watch;

    /** The file for which {@link #planned} and {@link #changes} were computed. */
    private SplitFile split = SplitFile.invalid(List.of());

    private @Nullable RolloutState planned;
    private String revisionInEffect = "";

    private Map<String, PartChanges.Entry> changes = Map.of();

    /**
     * Creates a coordinator.
     *
     * @param step the minimum duration of a step; zero disables staged roll-outs
     */
    RolloutOwner(
            DesiredFile file,
            FleetStore store,
            WorkerHolds holds,
            LogTrials trials,
            Duration step,
            Clock clock,
            LongSupplier nanos) {
        this.file = file;
        this.store = store;
        this.holds = holds;
        staged = step.isPositive();
        this.clock = clock;
        long slotNanos = Math.max(1, step.toNanos() / ActivityHistory.STEP_SLOTS);
        activity = new WorkerActivity(slotNanos, nanos);
        watch = new StepWatch(activity, trials, slotNanos, nanos);
    }

    /** Processes the reports of the connected workers, and advances the roll-out. */
    void update(Map<String, WorkerReport> reports) {
        activity.add(reports);
        replan();
        if (watch.isDue()
                && planned instanceof RolloutState state
                && state.rollout() instanceof Rollout rollout
                && rollout.underEvaluation()) {
            Rollout next = watch.evaluate(state, rollout, affected(), changes, clock.instant());
            if (!next.equals(rollout)) {
                transition(state.with(next));
            }
        }
        if (planned == null || !planned.active()) {
            watch.cancelTrial();
        }
    }

    /** Returns the part that the worker should run now, or null while the master has no valid file. */
    @Nullable
    DevicePart part(String worker) {
        return isWaiting(worker) && changes.get(worker) instanceof PartChanges.Entry entry
                ? entry.earlier()
                : split.workerParts().get(worker);
    }

    /** Returns the ID of the revision that {@link #part} comes from; may be empty. */
    String revision(String worker) {
        return planned != null && isWaiting(worker) ? planned.earlier().revision() : revisionInEffect;
    }

    /** Returns the release and the part that the worker should run once the roll-out is over. */
    WorkerHolds.Target target(String worker) {
        return new WorkerHolds.Target(
                planned == null ? "" : planned.inEffect().version(),
                split.workerParts().get(worker) instanceof DevicePart part ? part.text() : "");
    }

    /** Returns whether the roll-out has yet to reach this worker. */
    boolean isWaiting(String worker) {
        return changes.containsKey(worker)
                && planned instanceof RolloutState state
                && state.rollout() instanceof Rollout rollout
                && rollout.active()
                && !rollout.reaches(worker);
    }

    RolloutView view() {
        if (!(planned instanceof RolloutState state && state.rollout() instanceof Rollout rollout)) {
            return RolloutView.NONE;
        }
        boolean running = rollout.state() == State.RUNNING;
        return RolloutView.of(
                rollout,
                affected(),
                rollout.underEvaluation() ? watch.verdict() : rollout.verdict(),
                state.target().revision(),
                state.earlier().revision(),
                running ? watch.timeLeft().toSeconds() : 0,
                split.workerParts().keySet().stream().filter(this::isHeld).toList(),
                running && watch.staysUntried(),
                rollout.active() ? watch.trialVerdict().text() : "");
    }

    /** Pauses, resumes, promotes or undoes the roll-out for an operator. See {@link Workers#changeRollout}. */
    void changeState(State requested) {
        if (!(planned instanceof RolloutState state && state.rollout() instanceof Rollout rollout)) {
            throw ProblemException.conflict(
                    "there is no roll-out; one begins when 'aionctl apply' changes a worker's part");
        }
        Instant time = clock.instant();
        StepVerdict verdict = watch.verdict();
        if (rollout.active()) {
            transition(state.with(
                    switch (requested) {
                        case PROMOTED -> RolloutPlan.promote(rollout, affected(), verdict, time);
                        case UNDONE -> rollout.ended(requested, verdict, "", time);
                        default -> rollout.with(requested);
                    }));
        } else if (rollout.underEvaluation() && requested == State.PROMOTED) {
            // All steps are over, but the workers are still being evaluated. Promoting ends that evaluation.
            transition(state.with(rollout.ended(rollout.state(), verdict, "", time)));
        } else if (!rollout.rolledBack() || requested == State.PAUSED || requested == State.UNDONE) {
            throw ProblemException.conflict(
                    rollout.rolledBack()
                            ? "the roll-out was taken back already"
                            : "the roll-out is done; 'aionctl rollback' takes all devices back");
        } else if (!file.inEffect().replacesTakenBack()) {
            throw ProblemException.conflict("services.yml no longer holds the change; apply it again");
        } else if (requested == State.PROMOTED) {
            // Overrule the rollback: all workers get the change.
            transition(state.with(RolloutPlan.promote(rollout, List.of(), verdict, time)
                    .ended(requested, rollout.verdict(), "", time)));
        } else {
            // Forget the rollback, so that the change gets a new roll-out.
            transition(state.withoutRollout(state.earlier()));
        }
    }

    /** Plans for the current file, and retries if a concurrent apply has changed the stored state. */
    private void replan() {
        RolloutState state;
        do {
            state = store.rollouts().get();
        } while (!tryPlan(state, file.inEffect()));
    }

    /**
     * Updates the plan if the file or the state has changed. Returns false if another writer changed the state first.
     */
    private boolean tryPlan(@Nullable RolloutState state, FileInEffect inEffect) {
        // The identity check avoids comparing all parts on every report.
        @SuppressWarnings("ReferenceEquality")
        boolean same = inEffect.split() == split && state == planned;
        // own() is empty while the master has no valid file.
        if (same || inEffect.split().masterFile().isEmpty()) {
            return true;
        }
        Map<String, DevicePart> parts = inEffect.split().workerParts();
        if (state != null || !parts.isEmpty()) {
            Release release = new Release(ContentHash.of(inEffect.text()), inEffect.revision(), inEffect.text());
            ReleasePlan plan = plan(release, parts);
            RolloutState next = state == null
                    ? RolloutState.of(release)
                    : plan.next(state, release, watch.verdict(), clock.instant());
            if (!next.equals(state) && !store(state, next)) {
                return false;
            }
            planned = next;
            changes = plan.changes(next);
        }
        split = inEffect.split();
        revisionInEffect = inEffect.revision();
        activity.retain(parts.keySet());
        return true;
    }

    /** Creates a plan that splits each release only once, because splitting is slow for a hundred workers. */
    private ReleasePlan plan(Release inEffect, Map<String, DevicePart> parts) {
        Map<String, Map<String, DevicePart>> byVersion = new HashMap<>(Map.of(inEffect.version(), parts));
        // Omit the workers that run the original AION, because roll-outs do not include them.
        return new ReleasePlan(
                release -> byVersion.computeIfAbsent(
                        release.version(),
                        _ -> file.parseAccepted(release.bytes()).workerParts()),
                store.workerList().ofKind(false),
                activity.histories(),
                staged);
    }

    private boolean isHeld(String worker) {
        return holds.reason(worker, target(worker)).isPresent();
    }

    /**
     * Returns the workers whose part changes. The ledger of sent parts also stores which worker the operator wants to
     * go first.
     */
    private List<AffectedWorker> affected() {
        List<AffectedWorker> all = new ArrayList<>();
        changes.forEach((name, entry) -> all.add(activity.affected(
                name, entry, isHeld(name), name.equals(holds.ledger().first()))));
        return all;
    }

    private void transition(RolloutState next) {
        store(planned, next);
        replan();
    }

    /** Stores and logs a transition. Returns false if the stored state is no longer {@code from}. */
    private boolean store(@Nullable RolloutState from, RolloutState next) {
        if (!store.rollouts().replace(from, next)) {
            return false;
        }
        if (next.rollout() instanceof Rollout rollout
                && !rollout.step().devices().isEmpty()) {
            String summary = RolloutMessages.summary(rollout, affected());
            if (rollout.state() == State.STOPPED) {
                log.error(summary);
            } else {
                log.info(summary);
            }
        } else {
            watch.reset();
        }
        return true;
    }
}

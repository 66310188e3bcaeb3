package io.aion.fleet.master;

import io.aion.fleet.rollout.ActivityHistory;
import io.aion.fleet.rollout.AffectedWorker;
import io.aion.fleet.rollout.PartChanges;
import io.aion.fleet.rollout.Rollout;
import io.aion.fleet.rollout.RolloutPlan;
import io.aion.fleet.rollout.RolloutPlan.Phase;
import io.aion.fleet.rollout.RolloutState;
import io.aion.fleet.rollout.StepVerdict;
import io.aion.fleet.rollout.TrialVerdict;
import io.aion.fleet.rollout.TrialVerdict.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Times and evaluates the current step of a roll-out. A roll-out gives a changed services.yml to the worker devices in
 * steps: first one worker, then a tenth of them, then all. A verdict compares their metrics to tell whether the change
 * made them worse.
 *
 * <p>If the changed microservices get no messages (the phase {@code UNTRIED}), this class starts a dry run, or "trial",
 * on logged messages. Once the microservices have processed messages, the phase is {@code WATCHING}.
 *
 * <p>Time is counted in slots. A slot is the minimum duration of a step divided by {@link ActivityHistory#MIN_STEP_SLOTS},
 * which gives 5 s by default. A restart resets the step's timer.
 */
final class StepWatch {

    /** Limits the evaluations, because a hundred workers report far more often than a verdict can change. */
    private static final int EVALUATIONS_PER_SLOT = 5;

    private final WorkerActivity activity;
    private final TrialStarter trialStarter;
    private final long slotNanos;
    private final LongSupplier nanoClock;
    private StepVerdict verdict = StepVerdict.NONE;
    private long evaluatedAtNanos;
    /** When the verdict began to show a regression. While it shows none, this is the time of the last evaluation. */
    private long regressionSinceNanos;

    private @Nullable StepTimer timer;
    private @Nullable StepTrial trial;

    /** The current step and phase, with their start time. */
    private record StepTimer(List<String> devices, Phase phase, long startNanos) {}

    StepWatch(WorkerActivity activity, TrialStarter trialStarter, long slotNanos, LongSupplier nanoClock) {
        this.activity = activity;
        this.trialStarter = trialStarter;
        this.slotNanos = slotNanos;
        this.nanoClock = nanoClock;
    }

    /** Returns whether it is time to call {@link #evaluate}. */
    boolean isDue() {
        return timer == null || nanoClock.getAsLong() - evaluatedAtNanos >= slotNanos / EVALUATIONS_PER_SLOT;
    }

    /** Returns the roll-out after its next transition, or an equal one if the step continues. */
    Rollout evaluate(
            RolloutState state,
            Rollout rollout,
            List<AffectedWorker> workers,
            Map<String, PartChanges.WorkerChange> changes,
            Instant now) {
        evaluatedAtNanos = nanoClock.getAsLong();
        List<String> stepWorkers = rollout.currentStep().devices();
        Phase phase = RolloutPlan.phase(rollout, workers);
        if (timer == null || timer.phase() != phase || !timer.devices().equals(stepWorkers)) {
            timer = new StepTimer(stepWorkers, phase, evaluatedAtNanos);
            cancelTrial();
        }
        long elapsedSlots = (evaluatedAtNanos - timer.startNanos()) / slotNanos;
        if (trial == null
                && rollout.active()
                && phase == Phase.UNTRIED
                && elapsedSlots >= ActivityHistory.MIN_STEP_SLOTS) {
            trial = StepTrial.start(trialStarter, state, rollout, workers, changes)
                    .orElse(null);
        }
        regressionSinceNanos = verdict.hasRegression() ? regressionSinceNanos : evaluatedAtNanos;
        // Long after the change, rates and handling times differ for unrelated reasons, so only failures count. This
        // applies in two cases: all steps have passed or were skipped (wasAccepted), or the step has waited for kanban
        // for too long (hasTimedOut).
        boolean isLate = rollout.wasAccepted() || hasTimedOut();
        verdict = activity.compare(state, rollout, changes);
        if (isLate) {
            verdict = verdict.onlyFailures(changes.values().stream()
                    .flatMap(workerChange -> workerChange.servicesToTest().stream())
                    .collect(Collectors.toSet()));
        }
        Rollout next = activity.upgradeFailure(changes)
                .map(failure -> rollout.ended(Rollout.State.STOPPED, verdict, failure, now))
                .orElseGet(() -> RolloutPlan.advance(
                        rollout,
                        workers,
                        verdict,
                        elapsedSlots,
                        (evaluatedAtNanos - regressionSinceNanos) / slotNanos,
                        now));
        if (next.equals(rollout)) {
            next = RolloutPlan.afterTrial(rollout, workers, verdict, trialVerdict(), now);
        }
        if (!next.equals(rollout)) {
            timer = null;
            cancelTrial();
        }
        return next;
    }

    /** Returns the verdict on live traffic, as of the last call of {@link #evaluate}. */
    StepVerdict verdict() {
        return verdict;
    }

    TrialVerdict trialVerdict() {
        return trial == null ? TrialVerdict.NONE : trial.verdict();
    }

    /** Returns the time until the step can pass. Returns zero in any phase other than {@code WATCHING}. */
    Duration timeLeft() {
        return timer != null && timer.phase() == Phase.WATCHING
                ? Duration.ofNanos(Math.max(
                        0, timer.startNanos() + ActivityHistory.MIN_STEP_SLOTS * slotNanos - nanoClock.getAsLong()))
                : Duration.ZERO;
    }

    /** Returns whether neither live kanban nor a dry run has decided the step within its maximum duration. */
    boolean isUntestedTooLong() {
        return hasTimedOut() && trialVerdict().outcome() != Outcome.RUNNING;
    }

    /** Forgets the step and its verdict. */
    void reset() {
        verdict = StepVerdict.NONE;
        timer = null;
        cancelTrial();
    }

    void cancelTrial() {
        if (trial != null) {
            trial.result().cancel(true);
            trial = null;
        }
    }

    private boolean hasTimedOut() {
        return timer != null
                && (timer.phase() == Phase.UNTRIED || verdict.hasUndecided())
                && nanoClock.getAsLong() - timer.startNanos() >= ActivityHistory.MAX_STEP_SLOTS * slotNanos;
    }
}

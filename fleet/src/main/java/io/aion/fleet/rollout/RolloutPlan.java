package io.aion.fleet.rollout;

import io.aion.fleet.rollout.Rollout.State;
import io.aion.fleet.rollout.Rollout.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides the next transition of a roll-out, as pure functions. A roll-out gives each worker its new part (its
 * generated services.yml) in steps, and tests each step with live kanban (messages). Time is counted in the slots of
 * {@link ActivityHistory}.
 *
 * <p>A worker is a device that this one, the master, manages. It is <em>changed</em> once it runs the new part, and
 * <em>held</em> if the master sends it no part for now. In an {@link Activity}, {@code givenUp} counts the
 * dead-lettered kanban.
 *
 * <p>The <em>verdict</em> compares the changed workers with their own past and with the other workers, the control
 * group. A regression stops the roll-out. A roll-out is <em>accepted</em> once all steps have passed or an operator has
 * skipped them by promoting it. Its evaluation may continue after that; see {@link #endIfProven}.
 */
public final class RolloutPlan {

    private static final String FEW_KANBAN_NOTE = "no regression found, but only a few kanban were processed so far";

    /**
     * The slots for which a regression must last before the roll-out stops. Workers report at different times, so a
     * fleet-wide fault needs this long to show in the control group.
     */
    private static final int CONFIRMATION_SLOTS = 2;

    /**
     * Limits the evaluation. Some microservices never get kanban, and a failure months later must not roll back an old
     * change.
     */
    private static final Duration MAX_EVALUATION_TIME = Duration.ofDays(7);

    /** The phase of the current step. The step's timer restarts when its phase or its devices change. */
    public enum Phase {
        /**
         * No affected worker is {@linkplain AffectedWorker#isAvailable available}: each is unreachable, held, upgrading
         * or without metrics. The cause may be the master, so nothing is concluded.
         */
        ALL_AWAY,
        /** The part is being delivered to a worker of the step. */
        DELIVERING,
        /** The step has no workers yet, or they refused the part or disconnected before receiving it. */
        UNDELIVERED,
        /** A worker of the step runs the change, but no kanban has tested it yet. This phase has no timeout. */
        UNTRIED,
        /** A worker of the step runs the change, has processed kanban, and is reporting. */
        WATCHING,
        /**
         * All workers of the step that received the change are unreachable, are still upgrading, or report no metrics.
         */
        SILENT
    }

    private RolloutPlan() {}

    /** Returns the phase of the current step. */
    public static Phase phase(Rollout rollout, List<AffectedWorker> workers) {
        List<AffectedWorker> stepWorkers = workersInStep(rollout, workers);
        if (workers.stream().noneMatch(AffectedWorker::isAvailable)) {
            return Phase.ALL_AWAY;
        }
        if (stepWorkers.stream().anyMatch(worker -> worker.hasNewPart() && worker.isAvailable())) {
            return untestedServices(rollout, workers).isEmpty() ? Phase.WATCHING : Phase.UNTRIED;
        }
        if (stepWorkers.stream().anyMatch(AffectedWorker::hasNewPart)) {
            return Phase.SILENT;
        }
        return stepWorkers.stream().anyMatch(AffectedWorker::wouldAccept) ? Phase.DELIVERING : Phase.UNDELIVERED;
    }

    /**
     * Returns the changed microservices that the step has not tested yet. A microservice is tested once it has more
     * successes than failures, or has processed {@link Activity#MIN_SAMPLE_SIZE} kanban.
     */
    static List<String> untestedServices(Rollout rollout, List<AffectedWorker> workers) {
        return servicesLackingActivity(
                workersInStep(rollout, workers).stream()
                        .filter(AffectedWorker::hasNewPart)
                        .toList(),
                sum -> sum.kanbanCount() > sum.givenUp() || sum.kanbanCount() >= Activity.MIN_SAMPLE_SIZE);
    }

    /**
     * Sends the change to all workers. If no kanban has tested it yet, AION keeps evaluating it.
     *
     * @param rollout an active roll-out
     */
    public static Rollout promote(Rollout rollout, List<AffectedWorker> workers, StepVerdict verdict, Instant now) {
        boolean isTested = rollout.current() > 0 || phase(rollout, workers) == Phase.WATCHING;
        Rollout next = rollout.withStep(rollout.currentStep().devices(), Step.PROMOTED_NOTE);
        while (!next.atLastStep()) {
            next = next.atNextStep().withStep(List.of(), Step.PROMOTED_NOTE);
        }
        // The last step takes all remaining workers, so the count of 0 is ignored.
        next = addWorkers(next, workers, 0).withState(State.PROMOTED);
        return isTested ? next.ended(State.PROMOTED, verdict, "", now) : next;
    }

    /**
     * Returns the next state of the roll-out, which is equal to the given one if no transition is due.
     *
     * @param workers all workers whose part changes
     * @param slotsInPhase the {@link ActivityHistory} slots that the step has spent in its phase
     * @param regressionSlots the slots for which the verdict has shown a regression
     */
    public static Rollout advance(
            Rollout rollout,
            List<AffectedWorker> workers,
            StepVerdict verdict,
            long slotsInPhase,
            long regressionSlots,
            Instant now) {
        if (verdict.hasRegression()) {
            return regressionSlots < CONFIRMATION_SLOTS
                    ? rollout
                    : rollout.ended(
                            State.STOPPED,
                            verdict,
                            verdict.evidence().getFirst().text(),
                            now);
        }
        if (rollout.state() == State.PAUSED) {
            return rollout;
        }
        if (rollout.wasAccepted()) {
            return endIfProven(rollout, workers, verdict, now);
        }
        if (workers.isEmpty()) {
            return rollout.ended(State.DONE, verdict, "", now);
        }
        if (rollout.currentStep().devices().isEmpty()) {
            return addWorkers(rollout, workers, rollout.currentStep().size());
        }
        boolean hasMinTimeElapsed = slotsInPhase >= ActivityHistory.MIN_STEP_SLOTS;
        // Without a changed microservice to test, there is no evidence to wait for.
        boolean hasEnoughEvidence = verdict.enough()
                || workersInStep(rollout, workers).stream()
                        .allMatch(worker -> worker.testActivity().isEmpty());
        boolean hasMaxTimeElapsed = slotsInPhase >= ActivityHistory.MAX_STEP_SLOTS;
        return switch (phase(rollout, workers)) {
            case ALL_AWAY, DELIVERING, UNTRIED -> rollout;
            case WATCHING ->
                ((hasMinTimeElapsed && hasEnoughEvidence) || hasMaxTimeElapsed) && !verdict.hasUndecided()
                        ? passStep(rollout, workers, verdict, hasEnoughEvidence ? "" : FEW_KANBAN_NOTE, now)
                        : rollout;
            case UNDELIVERED -> hasMinTimeElapsed ? addSubstitutes(rollout, workers, verdict, now) : rollout;
            case SILENT -> {
                String reason =
                        RolloutMessages.formatNames(rollout.currentStep().devices())
                                + " applied the change, but is unreachable or reports no metrics";
                yield hasMaxTimeElapsed ? rollout.ended(State.STOPPED, verdict, reason, now) : rollout;
            }
        };
    }

    /**
     * Applies the result of a dry run to a step that live kanban have not tested. An inconclusive result changes
     * nothing.
     *
     * @param verdict the verdict on live kanban. If a changed worker has dead-lettered any, the step does not pass,
     *     even if the dry run found no differences. The usual failures of a receiver on another device do not matter
     */
    public static Rollout afterTrial(
            Rollout rollout, List<AffectedWorker> workers, StepVerdict verdict, TrialVerdict trial, Instant now) {
        boolean hasDeadLetters = workers.stream()
                .map(AffectedWorker::name)
                .anyMatch(name ->
                        rollout.shouldEvaluate(name) && verdict.givenUp().containsKey(name));
        boolean isHealthy = !verdict.hasRegression() && !hasDeadLetters && !verdict.hasUndecided();
        return switch (trial.outcome()) {
            // HARM means that the change would dead-letter kanban, SAME that no output differs, and OPEN is
            // inconclusive.
            case HARM -> rollout.active() ? rollout.ended(State.STOPPED, verdict, trial.text(), now) : rollout;
            case SAME ->
                rollout.state() == State.RUNNING && isHealthy
                        ? passStep(rollout, workers, verdict, trial.text(), now)
                        : rollout;
            case RUNNING, OPEN -> rollout;
        };
    }

    /**
     * Ends the evaluation once every changed microservice has processed enough kanban, or after
     * {@link #MAX_EVALUATION_TIME}.
     */
    private static Rollout endIfProven(
            Rollout rollout, List<AffectedWorker> workers, StepVerdict verdict, Instant now) {
        List<AffectedWorker> evaluatedWorkers = workers.stream()
                .filter(worker -> rollout.shouldEvaluate(worker.name()))
                .toList();
        return servicesLackingActivity(evaluatedWorkers, sum -> sum.kanbanCount() >= Activity.MIN_SAMPLE_SIZE)
                                .isEmpty()
                        || now.isAfter(rollout.startedAt().plus(MAX_EVALUATION_TIME))
                ? rollout.ended(rollout.state(), verdict, "", now)
                : rollout;
    }

    /** Returns the changed microservices whose total activity on these workers is insufficient. */
    private static List<String> servicesLackingActivity(
            List<AffectedWorker> workers, Predicate<Activity> isSufficient) {
        Map<String, Activity> sums = new TreeMap<>();
        workers.forEach(worker ->
                worker.testActivity().forEach((name, activity) -> sums.merge(name, activity, Activity::plus)));
        sums.values().removeIf(isSufficient);
        return List.copyOf(sums.keySet());
    }

    private static List<AffectedWorker> workersInStep(Rollout rollout, List<AffectedWorker> workers) {
        return workers.stream()
                .filter(worker -> rollout.currentStep().devices().contains(worker.name()))
                .toList();
    }

    /**
     * Adds workers to a step whose workers have not taken the change. If no other worker is available, a later step
     * passes, but the first step keeps waiting.
     */
    private static Rollout addSubstitutes(
            Rollout rollout, List<AffectedWorker> workers, StepVerdict verdict, Instant now) {
        Rollout extended = rollout.atLastStep()
                ? rollout
                : addWorkers(rollout, workers, rollout.currentStep().size());
        return extended.equals(rollout) && rollout.current() > 0
                ? passStep(rollout, workers, verdict, "no device accepted the change", now)
                : extended;
    }

    /** Completes the current step and starts the next, skipping steps for which no worker is available. */
    private static Rollout passStep(
            Rollout rollout, List<AffectedWorker> workers, StepVerdict verdict, String note, Instant now) {
        Rollout withNote = note.isEmpty()
                ? rollout
                : rollout.withStep(rollout.currentStep().devices(), note);
        if (rollout.atLastStep()) {
            return endIfProven(withNote.withState(State.DONE), workers, verdict, now);
        }
        Rollout next = withNote.atNextStep();
        Rollout started = addWorkers(next, workers, next.currentStep().size());
        return started.currentStep().devices().isEmpty()
                ? passStep(started, workers, verdict, "no device was connected", now)
                : started;
    }

    /**
     * Adds up to {@code count} available workers to the current step, or all remaining workers to the last step.
     * Prefers, in this order: the operator's choice, healthy workers, workers with a set of microservices that no step
     * has covered yet, and busy workers. A worker that has refused the part comes last. It is not excluded, because it
     * may accept the part by now.
     */
    private static Rollout addWorkers(Rollout rollout, List<AffectedWorker> workers, int count) {
        Set<String> reachedWorkers = new HashSet<>();
        rollout.steps().forEach(step -> reachedWorkers.addAll(step.devices()));
        List<String> devices = new ArrayList<>(rollout.currentStep().devices());
        Set<Set<String>> coveredServiceSets = new HashSet<>();
        workers.stream()
                .filter(worker -> reachedWorkers.contains(worker.name()))
                .forEach(worker -> coveredServiceSets.add(worker.microservices()));
        // The worker that sorts first is the best. False sorts before true.
        Comparator<AffectedWorker> preference = Comparator.comparing((AffectedWorker worker) -> !worker.wouldAccept())
                .thenComparing(worker -> !worker.isPreferredFirst())
                .thenComparing(AffectedWorker::hasAlert)
                .thenComparing(worker -> coveredServiceSets.contains(worker.microservices()))
                .thenComparing(AffectedWorker::isIdle)
                .thenComparing(AffectedWorker::name);
        if (rollout.atLastStep()) {
            unreachedWorkers(workers, reachedWorkers).forEach(worker -> devices.add(worker.name()));
        }
        for (int i = 0; i < count && !rollout.atLastStep(); i++) {
            unreachedWorkers(workers, reachedWorkers)
                    .filter(AffectedWorker::isAvailable)
                    .min(preference)
                    .ifPresent(worker -> {
                        devices.add(worker.name());
                        reachedWorkers.add(worker.name());
                        coveredServiceSets.add(worker.microservices());
                    });
        }
        return rollout.withStep(devices, rollout.currentStep().note());
    }

    private static Stream<AffectedWorker> unreachedWorkers(List<AffectedWorker> workers, Set<String> reachedWorkers) {
        return workers.stream().filter(worker -> !reachedWorkers.contains(worker.name()));
    }
}

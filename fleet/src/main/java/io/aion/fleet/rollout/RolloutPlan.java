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

    private static final String FEW_KANBAN_NOTE = "few kanban, and no harm so far";

    /**
     * The slots for which a regression must last before the roll-out stops. Workers report at different times, so a
     * fleet-wide fault needs this long to show in the control group.
     */
    private static final int CONFIRMATION_SLOTS = 2;

    /**
     * Limits the evaluation. Some microservices never get kanban, and a failure months later must not roll back an old
     * change.
     */
    private static final Duration MAX_EVALUATION = Duration.ofDays(7);

    /** The phase of the current step. The step's timer restarts when its phase or its devices change. */
    public enum Phase {
        /** Every affected worker is unreachable or held. The cause may be the master, so nothing is concluded. */
        ALL_AWAY,
        /** The part is being delivered to a worker of the step. */
        DELIVERING,
        /** The step has no workers yet, or they refused the part or disconnected before receiving it. */
        UNDELIVERED,
        /** A worker of the step runs the change, but no kanban has tested it yet. This phase has no timeout. */
        UNTRIED,
        /** A worker of the step runs the change, has processed kanban, and is reporting. */
        WATCHING,
        /** All workers that received the change are unreachable or report no metrics. */
        SILENT
    }

    private RolloutPlan() {}

    /** Returns the phase of the current step. */
    public static Phase phase(Rollout rollout, List<AffectedWorker> workers) {
        List<AffectedWorker> members = members(rollout, workers);
        if (workers.stream().noneMatch(AffectedWorker::connected)) {
            return Phase.ALL_AWAY;
        }
        if (members.stream().anyMatch(worker -> worker.changed() && worker.connected())) {
            return untested(rollout, workers).isEmpty() ? Phase.WATCHING : Phase.UNTRIED;
        }
        if (members.stream().anyMatch(AffectedWorker::changed)) {
            return Phase.SILENT;
        }
        return members.stream().anyMatch(AffectedWorker::willing) ? Phase.DELIVERING : Phase.UNDELIVERED;
    }

    /**
     * Returns the changed microservices that the step has not tested yet. A microservice is tested once it has more
     * successes than failures, or has processed {@link Activity#ENOUGH_KANBAN} kanban.
     */
    static List<String> untested(Rollout rollout, List<AffectedWorker> workers) {
        return undertested(
                members(rollout, workers).stream()
                        .filter(AffectedWorker::changed)
                        .toList(),
                sum -> sum.kanban() > sum.givenUp() || sum.kanban() >= Activity.ENOUGH_KANBAN);
    }

    /**
     * Sends the change to all workers. If no kanban has tested it yet, AION keeps evaluating it.
     *
     * @param rollout an active roll-out
     */
    public static Rollout promote(Rollout rollout, List<AffectedWorker> workers, StepVerdict verdict, Instant now) {
        boolean tried = rollout.current() > 0 || phase(rollout, workers) == Phase.WATCHING;
        Rollout next = rollout.withStep(rollout.step().devices(), Step.PROMOTED);
        while (!next.atLastStep()) {
            next = next.atNextStep().withStep(List.of(), Step.PROMOTED);
        }
        next = addWorkers(next, workers, 0).with(State.PROMOTED);
        return tried ? next.ended(State.PROMOTED, verdict, "", now) : next;
    }

    /**
     * Returns the next state of the roll-out, which is equal to the given one if no transition is due.
     *
     * @param workers all workers whose part changes
     * @param slots the {@link ActivityHistory} slots that the step has spent in its phase
     * @param worseSlots the slots for which the verdict has shown a regression
     */
    public static Rollout next(
            Rollout rollout,
            List<AffectedWorker> workers,
            StepVerdict verdict,
            long slots,
            long worseSlots,
            Instant now) {
        if (verdict.worse()) {
            return worseSlots < CONFIRMATION_SLOTS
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
        if (rollout.accepted()) {
            return endIfProven(rollout, workers, verdict, now);
        }
        if (workers.isEmpty()) {
            return rollout.ended(State.DONE, verdict, "", now);
        }
        if (rollout.step().devices().isEmpty()) {
            return addWorkers(rollout, workers, rollout.step().size());
        }
        boolean minElapsed = slots >= ActivityHistory.STEP_SLOTS;
        // Without a changed microservice to test, there is no evidence to wait for.
        boolean enough = verdict.enough()
                || members(rollout, workers).stream()
                        .allMatch(worker -> worker.tried().isEmpty());
        boolean maxElapsed = slots >= ActivityHistory.MAX_STEP_SLOTS;
        return switch (phase(rollout, workers)) {
            case ALL_AWAY, DELIVERING, UNTRIED -> rollout;
            case WATCHING ->
                (minElapsed && enough) || maxElapsed
                        ? pass(rollout, workers, verdict, enough ? "" : FEW_KANBAN_NOTE, now)
                        : rollout;
            case UNDELIVERED -> minElapsed ? addSubstitutes(rollout, workers, verdict, now) : rollout;
            case SILENT -> {
                String why = RolloutMessages.names(rollout.step().devices())
                        + " took the change, and is unreachable or reports no metrics";
                yield maxElapsed ? rollout.ended(State.STOPPED, verdict, why, now) : rollout;
            }
        };
    }

    /**
     * Applies the result of a dry run to a step that live kanban have not tested. An inconclusive result changes
     * nothing.
     *
     * @param verdict the verdict on live kanban. If any live kanban was dead-lettered, the step does not pass, even if
     *     the dry run found no differences
     */
    public static Rollout afterTrial(
            Rollout rollout, List<AffectedWorker> workers, StepVerdict verdict, TrialVerdict trial, Instant now) {
        boolean healthy = !verdict.worse() && verdict.givenUp().isEmpty();
        return switch (trial.outcome()) {
            case HARM -> rollout.active() ? rollout.ended(State.STOPPED, verdict, trial.text(), now) : rollout;
            case SAME ->
                rollout.state() == State.RUNNING && healthy
                        ? pass(rollout, workers, verdict, trial.text(), now)
                        : rollout;
            case RUNNING, OPEN -> rollout;
        };
    }

    /**
     * Ends the evaluation once every changed microservice has processed enough kanban, or after
     * {@link #MAX_EVALUATION}.
     */
    private static Rollout endIfProven(
            Rollout rollout, List<AffectedWorker> workers, StepVerdict verdict, Instant now) {
        List<AffectedWorker> evaluated = workers.stream()
                .filter(worker -> rollout.evaluates(worker.name()))
                .toList();
        return undertested(evaluated, sum -> sum.kanban() >= Activity.ENOUGH_KANBAN)
                                .isEmpty()
                        || now.isAfter(rollout.startedAt().plus(MAX_EVALUATION))
                ? rollout.ended(rollout.state(), verdict, "", now)
                : rollout;
    }

    /** Returns the changed microservices whose total activity on these workers is insufficient. */
    private static List<String> undertested(List<AffectedWorker> workers, Predicate<Activity> suffices) {
        Map<String, Activity> sums = new TreeMap<>();
        workers.forEach(
                worker -> worker.tried().forEach((name, activity) -> sums.merge(name, activity, Activity::plus)));
        sums.values().removeIf(suffices);
        return List.copyOf(sums.keySet());
    }

    private static List<AffectedWorker> members(Rollout rollout, List<AffectedWorker> workers) {
        return workers.stream()
                .filter(worker -> rollout.step().devices().contains(worker.name()))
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
                : addWorkers(rollout, workers, rollout.step().size());
        return extended.equals(rollout) && rollout.current() > 0
                ? pass(rollout, workers, verdict, "no device took it", now)
                : extended;
    }

    /** Completes the current step and starts the next, skipping steps for which no worker is available. */
    private static Rollout pass(
            Rollout rollout, List<AffectedWorker> workers, StepVerdict verdict, String note, Instant now) {
        Rollout noted =
                note.isEmpty() ? rollout : rollout.withStep(rollout.step().devices(), note);
        if (rollout.atLastStep()) {
            return endIfProven(noted.with(State.DONE), workers, verdict, now);
        }
        Rollout next = noted.atNextStep();
        Rollout started = addWorkers(next, workers, next.step().size());
        return started.step().devices().isEmpty()
                ? pass(started, workers, verdict, "no device was there", now)
                : started;
    }

    /**
     * Adds {@code count} workers to the current step, or all remaining workers to the last step. Prefers, in this
     * order: the operator's choice, healthy workers, workers with a set of microservices that no step has covered yet,
     * and busy workers. A worker that has refused the part comes last. It is not excluded, because it may accept the
     * part by now.
     */
    private static Rollout addWorkers(Rollout rollout, List<AffectedWorker> workers, int count) {
        Set<String> reached = new HashSet<>();
        rollout.steps().forEach(step -> reached.addAll(step.devices()));
        List<String> devices = new ArrayList<>(rollout.step().devices());
        Set<Set<String>> tried = new HashSet<>();
        workers.stream()
                .filter(worker -> reached.contains(worker.name()))
                .forEach(worker -> tried.add(worker.microservices()));
        // The smallest worker is the best, and false sorts before true.
        Comparator<AffectedWorker> best = Comparator.comparing((AffectedWorker worker) -> !worker.willing())
                .thenComparing(worker -> !worker.first())
                .thenComparing(AffectedWorker::troubled)
                .thenComparing(worker -> tried.contains(worker.microservices()))
                .thenComparing(AffectedWorker::idle)
                .thenComparing(AffectedWorker::name);
        if (rollout.atLastStep()) {
            unreached(workers, reached).forEach(worker -> devices.add(worker.name()));
        }
        for (int i = 0; i < count && !rollout.atLastStep(); i++) {
            unreached(workers, reached)
                    .filter(AffectedWorker::connected)
                    .min(best)
                    .ifPresent(worker -> {
                        devices.add(worker.name());
                        reached.add(worker.name());
                        tried.add(worker.microservices());
                    });
        }
        return rollout.withStep(devices, rollout.step().note());
    }

    private static Stream<AffectedWorker> unreached(List<AffectedWorker> workers, Set<String> reached) {
        return workers.stream().filter(worker -> !reached.contains(worker.name()));
    }
}

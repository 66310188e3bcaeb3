package io.aion.broker.instances;

import io.aion.broker.instances.HeadInspection.Head;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Plans the starts and stops of one microservice instance that services.yml defines. An object makes a single plan, and
 * {@link InstancePlannerState} carries over to the next plan. A run is one execution of the instance. Concurrent runs
 * are called copies. A fingerprint identifies the definition that a run was started with.
 *
 * <p>The mode says when the instance runs: {@code ALWAYS}, at an {@code INTERVAL}, once at {@code STARTUP}, or
 * {@code ON_DEMAND} when a kanban (message) waits.
 *
 * <p>{@code wakeUp.isDue(time)} has a side effect: if the time is still ahead, it schedules the next plan for that
 * time. Some calls are made only for this effect.
 *
 * <p>After a run ends, {@link RunEvaluator} gives a verdict on its progress. Failures delay the next start through the
 * backoff. The backoff also remembers the head, the first kanban of the queue, so that a kanban that keeps causing
 * failures can be dead-lettered.
 */
final class SingleInstancePlan {

    private final DesiredInstance desired;
    private final List<Run> runs;
    private final List<Run> liveRuns;
    private final Backlog backlog;
    private final ObservedInstance observed;
    private final InstancePlannerState state;
    private final InstanceLimits limits;
    private final Instant now;

    private final List<Action> actions = new ArrayList<>();
    private final WakeUpTracker wakeUp;
    /** Whether an ended run is still being checked for progress on its queue. Nothing is started meanwhile. */
    private boolean evaluating;

    private boolean intervalDue;

    SingleInstancePlan(
            DesiredInstance desired,
            ObservedInstance observed,
            InstancePlannerState state,
            InstanceLimits limits,
            Instant now) {
        this.desired = desired;
        this.runs = observed.runs();
        this.liveRuns = runs.stream().filter(Run::isAlive).toList();
        this.backlog = desired.hasQueue() ? observed.backlog() : new Backlog.None();
        this.observed = observed;
        this.state = state;
        this.limits = limits;
        this.now = now;
        this.wakeUp = new WakeUpTracker(now);
    }

    /** Computes the plan without performing any action. */
    SingleInstanceOutcome plan() {
        updateState();
        processExits();
        resetAfterChange();
        planStops();
        planStarts();
        return new SingleInstanceOutcome(
                actions,
                state,
                new InstanceStatusBuilder(desired, observed, liveRuns, backlog, state, evaluating, limits, now, wakeUp)
                        .build(),
                wakeUp.earliest(),
                evaluating);
    }

    /** Updates the state from the observed runs. This also restores the state after a restart of the service broker. */
    private void updateState() {
        state.emptySince = Optional.empty();
        if (backlog instanceof Backlog.Known known && known.consumers() > 0) {
            liveRuns.forEach(run -> state.consumingRunIds.add(run.runId()));
        }
        Set<String> runIds = new HashSet<>();
        runs.forEach(run -> runIds.add(run.runId()));
        state.consumingRunIds.retainAll(runIds);
        if (runs.isEmpty()) {
            return;
        }
        state.everStarted = true;
        Run latest = runs.stream().max(Comparator.comparing(Run::startedAt)).orElseThrow();
        // Ignore a run that AION stopped: it belonged to an earlier AION process or to an earlier definition.
        if (state.lastFingerprint.isEmpty() && !latest.isStopping()) {
            state.lastFingerprint = Optional.of(latest.fingerprint());
        }
        if (state.nextStartAt.isEmpty() && desired.interval().isPresent()) {
            state.interval = desired.interval();
            state.nextStartAt =
                    Optional.of(latest.startedAt().plus(desired.interval().get()));
        }
        // Reset the backoff only when minCopies runs are stable, so that healthy copies can't hide a copy that keeps
        // failing.
        liveRuns.stream()
                .map(run -> run.startedAt().plus(limits.stableAfter()))
                .sorted()
                .skip(desired.minCopies() - 1L)
                .filter(stableAt -> state.backoff.failures() > 0)
                .forEach(stableAt -> {
                    if (wakeUp.isDue(stableAt)) {
                        state.backoff = state.backoff.withoutBackoff();
                    }
                });
        for (Run run : liveRuns) {
            if (state.crashes.count() > 0
                    && run.isUp()
                    && wakeUp.isDue(run.startedAt().plus(state.crashes.recoveryTime(limits)))) {
                state.crashes = CrashStreak.NONE;
            }
        }
    }

    private void processExits() {
        runs.stream()
                .filter(run -> !run.isAlive()
                        && !run.runId()
                                .equals(state.processedRunIds.get(run.id().copy())))
                .sorted(Comparator.comparing(run -> run.exit().orElseThrow().endedAt()))
                .forEach(run -> processExit(run, run.exit().orElseThrow()));
    }

    /**
     * Updates the backoff and the crash streak for an ended run, unless its verdict is still undecided. An exit that
     * AION requested is not a failure.
     */
    private void processExit(Run run, Exit exit) {
        // An `always` instance must never exit, so even exit code 0 is a failure.
        boolean failed = desired.mode() == StartMode.ALWAYS || !exit.isSuccess();
        boolean deadLettered = false;
        if (exit.stopRequested()) {
            state.backoff = state.backoff.withoutHead();
        } else if (desired.mode() == StartMode.ALWAYS || wasStartedForKanban(run)) {
            boolean otherCopiesRunning = !liveRuns.isEmpty();
            RunVerdict verdict = new RunEvaluator(
                            desired, backlog, observed.inspection(), otherCopiesRunning, limits, now)
                    .evaluate(run, exit, state);
            if (verdict instanceof RunVerdict.Undecided(Optional<Instant> retryAt, Optional<Action> inspection)) {
                retryAt.ifPresent(wakeUp::isDue);
                inspection.ifPresent(actions::add);
                evaluating = true;
                return;
            }
            applyVerdict(verdict, run, exit);
            failed |= verdict instanceof RunVerdict.Failed;
            deadLettered = verdict instanceof RunVerdict.DeadLettered;
        }
        if (!exit.stopRequested()) {
            // Dead-lettering a kanban may have removed the cause of the crashes, so it ends the streak.
            state.crashes = failed && !deadLettered
                    ? state.crashes.withFailure(exit.endedAt(), Duration.between(run.startedAt(), exit.endedAt()))
                    : CrashStreak.NONE;
        }
        state.processedRunIds.put(run.id().copy(), run.runId());
        state.lastExit = Optional.of(exit);
    }

    private void applyVerdict(RunVerdict verdict, Run run, Exit exit) {
        Duration duration = Duration.between(run.startedAt(), exit.endedAt());
        switch (verdict) {
            case RunVerdict.Undecided undecided ->
                throw new IllegalStateException("cannot apply the outcome of a run before that outcome is known");
            case RunVerdict.Progressed(Optional<Head> head) -> {
                state.backoff = FailureState.cleared(head);
                // The progress may be due to other copies, while this copy fails at every start. Back off to be safe.
                boolean isUncertain = !liveRuns.isEmpty() && !exit.isSuccess();
                if (desired.mode() == StartMode.ALWAYS || isUncertain) {
                    state.backoff = state.backoff.withFailure(exit.endedAt(), duration, limits);
                }
            }
            case RunVerdict.Failed(Optional<Head> head, boolean blamed) -> {
                FailureState failed = state.backoff.withFailure(exit.endedAt(), duration, limits);
                state.backoff =
                        head.map(kanban -> failed.withHead(kanban, blamed)).orElse(failed);
            }
            case RunVerdict.Idle idle ->
                state.backoff = state.backoff.withIdleFailure(exit.endedAt(), duration, limits);
            case RunVerdict.DeadLettered deadLettered ->
                state.backoff = state.backoff
                        .withFailure(exit.endedAt(), duration, limits)
                        .withoutHead();
        }
    }

    /** Returns whether the run was started by a waiting kanban. */
    private boolean wasStartedForKanban(Run run) {
        return desired.mode() != StartMode.INTERVAL
                && desired.hasQueue()
                && run.waitingAtStart().isPresent();
    }

    /** Resets the failures if the definition or program has changed, or if a restart was requested. */
    private void resetAfterChange() {
        boolean restartRequested = observed.hasIntervention(Intervention.RESTART);
        boolean programChanged = observed.hasIntervention(Intervention.PROGRAM_CHANGED);
        boolean definitionChanged = desired.launch() instanceof Launchable.Ready ready
                && !runs.isEmpty()
                && runs.stream().noneMatch(run -> run.fingerprint().equals(ready.fingerprint()));
        if (restartRequested || programChanged || definitionChanged) {
            state.forgetFailures();
        }
        if (desired.launch() instanceof Launchable.Ready) {
            state.restartPending |=
                    restartRequested || (programChanged && desired.mode() == StartMode.STARTUP && liveRuns.isEmpty());
        }
    }

    /**
     * Stops or updates the runs that no longer match services.yml. A {@code STARTUP} instance runs only once per
     * fingerprint, so clearing {@code lastFingerprint} lets it start again later.
     */
    private void planStops() {
        for (Run run : liveRuns) {
            if (run.isStopping()) {
                continue;
            }
            if (desired.launch() instanceof Launchable.Elsewhere elsewhere) {
                state.lastFingerprint = Optional.empty();
                actions.add(new Action.Stop(run.id(), run.runId(), elsewhere.reason()));
            } else if (desired.launch() instanceof Launchable.Hosted) {
                state.lastFingerprint = Optional.empty();
                // The microservice has become a rule, which is hosted inside AION and needs no process.
                actions.add(new Action.Stop(run.id(), run.runId(), "it is a rule now"));
            } else if (desired.launch() instanceof Launchable.NoCommand(String reason)) {
                state.lastFingerprint = Optional.empty();
                actions.add(new Action.Stop(run.id(), run.runId(), reason));
            } else if (desired.launch().equals(Launchable.NotYet.UNPACKING)
                    || desired.launch().equals(Launchable.NotYet.MOVING_FILES)) {
                // This run still uses the queue or the database that AION must prepare for the new definition.
                state.lastFingerprint = Optional.empty();
                actions.add(new Action.Stop(run.id(), run.runId(), "its definition has changed"));
            } else if (run.id().copy() > desired.maxCopies()) {
                actions.add(new Action.Stop(
                        run.id(), run.runId(), "the instance has more parallel runs than maxInstances allows"));
            } else if (desired.launch() instanceof Launchable.Ready ready
                    && !ready.isPrevious()
                    && !ready.fingerprint().equals(run.fingerprint())) {
                // Ensures a new start even if services.yml is reverted before this run has exited.
                state.lastFingerprint = Optional.empty();
                actions.add(
                        run.kind().isUpdatable()
                                ? new Action.Update(run.id(), run.runId(), ready.fingerprint())
                                : new Action.Stop(run.id(), run.runId(), "its definition has changed"));
            } else if (observed.hasIntervention(Intervention.RESTART) && state.restartPending) {
                actions.add(new Action.Stop(run.id(), run.runId(), "a restart was requested"));
            }
        }
    }

    private void planStarts() {
        // Leave the schedule as it is, so that a start that is due follows when the prerequisite is there.
        if (desired.launch() instanceof Launchable.NotYet || backlog instanceof Backlog.Missing) {
            return;
        }
        updateSchedule();
        if (!(desired.launch() instanceof Launchable.Ready ready) || evaluating) {
            return;
        }
        int count = Math.min(countDueStarts(ready), desired.maxCopies() - liveRuns.size());
        for (int i = 0; i < count; i++) {
            addStart(ready);
        }
    }

    /** Returns how many starts are due, ignoring the limit on copies. */
    private int countDueStarts(Launchable.Ready ready) {
        boolean noneAlive = liveRuns.isEmpty();
        int kanbanStarts = countStartsForKanban();
        if (noneAlive && state.restartPending) {
            // An on-demand instance is not started without a kanban, because it would exit immediately.
            state.restartPending = desired.mode() != StartMode.ON_DEMAND;
            if (state.restartPending) {
                state.lastFingerprint = Optional.empty();
                return 1;
            }
        }
        return switch (desired.mode()) {
            case ALWAYS -> {
                boolean keepRunning = desired.startsImmediately() || state.everStarted;
                int missingCopies = desired.minCopies() - liveRuns.size();
                yield missingCopies > 0 && keepRunning && !isInBackoff(state.backoff.retryAt())
                        ? Math.max(missingCopies, kanbanStarts)
                        : kanbanStarts;
            }
            case INTERVAL -> intervalDue ? 1 : 0;
            case STARTUP ->
                noneAlive && !Optional.of(ready.fingerprint()).equals(state.lastFingerprint) ? 1 : kanbanStarts;
            case ON_DEMAND -> kanbanStarts;
        };
    }

    /**
     * Returns how many starts the waiting kanban need. That is at most one, unless the instance may have several
     * copies. Then each waiting kanban needs a copy, and copies that are still starting count toward that number.
     */
    private int countStartsForKanban() {
        if (!(backlog instanceof Backlog.Known known)
                || known.ready() == 0
                || isInBackoff(state.backoff.kanbanRetryAt())) {
            return 0;
        }
        if (desired.maxCopies() == 1) {
            return liveRuns.isEmpty() ? 1 : 0;
        }
        // A live copy that is not a consumer yet is still starting.
        int startingCopies = Math.max(0, liveRuns.size() - known.consumers());
        return Math.max(0, known.ready() - startingCopies);
    }

    private boolean isInBackoff(Optional<Instant> until) {
        return until.filter(at -> !wakeUp.isDue(at)).isPresent();
    }

    /**
     * Advances the schedule of an interval instance. If several start times have passed, they yield a single start. If
     * all copies are still running, those starts are skipped.
     */
    private void updateSchedule() {
        if (desired.mode() != StartMode.INTERVAL || desired.interval().isEmpty()) {
            state.nextStartAt = Optional.empty();
            return;
        }
        Duration interval = desired.interval().get();
        if (state.nextStartAt.isEmpty() || !desired.interval().equals(state.interval)) {
            boolean startsNow = desired.startsImmediately() && state.nextStartAt.isEmpty();
            state.interval = desired.interval();
            state.nextStartAt = Optional.of(startsNow ? now : now.plus(interval));
        }
        Instant next = state.nextStartAt.get();
        if (wakeUp.isDue(next)) {
            long dueCount = Duration.between(next, now).dividedBy(interval) + 1;
            state.nextStartAt = Optional.of(next.plus(interval.multipliedBy(dueCount)));
            intervalDue = liveRuns.size() < desired.maxCopies();
            state.skippedStarts += intervalDue ? 0 : dueCount;
            wakeUp.isDue(state.nextStartAt.get());
        }
    }

    private void addStart(Launchable.Ready ready) {
        int copy = firstFreeCopy();
        boolean isRestart = state.lastExit.filter(exit -> !exit.stopRequested()).isPresent();
        // Record the queue length only for a run that will be judged by its progress on the queue. That excludes
        // scheduled runs, and the first startup run of a definition.
        boolean tracksProgress = desired.mode() == StartMode.ALWAYS
                || desired.mode() == StartMode.ON_DEMAND
                || (desired.mode() == StartMode.STARTUP
                        && Optional.of(ready.fingerprint()).equals(state.lastFingerprint));
        OptionalInt waitingCount = tracksProgress && backlog instanceof Backlog.Known known
                ? OptionalInt.of(known.ready())
                : OptionalInt.empty();
        actions.add(new Action.Start(
                new InstanceId(desired.key().service(), desired.key().number(), copy),
                ready.fingerprint(),
                waitingCount));
        state.everStarted = true;
        state.restartPending = false;
        state.lastFingerprint = Optional.of(ready.fingerprint());
        state.restarts += isRestart && desired.mode() == StartMode.ALWAYS ? 1 : 0;
        wakeUp.isDue(now.plus(limits.pollInterval()));
    }

    private int firstFreeCopy() {
        Set<Integer> usedCopies = new HashSet<>();
        liveRuns.forEach(run -> usedCopies.add(run.id().copy()));
        for (Action action : actions) {
            if (action instanceof Action.Start start) {
                usedCopies.add(start.id().copy());
            }
        }
        int copy = 1;
        while (usedCopies.contains(copy)) {
            copy++;
        }
        return copy;
    }
}

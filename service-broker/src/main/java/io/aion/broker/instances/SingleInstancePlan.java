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
 * <p>{@code wakeUp.isDue(time)} also schedules the next plan for a time that is still ahead, and some calls are made
 * only for that effect.
 *
 * <p>After a run ends, {@link RunEvaluator} gives a verdict on its progress. Failures delay the next start through the
 * backoff. The backoff also remembers the head, the first kanban of the queue, so that a kanban that keeps causing
 * failures can be dead-lettered.
 */
final class SingleInstancePlan {

    private final DesiredInstance desired;
    private final List<Run> runs;
    private final List<Run> live;
    private final Backlog backlog;
    private final ObservedInstance observed;
    private final InstancePlannerState memory;
    private final Limits limits;
    private final Instant now;

    private final List<Action> actions = new ArrayList<>();
    private final WakeUp wakeUp;
    /** Whether an ended run is still being checked for progress on its queue. Nothing is started meanwhile. */
    private boolean evaluating;

    private boolean intervalDue;

    SingleInstancePlan(
            DesiredInstance desired,
            ObservedInstance observed,
            InstancePlannerState memory,
            Limits limits,
            Instant now) {
        this.desired = desired;
        this.runs = observed.runs();
        this.live = runs.stream().filter(Run::alive).toList();
        this.backlog = desired.hasQueue() ? observed.backlog() : new Backlog.None();
        this.observed = observed;
        this.memory = memory;
        this.limits = limits;
        this.now = now;
        this.wakeUp = new WakeUp(now);
    }

    /** Computes the plan without performing any action. */
    SingleInstanceOutcome plan() {
        updateMemory();
        processExits();
        resetAfterChange();
        planStops();
        planStarts();
        return new SingleInstanceOutcome(
                actions,
                memory,
                new InstanceStatusBuilder(desired, observed, live, backlog, memory, evaluating, limits, now, wakeUp)
                        .statuses(),
                wakeUp.earliest(),
                evaluating);
    }

    /** Updates the state from the observed runs. This also restores the state after a restart of the service broker. */
    private void updateMemory() {
        memory.emptySince = Optional.empty();
        if (backlog instanceof Backlog.Known known && known.consumers() > 0) {
            live.forEach(run -> memory.connected.add(run.runId()));
        }
        Set<String> present = new HashSet<>();
        runs.forEach(run -> present.add(run.runId()));
        memory.connected.retainAll(present);
        if (runs.isEmpty()) {
            return;
        }
        memory.everStarted = true;
        Run latest = runs.stream().max(Comparator.comparing(Run::started)).orElseThrow();
        // Ignore a run that AION stopped: it belonged to an earlier AION process or to an earlier definition.
        if (memory.lastFingerprint.isEmpty() && !latest.stopping()) {
            memory.lastFingerprint = Optional.of(latest.fingerprint());
        }
        if (memory.nextDue.isEmpty() && desired.interval().isPresent()) {
            memory.interval = desired.interval();
            memory.nextDue =
                    Optional.of(latest.started().plus(desired.interval().get()));
        }
        // Reset the backoff only when minCopies runs are stable, so that healthy copies can't hide a copy that keeps
        // failing.
        live.stream()
                .map(run -> run.started().plus(limits.stableAfter()))
                .sorted()
                .skip(desired.minCopies() - 1L)
                .filter(stable -> memory.backoff.failures() > 0)
                .forEach(stable -> {
                    if (wakeUp.isDue(stable)) {
                        memory.backoff = memory.backoff.resetBackoff();
                    }
                });
        for (Run run : live) {
            if (memory.crashes.count() > 0
                    && run.up()
                    && wakeUp.isDue(run.started().plus(memory.crashes.recoveryTime(limits)))) {
                memory.crashes = CrashStreak.NONE;
            }
        }
    }

    private void processExits() {
        runs.stream()
                .filter(run -> !run.alive()
                        && !run.runId().equals(memory.processedRuns.get(run.id().copy())))
                .sorted(Comparator.comparing(run -> run.exit().orElseThrow().ended()))
                .forEach(run -> processExit(run, run.exit().orElseThrow()));
    }

    /**
     * Updates the backoff and the crash streak for an ended run, unless its verdict is still undecided. An exit that
     * AION requested is not a failure.
     */
    private void processExit(Run run, Exit exit) {
        boolean failed = desired.mode() == Mode.ALWAYS || !exit.success();
        boolean deadLettered = false;
        if (exit.asked()) {
            memory.backoff = memory.backoff.withoutHead();
        } else if (desired.mode() == Mode.ALWAYS || onDemand(run)) {
            boolean othersRun = !live.isEmpty();
            Verdict verdict = new RunEvaluator(desired, backlog, observed.examined(), othersRun, limits, now)
                    .evaluate(run, exit, memory);
            if (verdict instanceof Verdict.Undecided(Optional<Instant> retryAt, Optional<Action> inspection)) {
                retryAt.ifPresent(wakeUp::isDue);
                inspection.ifPresent(actions::add);
                evaluating = true;
                return;
            }
            applyVerdict(verdict, run, exit);
            failed |= verdict instanceof Verdict.Failed;
            deadLettered = verdict instanceof Verdict.DeadLettered;
        }
        if (!exit.asked()) {
            // Dead-lettering a kanban may have removed the cause of the crashes, so it ends the streak.
            memory.crashes = failed && !deadLettered
                    ? memory.crashes.withFailure(exit.ended(), Duration.between(run.started(), exit.ended()))
                    : CrashStreak.NONE;
        }
        memory.processedRuns.put(run.id().copy(), run.runId());
        memory.lastExit = Optional.of(exit);
    }

    private void applyVerdict(Verdict verdict, Run run, Exit exit) {
        Duration duration = Duration.between(run.started(), exit.ended());
        switch (verdict) {
            case Verdict.Undecided open -> throw new IllegalStateException("an open verdict teaches nothing");
            case Verdict.Progressed(Optional<Head> head) -> {
                memory.backoff = FailureState.cleared(head);
                // The progress may be due to other copies, while this copy fails at every start. Back off to be safe.
                boolean unsure = !live.isEmpty() && !exit.success();
                if (desired.mode() == Mode.ALWAYS || unsure) {
                    memory.backoff = memory.backoff.withFailure(exit.ended(), duration, limits);
                }
            }
            case Verdict.Failed(Optional<Head> head, boolean blamed) -> {
                FailureState failed = memory.backoff.withFailure(exit.ended(), duration, limits);
                memory.backoff =
                        head.map(found -> failed.withHead(found, blamed)).orElse(failed);
            }
            case Verdict.Idle idle -> memory.backoff = memory.backoff.withIdleFailure(exit.ended(), duration, limits);
            case Verdict.DeadLettered deadLettered ->
                memory.backoff = memory.backoff
                        .withFailure(exit.ended(), duration, limits)
                        .withoutHead();
        }
    }

    /** Returns whether the run was started by a waiting kanban. */
    private boolean onDemand(Run run) {
        return desired.mode() != Mode.INTERVAL
                && desired.hasQueue()
                && run.waitingAtStart().isPresent();
    }

    /** Resets the failures if the definition or program has changed, or if a restart was requested. */
    private void resetAfterChange() {
        boolean restart = observed.has(Intervention.RESTART);
        boolean changed = observed.has(Intervention.PROGRAM_CHANGED);
        boolean redefined = desired.launch() instanceof Launchable.Ready ready
                && !runs.isEmpty()
                && runs.stream().noneMatch(run -> run.fingerprint().equals(ready.fingerprint()));
        if (restart || changed || redefined) {
            memory.forgetFailures();
        }
        if (desired.launch() instanceof Launchable.Ready) {
            memory.restartPending |= restart || (changed && desired.mode() == Mode.STARTUP && live.isEmpty());
        }
    }

    /**
     * Stops or updates the runs that no longer match services.yml. A {@code STARTUP} instance runs only once per
     * fingerprint, so clearing {@code lastFingerprint} lets it start again later.
     */
    private void planStops() {
        for (Run run : live) {
            if (run.stopping()) {
                continue;
            }
            if (desired.launch() instanceof Launchable.Elsewhere elsewhere) {
                memory.lastFingerprint = Optional.empty();
                actions.add(new Action.Stop(run.id(), run.runId(), elsewhere.reason()));
            } else if (desired.launch() instanceof Launchable.Hosted) {
                memory.lastFingerprint = Optional.empty();
                // A rule runs inside AION, and needs no process.
                actions.add(new Action.Stop(run.id(), run.runId(), "it is a rule now"));
            } else if (desired.launch() instanceof Launchable.NoCommand(String reason)) {
                memory.lastFingerprint = Optional.empty();
                actions.add(new Action.Stop(run.id(), run.runId(), reason));
            } else if (desired.launch().equals(Launchable.NotYet.UNPACKING)) {
                // The queue's batches must be unpacked for the new program, and this run still consumes the queue.
                memory.lastFingerprint = Optional.empty();
                actions.add(new Action.Stop(run.id(), run.runId(), "its definition has changed"));
            } else if (run.id().copy() > desired.maxCopies()) {
                actions.add(new Action.Stop(run.id(), run.runId(), "more copies run than maxInstances allows"));
            } else if (desired.launch() instanceof Launchable.Ready ready
                    && !ready.fingerprint().equals(run.fingerprint())) {
                // Ensures a new start even if services.yml is reverted before this run has exited.
                memory.lastFingerprint = Optional.empty();
                actions.add(
                        run.kind().changeable()
                                ? new Action.Change(run.id(), run.runId(), ready.fingerprint())
                                : new Action.Stop(run.id(), run.runId(), "its definition has changed"));
            } else if (observed.has(Intervention.RESTART) && memory.restartPending) {
                actions.add(new Action.Stop(run.id(), run.runId(), "a restart was asked for"));
            }
        }
    }

    private void planStarts() {
        updateSchedule();
        if (!(desired.launch() instanceof Launchable.Ready ready) || backlog instanceof Backlog.Missing) {
            return;
        }
        if (evaluating) {
            return;
        }
        int count = Math.min(dueStarts(ready), desired.maxCopies() - live.size());
        for (int i = 0; i < count; i++) {
            start(ready);
        }
    }

    /** Returns how many starts are due, ignoring the limit on copies. */
    private int dueStarts(Launchable.Ready ready) {
        boolean noneAlive = live.isEmpty();
        int forKanban = startsForKanban();
        if (noneAlive && memory.restartPending) {
            // An on-demand instance is not started without a kanban, because it would exit immediately.
            memory.restartPending = desired.mode() != Mode.ON_DEMAND;
            if (memory.restartPending) {
                memory.lastFingerprint = Optional.empty();
                return 1;
            }
        }
        return switch (desired.mode()) {
            case ALWAYS -> {
                boolean keep = desired.atStart() || memory.everStarted;
                int missing = desired.minCopies() - live.size();
                yield missing > 0 && keep && !inBackoff(memory.backoff.nextTry())
                        ? Math.max(missing, forKanban)
                        : forKanban;
            }
            case INTERVAL -> intervalDue ? 1 : 0;
            case STARTUP ->
                noneAlive && !Optional.of(ready.fingerprint()).equals(memory.lastFingerprint) ? 1 : forKanban;
            case ON_DEMAND -> forKanban;
        };
    }

    /**
     * Returns how many starts the waiting kanban need. That is at most one, unless the instance may have several
     * copies. Then each waiting kanban needs a copy, and copies that are still starting count toward that number.
     */
    private int startsForKanban() {
        if (!(backlog instanceof Backlog.Known known) || known.ready() == 0 || inBackoff(memory.backoff.kanbanTry())) {
            return 0;
        }
        if (desired.maxCopies() == 1) {
            return live.isEmpty() ? 1 : 0;
        }
        // A live copy that is not a consumer yet is still starting.
        int starting = Math.max(0, live.size() - known.consumers());
        return Math.max(0, known.ready() - starting);
    }

    private boolean inBackoff(Optional<Instant> until) {
        return until.filter(at -> !wakeUp.isDue(at)).isPresent();
    }

    /**
     * Advances the schedule of an interval instance. If several start times have passed, they yield a single start. If
     * all copies are still running, those starts are skipped.
     */
    private void updateSchedule() {
        if (desired.mode() != Mode.INTERVAL || desired.interval().isEmpty()) {
            memory.nextDue = Optional.empty();
            return;
        }
        Duration interval = desired.interval().get();
        if (memory.nextDue.isEmpty() || !desired.interval().equals(memory.interval)) {
            boolean atOnce = desired.atStart() && memory.nextDue.isEmpty();
            memory.interval = desired.interval();
            memory.nextDue = Optional.of(atOnce ? now : now.plus(interval));
        }
        Instant next = memory.nextDue.get();
        if (wakeUp.isDue(next)) {
            long passed = Duration.between(next, now).dividedBy(interval) + 1;
            memory.nextDue = Optional.of(next.plus(interval.multipliedBy(passed)));
            intervalDue = live.size() < desired.maxCopies();
            memory.skipped += intervalDue ? 0 : passed;
            wakeUp.isDue(memory.nextDue.get());
        }
    }

    private void start(Launchable.Ready ready) {
        int copy = freeCopy();
        boolean isRestart = memory.lastExit.filter(exit -> !exit.asked()).isPresent();
        // Record the queue length only for a run that will be judged by its progress on the queue. That excludes
        // scheduled runs, and the first startup run of a definition.
        boolean forKanban = desired.mode() == Mode.ALWAYS
                || desired.mode() == Mode.ON_DEMAND
                || (desired.mode() == Mode.STARTUP
                        && Optional.of(ready.fingerprint()).equals(memory.lastFingerprint));
        OptionalInt waiting = forKanban && backlog instanceof Backlog.Known known
                ? OptionalInt.of(known.ready())
                : OptionalInt.empty();
        actions.add(new Action.Start(
                new InstanceId(desired.key().service(), desired.key().number(), copy), ready.fingerprint(), waiting));
        memory.everStarted = true;
        memory.restartPending = false;
        memory.lastFingerprint = Optional.of(ready.fingerprint());
        memory.restarts += isRestart && desired.mode() == Mode.ALWAYS ? 1 : 0;
        wakeUp.isDue(now.plus(limits.look()));
    }

    private int freeCopy() {
        Set<Integer> used = new HashSet<>();
        live.forEach(run -> used.add(run.id().copy()));
        for (Action action : actions) {
            if (action instanceof Action.Start start) {
                used.add(start.id().copy());
            }
        }
        int copy = 1;
        while (used.contains(copy)) {
            copy++;
        }
        return copy;
    }
}

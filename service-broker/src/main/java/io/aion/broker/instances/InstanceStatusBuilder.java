package io.aion.broker.instances;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Builds the status of one microservice instance that services.yml defines. An instance may run as several concurrent
 * copies. The result has an entry for each live copy, or a single entry that explains why none runs.
 *
 * @param plannerState the instance's history from earlier plans, such as its failures and its last exit
 * @param evaluating whether the planner has yet to decide if the last run acknowledged a kanban, and so succeeded
 */
record InstanceStatusBuilder(
        DesiredInstance desired,
        ObservedInstance observed,
        List<Run> liveRuns,
        Backlog backlog,
        InstancePlannerState plannerState,
        boolean evaluating,
        InstanceLimits limits,
        Instant now,
        WakeUpTracker wakeUp) {

    List<InstanceStatus> build() {
        if (liveRuns.isEmpty() && desired.launch() instanceof Launchable.Hosted) {
            return List.of(statusWithoutProcess(ruleState()));
        }
        if (liveRuns.isEmpty()
                && desired.launch() instanceof Launchable.NoCommand
                && backlog instanceof Backlog.Known known
                && known.consumers() > 0) {
            return List.of(statusWithoutProcess(unlessStalled(InstanceState.Running.OUTSIDE)));
        }
        if (liveRuns.isEmpty()) {
            InstanceId id =
                    InstanceId.firstCopy(desired.key().service(), desired.key().number());
            return List.of(status(id, idleState(), Optional.empty(), plannerState.lastExit.map(Exit::endedAt)));
        }
        return liveRuns.stream()
                .map(run -> status(run.id(), liveState(run), Optional.of(run), Optional.of(run.startedAt())))
                .toList();
    }

    private InstanceStatus status(InstanceId id, InstanceState state, Optional<Run> run, Optional<Instant> since) {
        // A running instance prefetches up to 64 kanban, which stay unacknowledged. Count them as waiting too.
        OptionalInt waitingCount = backlog instanceof Backlog.Known known
                ? kanbanCount(run.isPresent() ? known.total() : known.ready())
                : OptionalInt.empty();
        return new InstanceStatus(
                id,
                desired.mode(),
                state,
                run.map(Run::pid).orElseGet(OptionalLong::empty),
                run.filter(Run::isUp).isPresent(),
                since,
                plannerState.restarts,
                plannerState.crashes.count(),
                plannerState.skippedStarts,
                plannerState.lastExit,
                waitingCount);
    }

    /**
     * Converts RabbitMQ's message count to a number of kanban. One message may be a batch of many kanban. For a stalled
     * instance, the status-kanban service reports the number of kanban, which is used if it is higher.
     */
    private OptionalInt kanbanCount(int messages) {
        return OptionalInt.of(
                messages == 0
                        ? 0
                        : Math.max(
                                messages,
                                observed.stall()
                                        .map(stall -> (int) stall.waitingCount())
                                        .orElse(0)));
    }

    /**
     * Returns the status of an instance for which AION starts no process: a rule, which is hosted in the status-kanban
     * service, or a program that a user has started. Ignores the history of any earlier program with the same name.
     */
    private InstanceStatus statusWithoutProcess(InstanceState state) {
        return new InstanceStatus(
                InstanceId.firstCopy(desired.key().service(), desired.key().number()),
                desired.mode(),
                state,
                OptionalLong.empty(),
                state.runs() && desired.launch() instanceof Launchable.Hosted,
                Optional.empty(),
                0,
                0,
                0,
                Optional.empty(),
                // A healthy rule acknowledges a kanban only seconds after handling it. Unacknowledged kanban therefore
                // count as waiting only if the rule is stalled.
                backlog instanceof Backlog.Known known
                        ? kanbanCount(observed.stall().isPresent() ? known.total() : known.ready())
                        : OptionalInt.empty());
    }

    /** Returns the state of a rule, which is running if its queue has a consumer. */
    private InstanceState ruleState() {
        return switch (backlog) {
            case Backlog.Known known when known.consumers() > 0 -> unlessStalled(new InstanceState.Running(""));
            case Backlog.Known _, Backlog.None _ ->
                new InstanceState.Starting("the service status-kanban has not started this rule yet");
            case Backlog.Missing _ -> waitingState("its queue " + desired.queue() + " does not exist yet");
            case Backlog.Unknown _ ->
                waitingState("could not find out from RabbitMQ whether status-kanban runs this rule");
        };
    }

    private InstanceState unlessStalled(InstanceState.Running running) {
        return observed.stall()
                .<InstanceState>map(InstanceState.NotHandling::new)
                .orElse(running);
    }

    private InstanceState liveState(Run run) {
        if (run.isStopping()) {
            return new InstanceState.Stopping("it is restarting, or should no longer run on this device");
        }
        if (run.startingReason().isPresent()) {
            // The run is still starting. If the runtime does not signal when the run is up, poll for it. The result of
            // isDue() is ignored: the call only schedules the next plan.
            if (!run.kind().signalsWhenUp()) {
                wakeUp.isDue(now.plus(limits.pollInterval()));
            }
            return new InstanceState.Starting(run.startingReason().get());
        }
        Optional<InstanceStall> stall = observed.stallOf(run, now);
        if (stall.isPresent()) {
            return new InstanceState.NotHandling(stall.get());
        }
        if (plannerState.crashes.isLoop() && plannerState.lastExit.isPresent()) {
            return new InstanceState.Crashing(
                    plannerState.crashes.count(), plannerState.crashes.firstFailureAt(), plannerState.lastExit.get());
        }
        return new InstanceState.Running(
                switch (desired.launch()) {
                    case Launchable.Ready ready when ready.isPrevious() -> Launchable.NotYet.NO_ROUTES.reason();
                    case Launchable.Ready ready -> run.note().isEmpty() ? skippedNote() : run.note();
                    case Launchable.NoCommand(String reason) -> "runs with its previous definition; " + reason;
                    case Launchable.Invalid(String reason) -> "runs with its previous definition; " + reason;
                    case Launchable.NotYet notYet ->
                        notYet.equals(Launchable.NotYet.NO_ROUTES) ? notYet.reason() : skippedNote();
                    case Launchable.Elsewhere(String reason) -> reason;
                    case Launchable.Hosted _ ->
                        "still runs with its previous definition, although services.yml now defines it as a rule";
                });
    }

    private InstanceState idleState() {
        return switch (desired.launch()) {
            case Launchable.NoCommand(String reason) -> new InstanceState.NoCommand(reason);
            case Launchable.Invalid(String reason) -> new InstanceState.Failed(reason);
            case Launchable.NotYet(String reason) -> waitingState(reason);
            case Launchable.Elsewhere(String reason) -> new InstanceState.Stopped(reason);
            case Launchable.Hosted _ -> ruleState();
            case Launchable.Ready ready -> startableState();
        };
    }

    /** Explains why an instance that could be started is not running. */
    private InstanceState startableState() {
        if (backlog instanceof Backlog.Missing) {
            return waitingState("its queue " + desired.queue() + " does not exist yet");
        }
        if (evaluating) {
            return waitingState(
                    backlog instanceof Backlog.Unknown
                            ? "could not read the length of its queue from RabbitMQ" + lastFailureClause()
                            : "AION is checking whether the instance's last run acknowledged a kanban"
                                    + lastFailureClause());
        }
        FailureState backoff = plannerState.backoff;
        boolean hasWaitingKanban = backlog.readyCount() > 0;
        Optional<Instant> retryAt =
                (hasWaitingKanban ? backoff.kanbanRetryAt() : backoff.retryAt()).filter(now::isBefore);
        if (retryAt.isPresent() && (hasWaitingKanban || desired.mode() == StartMode.ALWAYS)) {
            return backoffState(backoff, retryAt.get());
        }
        return switch (desired.mode()) {
            case ALWAYS ->
                desired.startsImmediately() || plannerState.everStarted
                        ? new InstanceState.Starting("it is about to start")
                        : awaitingKanbanState(
                                "no kanban has arrived yet; the first one starts the instance, which then keeps running");
            case ON_DEMAND -> awaitingKanbanState("no kanban is waiting" + lastFailureClause());
            case INTERVAL ->
                new InstanceState.Waiting(
                        "next start" + lastFailureClause() + skippedClause(), plannerState.nextStartAt);
            case STARTUP -> startupModeState();
        };
    }

    private InstanceState backoffState(FailureState backoff, Instant until) {
        Optional<Exit> exit = plannerState.lastExit;
        String reason = exit.map(Exit::describe).orElse("failed")
                + (desired.mode() == StartMode.ALWAYS ? "" : " without acknowledging a kanban");
        // Report the length of the crash streak if it exceeds the backoff's failure count. That happens when a run
        // acknowledges a kanban before it crashes, which resets only the backoff's count.
        boolean useStreak = desired.mode() == StartMode.ALWAYS && plannerState.crashes.count() > backoff.failures();
        return new InstanceState.BackingOff(
                reason,
                useStreak ? plannerState.crashes.count() : backoff.failures(),
                useStreak
                        ? plannerState.crashes.firstFailureAt()
                        : backoff.firstFailureAt().orElse(now),
                until,
                exit.map(Exit::lastLinesClause).orElse(""));
    }

    private InstanceState awaitingKanbanState(String idleReason) {
        return switch (backlog) {
            case Backlog.Known known when known.ready() > 0 -> new InstanceState.Starting("it is about to start");
            case Backlog.Unknown unknown -> waitingState("could not read the length of its queue from RabbitMQ");
            case Backlog.Known known -> waitingState(idleReason);
            case Backlog.Missing missing -> waitingState(idleReason);
            case Backlog.None none -> waitingState(idleReason);
        };
    }

    /** Returns the state of an instance that starts once with AION, and is not running now. */
    private InstanceState startupModeState() {
        if (backlog.readyCount() > 0 || observed.runs().isEmpty() || plannerState.lastExit.isEmpty()) {
            return new InstanceState.Starting("it is about to start");
        }
        Exit exit = plannerState.lastExit.get();
        String nextStartClause =
                desired.hasQueue() ? "; the next kanban starts it again" : "; it runs again when AION restarts";
        return exit.isSuccess() || exit.stopRequested()
                ? new InstanceState.Stopped(exit.describe() + nextStartClause)
                : new InstanceState.Failed(exit.describe() + nextStartClause + exit.lastLinesClause());
    }

    private static InstanceState waitingState(String reason) {
        return new InstanceState.Waiting(reason, Optional.empty());
    }

    private String lastFailureClause() {
        return plannerState
                .lastExit
                .filter(exit -> !exit.isSuccess() && !exit.stopRequested())
                .map(exit -> "; its last run " + exit.describe() + exit.lastLinesClause())
                .orElse("");
    }

    private String skippedNote() {
        return plannerState.skippedStarts == 0
                ? ""
                : "missed " + plannerState.skippedStarts
                        + " scheduled starts, because its previous run had not finished";
    }

    private String skippedClause() {
        return plannerState.skippedStarts == 0 ? "" : "; " + skippedNote();
    }
}

package io.aion.broker.instances;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Builds the status of one microservice instance that services.yml defines. An instance may run as several concurrent
 * copies. The result has an entry for each live copy, or a single entry that explains why none runs.
 */
final class InstanceStatusBuilder {

    private final DesiredInstance desired;
    private final ObservedInstance observed;
    private final List<Run> live;
    private final Backlog backlog;
    /** The instance's history from earlier plans, such as its failures and its last exit. */
    private final InstancePlannerState memory;
    /** Whether the planner has yet to decide if the last run acknowledged a kanban, and so succeeded. */
    private final boolean evaluating;

    private final Limits limits;
    private final Instant now;
    private final WakeUp wakeUp;

    InstanceStatusBuilder(
            DesiredInstance desired,
            ObservedInstance observed,
            List<Run> live,
            Backlog backlog,
            InstancePlannerState memory,
            boolean evaluating,
            Limits limits,
            Instant now,
            WakeUp wakeUp) {
        this.desired = desired;
        this.observed = observed;
        this.live = live;
        this.backlog = backlog;
        this.memory = memory;
        this.evaluating = evaluating;
        this.limits = limits;
        this.now = now;
        this.wakeUp = wakeUp;
    }

    List<InstanceStatus> statuses() {
        if (live.isEmpty() && desired.launch() instanceof Launchable.Hosted) {
            return List.of(ruleStatus());
        }
        if (live.isEmpty()) {
            InstanceId id =
                    InstanceId.first(desired.key().service(), desired.key().number());
            return List.of(status(id, idleState(), Optional.empty(), memory.lastExit.map(Exit::ended)));
        }
        return live.stream()
                .map(run -> status(run.id(), liveState(run), Optional.of(run), Optional.of(run.started())))
                .toList();
    }

    private InstanceStatus status(InstanceId id, InstanceState state, Optional<Run> run, Optional<Instant> since) {
        // A running instance prefetches up to 64 kanban. Count them as waiting too.
        OptionalInt waiting = backlog instanceof Backlog.Known known
                ? kanbanCount(run.isPresent() ? known.unfinished() : known.ready())
                : OptionalInt.empty();
        return new InstanceStatus(
                id,
                desired.mode(),
                state,
                run.map(Run::pid).orElseGet(OptionalLong::empty),
                run.filter(Run::up).isPresent(),
                since,
                memory.restarts,
                memory.crashes.count(),
                memory.skipped,
                memory.lastExit,
                waiting);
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
                                observed.stuck()
                                        .map(stall -> (int) stall.waiting())
                                        .orElse(0)));
    }

    /**
     * Returns the status of a rule, which is a microservice that is hosted in the status-kanban service and has no
     * process of its own. Ignores the history of any earlier program with the same name.
     */
    private InstanceStatus ruleStatus() {
        InstanceState state = ruleState();
        return new InstanceStatus(
                InstanceId.first(desired.key().service(), desired.key().number()),
                desired.mode(),
                state,
                OptionalLong.empty(),
                state.runs(),
                Optional.empty(),
                0,
                0,
                0,
                Optional.empty(),
                // A healthy rule acknowledges a kanban only seconds after handling it. Unacknowledged kanban therefore
                // count as waiting only if the rule is stalled.
                backlog instanceof Backlog.Known known
                        ? kanbanCount(observed.stuck().isPresent() ? known.unfinished() : known.ready())
                        : OptionalInt.empty());
    }

    /** Returns the state of a rule, which is running if its queue has a consumer. */
    private InstanceState ruleState() {
        return switch (backlog) {
            case Backlog.Known known
            when known.consumers() > 0 ->
                observed.stuck()
                        .<InstanceState>map(InstanceState.NotHandling::new)
                        .orElseGet(() -> new InstanceState.Running(""));
            case Backlog.Known _, Backlog.None _ ->
                new InstanceState.Starting("status-kanban does not run this rule yet");
            case Backlog.Missing _ -> waiting("its queue " + desired.queue() + " does not exist yet");
            case Backlog.Unknown _ -> waiting("RabbitMQ does not say whether status-kanban runs this rule");
        };
    }

    private InstanceState liveState(Run run) {
        if (run.stopping()) {
            return new InstanceState.Stopping("it is restarting, or no longer wanted here");
        }
        if (run.coming().isPresent()) {
            // The run is still starting. If the runtime does not signal when the run is up, poll. isDue() is called
            // only to schedule the next plan.
            if (!run.kind().signalsUp()) {
                wakeUp.isDue(now.plus(limits.look()));
            }
            return new InstanceState.Starting(run.coming().get());
        }
        Optional<InstanceStall> stuck = observed.stuck(run, now);
        if (stuck.isPresent()) {
            return new InstanceState.NotHandling(stuck.get());
        }
        if (memory.crashes.isLoop() && memory.lastExit.isPresent()) {
            return new InstanceState.Crashing(memory.crashes.count(), memory.crashes.first(), memory.lastExit.get());
        }
        return new InstanceState.Running(
                switch (desired.launch()) {
                    case Launchable.Ready ready -> run.note().isEmpty() ? skippedNote() : run.note();
                    case Launchable.NoCommand(String reason) -> "runs with its previous definition; " + reason;
                    case Launchable.Invalid(String reason) -> "runs with its previous definition; " + reason;
                    case Launchable.NotYet notYet -> skippedNote();
                    case Launchable.Elsewhere(String reason) -> reason;
                    case Launchable.Hosted _ -> "runs with its previous definition; it is a rule now";
                });
    }

    private InstanceState idleState() {
        return switch (desired.launch()) {
            case Launchable.NoCommand(String reason) -> new InstanceState.NoCommand(reason);
            case Launchable.Invalid(String reason) -> new InstanceState.Failed(reason);
            case Launchable.NotYet(String reason) -> waiting(reason);
            case Launchable.Elsewhere(String reason) -> new InstanceState.Stopped(reason);
            case Launchable.Hosted _ -> ruleState();
            case Launchable.Ready ready -> startableState();
        };
    }

    /** Explains why an instance that could be started is not running. */
    private InstanceState startableState() {
        if (backlog instanceof Backlog.Missing) {
            return waiting("its queue " + desired.queue() + " does not exist yet");
        }
        if (evaluating) {
            return waiting(
                    backlog instanceof Backlog.Unknown
                            ? "RabbitMQ does not say whether kanban are waiting" + lastFailure()
                            : "AION is checking whether its last run acknowledged a kanban" + lastFailure());
        }
        FailureState backoff = memory.backoff;
        boolean kanbanWaits = backlog.waiting() > 0;
        Optional<Instant> next = (kanbanWaits ? backoff.kanbanTry() : backoff.nextTry()).filter(now::isBefore);
        if (next.isPresent() && (kanbanWaits || desired.mode() == Mode.ALWAYS)) {
            return backingOff(backoff, next.get());
        }
        return switch (desired.mode()) {
            case ALWAYS ->
                desired.atStart() || memory.everStarted
                        ? new InstanceState.Starting("it is about to start")
                        : awaitingKanban(
                                "no kanban has arrived yet; the first one starts it, and then it keeps running");
            case ON_DEMAND -> awaitingKanban("no kanban is waiting" + lastFailure());
            case INTERVAL -> new InstanceState.Waiting("next start" + lastFailure() + skippedClause(), memory.nextDue);
            case STARTUP -> afterStartup();
        };
    }

    private InstanceState backingOff(FailureState backoff, Instant until) {
        Optional<Exit> exit = memory.lastExit;
        String reason = exit.map(Exit::describe).orElse("failed")
                + (desired.mode() == Mode.ALWAYS ? "" : " without acknowledging a kanban");
        // Report the length of the crash streak if it exceeds the backoff's failure count. That happens when a run
        // acknowledges a kanban before it crashes, which resets only the backoff's count.
        boolean useStreak = desired.mode() == Mode.ALWAYS && memory.crashes.count() > backoff.failures();
        return new InstanceState.BackingOff(
                reason,
                useStreak ? memory.crashes.count() : backoff.failures(),
                useStreak ? memory.crashes.first() : backoff.first().orElse(now),
                until,
                exit.map(Exit::lastLinesClause).orElse(""));
    }

    private InstanceState awaitingKanban(String idleReason) {
        return switch (backlog) {
            case Backlog.Known known when known.ready() > 0 -> new InstanceState.Starting("it is about to start");
            case Backlog.Unknown unknown -> waiting("RabbitMQ does not say whether kanban are waiting");
            case Backlog.Known known -> waiting(idleReason);
            case Backlog.Missing missing -> waiting(idleReason);
            case Backlog.None none -> waiting(idleReason);
        };
    }

    /** Returns the state of an instance that starts once with AION, and is not running now. */
    private InstanceState afterStartup() {
        if (backlog.waiting() > 0 || observed.runs().isEmpty() || memory.lastExit.isEmpty()) {
            return new InstanceState.Starting("it is about to start");
        }
        Exit exit = memory.lastExit.get();
        String next = desired.hasQueue() ? "; a kanban starts it again" : "; it starts again with AION";
        return exit.success() || exit.asked()
                ? new InstanceState.Stopped(exit.describe() + next)
                : new InstanceState.Failed(exit.describe() + next + exit.lastLinesClause());
    }

    private static InstanceState waiting(String reason) {
        return new InstanceState.Waiting(reason, Optional.empty());
    }

    private String lastFailure() {
        return memory.lastExit
                .filter(exit -> !exit.success() && !exit.asked())
                .map(exit -> "; its last run " + exit.describe() + exit.lastLinesClause())
                .orElse("");
    }

    private String skippedNote() {
        return memory.skipped == 0 ? "" : "still ran at " + memory.skipped + " due times, which AION skipped";
    }

    private String skippedClause() {
        return memory.skipped == 0 ? "" : "; " + skippedNote();
    }
}

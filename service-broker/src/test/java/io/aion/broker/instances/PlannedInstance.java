package io.aion.broker.instances;

import static io.aion.broker.instances.Backlogs.backlog;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.HeadInspection.Head;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Base class for tests that drive one instance through {@link InstancePlan} step by step. A test sets the runs, the
 * backlog and the time, calls {@code plan()}, and checks the outcome.
 */
abstract class PlannedInstance {

    static final InstanceNumber KEY = new InstanceNumber("alert", 1);
    static final InstanceId ID = InstanceId.firstCopy("alert", 1);

    Instant now = Instant.parse("2026-01-01T00:00:00Z");
    PlannerState memory = PlannerState.empty();
    DesiredInstance wanted = wanted(StartMode.ON_DEMAND, false, 1);
    final List<Run> runs = new ArrayList<>();
    Backlog backlog = backlog(0, 0);
    final Map<InstanceNumber, HeadInspection> examined = new HashMap<>();
    final Map<InstanceNumber, InstanceStall> stuck = new HashMap<>();
    final Map<InstanceNumber, Intervention> interventions = new HashMap<>();
    InstancePlan.PlanOutcome outcome = plan();
    int made;

    static DesiredInstance wanted(StartMode mode, boolean atStart, int copies) {
        return new DesiredInstance(
                KEY, mode, atStart, 1, copies, Optional.empty(), "before.alert.001", new Launchable.Ready("v1"), false);
    }

    /** Simulates a first run, with the given backlog before and after it and the given exit code. */
    void failFirst(int before, int after, int code) {
        backlog = backlog(before, 0);
        plan();
        live(ID, before);
        plan();
        end(before, after, code);
    }

    /** Simulates a run that exits at once without handling a kanban, and returns the planner's next action. */
    Action runOnce(int code) {
        assertThat(plan().actions()).hasSize(1);
        live(ID, backlog.readyCount());
        plan();
        end(backlog.readyCount(), backlog.readyCount(), code);
        assertThat(outcome.actions()).hasSize(1);
        return outcome.actions().getFirst();
    }

    void ask(Head head) {
        assertThat(outcome.actions()).singleElement().isInstanceOf(Action.InspectHead.class);
        examined.put(KEY, new HeadInspection.Found(runs.getFirst().runId(), head));
        plan();
        examined.clear();
    }

    InstancePlan.PlanOutcome plan() {
        return plan(List.of(wanted));
    }

    InstancePlan.PlanOutcome plan(List<DesiredInstance> all) {
        Map<InstanceNumber, Backlog> backlogs = new HashMap<>();
        backlogs.put(KEY, backlog);
        outcome = InstancePlan.plan(
                all,
                Map.of(),
                new ObservedInstances(runs, backlogs, examined, stuck, interventions),
                memory,
                InstanceLimits.DEFAULT,
                now);
        memory = outcome.plannerState();
        interventions.clear();
        return outcome;
    }

    void live(InstanceId id, int waiting) {
        runs.removeIf(run -> run.id().equals(id));
        runs.add(new Run(
                id,
                "run" + ++made,
                ((Launchable.Ready) wanted.launch()).fingerprint(),
                wanted.queue(),
                OptionalInt.of(waiting),
                now,
                OptionalLong.of(made),
                false,
                Optional.empty()));
    }

    void end(int before, int after, int code) {
        runs.set(0, ended(with(runs.getFirst(), OptionalInt.of(before)), code));
        backlog = backlog(after, 0);
        plan();
    }

    Run ended(Run run, int code) {
        return run.withState(
                run.startingReason(),
                false,
                Optional.of(new Exit(OptionalInt.of(code), now, false, "cannot open /dev/x")));
    }

    static Run keptPod(Run run, Optional<String> startingReason) {
        return new Run(
                run.id(),
                run.runId(),
                run.fingerprint(),
                run.queue(),
                run.waitingAtStart(),
                run.startedAt(),
                Run.Kind.KEPT_POD,
                OptionalLong.empty(),
                startingReason,
                "",
                false,
                Optional.empty());
    }

    static Run with(Run run, OptionalInt waiting) {
        return new Run(
                run.id(),
                run.runId(),
                run.fingerprint(),
                run.queue(),
                run.queue().isEmpty() ? OptionalInt.empty() : waiting,
                run.startedAt(),
                run.kind(),
                run.pid(),
                run.startingReason(),
                run.note(),
                run.isStopping(),
                run.exit());
    }

    static Action start(InstanceId id, OptionalInt waiting) {
        return new Action.Start(id, "v1", waiting);
    }

    Optional<Instant> nextTry() {
        return outcome.statuses().getFirst().state().nextStart();
    }

    String state() {
        return outcome.statuses().getFirst().state().apiName();
    }

    String reason() {
        return outcome.statuses().getFirst().state().reason(now);
    }
}

package io.aion.broker.instances;

import static io.aion.broker.instances.Backlogs.backlog;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * Tests when the instance planner stops the running instance of a microservice that was renamed from "old" to "new".
 * Three kanban (messages) still wait in the old queue. {@code backlog(ready, consumers)} describes a queue.
 */
class RenamedInstanceTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final InstanceNumber OLD = new InstanceNumber("old", 1);
    private static final InstanceNumber NEW = new InstanceNumber("new", 1);
    private static final Run OLD_PROCESS = new Run(
            InstanceId.firstCopy("old", 1),
            "run1",
            "v1",
            "before.old.001",
            OptionalInt.of(0),
            NOW.minusSeconds(100),
            OptionalLong.of(7),
            false,
            Optional.empty());
    private static final DesiredInstance DESIRED_NEW_INSTANCE = new DesiredInstance(
            NEW,
            StartMode.ON_DEMAND,
            false,
            1,
            1,
            Optional.empty(),
            "before.new.001",
            new Launchable.Ready("v1"),
            false);

    @Test
    void oldInstanceStopsAtOnceSoThatItsKanbanCanBeMoved() {
        InstancePlan.PlanOutcome outcome = plan(Map.of("old", "new"), backlog(0, 0));
        assertThat(outcome.actions())
                .containsExactly(new Action.Stop(OLD_PROCESS.id(), OLD_PROCESS.runId(), "its name is now new"));
    }

    @Test
    void oldInstanceKeepsRunningUntilTheNewOneHasAQueue() {
        assertThat(plan(Map.of("old", "new"), new Backlog.Missing()).actions()).isEmpty();
        assertThat(plan(Map.of("old", "new"), new Backlog.Unknown()).actions()).isEmpty();
    }

    @Test
    void withoutADeclaredRenameTheOldInstanceKeepsRunningWhileKanbanWait() {
        assertThat(plan(Map.of(), backlog(0, 0)).actions()).isEmpty();
    }

    private static InstancePlan.PlanOutcome plan(Map<String, String> newNameByOldName, Backlog newQueueBacklog) {
        ObservedInstances observed = new ObservedInstances(
                List.of(OLD_PROCESS), Map.of(OLD, backlog(3, 1), NEW, newQueueBacklog), Map.of(), Map.of(), Map.of());
        return InstancePlan.plan(
                List.of(DESIRED_NEW_INSTANCE),
                newNameByOldName,
                observed,
                PlannerState.empty(),
                InstanceLimits.DEFAULT,
                NOW);
    }
}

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

/** Tests the old instance of a renamed microservice. */
class RenamedInstanceTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final InstanceNumber OLD = new InstanceNumber("old", 1);
    private static final InstanceNumber NEW = new InstanceNumber("new", 1);
    private static final Run RUN = new Run(
            InstanceId.firstCopy("old", 1),
            "run1",
            "v1",
            "before.old.001",
            OptionalInt.of(0),
            NOW.minusSeconds(100),
            OptionalLong.of(7),
            false,
            Optional.empty());
    private static final DesiredInstance WANTED = new DesiredInstance(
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
    void stopsAtOnceSoThatItsKanbanCanBeMoved() {
        InstancePlan.PlanOutcome outcome = plan(Map.of("old", "new"), backlog(0, 0));
        assertThat(outcome.actions()).containsExactly(new Action.Stop(RUN.id(), RUN.runId(), "its name is now new"));
    }

    @Test
    void staysUntilTheNewOneHasAQueue() {
        assertThat(plan(Map.of("old", "new"), new Backlog.Missing()).actions()).isEmpty();
        assertThat(plan(Map.of("old", "new"), new Backlog.Unknown()).actions()).isEmpty();
    }

    @Test
    void withoutRenamedFromItStaysWhileKanbanWait() {
        assertThat(plan(Map.of(), backlog(0, 0)).actions()).isEmpty();
    }

    private static InstancePlan.PlanOutcome plan(Map<String, String> renamed, Backlog ofNew) {
        ObservedInstances observed = new ObservedInstances(
                List.of(RUN), Map.of(OLD, backlog(3, 1), NEW, ofNew), Map.of(), Map.of(), Map.of());
        return InstancePlan.plan(List.of(WANTED), renamed, observed, PlannerState.empty(), InstanceLimits.DEFAULT, NOW);
    }
}

package io.aion.broker.instances;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/**
 * Tests how the instance planner treats a microservice that runs once when AION starts. The base class simulates the
 * process: {@code live(ID, 0)} starts it, and {@code end(0, 0, exitCode)} ends it with the output "cannot open /dev/x"
 * (the zeros are queue lengths). Resetting {@code memory} simulates a restart of the service broker, which runs the
 * planner.
 */
class StartupPlanTest extends PlannedInstance {

    @Test
    void startupRunsOnceAndAgainWhenItIsChanged() {
        wanted = startup("v1");
        assertThat(plan().actions()).hasSize(1);
        live(ID, 0);
        runs.set(0, with(runs.getFirst(), OptionalInt.empty()));
        plan();
        end(0, 0, 2);
        assertThat(outcome.actions()).isEmpty();
        assertThat(state()).isEqualTo("failed");
        assertThat(reason()).isEqualTo("exited 2; it runs again when AION restarts; last lines: cannot open /dev/x");
        memory = PlannerState.empty();
        assertThat(plan().actions()).as("the broker was killed; AION was not").isEmpty();
        wanted = startup("v2");
        assertThat(plan().actions()).hasSize(1);
    }

    @Test
    void startupRunsAgainAfterAllOfAionWasStopped() {
        wanted = startup("v1");
        plan();
        live(ID, 0);
        plan();
        exitOnRequest();
        memory = PlannerState.empty();
        assertThat(plan().actions()).singleElement().isInstanceOf(Action.Start.class);
    }

    @Test
    void startupRunsAgainIfAChangeIsRevertedWhileItIsStopping() {
        wanted = startup("v1");
        plan();
        live(ID, 0);
        plan();
        wanted = startup("v2");
        assertThat(plan().actions()).singleElement().isInstanceOf(Action.Stop.class);
        runs.set(0, runs.getFirst().withState(Optional.empty(), true, Optional.empty())); // stopping, not yet exited
        wanted = startup("v1");
        assertThat(plan().actions()).isEmpty();
        exitOnRequest();
        assertThat(plan().actions()).singleElement().isInstanceOf(Action.Start.class);
    }

    @Test
    void startupRunsAgainIfItsRemovalIsRevertedWhileItIsStopping() {
        wanted = startup("v1");
        plan();
        live(ID, 0);
        plan();
        assertThat(plan(List.of()).actions()).singleElement().isInstanceOf(Action.Stop.class);
        runs.set(0, runs.getFirst().withState(Optional.empty(), true, Optional.empty()));
        assertThat(plan().actions()).isEmpty();
        exitOnRequest();
        assertThat(plan().actions()).singleElement().isInstanceOf(Action.Start.class);
    }

    /** Returns an instance without a queue. Another fingerprint stands for a changed definition. */
    private static DesiredInstance startup(String fingerprint) {
        return new DesiredInstance(
                KEY, StartMode.STARTUP, true, 1, 1, Optional.empty(), "", new Launchable.Ready(fingerprint), false);
    }

    /** Marks the run as exited at AION's request. */
    private void exitOnRequest() {
        Exit exit = new Exit(OptionalInt.of(143), now, true, ""); // 128 + SIGTERM
        runs.set(0, runs.getFirst().withState(Optional.empty(), true, Optional.of(exit)));
    }
}

package io.aion.broker.instances;

import static io.aion.broker.instances.Backlogs.backlog;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/**
 * Tests how the instance planner keeps {@code minInstances} copies of a microservice running, which share one queue of
 * kanban (messages). The base class simulates the device: {@code backlog(ready, consumers)} is the queue's state, and
 * {@code live(id, waiting)} starts a copy while that many kanban wait. {@code start(id, waiting)} is the expected
 * action, and {@code ID} is the first copy.
 */
class KeptCopiesTest extends PlannedInstance {

    private static final InstanceId SECOND = new InstanceId("alert", 1, 2);
    private static final InstanceId THIRD = new InstanceId("alert", 1, 3);
    private static final OptionalInt EMPTY_QUEUE = OptionalInt.of(0);

    private void wantAlwaysOn(boolean startsImmediately, int minInstances, int maxInstances) {
        wanted = new DesiredInstance(
                KEY,
                StartMode.ALWAYS,
                startsImmediately,
                minInstances,
                maxInstances,
                Optional.empty(),
                wanted.queue(),
                wanted.launch(),
                false);
    }

    @Test
    void allCopiesStartWithoutAKanbanAndABacklogAddsNone() {
        wantAlwaysOn(true, 3, 3);
        assertThat(plan().actions())
                .containsExactly(start(ID, EMPTY_QUEUE), start(SECOND, EMPTY_QUEUE), start(THIRD, EMPTY_QUEUE));
        live(ID, 0);
        live(SECOND, 0);
        live(THIRD, 0);
        backlog = backlog(100, 3);
        assertThat(plan().actions()).isEmpty();
    }

    @Test
    void firstKanbanStartsTheCopiesIfTheyDoNotStartImmediately() {
        wantAlwaysOn(false, 2, 4);
        assertThat(plan().actions()).isEmpty();
        backlog = backlog(1, 0);
        assertThat(plan().actions()).containsExactly(start(ID, OptionalInt.of(1)));
        live(ID, 1);
        backlog = backlog(0, 1);
        assertThat(plan().actions()).containsExactly(start(SECOND, EMPTY_QUEUE));
    }

    @Test
    void failingCopyBacksOffLongerEachTimeWhileTheOtherKeepsRunning() {
        wantAlwaysOn(true, 2, 2);
        live(ID, 0);
        backlog = backlog(0, 1);
        now = now.plusSeconds(600);
        for (int backoffSeconds : new int[] {1, 2, 4}) {
            assertThat(plan().actions()).containsExactly(start(SECOND, EMPTY_QUEUE));
            live(SECOND, 0);
            plan();
            runs.set(1, ended(runs.get(1), 1)); // The second copy exits with code 1.
            assertThat(plan().actions()).isEmpty();
            now = now.plusSeconds(backoffSeconds).minusMillis(1);
            assertThat(plan().actions()).isEmpty();
            now = now.plusMillis(1);
        }
    }
}

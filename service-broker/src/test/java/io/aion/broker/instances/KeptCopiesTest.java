package io.aion.broker.instances;

import static io.aion.broker.instances.Backlogs.backlog;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** {@code minInstances}: several copies share one queue and keep running. */
class KeptCopiesTest extends PlannedInstance {

    private static final InstanceId SECOND = new InstanceId("alert", 1, 2);
    private static final InstanceId THIRD = new InstanceId("alert", 1, 3);
    private static final OptionalInt EMPTY_QUEUE = OptionalInt.of(0);

    private void keep(boolean atStart, int minInstances, int maxInstances) {
        wanted = new DesiredInstance(
                KEY,
                StartMode.ALWAYS,
                atStart,
                minInstances,
                maxInstances,
                Optional.empty(),
                wanted.queue(),
                wanted.launch(),
                false);
    }

    @Test
    void allCopiesStartWithoutAKanbanAndABacklogAddsNone() {
        keep(true, 3, 3);
        assertThat(plan().actions())
                .containsExactly(start(ID, EMPTY_QUEUE), start(SECOND, EMPTY_QUEUE), start(THIRD, EMPTY_QUEUE));
        live(ID, 0);
        live(SECOND, 0);
        live(THIRD, 0);
        backlog = backlog(100, 3);
        assertThat(plan().actions()).isEmpty();
    }

    @Test
    void withoutStartupTheFirstKanbanStartsThem() {
        keep(false, 2, 4);
        assertThat(plan().actions()).isEmpty();
        backlog = backlog(1, 0);
        assertThat(plan().actions()).containsExactly(start(ID, OptionalInt.of(1)));
        live(ID, 1);
        backlog = backlog(0, 1);
        assertThat(plan().actions()).containsExactly(start(SECOND, EMPTY_QUEUE));
    }

    @Test
    void failingCopyBacksOffLongerEachTimeWhileTheOtherKeepsRunning() {
        keep(true, 2, 2);
        live(ID, 0);
        backlog = backlog(0, 1);
        now = now.plusSeconds(600);
        for (int pause : new int[] {1, 2, 4}) {
            assertThat(plan().actions()).containsExactly(start(SECOND, EMPTY_QUEUE));
            live(SECOND, 0);
            plan();
            runs.set(1, ended(runs.get(1), 1));
            assertThat(plan().actions()).isEmpty();
            now = now.plusSeconds(pause).minusMillis(1);
            assertThat(plan().actions()).isEmpty();
            now = now.plusMillis(1);
        }
    }
}

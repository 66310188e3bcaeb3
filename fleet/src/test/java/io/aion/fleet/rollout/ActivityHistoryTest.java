package io.aion.fleet.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.WorkerHealth.Sender;
import io.aion.spring.WorkerHealth.Service;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ActivityHistoryTest {

    private static final int SLOTS_PER_DAY = 17_280;

    /** A receiver keeps reporting its counts for a worker that is switched off. */
    @Test
    void historyOfADisconnectedWorkerDoesNotGrow() {
        Service recorder = new Service("recorder", "running", "", "", 0, 0, 0, 0, 0, 0, 0, Map.of());
        ActivityHistory history = new ActivityHistory();
        history.add(0, "first", null);

        for (int slot = 1; slot <= SLOTS_PER_DAY; slot++) {
            history.addReceiver(slot, slot, "office", recorder, new Sender(100, 0, 0));
        }

        assertThat(history.countSlotsSince(0, "recorder on office")).isEqualTo(ActivityHistory.MAX_STEP_SLOTS + 1);
    }
}

package io.aion.broker.named;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.QueueSize;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class NamedQueueBudgetTest {

    private static final long BUDGET = 10_000;
    private static final long RESERVE = 100;
    private static final QueueSize OPEN = budget(0, 0).nextLimit(QueueSize.ZERO);

    @Test
    void oneQueueMayTakeTheWholeBudget() {
        NamedQueueBudget nearly = budget(BUDGET - 1, NamedQueueBudget.MAX_MESSAGES - 1);
        assertThat(NamedQueueBudget.isFull(nearly.used(), nearly.nextLimit(OPEN)))
                .isFalse();
    }

    @Test
    void eitherLimitClosesQueuesWithABacklogAndLeavesTheOthersOpen() {
        for (NamedQueueBudget usedUp : List.of(budget(BUDGET, 1), budget(1, NamedQueueBudget.MAX_MESSAGES))) {
            assertThat(NamedQueueBudget.isFull(usedUp.used(), usedUp.nextLimit(OPEN)))
                    .isTrue();
            assertThat(NamedQueueBudget.isFull(new QueueSize(50, 50), usedUp.nextLimit(OPEN)))
                    .isFalse();
        }
    }

    @Test
    void smallChangesLeaveTheLimitAlone() {
        assertThat(new NamedQueueBudget(QueueSize.ZERO, BUDGET + 500, RESERVE).nextLimit(OPEN))
                .isEqualTo(OPEN);
        QueueSize closed = budget(BUDGET, 1).nextLimit(OPEN);
        assertThat(budget(9_000, 1).nextLimit(closed)).isEqualTo(closed);
        assertThat(budget(7_000, 1).nextLimit(closed)).isEqualTo(OPEN);
    }

    @Test
    void theNearerLimitDecidesHowLongTheSpaceLasts() {
        Duration hour = Duration.ofHours(1);
        assertThat(budget(1_000, 1).hoursLeft(QueueSize.ZERO, hour)).isEqualTo(9);
        assertThat(budget(1_000, NamedQueueBudget.MAX_MESSAGES / 4).hoursLeft(QueueSize.ZERO, hour))
                .isEqualTo(3);
        assertThat(budget(1_000, 1).hoursLeft(new QueueSize(2_000, 1), hour)).isNull();
    }

    private static NamedQueueBudget budget(long bytes, long messages) {
        return new NamedQueueBudget(new QueueSize(bytes, messages), BUDGET, RESERVE);
    }
}

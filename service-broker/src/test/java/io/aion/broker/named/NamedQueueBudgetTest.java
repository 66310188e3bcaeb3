package io.aion.broker.named;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.QueueSize;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code NamedQueueBudget}, which shares disk space among user-defined RabbitMQ queues. Each queue may use the
 * whole budget, in bytes and in messages. Once their total reaches it, every queue's limit drops to a small reserve.
 */
class NamedQueueBudgetTest {

    private static final long BUDGET_BYTES = 10_000;
    private static final long RESERVE_BYTES = 100;
    /** The limit of each queue while the budget is not used up. */
    private static final QueueSize NORMAL_LIMIT = budgetWithUsage(0, 0).nextLimit(QueueSize.ZERO);

    @Test
    void oneQueueMayTakeTheWholeBudget() {
        NamedQueueBudget nearly = budgetWithUsage(BUDGET_BYTES - 1, NamedQueueBudget.MAX_MESSAGES - 1);
        assertThat(NamedQueueBudget.isFull(nearly.used(), nearly.nextLimit(NORMAL_LIMIT)))
                .isFalse();
    }

    @Test
    void eitherLimitClosesQueuesWithABacklogAndLeavesTheOthersOpen() {
        for (NamedQueueBudget usedUp :
                List.of(budgetWithUsage(BUDGET_BYTES, 1), budgetWithUsage(1, NamedQueueBudget.MAX_MESSAGES))) {
            assertThat(NamedQueueBudget.isFull(usedUp.used(), usedUp.nextLimit(NORMAL_LIMIT)))
                    .isTrue();
            assertThat(NamedQueueBudget.isFull(new QueueSize(50, 50), usedUp.nextLimit(NORMAL_LIMIT)))
                    .isFalse();
        }
    }

    @Test
    void smallChangesLeaveTheLimitAlone() {
        assertThat(new NamedQueueBudget(QueueSize.ZERO, BUDGET_BYTES + 500, RESERVE_BYTES).nextLimit(NORMAL_LIMIT))
                .isEqualTo(NORMAL_LIMIT);
        // A lowered limit is raised again only below 80 % of the budget.
        QueueSize loweredLimit = budgetWithUsage(BUDGET_BYTES, 1).nextLimit(NORMAL_LIMIT);
        assertThat(budgetWithUsage(9_000, 1).nextLimit(loweredLimit)).isEqualTo(loweredLimit);
        assertThat(budgetWithUsage(7_000, 1).nextLimit(loweredLimit)).isEqualTo(NORMAL_LIMIT);
    }

    @Test
    void theNearerLimitDecidesHowLongTheSpaceLasts() {
        // The queues grew from empty within an hour. A tenth of the bytes leaves 9 hours, and a quarter of the messages
        // leaves 3. Shrinking queues have no estimate.
        Duration hour = Duration.ofHours(1);
        assertThat(budgetWithUsage(1_000, 1).hoursLeft(QueueSize.ZERO, hour)).isEqualTo(9);
        assertThat(budgetWithUsage(1_000, NamedQueueBudget.MAX_MESSAGES / 4).hoursLeft(QueueSize.ZERO, hour))
                .isEqualTo(3);
        assertThat(budgetWithUsage(1_000, 1).hoursLeft(new QueueSize(2_000, 1), hour))
                .isNull();
    }

    private static NamedQueueBudget budgetWithUsage(long bytes, long messages) {
        return new NamedQueueBudget(new QueueSize(bytes, messages), BUDGET_BYTES, RESERVE_BYTES);
    }
}

package io.aion.status.board;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.status.board.RecentKanbanIndex.SendInfo;
import org.junit.jupiter.api.Test;

/** Tests the bounded index that maps the ID of a recent kanban (message) to its send time and its flow (trace) ID. */
class RecentKanbanIndexTest {
    @Test
    void indexKeepsTheMostRecentIdsAndTheFlowsOfTheNewest() {
        RecentKanbanIndex index = new RecentKanbanIndex(2_000);
        for (int i = 1; i <= 5_000; i++) {
            index.add("k" + i, i, "f" + i);
        }
        // The capacity of 2,000 evicts the first 3,000 entries. Only the newest 1,024 keep their flow ID.
        for (int i = 1; i <= 5_000; i++) {
            assertThat(index.find("k" + i))
                    .isEqualTo(i <= 3_000 ? null : new SendInfo(i, i > 5_000 - 1_024 ? "f" + i : null));
        }

        index.add("k4000", 9, "again");
        assertThat(index.find("k4000")).isEqualTo(new SendInfo(9, "again"));
    }
}

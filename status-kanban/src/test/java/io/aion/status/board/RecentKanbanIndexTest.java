package io.aion.status.board;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.status.board.RecentKanbanIndex.SendInfo;
import org.junit.jupiter.api.Test;

class RecentKanbanIndexTest {
    @Test
    void indexKeepsTheMostRecentIdsAndTheFlowsOfTheNewest() {
        RecentKanbanIndex sent = new RecentKanbanIndex(2_000);
        for (int i = 1; i <= 5_000; i++) {
            sent.add("k" + i, i, "f" + i);
        }
        for (int i = 1; i <= 5_000; i++) {
            assertThat(sent.find("k" + i))
                    .isEqualTo(i <= 3_000 ? null : new SendInfo(i, i > 5_000 - 1_024 ? "f" + i : null));
        }

        sent.add("k4000", 9, "again");
        assertThat(sent.find("k4000")).isEqualTo(new SendInfo(9, "again"));
    }
}

package io.aion.kanban;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class KanbanIdTest {

    private static final Instant START = Instant.parse("2026-11-22T10:00:30.123Z");
    private static final String FLOW = KanbanId.newFlowId(Clock.fixed(START, ZoneOffset.UTC));

    @Test
    void flowIdTellsItsStartTime() {
        assertThat(KanbanId.timestampMillis(FLOW)).hasValue(START.toEpochMilli());
        assertThat(KanbanId.timestampMillis("FFFFFFFF-FFFF-7FFF-BFFF-FFFFFFFFFFFF"))
                .hasValue((1L << 48) - 1);
    }

    @Test
    void onlyIdsOfTheFormOfAUuidV7HaveATime() {
        assertThat(KanbanId.timestampMillis("")).isEmpty();
        assertThat(KanbanId.timestampMillis(FLOW + "0")).isEmpty();
        for (int i = 0; i < FLOW.length(); i++) {
            for (char replacement : "07aFg-+ ７".toCharArray()) {
                String id = FLOW.substring(0, i) + replacement + FLOW.substring(i + 1);
                assertThat(KanbanId.timestampMillis(id).isPresent())
                        .as(id)
                        .isEqualTo(id.matches("\\p{XDigit}{8}-\\p{XDigit}{4}-7[-\\p{XDigit}]{21}"));
            }
        }
    }
}

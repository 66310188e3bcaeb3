package io.aion.spring.erase;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ErasureCriteriaTest {

    private static final Instant ASKED = Instant.parse("2026-12-21T10:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final ErasureCriteria WANTED =
            new ErasureCriteria(Person.of("key", "4711", List.of("id")), null, ASKED, List.of(), false);

    private static boolean goes(ErasureCriteria wanted, Instant at) {
        ErasureCriteria.ItemMatcher choice = wanted.new ItemMatcher();
        boolean kanban = choice.matchesKanban(Map.of("id", "4711"), "camera", at);
        assertThat(choice.matchesLine("saw 4711", "camera", at)).isEqualTo(kanban);
        assertThat(choice.matchesKanban(Map.of("id", "4712"), "camera", at)).isFalse();
        return kanban;
    }

    /** What is dated ahead was made before the clock was set back. */
    @Test
    void aPersonGoesFromBeforeTheErasureWhateverTheClockWas() {
        ErasureCriteria wanted = WANTED.includingFuture(ASKED.plusSeconds(1)).asDryRun();
        assertThat(goes(wanted, ASKED.minusSeconds(1))).isTrue();
        assertThat(goes(wanted, ASKED.plusSeconds(1))).isFalse();
        assertThat(goes(wanted, ASKED.plus(HOUR).plusSeconds(2))).isTrue();
    }

    /** Else a clock that is set back then would have the present erased. */
    @Test
    void laterNothingCountsAsDatedAhead() {
        ErasureCriteria wanted = WANTED.includingFuture(ASKED.plus(HOUR));
        assertThat(goes(wanted, ASKED.minusSeconds(1))).isTrue();
        assertThat(goes(wanted, ASKED.plus(HOUR.multipliedBy(24)))).isFalse();
    }
}

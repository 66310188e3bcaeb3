package io.aion.spring.erase;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests which timestamps a request to erase a person's data covers. It covers items from before the request. In its
 * first hour, it also covers items that are dated more than an hour ahead of the time passed to
 * {@code includingFuture}.
 */
class ErasureCriteriaTest {

    private static final Instant REQUESTED_AT = Instant.parse("2026-12-21T10:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);
    /** Selects the person whose metadata field "id" is 4711. */
    private static final ErasureCriteria CRITERIA =
            new ErasureCriteria(Person.of("key", "4711", List.of("id")), null, REQUESTED_AT, List.of(), false);

    /**
     * Returns whether the person's data with this timestamp matches. Also checks that a message (kanban) and a log line
     * give the same result, and that another person never matches.
     */
    private static boolean isErased(ErasureCriteria criteria, Instant at) {
        ErasureCriteria.ItemMatcher matcher = criteria.new ItemMatcher();
        boolean kanban = matcher.matchesKanban(Map.of("id", "4711"), "camera", at);
        assertThat(matcher.matchesLine("saw 4711", "camera", at)).isEqualTo(kanban);
        assertThat(matcher.matchesKanban(Map.of("id", "4712"), "camera", at)).isFalse();
        return kanban;
    }

    /** An item with a future date was created before the clock was set back. */
    @Test
    void erasureCoversEarlierItemsAndItemsDatedInTheFuture() {
        ErasureCriteria criteria =
                CRITERIA.includingFuture(REQUESTED_AT.plusSeconds(1)).asDryRun();
        assertThat(isErased(criteria, REQUESTED_AT.minusSeconds(1))).isTrue();
        assertThat(isErased(criteria, REQUESTED_AT.plusSeconds(1))).isFalse();
        assertThat(isErased(criteria, REQUESTED_AT.plus(HOUR).plusSeconds(2))).isTrue();
    }

    /** Otherwise, setting the clock back later would erase current items. */
    @Test
    void laterRunDoesNotEraseItemsDatedInTheFuture() {
        ErasureCriteria criteria = CRITERIA.includingFuture(REQUESTED_AT.plus(HOUR));
        assertThat(isErased(criteria, REQUESTED_AT.minusSeconds(1))).isTrue();
        assertThat(isErased(criteria, REQUESTED_AT.plus(HOUR.multipliedBy(24)))).isFalse();
    }
}

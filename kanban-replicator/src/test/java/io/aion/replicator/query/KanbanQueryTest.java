package io.aion.replicator.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.replicator.store.LogSelection;
import io.aion.replicator.store.MetadataCondition;
import io.aion.spring.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the query parameters of a search in the log of kanban (messages) are parsed and validated. */
class KanbanQueryTest {

    private static final Instant NOW = Instant.ofEpochSecond(1_000);

    @Test
    void allParametersAreCombinedInTheSelection() {
        KanbanQuery query = KanbanQuery.of(
                Map.of(
                        "service", List.of("watch"),
                        "from", List.of("90s"),
                        "limit", List.of("7"),
                        "receipts", List.of("false"),
                        "meta.a%2Eb.$c", List.of("1")),
                NOW);
        assertThat(query.limit()).isEqualTo(7);
        // The range is in microseconds, from 90 s before NOW to an hour after it, which allows for clock skew. The "$"
        // is escaped for MongoDB, and the value matches as text or as a number.
        assertThat(query.selection())
                .isEqualTo(new LogSelection(
                        "",
                        Set.of("watch"),
                        910_000_000,
                        4_600_000_000L,
                        false,
                        List.of(new MetadataCondition("a%2Eb.%24c", List.of("1", 1L)))));
    }

    @Test
    void defaultLimitIs100() {
        assertThat(KanbanQuery.of(Map.of(), NOW).limit()).isEqualTo(100);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "limit|0|1 to 1000",
                "limit|1001|1 to 1000",
                "limit|many|1 to 1000",
                "from|yesterday|2026-01-31T10:20:30Z",
                "flow|''|empty",
                "serivce|a|flow, from, key, limit, next, receipts, service, text, to",
                "next|2|the previous response",
                "text|''|empty",
                "meta.|a|meta.<path>",
                "to|2026-13-01T00:00:00Z|must be a time"
            })
    void invalidParameterGetsAnErrorThatNamesTheValidValues(String name, String value, String expected) {
        assertThatThrownBy(() -> KanbanQuery.of(Map.of(name, List.of(value)), NOW))
                .isInstanceOf(ProblemException.class)
                .hasMessageStartingWith("400")
                .hasMessageContaining(expected);
    }

    @Test
    void repeatedParameterInvertedRangeAndOverlongValueAreRefused() {
        assertThatThrownBy(() -> KanbanQuery.of(Map.of("flow", List.of("a", "b")), NOW))
                .hasMessageContaining("2 times");
        assertThatThrownBy(() -> KanbanQuery.of(Map.of("from", List.of("1m"), "to", List.of("2m")), NOW))
                .hasMessageContaining("before");
        assertThatThrownBy(() -> KanbanQuery.of(Map.of("meta.a", List.of("x".repeat(2_000))), NOW))
                .hasMessageContaining("1024");
    }
}

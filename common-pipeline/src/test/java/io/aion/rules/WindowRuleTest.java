package io.aion.rules;

import static io.aion.rules.RuleBench.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.kanban.Kanban;
import java.math.BigInteger;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the rule {@code window}, which aggregates fields over tumbling time windows, separately for each value of the
 * field {@code by}. A window closes 1 s after its end, so that slightly late input still counts.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after {@code ZERO} (2026-03-02T08:00Z).
 * {@code live} advances the clock and delivers a kanban (a message), {@code old} delivers one without advancing it, and
 * {@code until} only advances it. {@code change} restarts the rule with the given settings. {@code take} removes and
 * returns the outputs (or one field of each).
 */
class WindowRuleTest {

    private static final String SUM = "window: {every: 10s, fields: {v: [sum]}}";

    @Test
    void windowIsAlignedToTheClockAndClosesWithoutFurtherKanban() {
        RuleBench bench = new RuleBench(
                        "window: {every: 10s, by: m.id, fields: {v: [min, max, mean, sum, count, first, last]}}")
                .live(3_000, "{m: {id: a}, v: 0.2}")
                .live(4_000, "{m: {id: a}, v: null}")
                .live(9_999, "{m: {id: a}, v: 0.1}");

        assertThat(bench.until(10_999).take()).isEmpty();
        assertThat(bench.until(11_000).take()).singleElement().satisfies(output -> {
            assertThat(output.time()).isEqualTo(RuleBench.ZERO + 9_999);
            assertThat(output.metadata()).isEqualTo(json("""
                    {window: {start: '2026-03-02T08:00:00.000Z', end: '2026-03-02T08:00:10.000Z'}, m: {id: a},
                     v: {min: 0.1, max: 0.2, mean: 0.15, sum: 0.3, count: 2, first: 0.2, last: 0.1}}"""));
        });
        assertThat(bench.until(3_600_000).take()).isEmpty();
    }

    @Test
    void outOfOrderKanbanCountsUntilItsWindowClosesAndIsThenRefused() {
        RuleBench bench = new RuleBench(SUM).live(10_500, "{v: 1}").old(9_900, "{v: 2}");

        assertThat(bench.live(11_000, "{v: 4}").take("v.sum")).containsExactly(2L);
        assertThatThrownBy(() -> bench.old(9_950, "{v: 8}"))
                .hasMessageContaining("the kanban is late")
                .hasFieldOrPropertyWithValue("code", "late");
        assertThat(bench.until(30_000).take("v.sum")).containsExactly(5L);
    }

    @Test
    void aSeriesThatLagsIsNotLate() {
        RuleBench bench = new RuleBench("window: {every: 10s, by: m, time: at, fields: {v: [sum]}}")
                .live(0, "{m: a, v: 1, at: '2026-03-02T17:00:00+09:00'}")
                .live(1, "{m: b, v: 2, at: '2026-03-01 08:00:01Z'}")
                .live(2, "{m: b, v: 4, at: " + (RuleBench.ZERO - 86_395_000) + "}");

        // Machine b's timestamps lag by a day (86_400_000 ms), and both fall in one window.
        assertThat(bench.until(11_000).take("v.sum")).containsExactly(6L, 1L);
        // Invalid timestamps: no zone, seconds instead of milliseconds, and a future date.
        assertThatThrownBy(() -> bench.old(0, "{m: a, v: 1, at: '2026-03-02T17:00:00'}"))
                .hasMessageContaining("with an offset");
        assertThatThrownBy(() -> bench.old(0, "{m: a, v: 1, at: 1772438400}")).hasMessageContaining("milliseconds");
        assertThatThrownBy(() -> bench.old(0, "{m: a, v: 1, at: '2100-01-01T00:00:00Z'}"))
                .hasMessageContaining("in the future");
    }

    @Test
    void aRefusedKanbanChangesNothing() {
        RuleBench bench = new RuleBench("window: {every: 10s, fields: {v: [sum], w: [max]}}").live(0, "{v: 1, w: 1}");

        assertThatThrownBy(() -> bench.old(20_000, "{v: 1}")).hasMessage("the kanban has no field w");
        assertThatThrownBy(() -> bench.old(1, "{v: 1, w: '2'}")).hasMessage("w is a text, but [max] need a number");
        assertThat(bench.until(11_000).take("v.sum")).containsExactly(1L);
    }

    @Test
    void wholeNumbersStayExact() {
        RuleBench bench = new RuleBench(SUM).live(0, "{v: 9223372036854775807}").live(1, "{v: 2}");

        assertThat(bench.until(11_000).take("v.sum")).containsExactly(new BigInteger("9223372036854775809"));
    }

    @Test
    void aCounterRisesAcrossWindowsWrapsAndRestarts() {
        RuleBench bench =
                new RuleBench("window: {every: 10s, fields: {a: [increase], b: [increase]}, counterBits: {a: 16}}");
        // Only a is declared as 16 bits wide, so 65_530 to 4 is a wrap for a and a reset for b. 20_000 to 3 is too far
        // for a wrap.
        long[] values = {65_000, 65_530, 4, 20_000, 3};
        for (int i = 0; i < values.length; i++) {
            bench.live(i * 10_000L, "{a: %d, b: %<d}".formatted(values[i]));
        }

        assertThat(bench.until(60_000).take())
                .extracting(output ->
                        output.metadata().get("a") + " " + output.metadata().get("b"))
                .containsExactly(
                        "{increase=0} {increase=0}",
                        "{increase=530} {increase=530}",
                        "{increase=10} {increase=4}",
                        "{increase=19996} {increase=19996}",
                        "{increase=3} {increase=3}");
    }

    @Test
    void newAggregateKeepsTheOpenWindowButANewLengthClosesIt() {
        RuleBench bench = new RuleBench(SUM)
                .live(1_000, "{v: 1}")
                .change("window: {every: 10s, fields: {v: [sum, max]}}")
                .live(2_000, "{v: 2}")
                .change("window: {every: 1m, fields: {v: [sum, max]}}")
                .live(3_000, "{v: 4}");

        assertThat(bench.until(61_000).take("v")).containsExactly(json("{sum: 3, max: 2}"), json("{sum: 4, max: 4}"));
    }

    @Test
    void groupsAreLimitedAndClosedGroupsFreeTheirEntries() {
        RuleBench bench = new RuleBench("window: {every: 10s, by: m, fields: {v: [sum]}}");
        for (int m = 0; m < RuleState.MAX_ENTRIES; m++) {
            bench.old(0, Kanban.of(Map.of("m", m, "v", 1)));
        }

        assertThatThrownBy(() -> bench.old(0, "{m: more, v: 1}")).hasMessageContaining("10000 values of 'by'");
        // 7.0 is the existing group 7, and is still accepted.
        assertThat(bench.old(0, "{m: 7.0, v: 1}").until(11_000).take()).hasSize(RuleState.MAX_ENTRIES);
        // The windows are closed now, so a new group replaces an old one.
        assertThat(bench.live(12_000, "{m: more, v: 1}").state.entries()).hasSize(RuleState.MAX_ENTRIES);
    }
}

package io.aion.rules;

import static io.aion.rules.RuleBench.json;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests that rules still read state entries in the format of the first release that had rules. The stored times are
 * epoch milliseconds, and 1772438400000 is the start of the bench's clock.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after {@code ZERO} (2026-03-02T08:00Z).
 * {@code live} advances the clock and delivers a kanban (a message), {@code old} delivers one without advancing it, and
 * {@code until} only advances it. {@code change} restarts the rule with the given settings. {@code take} removes and
 * returns the outputs (or one field of each).
 */
class EarlierStateTest {

    @Test
    void openWindowAndItsCounterContinue() {
        RuleBench bench = new RuleBench("window: {every: 10s, by: m, fields: {v: [increase, count]}}");
        for (String m : List.of("a", "b")) {
            put(bench, "10000\nm\n\n\"" + m, 11_000, """
    {by: {m: %s}, counters: {v: 12}, length: 10000, latest: 1772438401000, closedUntil: 1772438400000,
     open: {'1772438400000': {v: {count: 1, numbers: 1, sum: '12', increase: '2', min: 12, max: 12,
       first: 12, firstAt: 1772438401000, last: 12, lastAt: 1772438401000}}}}""".formatted(m));
        }

        // Machine a adds 15 - 12 to its stored increase of 2. Machine b keeps its stored result.
        assertThat(bench.live(2_000, "{m: a, v: 15}").until(11_000).take("v"))
                .containsExactly(json("{increase: 5, count: 2}"), json("{increase: 2, count: 1}"));
    }

    @Test
    void aPendingAlarmIsRaisedAndCleared() {
        String alarm = "alarm: {when: v > 1, for: 3s, by: m, text: 'Is {v}'}";
        RuleBench bench = new RuleBench(alarm);
        put(bench, "when\nm\n\n7", 3_000, """
    {phase: pending, latest: 1772438400000, by: {m: 7}, since: 1772438400000, deadline: 1772438403000,
     text: '', metadata: {m: 7, v: 2}, dataPath: '', files: []}""");

        assertThat(bench.change(alarm).live(4_000, "{m: 7, v: 0}").take("alarm.text"))
                .containsExactly("Is 2", "Is 2");
    }

    @Test
    void anErasureReachesValuesWhoseSenderWasNotRecorded() {
        RuleBench bench = new RuleBench("window: {every: 10s, by: m, fields: {v: [list]}}");
        put(bench, "10000\nm\n\n\"a", 11_000, """
    {by: {m: a}, length: 10000, latest: 1772438401000, closedUntil: 1772438400000,
     open: {'1772438400000': {v: {count: 1, list: [{at: 1772438401000, value: B-17}]}}}}""");
        bench.live(2_000, "{m: a, v: oats}").live(2_000, "{m: b, v: B-17}");

        bench.erase(new ErasureFilter() {
            @Override
            public boolean matches(Map<String, @Nullable Object> metadata, long time) {
                return metadata.containsValue("B-17");
            }

            @Override
            public ErasureFilter sentBy(String sender) {
                return (_, _) -> false;
            }
        });

        assertThat(bench.until(11_000).take("v.list")).containsExactly(List.of("oats"), List.of("B-17"));
    }

    @Test
    void keptFieldsThatFitWithoutTheirSendersStillFit() {
        String fields = IntStream.range(0, 30).mapToObj(i -> "f" + i + ": %1$s").collect(joining(", "));
        RuleBench bench = new RuleBench("compute: {by: m, keep: {" + fields.formatted("null") + "}}");
        Map<String, ?> values = json("{" + fields.formatted("in-production") + "}");

        for (int m = 0; m < RuleState.MAX_ENTRIES; m++) {
            bench.old(0, Kanban.of(Metadata.with(new HashMap<>(values), "m", m)))
                    .take();
        }

        assertThat(bench.state.entries()).hasSize(RuleState.MAX_ENTRIES);
    }

    /**
     * Stores an entry in the old format, with a timer that is due at {@code due}. The name joins the window length or
     * "when", the grouping field and its value.
     */
    private static void put(RuleBench bench, String name, long due, String value) {
        bench.state.put(name, new StateEntry(RuleBench.kanban(value).metadata(), RuleBench.ZERO + due, false));
    }
}

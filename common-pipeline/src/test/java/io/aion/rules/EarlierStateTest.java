package io.aion.rules;

import static io.aion.rules.RuleBench.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Entries in the form in which the first release with rules stored them. */
class EarlierStateTest {

    @Test
    void anOpenWindowAndItsCounterGoOn() {
        RuleBench bench = new RuleBench("window: {every: 10s, by: m, fields: {v: [increase, count]}}");
        for (String m : List.of("a", "b")) {
            put(bench, "10000\nm\n\n\"" + m, 11_000, """
    {by: {m: %s}, counters: {v: 12}, length: 10000, latest: 1772438401000, closedUntil: 1772438400000,
     open: {'1772438400000': {v: {count: 1, numbers: 1, sum: '12', increase: '2', min: 12, max: 12,
       first: 12, firstAt: 1772438401000, last: 12, lastAt: 1772438401000}}}}""".formatted(m));
        }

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

    private static void put(RuleBench bench, String name, long due, String value) {
        bench.state.put(name, new StateEntry(RuleBench.kanban(value).metadata(), RuleBench.ZERO + due, false));
    }
}

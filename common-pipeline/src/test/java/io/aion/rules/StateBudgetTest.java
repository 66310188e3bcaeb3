package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.kanban.Kanban;
import io.aion.topology.Names.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the memory budget that all rules share. */
class StateBudgetTest {

    private static final String WINDOW = IntStream.range(0, 100)
            .mapToObj(tag -> "t" + tag + ": [mean]")
            .collect(Collectors.joining(", ", "window: {every: 1h, by: m, fields: {", "}}"));

    /** The smallest budget, which is 96 MiB. */
    private StateBudget budget = new StateBudget(0, "Add memory.");

    @Test
    void largestWindowRefusesNewKeysWhileOtherRulesContinue() {
        RuleBench shift = fill(add("shift", WINDOW), 600);
        RuleBench day = fill(add("day", WINDOW), 450);
        RuleBench week = add("week", WINDOW);
        assertThat(budget.warning()).isEmpty();
        fill(week, 200);
        assertThat(budget.warning().orElseThrow())
                .containsSubsequence("shift (", "day (", "week (", "96 MiB", "Add memory.");
        fill(week, 450);

        assertThatThrownBy(() -> shift.old(0, reading(600)))
                .isInstanceOf(RuleRefusalException.class)
                .hasMessageContainingAll("shift can't take a new value of 'by'", "shared memory budget");
        assertThat(shift.old(0, reading(599)).state.entries()).hasSize(600);
        assertThat(day.old(0, reading(450)).state.entries()).hasSize(451);

        // Removing a rule makes room.
        budget.retain(List.of(new Instance("shift", 1), new Instance("day", 1)));
        assertThat(shift.old(0, reading(600)).state.entries()).hasSize(601);
        assertThat(budget.warning()).isEmpty();
    }

    @Test
    void equalWindowsStopNearTheBudgetAndSmallRulesContinue() {
        List<RuleBench> windows =
                IntStream.range(0, 6).mapToObj(n -> add("w" + n, WINDOW)).toList();
        RuleBench small = add("small", "compute: {by: m, keep: {t0: 0}}");
        for (int key = 0; key < 400; key++) {
            for (RuleBench window : windows) {
                try {
                    window.old(0, reading(key));
                } catch (RuleRefusalException e) {
                    assertThat(e.reason()).contains("shared memory budget");
                }
            }
            small.old(0, reading(key));
        }

        assertThat(windows.stream()
                                .mapToLong(window -> window.state.size.heapBytes())
                                .sum()
                        >> 20)
                .isBetween(96L, 106L);
        assertThat(small.state.entries()).hasSize(400);

        // Closed windows free their memory.
        windows.forEach(window -> window.until(7_200_000));
        assertThat(budget.warning()).isEmpty();
    }

    @Test
    void stateMustFitIntoRedisButAlarmsAreNeverRefused() {
        budget = new StateBudget(8L << 30, "");
        String text = "x".repeat(100_000);
        List<RuleBench> rules = new ArrayList<>();
        for (String name : List.of("a", "b", "c", "d", "e", "f")) {
            RuleBench rule = add(
                    name,
                    name.equals("a") ? "compute: {by: m, keep: {v: 0}}" : "alarm: {when: v != '', for: 1h, by: m}");
            IntStream.range(0, 150).forEach(key -> rule.old(0, Kanban.of(Map.of("m", key, "v", text))));
            rules.add(rule);
        }

        assertThatThrownBy(() -> rules.getFirst().old(0, "{m: new, v: x}")).hasMessageContaining("64 MiB in Redis");
        assertThat(rules.getFirst().old(0, "{m: 1, v: x}").take()).hasSize(151);
        assertThat(rules.getLast().until(3_600_001).take()).hasSize(150);
    }

    @Test
    void statesOfRemovedRulesReduceTheBudgetInRedis() {
        RuleBench notes = add("notes", "compute: {by: m, keep: {v: 0}}");
        IntStream.range(0, 100).forEach(key -> notes.old(0, Kanban.of(Map.of("m", key, "v", "x".repeat(100_000)))));
        budget.setUnusedBytes(32 << 20);
        assertThat(budget.warning()).isEmpty();

        budget.setUnusedBytes(90 << 20);
        assertThatThrownBy(() -> notes.old(0, "{m: new, v: x}"))
                .hasMessageContainingAll("notes can't take", "6 MiB in Redis", "removed or changed rules take 90 MiB");

        budget.setUnusedBytes(0);
        assertThat(notes.old(0, "{m: new, v: x}").state.entries()).hasSize(101);
    }

    private RuleBench add(String name, String yaml) {
        RuleBench bench = new RuleBench(yaml);
        budget.add(new Instance(name, 1), RuleBench.rule(yaml), bench.state);
        return bench;
    }

    private static RuleBench fill(RuleBench bench, int keys) {
        IntStream.range(0, keys).forEach(key -> bench.old(0, reading(key)));
        return bench;
    }

    private static Kanban reading(int key) {
        Map<String, Object> metadata = new HashMap<>(Map.of("m", key));
        IntStream.range(0, 100).forEach(tag -> metadata.put("t" + tag, 20.5));
        return Kanban.of(metadata);
    }
}

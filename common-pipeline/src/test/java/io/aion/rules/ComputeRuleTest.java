package io.aion.rules;

import static io.aion.rules.RuleBench.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the rule {@code compute}: {@code split} makes a message of each list element, {@code where} filters,
 * {@code set} computes fields, {@code keep} remembers fields between messages, {@code key} chooses the routing key, and
 * {@code drop} removes fields.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after {@code ZERO} (2026-03-02T08:00Z).
 * {@code live} advances the clock and delivers a kanban (a message), and {@code old} delivers one without advancing it.
 * {@code take} removes and returns the outputs.
 */
class ComputeRuleTest {

    @Test
    void computeFiltersSetsFieldsInOrderAndKeepsTheRest() {
        RuleBench bench = new RuleBench("compute: {where: raw != null, set: {p.bar: raw / 8, high: p.bar > 2, raw: 0}}")
                .live(1, "{raw: null}")
                .old(5, RuleBench.kanban("{raw: 20, p: {id: 7}}").withFiles("/data", List.of("a.jpg")));

        assertThat(bench.take()).singleElement().satisfies(output -> {
            assertThat(output.metadata()).isEqualTo(json("{raw: 0, p: {id: 7, bar: 2.5}, high: true}"));
            assertThat(output.kanban().fileList()).containsExactly("a.jpg");
            assertThat(output.key()).isEqualTo("default");
            assertThat(output.time()).isEqualTo(RuleBench.ZERO + 5);
        });
    }

    @Test
    void computeDropsFieldsAfterEvaluatingKeyAndKeep() {
        RuleBench bench = new RuleBench(
                "compute: {keep: {n: 0}, set: {n: n + 1, was: $keys($)}, key: raw, drop: [raw, n, p.id, p.no.such, none]}");

        assertThat(bench.live(0, "{raw: a, p: {id: 7, bar: 2}}").take())
                .extracting(output -> output.key() + output.metadata())
                .containsExactly("a{p={bar=2}, was=[raw, p, n]}");
        assertThat(bench.kept().getFirst().fields()).isEqualTo(json("{n: 1}"));
    }

    @Test
    void eachElementIsFilteredAndGetsItsOwnKey() {
        RuleBench bench = new RuleBench("compute: {split: mm, where: mm > 0, key: \"mm > 5 ? 'scrap' : 'good'\"}");

        assertThat(bench.live(0, "{lot: 1, mm: [4, 0, 9]}").take())
                .extracting(output -> output.key() + output.metadata())
                .containsExactly("good{lot=1, mm=4}", "scrap{lot=1, mm=9}");
        assertThatThrownBy(() -> bench.live(0, "{mm: 4}")).hasMessage("mm is a number, but 'split' needs a list");
        assertThatThrownBy(() -> bench.live(0, "{mm: [" + "1,".repeat(1001) + "]}"))
                .hasMessageContaining("at most 1000");
    }
}

package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.kanban.Kanban;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the limits on what one kanban (a message) may cost in a {@code compute} rule: 4 MiB of extra output, 5,000,000
 * evaluation steps, and the size of an expression's values. {@code split: parts} makes an output for each element of
 * that list, and copies all other fields into it.
 */
class WorkBudgetTest {

    @Test
    void splitOfAWideReadingIsRefusedWithAHint() {
        assertThatThrownBy(() -> run("split: parts", wide(1_000))).hasMessageContainingAll("4 MiB", "'drop'");
        assertThat(run("split: parts", wide(100)).take()).hasSize(1_000);
    }

    @Test
    void elementsFilteredByWhereDoNotCountAgainstTheSizeLimit() {
        assertThat(run("split: parts, where: parts = 7", wide(1_000)).take("parts"))
                .containsExactly(7L);
    }

    @Test
    void aLargeKanbanPassesButMayNotMultiply() {
        Kanban large = Kanban.of(Map.of("a", "x".repeat(3 << 20), "b", "x".repeat(3 << 20)));

        assertThat(run("set: {c: $length(a)}", large).take()).hasSize(1);
        assertThatThrownBy(() -> run("set: {c: a, d: b}", large)).hasMessageContainingAll("4 MiB", "in a file");
    }

    @Test
    void allElementsShareOneStepLimit() {
        assertThatThrownBy(() -> run("split: parts, where: '$count([1..100000]) = 0'", wide(0)))
                .hasMessageContaining("5000000 steps");
        assertThatThrownBy(() -> run("split: parts, where: parts < 0", wide(100_000)))
                .hasMessageContaining("5000000 steps");
    }

    @Test
    void anExpressionEndsBeforeItFillsTheHeap() {
        for (String huge : new String[] {
            "parts.$pad('', 4000000)",
            "parts.([1..200000])",
            "($t := $pad('', 4000000); $join(parts.$t))",
            "[1..200000].{'n': $}",
            "parts.$merge([$$])"
        }) {
            assertThatThrownBy(() -> run("set: {x: \"" + huge + "\"}", wide(1_000)), huge)
                    .hasMessageContaining("the expression creates more than");
        }
    }

    @Test
    void discardedIntermediateResultsDoNotCount() {
        assertThat(run("set: {x: \"$sum([1..30].$length($pad('', 1000000)))\"}", wide(0))
                        .take("x"))
                .containsExactly(30_000_000L);
    }

    /** Passes the kanban to a rule with these settings. {@code take} then returns the outputs, or one field of each. */
    private static RuleBench run(String settings, Kanban kanban) {
        return new RuleBench("compute: {" + settings + "}").old(0, kanban);
    }

    /** Returns a kanban with the given number of numeric fields (tags), and a list {@code parts} of 1,000 numbers. */
    private static Kanban wide(int tags) {
        Map<String, Object> fields = new HashMap<>();
        IntStream.range(0, tags).forEach(i -> fields.put("t" + i, i));
        fields.put("parts", IntStream.range(0, 1_000).boxed().toList());
        return Kanban.of(fields);
    }
}

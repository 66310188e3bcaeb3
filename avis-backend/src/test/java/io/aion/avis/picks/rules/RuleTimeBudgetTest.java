package io.aion.avis.picks.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the CPU budget of the rules that pick important log lines. The rules may use 200 ms per second, and skip lines
 * beyond that. One line is charged at most 20 ms.
 */
class RuleTimeBudgetTest {

    private static final LogLine LINE = new LogLine("camera", 1, StandardStream.ANY, LineLevel.NONE, 0, "a crack");

    private long nanos;

    /** Returns how many of the lines a rule picks if evaluating one line takes the given time. */
    private long picked(int lines, Duration each) {
        // The budget reads the clock at the start, and then before and after each line.
        RuleTimeBudget budget = new RuleTimeBudget(() -> nanos += each.toNanos() / 2);
        PickRulesFile.ParseResult rules = PickRulesFile.parse(
                "rules: [{name: crack, pattern: crack, reason: The glass is broken}]".getBytes(StandardCharsets.UTF_8));
        PickRuleEvaluator evaluator = new PickRuleEvaluator(rules.rules().orElseThrow(), "camera", budget, 0);
        long picked = IntStream.range(0, lines)
                .filter(line -> evaluator.evaluate(LINE, line, line) != null)
                .count();
        assertThat(budget.skippedLines()).isEqualTo(lines - picked);
        return picked;
    }

    @Test
    void fewSlowEvaluationsSkipNoLine() {
        assertThat(picked(3, Duration.ofMillis(600))).isEqualTo(3);
    }

    @Test
    void persistentlySlowRulesSkipLines() {
        // 100 lines of 10 ms exceed the budget, so many must be skipped.
        assertThat(picked(100, Duration.ofMillis(10))).isLessThan(60);
    }
}

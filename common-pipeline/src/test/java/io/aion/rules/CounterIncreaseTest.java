package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests the {@code increase} of a 16-bit counter {@code v} in a time window. A fall may be a reset to 0, a wraparound
 * at 65536, or a bad reading.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after its start. {@code live} advances the
 * clock and delivers a kanban (a message), and {@code until} only advances it. {@code take} removes and returns the
 * outputs (or one field of each).
 */
class CounterIncreaseTest {

    @Test
    void temporaryDipAddsNothing() {
        assertIncrease(1, "52000.5 52001.0 52000.9 52001.5");
        assertIncrease(2, "52000 52001 0 52002");
        assertIncrease(1, "52000 52001 0 0 0 52001");
        assertIncrease(2, "52000 52001 31000 52002");
        assertIncrease(2, "52000 52001 50000 52002");
        assertIncrease(2, "100 101 98 99 102");
    }

    @Test
    void countingContinuesAcrossARestartOrAWrap() {
        assertIncrease(3, "40000 40001 0 1 2"); // a reset: 1 + 2
        assertIncrease(901, "40000 40001 900 900"); // a reset: 1 + 900
        assertIncrease(10_536, "60000 5000"); // a wrap: 65536 - 60000 + 5000
        assertIncrease(902, "40000 40001 900 901");
        assertIncrease(10, "65530 65535 0 4");
        assertIncrease(200, "0 50 100 0 50 100");
        assertIncrease(3, "0 1 0 1 0 1");
    }

    @Test
    void windowCorrectsAPlausibleButWrongReading() {
        assertThat(total("1h", "40000 40001 7 40002")).isEqualTo(2);
        assertThat(total("1h", "40000 40001 65535 40002")).isEqualTo(2);
    }

    @Test
    void resetNearTheEndOfTheRangeIsNotAWrap() {
        assertIncrease(4, "49999 50000 50001 0 0 1 2");
        assertIncrease(120, "63000 63060 30 60");
        assertIncrease(1, "60000 60000 0 1");
        assertIncrease(10_540, "55000 60000 4"); // a wrap, because it fits the previous rise of 5000
    }

    @Test
    void aWrapDuringAGapCounts() {
        RuleBench bench = new RuleBench("window: {every: 8h, fields: {v: [increase]}, counterBits: {v: 16}}")
                .live(0, "{v: 60000}")
                .live(1_000, "{v: 60001}")
                .live(5_540_000, "{v: 4}");
        // One count a second, across the wrap: 65536 - 60000 + 4.
        assertThat(bench.until(30_000_000).take("v.increase")).containsExactly(5_540L);
    }

    @Test
    void gapIsReportedAndDoesNotChangeTheRate() {
        RuleBench bench = new RuleBench("window: {every: 10s, fields: {v: [increase, rate]}}")
                .live(9_000, "{v: 500}")
                .live(19_000, "{v: 520}")
                .live(108_000, "{v: null}")
                .live(109_000, "{v: 700}");
        assertThat(bench.until(200_000).take("v"))
                .containsExactly(
                        RuleBench.json("{increase: 0, rate: 0.0}"),
                        RuleBench.json("{increase: 20, rate: 2.0}"),
                        RuleBench.json("{increase: 180, rate: 2.0, increaseSeconds: 90}"));
    }

    /** Asserts the total increase of the space-separated readings, in one window and in a window for each. */
    private static void assertIncrease(double total, String values) {
        assertThat(total("1h", values)).as("%s in one window", values).isEqualTo(total);
        assertThat(total("1s", values)).as("%s in a window each", values).isEqualTo(total);
    }

    /** Sends one reading a second to windows of the length {@code every}, and returns the sum of their increases. */
    private static double total(String every, String values) {
        RuleBench bench =
                new RuleBench("window: {every: " + every + ", fields: {v: [increase]}, counterBits: {v: 16}}");
        long time = 0;
        for (String value : values.split(" ", -1)) {
            bench.live(time, "{v: " + value + "}");
            time += 1_000;
        }
        return bench.until(4_000_000).take("v.increase").stream()
                .mapToDouble(increase -> ((Number) increase).doubleValue())
                .sum();
    }
}

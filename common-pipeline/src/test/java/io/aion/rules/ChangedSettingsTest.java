package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests that changed settings apply to running delays and open windows. {@code soFar} is the interval of a window's
 * interim results, and {@code wait} is how long it waits for late input.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after its start. {@code live} advances the
 * clock and delivers a kanban (a message), and {@code until} only advances it. {@code change} restarts the rule with
 * the given settings. {@code take} removes and returns the outputs, and {@code takeKeys} gives each as routing key and
 * time, such as "raised 3000".
 */
class ChangedSettingsTest {

    @Test
    void runningDelayGetsTheNewLength() {
        String alarm = "alarm: {when: v > 7, for: %s, clearAfter: %s}";
        RuleBench bench = new RuleBench(alarm.formatted("10m", "5s"))
                .live(0, "{v: 9}")
                .until(5_000)
                .change(alarm.formatted("10s", "5s"))
                .live(20_000, "{v: 1}")
                .change(alarm.formatted("10s", "1m"));
        // Raised 10 s after the first reading, and cleared 1 minute after the second.
        assertThat(bench.until(900_000).takeKeys()).containsExactly("raised 10000", "cleared 80000");
    }

    @Test
    void delayThatHasAlreadyElapsedEndsAtTheChange() {
        RuleBench bench = new RuleBench("alarm: {silence: 1h}")
                .live(0, "{}")
                .until(60_000)
                .change("alarm: {silence: 10s}");
        assertThat(bench.until(60_000).takeKeys()).containsExactly("raised 60000");
    }

    @Test
    void anOpenWindowFollowsWaitAndSoFar() {
        RuleBench bench = new RuleBench("window: {every: 1m, wait: 1h, fields: {v: [sum]}}")
                .live(0, "{v: 1}")
                .change("window: {every: 1m, soFar: 30s, fields: {v: [sum]}}");
        // A result has the time of the last millisecond that it covers.
        assertThat(bench.until(61_000).takeKeys()).containsExactly("soFar 29999", "default 59999");
    }

    @Test
    void changingTheWindowLengthAndBackCountsEachSecondAndIncreaseOnce() {
        String window = "window: {every: %s, fields: {s: [seconds], v: [increase]}}";
        RuleBench bench = new RuleBench(window.formatted("1m"))
                .live(0, "{s: run, v: 100}")
                .until(10_000)
                .change(window.formatted("30s"))
                .live(15_000, "{s: run, v: 105}")
                .until(25_000)
                .change(window.formatted("1m"))
                .live(40_000, "{s: run, v: 107}");
        // The two rows add up to the 60 s in the state "run", and to the counter's rise from 100 to 107.
        assertThat(bench.until(61_000).take())
                .extracting(
                        row -> row.metadata().get("s") + " " + row.metadata().get("v"))
                .containsExactly("{seconds={run=15}} {increase=5}", "{seconds={run=45}} {increase=2}");
    }
}

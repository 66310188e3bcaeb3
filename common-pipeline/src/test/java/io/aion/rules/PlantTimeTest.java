package io.aion.rules;

import static io.aion.rules.RuleBench.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.rules.OperatorAction.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests windows and schedules in local time, and the time-based results of windows. {@code timeMean} is the
 * time-weighted mean, {@code seconds} the time spent at each value, and {@code soFar} the interval of interim results.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after {@code ZERO} (2026-03-02T08:00Z).
 * {@code live} advances the clock and delivers a kanban (a message), {@code old} delivers one without advancing it, and
 * {@code until} only advances it. {@code act} sends an operator's action, and {@code erase} deletes stored values that
 * contain a text. {@code take} removes and returns the outputs (or one field of each).
 */
class PlantTimeTest {

    private static final String BERLIN = "\ntimeZone: Europe/Berlin";
    private static final long HOUR = 3_600_000;

    @Test
    void aLocalDayMayHave23Or25Hours() {
        RuleBench bench = new RuleBench("window: {cron: 0 0 * * *, fields: {v: [count]}}" + BERLIN)
                .live(millisAt("2026-03-28T23:00:00Z"), "{v: 1}")
                .live(millisAt("2026-10-25T22:59:00Z"), "{v: 1}");

        assertThat(bench.until(millisAt("2026-11-01T00:00:00Z")).take("window"))
                .containsExactly(
                        json(
                                "{start: '2026-03-28T23:00:00.000Z', end: '2026-03-29T22:00:00.000Z', day: '2026-03-29', seconds: 82800}"),
                        json(
                                "{start: '2026-10-24T22:00:00.000Z', end: '2026-10-25T23:00:00.000Z', day: '2026-10-25', seconds: 90000}"));
        // The night shift is an hour longer when summer time ends.
        assertThat(RuleBench.rule("window: {cron: '0 6,14,22 * * *', fields: {v: [count]}}" + BERLIN)
                        .maxDelayMillis())
                .isEqualTo(9 * HOUR);
    }

    @Test
    void localTimesAreParsedInARepeatedHourAndInAnOlderFile() {
        long now = millisAt("2026-11-01T00:00:00Z");
        RuleBench bench = new RuleBench("window: {every: 1h, time: at, fields: {at: [count]}}" + BERLIN, now);
        List.of("2026/10/25 2:10", "2026-10-25 02:50:00", "2026-10-25T02:10:00.5", "2026/1/5 9:00")
                .forEach(time -> bench.old(now, "{at: '" + time + "'}"));

        assertThat(bench.until(now + 2 * HOUR).take("window.start"))
                .containsExactly("2026-10-25T00:00:00.000Z", "2026-10-25T01:00:00.000Z", "2026-01-05T08:00:00.000Z");
    }

    @Test
    void aValueHoldsUntilTheNextAlsoThroughEmptyWindows() {
        RuleBench bench = new RuleBench("window: {every: 10s, empty: yes, fields: {v: [timeMean, seconds, list, sum]}}")
                .live(0, "{v: -20}")
                .live(7_500, "{v: 4}")
                .live(22_000, "{v: null}");

        // The first time-weighted mean is (-20 * 7.5 + 4 * 2.5) / 10.
        assertThat(bench.until(41_000).take("v"))
                .containsExactly(
                        json("{timeMean: -14.0, seconds: {'-20': 7.5, '4': 2.5}, list: [-20, 4], sum: -16}"),
                        json("{timeMean: 4.0, seconds: {'4': 10}, list: [], sum: 0}"),
                        json("{timeMean: 4.0, seconds: {'4': 2}, list: [], sum: 0}"),
                        json("{timeMean: null, seconds: {}, list: [], sum: 0}"));
        assertThat(bench.act(42_000, Kind.FORGET, Map.of()).until(HOUR).take()).isEmpty();
    }

    @Test
    void openWindowSendsInterimResults() {
        RuleBench bench = new RuleBench("window: {every: 30s, soFar: 10s, fields: {s: [seconds]}}")
                .live(0, "{s: run}")
                .live(15_000, "{s: jam}");

        assertThat(bench.until(HOUR).take())
                .extracting(output -> output.key() + " " + Metadata.get(output.metadata(), "window.seconds") + " "
                        + Metadata.get(output.metadata(), "s.seconds"))
                .containsExactly("soFar 10 {run=10}", "soFar 20 {jam=5, run=15}", "default 30 {jam=15, run=15}");
    }

    @Test
    void anErasedPersonLeavesTheValuesOfAWindowButIsCounted() {
        RuleBench bench = new RuleBench("window: {every: 10s, fields: {b: [count, list, seconds]}}")
                .live(0, "{b: B-17}")
                .live(1, "{b: C}")
                .live(2, "{b: B-17}")
                .erase("B-17");

        assertThat(bench.state.entries().toString()).doesNotContain("B-17");
        assertThat(bench.until(11_000).take("b")).containsExactly(json("{count: 3, list: [C], seconds: {C: 0.001}}"));
    }

    @Test
    void scheduleBeforeAQueryWaitsForTheLastWindow() {
        RuleBench bench = new RuleBench("schedule: {cron: 0 10 * * *}\n    nextService: {default: [{name: b}]}\n"
                + "  b: {readyMade: {sql: {url: 'sqlite:/a.db', query: select 1}}}" + BERLIN);

        // 10:00 in Berlin is an hour after the start. A schedule that triggers a query fires 5 s late.
        assertThat(bench.until(HOUR + 4_999).take()).isEmpty();
        assertThat(bench.until(HOUR + 5_000).take("schedule.time")).containsExactly("2026-03-02T09:00:00.000Z");
    }

    /** Converts an instant to the bench's time. */
    private static long millisAt(String time) {
        return Instant.parse(time).toEpochMilli() - RuleBench.ZERO;
    }
}

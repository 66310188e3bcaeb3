package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the rule {@code schedule}, which sends a kanban (a message) at the times of a cron expression. The simulated
 * clock starts at {@code RuleBench.ZERO}, 2026-03-02T08:00Z, and all expected times are in UTC.
 */
class ScheduleRuleTest {

    private static final long HOUR = 3_600_000;

    @Test
    void scheduleSendsOnceForAllTimesMissedWhileTheDeviceWasOff() {
        RuleRunner run = new RuleRunner(
                RuleBench.rule("schedule: {cron: 0 6 * * *, timeZone: Asia/Tokyo}"), Map.of(), RuleBench.ZERO);

        // 06:00 in Tokyo is 21:00 UTC.
        assertThat(run.advance(run.nextDueTime().orElseThrow() - 1)).isEmpty();
        assertThat(run.advance(run.nextDueTime().orElseThrow()))
                .extracting(output -> output.metadata().toString())
                .containsExactly("{schedule={time=2026-03-02T21:00:00.000Z, previous=2026-03-01T21:00:00.000Z}}");
        assertThat(run.advance(RuleBench.ZERO + 100 * HOUR))
                .extracting(output -> output.metadata().toString())
                .containsExactly("{schedule={time=2026-03-05T21:00:00.000Z, previous=2026-03-02T21:00:00.000Z}}");
    }

    @Test
    void aChangeKeepsTheTimeOfTheLastKanban() {
        RuleBench bench = new RuleBench("schedule: {cron: 0 9 * * *}").until(3 * HOUR);

        assertThat(bench.change("schedule: {cron: '0 10,12 * * *'}")
                        .until(5 * HOUR)
                        .take("schedule.previous"))
                .containsExactly("2026-03-01T09:00:00.000Z", "2026-03-02T09:00:00.000Z");
    }

    @Test
    void summerTimeNeitherSkipsNorRepeatsATime() {
        // Berlin skips 02:30 on 29 March, and has it twice on 25 October.
        assertThat(times("30 2 * * *", "2026-03-28T12:00:00Z"))
                .containsExactly("2026-03-29T01:00:00Z", "2026-03-30T00:30:00Z", "2026-03-31T00:30:00Z");
        assertThat(times("30 2 * * *", "2026-10-24T12:00:00Z"))
                .containsExactly("2026-10-25T00:30:00Z", "2026-10-26T01:30:00Z", "2026-10-27T01:30:00Z");
        assertThat(times("30 * * * *", "2026-10-25T00:00:00Z"))
                .containsExactly("2026-10-25T00:30:00Z", "2026-10-25T01:30:00Z", "2026-10-25T02:30:00Z");
    }

    @Test
    void cronSupportsNamesRangesStepsAndEitherDayField() {
        assertThat(times("0 1 * * FRI-sun", "2026-01-01T12:00:00Z"))
                .containsExactly("2026-01-02T00:00:00Z", "2026-01-03T00:00:00Z", "2026-01-04T00:00:00Z");
        assertThat(times("0 1 6 * 0", "2026-01-01T12:00:00Z"))
                .containsExactly("2026-01-04T00:00:00Z", "2026-01-06T00:00:00Z", "2026-01-11T00:00:00Z");
        assertThat(times("10-50/40 1 29 feb *", "2026-01-01T12:00:00Z"))
                .containsExactly("2028-02-29T00:10:00Z", "2028-02-29T00:50:00Z", "2032-02-29T00:10:00Z");
    }

    /** Returns the next three times after {@code from} of a schedule in Berlin. */
    private static List<String> times(String cron, String from) {
        Rule rule = RuleBench.rule("schedule: {cron: '" + cron + "', timeZone: Europe/Berlin}");
        RuleRunner run = new RuleRunner(rule, Map.of(), Instant.parse(from).toEpochMilli());
        return Stream.generate(
                        () -> run.advance(run.nextDueTime().orElseThrow()).getFirst())
                .limit(3)
                .map(output -> Instant.ofEpochMilli(output.time()).toString())
                .toList();
    }
}

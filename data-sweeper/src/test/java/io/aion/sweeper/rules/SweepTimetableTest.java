package io.aion.sweeper.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when a rule for deleting old files is due, also if the wall clock jumps. Each test starts at noon UTC. */
class SweepTimetableTest {

    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");

    private final SweepTimetable timetable = new SweepTimetable(ZoneId.of("Asia/Tokyo"));

    /** Returns a rule of which only the schedule matters. */
    private static SweepRule rule(SweepSchedule schedule) {
        return new SweepRule(
                "r",
                new RuleScope.Folder("Data"),
                NamePattern.ALL,
                new SweepRule.Limits(1, SweepRule.NO_LIMIT, SweepRule.NO_LIMIT, 0, false),
                Duration.ZERO,
                false,
                schedule,
                false);
    }

    /** Returns whether the rule is due after the elapsed time, with the wall clock shifted by the offset. */
    private boolean due(SweepRule rule, Duration elapsed, Duration clockOffset) {
        return !timetable
                .dueRules(List.of(rule), NOON.plus(elapsed).plus(clockOffset), NOON.plus(elapsed))
                .isEmpty();
    }

    @Test
    void dailyRuleIsDueOnceADayInLocalTime() {
        SweepRule night = rule(new SweepSchedule.Daily(LocalTime.MIDNIGHT));
        // Noon UTC is 21:00 in Tokyo.
        Duration untilMidnight = Duration.ofHours(3);
        assertThat(due(night, Duration.ZERO, Duration.ZERO)).as("at the start").isFalse();
        assertThat(due(night, untilMidnight.minusSeconds(1), Duration.ZERO)).isFalse();
        assertThat(due(night, untilMidnight, Duration.ZERO)).isTrue();
        assertThat(due(night, untilMidnight.plusSeconds(10), Duration.ZERO)).isFalse();
        assertThat(due(night, untilMidnight.plusDays(1).plusHours(2), Duration.ZERO))
                .as("after a long sweep")
                .isTrue();
    }

    @Test
    void dailyRuleIsNotDueWhenTheClockJumpsOverItsTime() {
        SweepRule night = rule(new SweepSchedule.Daily(LocalTime.MIDNIGHT));
        due(night, Duration.ZERO, Duration.ZERO);
        assertThat(due(night, Duration.ofSeconds(10), Duration.ofDays(300))).isFalse();
        assertThat(due(night, Duration.ofSeconds(20), Duration.ofDays(300))).isFalse();
        assertThat(due(night, Duration.ofSeconds(30), Duration.ZERO)).isFalse();
        assertThat(due(night, Duration.ofHours(3), Duration.ZERO)).isTrue();
    }

    @Test
    void fixedDelayRuleIsDueAgainAfterItsDelay() {
        SweepRule rule = rule(new SweepSchedule.FixedDelay(Duration.ofMinutes(10)));
        assertThat(due(rule, Duration.ZERO, Duration.ZERO)).isTrue();
        timetable.markRun(List.of(rule), NOON);
        assertThat(due(rule, Duration.ofMinutes(9), Duration.ofDays(300))).isFalse();
        assertThat(due(rule, Duration.ofMinutes(10), Duration.ZERO)).isTrue();
    }
}

package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that rules keep working when the clock of the device or of a machine jumps. An error of {@code -RuleBench.ZERO}
 * puts the clock in 1970.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after {@code ZERO} (2026-03-02T08:00Z).
 * {@code live} advances the clock and delivers a kanban (a message), and {@code until} only advances it. {@code clock}
 * sets the error of the device's clock. {@code take} removes and returns the outputs (or one field of each), and
 * {@code takeKeys} gives each as routing key and time, such as "raised 3000".
 */
class WrongClockTest {

    private static final long MINUTE = 60_000;
    private static final long YEARS = 3 * 365 * 1_440 * MINUTE;

    @Test
    void alarmChecksEachLiveReadingAndKeepsItsDelayWhenTheClockJumps() {
        RuleBench bench = new RuleBench("alarm: {when: hot, for: 3s}");
        long time = 0;
        for (long error : new long[] {0, -30 * MINUTE, YEARS, 0, -RuleBench.ZERO, 0}) {
            bench.clock(error).live(time, "{hot: true}").live(time + 2_000, "{hot: true}");
            assertThat(bench.take()).isEmpty();
            assertThat(bench.live(time + 4_000, "{hot: false}").take("alarm.state"))
                    .containsExactly("raised", "cleared");
            time += 5_000;
        }
    }

    @Test
    void aWindowCountsEachLiveReadingOnceWhateverTheClockDoes() {
        long[] errors = {0, 0, -3_000, -30 * MINUTE, 30 * MINUTE, YEARS, -RuleBench.ZERO};
        Seeds.forEach(20, random -> {
            for (String spans : List.of("every: 10s", "every: 1m, empty: yes, soFar: 5s", "cron: 0 * * * *")) {
                RuleBench bench = new RuleBench("window: {" + spans + ", fields: {v: [count, seconds]}}");
                for (int i = 0; i < 100; i++) {
                    if (random.nextInt(10) == 0) {
                        bench.clock(errors[random.nextInt(errors.length)]);
                    }
                    bench.live(i * 1_000L, "{v: 1}");
                }
                // The interim results of "soFar" have another key, and are not counted.
                assertThat(bench.until(200 * MINUTE).take().stream()
                                .filter(output -> output.key().equals("default"))
                                .mapToLong(output -> Metadata.getLong(
                                        Metadata.asObject(output.metadata().get("v")), "count"))
                                .sum())
                        .as(spans)
                        .isEqualTo(100);
            }
        });
    }

    @Test
    void aWindowStaysWholeThroughAStartIn1970AndASmallStepBack() {
        RuleBench bench = new RuleBench("window: {every: 1h, fields: {v: [increase]}}").live(0, "{v: 10}");
        bench.clock(-RuleBench.ZERO).live(MINUTE, "{v: 11}").clock(0).live(2 * MINUTE, "{v: 13}");
        bench.live(61 * MINUTE, "{v: 14}").clock(-5 * MINUTE).live(62 * MINUTE, "{v: 20}");

        // From 10 to 13 in the first hour, and on to 20 in the second.
        assertThat(bench.until(200 * MINUTE).take("v.increase")).containsExactly(3L, 7L);
    }

    @Test
    void readingWithAWrongZoneDoesNotAffectLaterReadings() {
        RuleBench window = new RuleBench("window: {every: 10m, time: at, fields: {v: [count]}}").live(0, stamped(0));
        RuleBench silence = new RuleBench("alarm: {silence: 10m, time: at}").live(0, stamped(0));

        // 540 minutes is a zone error of 9 hours.
        assertThatThrownBy(() -> window.live(1, stamped(540 * MINUTE))).hasMessageContaining("in the future");
        assertThat(window.live(2, stamped(2)).until(11 * MINUTE).take("v.count"))
                .containsExactly(2L);
        // The 10 minutes of silence count from the reading at 2.
        assertThat(silence.live(1, stamped(540 * MINUTE))
                        .live(2, stamped(2))
                        .until(11 * MINUTE)
                        .takeKeys())
                .containsExactly("raised 600002");
    }

    @Test
    void readingsFromAClockThatWasSetBackAreAcceptedAfterFiveSeconds() {
        RuleBench bench = new RuleBench("alarm: {when: v = 1, time: at}")
                .live(0, stamped(0).replace("v: 1", "v: 0"));
        for (long time : new long[] {1_000, 5_000}) {
            assertThatThrownBy(() -> bench.live(time, stamped(time - 60 * MINUTE)))
                    .hasMessageContaining("the kanban is late");
        }

        assertThat(bench.live(6_000, stamped(6_000 - 60 * MINUTE)).raised()).hasSize(1);
    }

    @Test
    void scheduleResumesAfterAClockThatWasAhead() {
        // Once the clock is back, just after minute 2, the next full minute fires.
        assertThat(sent("* * * * *", MINUTE, YEARS, 2 * MINUTE + 1, 3 * MINUTE))
                .containsExactly(MINUTE, YEARS, 3 * MINUTE);
    }

    @Test
    void aScheduleDoesNotRepeatItsLastTime() {
        // 08:10 is minute 10, and minute 1_450 on the next day. Setting the clock back to 08:00 or to 1970 does not
        // repeat it.
        assertThat(sent("10 8 * * *", 10 * MINUTE, 0, 10 * MINUTE, -RuleBench.ZERO, 20 * MINUTE, 1_450 * MINUTE))
                .containsExactly(10 * MINUTE, 1_450 * MINUTE);
    }

    /** Sets the clock to each time in turn, and returns the times of the kanban that the schedule sends. */
    private static List<Long> sent(String cron, long... clock) {
        Rule rule = RuleBench.rule("schedule: {cron: '" + cron + "'}");
        RuleState state = new RuleState();
        state.apply(rule.start(state, RuleBench.ZERO));
        List<Long> sent = new ArrayList<>();
        for (long time : clock) {
            state.apply(rule.start(state, RuleBench.ZERO + time));
            if (state.nextDueTime() <= RuleBench.ZERO + time) {
                Step step = rule.wake(state, state.nextDueName(), RuleBench.ZERO + time);
                state.apply(step);
                step.outputs().forEach(output -> sent.add(output.time() - RuleBench.ZERO));
            }
        }
        return sent;
    }

    /** Returns a reading with its own timestamp. */
    private static String stamped(long time) {
        return "{v: 1, at: " + (RuleBench.ZERO + time) + "}";
    }
}

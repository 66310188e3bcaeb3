package io.aion.rules;

import static io.aion.rules.RuleBench.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.kanban.Kanban;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the rule {@code alarm}, which is raised by a condition ({@code when}) or by missing input ({@code silence}),
 * separately for each value of the field {@code by}.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after 2026-03-02T08:00Z. {@code live} advances
 * the clock and delivers a kanban (a message) from the sender m1, {@code old} delivers one without advancing it, and
 * {@code until} only advances it. {@code change} restarts the rule with the given settings. {@code take} removes and
 * returns the outputs, and {@code takeKeys} gives each as routing key and time, such as "raised 3000".
 */
class AlarmRuleTest {

    /** Raised after 3 s above 180 bar, and cleared below 175 bar. */
    private static final String HIGH = "alarm: {when: bar > 180, for: 3s, until: bar < 175, text: Too high}";

    @Test
    void backlogFromASecondSenderCanRaiseButNotClear() {
        RuleBench bench = new RuleBench("alarm: {when: bar > 180}").live(60_000, "{bar: 0}");

        bench.send(RuleBench.kanban("{bar: 200}"), "slow", 1_000).send(RuleBench.kanban("{bar: 0}"), "slow", 2_000);

        // The output is not dated before the newest reading, at 60_000.
        assertThat(bench.takeKeys()).containsExactly("raised 60000");
        assertThat(bench.live(61_000, "{bar: 0}").takeKeys()).containsExactly("cleared 61000");
    }

    @Test
    void shortPeakRaisesNoAlarm() {
        RuleBench bench = new RuleBench(HIGH).live(0, "{bar: 200}").live(2_999, "{bar: 180}");

        assertThat(bench.until(60_000).take()).isEmpty();
    }

    @Test
    void alarmIsRaisedOnceWithTheLastKanbanAndClearedByUntil() {
        RuleBench bench = new RuleBench(HIGH)
                .live(0, "{bar: 200}")
                .old(1_000, RuleBench.kanban("{bar: 240}").withFiles("/data", List.of("a.jpg")));

        assertThat(bench.until(3_000).take()).singleElement().satisfies(output -> {
            assertThat(output.kanban().fileList()).containsExactly("a.jpg");
            assertThat(output.metadata())
                    .isEqualTo(
                            json(
                                    "{bar: 240, alarm: {state: raised, text: Too high, since: '2026-03-02T08:00:00.000Z', value: 240}}"));
        });
        assertThat(bench.raised())
                .containsExactly(new ListedAlarm(
                        "raised",
                        "normal",
                        "Too high", // text
                        "2026-03-02T08:00:00.000Z", // since
                        Map.of(), // by
                        null, // seen
                        null, // shelved
                        "m1", // sender
                        240L, // value
                        null)); // measured
        // 178 is below the limit, but not below 175.
        bench.live(4_000, "{bar: 178}").live(5_000, "{bar: 200}").live(9_000, "{bar: 174}");
        assertThat(bench.takeKeys()).containsExactly("cleared 9000");
        assertThat(bench.raised()).isEmpty();
    }

    @Test
    void alarmWithoutADelayIsRaisedImmediatelyForEachGroup() {
        RuleBench bench = new RuleBench("alarm: {when: hot, by: m}")
                .live(1, "{m: a, hot: true}")
                .live(2, "{m: b, hot: true}")
                .live(3, "{m: a, hot: false}");

        assertThat(bench.takeKeys()).containsExactly("raised 1", "raised 2", "cleared 3");
        assertThat(bench.raised())
                .containsExactly(new ListedAlarm(
                        "raised",
                        "normal",
                        "hot", // text
                        "2026-03-02T08:00:00.002Z", // since
                        Map.of("m", "b"), // by
                        null, // seen
                        null, // shelved
                        "m1", // sender
                        null, // value
                        null)); // measured
    }

    @Test
    void aSilenceCountsFromTheStartAndFromEachKanban() {
        RuleBench bench =
                new RuleBench("alarm: {silence: 30s}").live(40_000, "{}").live(69_000, "{}");

        assertThat(bench.until(200_000).takeKeys()).containsExactly("raised 30000", "cleared 40000", "raised 99000");
    }

    @Test
    void backlogIsNotSilenceButAGapInItIs() {
        // The rule starts an hour after these kanban. Only the gap from 40_000 to 100_000 exceeds 30 s.
        RuleBench bench = new RuleBench("alarm: {silence: 30s}", 3_600_000);
        List.of(0, 20_000, 40_000, 100_000).forEach(time -> bench.old(time, "{}"));

        assertThat(bench.takeKeys()).containsExactly("raised 70000", "cleared 100000");
    }

    @Test
    void lateKanbanDoesNotClearTheAlarm() {
        RuleBench bench = new RuleBench(HIGH).live(10_000, "{bar: 200}").live(20_000, "{bar: 200}");

        assertThatThrownBy(() -> bench.old(5_000, "{bar: 1}")).hasMessageContaining("the kanban is late");
        assertThat(bench.raised()).hasSize(1);
    }

    @Test
    void changedLimitKeepsTheAlarmButChangedGroupingClearsIt() {
        RuleBench bench = new RuleBench(HIGH).live(0, "{bar: 200}").until(5_000);

        bench.change(HIGH.replace("180", "190")).live(6_000, "{bar: 200}");
        assertThat(bench.takeKeys()).containsExactly("raised 3000");
        assertThat(bench.change("alarm: {when: bar > 190, by: m}").takeKeys()).containsExactly("cleared 6000");
        assertThat(bench.raised()).isEmpty();
    }

    @Test
    void stateSizeIsLimited() {
        RuleBench bench = new RuleBench("alarm: {silence: 1m, by: m}");
        String large = "x".repeat(1_000_000);

        assertThatThrownBy(() -> {
                    for (int m = 0; m < 20; m++) {
                        bench.old(0, Kanban.of(Map.of("m", m, "text", large)));
                    }
                })
                .hasMessageContaining("more than 16 MiB");
    }
}

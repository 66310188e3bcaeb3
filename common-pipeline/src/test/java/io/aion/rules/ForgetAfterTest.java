package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code forgetAfter}, which drops a rule's state for a group (here a part) that has sent nothing for that long.
 * {@code keep} adds a field's last value to later messages.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after its start. {@code live} advances the
 * clock and delivers a kanban (a message), and {@code until} only advances it. {@code change} restarts the rule with
 * the given settings, and {@code act} sends an operator's action. {@code take} removes and returns the outputs (or one
 * field of each), and {@code takeKeys} gives each as routing key and time, such as "raised 3000".
 */
class ForgetAfterTest {

    private static final String KEEP = "compute: {by: part, keep: {lot: null}, forgetAfter: 10s}";

    @Test
    void keptFieldsExpireWhenTheirGroupIsSilent() {
        RuleBench bench = new RuleBench(KEEP)
                .live(0, "{part: a, lot: 1}")
                .live(0, "{part: b, lot: 2}")
                .live(9_000, "{part: a}")
                .live(18_000, "{part: a}")
                .live(18_000, "{part: b}");
        // At 18_000, part a has been silent for 9 s and part b for 18 s.
        assertThat(bench.take("lot")).containsExactly(1L, 2L, 1L, 1L, null);
        assertThat(bench.state.entries().values())
                .as("an earlier release can't wake a compute")
                .allMatch(entry -> entry.due() == StateEntry.NEVER);
        assertThat(bench.until(28_000).state.entries()).isEmpty();
    }

    @Test
    void settingAppliesToFieldsThatAreAlreadyKept() {
        String forEver = "compute: {by: part, keep: {lot: null}}";
        RuleBench bench = new RuleBench(KEEP).live(0, "{part: a, lot: 1}").change(forEver);
        assertThat(bench.until(60_000).change(KEEP).until(69_000).change(KEEP).kept())
                .hasSize(1);
        assertThat(bench.until(70_000).kept()).isEmpty();
    }

    @Test
    void aForgottenAlarmIsClearedAndLeavesNothing() {
        RuleBench bench = new RuleBench("alarm: {by: part, when: bad, for: 1s, forgetAfter: 10s}")
                .live(0, "{part: a, bad: true}")
                .live(500, "{part: b, bad: true}")
                .live(2_000, "{part: b, bad: false}")
                .act(3_000, OperatorAction.Kind.SHELVE, Map.of("part", "a"));
        // Shelving (muting) also acknowledges ("seen"). Part a is forgotten 10 s after its only reading.
        assertThat(bench.until(12_000).takeKeys())
                .containsExactly(
                        "raised 1000", "raised 1500", "cleared 2000", "seen 3000", "shelved 3000", "cleared 10000");
        assertThat(bench.state.entries()).isEmpty();
    }

    @Test
    void forgetAfterMustBeLongerThanSilence() {
        assertThat(RuleBench.parse("alarm: {by: part, silence: 1h, forgetAfter: 1m}")
                        .faults()
                        .toString())
                .contains("make it longer than 'silence'");
    }
}

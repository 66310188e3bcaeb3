package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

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

package io.aion.rules;

import static io.aion.rules.RuleBench.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.kanban.Kanban;
import io.aion.rules.OperatorAction.Kind;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code keep} of the compute rule, which stores the last value of fields and adds them to later kanban.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after 2026-03-02T08:00Z. {@code live} advances
 * the clock and delivers a kanban (a message) from the sender m1, {@code old} delivers one without advancing it, and
 * {@code until} only advances it. {@code change} restarts the rule with the given settings, {@code act} sends an
 * operator's action, and {@code erase} deletes stored values that contain a text. {@code take} removes and returns the
 * outputs (or one field of each).
 */
class FieldKeeperTest {

    /**
     * Keeps three fields, with their defaults, for each machine {@code m}. Forwards only readings that have a value
     * {@code v}.
     */
    private static final String JOIN =
            "compute: {by: m, keep: {order: null, most: 7.5, door.open: false}, where: $exists(v)}";

    @Test
    void aRollbackWithinAWeekBringsFieldsBackUnlessTheyWereErased() {
        String fewer = "compute: {by: m, keep: {most: 0}}";
        RuleBench bench = new RuleBench(JOIN).live(0, "{m: a, order: A}").live(0, "{m: b, order: B, most: 4711}");

        bench.change(fewer).erase("4711").live(1, "{m: a, most: 3}");
        assertThat(bench.take().getFirst().metadata()).doesNotContainKey("order");

        // Machine a has its order again. The fields of machine b were erased.
        assertThat(bench.change(JOIN).kept())
                .extracting(entry ->
                        entry.fields().get("order") + " " + entry.fields().get("most"))
                .containsExactly("A 3");
        bench.change(fewer)
                .until(Duration.ofDays(4).toMillis())
                .change(fewer)
                .until(Duration.ofDays(8).toMillis());
        assertThat(bench.change(JOIN).kept().getFirst().fields()).containsEntry("order", null);
    }

    @Test
    void readingGetsTheKeptFieldsOfItsMachine() {
        RuleBench bench = new RuleBench(JOIN)
                .live(0, "{m: a, order: '007'}")
                .live(1, "{m: a, v: 1}")
                .live(2, "{m: b, v: 2}");

        assertThat(bench.take())
                .<Object>extracting(RuleOutput::metadata)
                .containsExactly(
                        json("{m: a, v: 1, order: '007', most: 7.5, door: {open: false}}"),
                        json("{m: b, v: 2, order: null, most: 7.5, door: {open: false}}"));
        assertThat(bench.kept()).extracting(KeptFields::changed).containsExactly("2026-03-02T08:00:00.000Z");
        assertThat(bench.live(3, "{m: a, order: null}").state.entries()).isEmpty();
    }

    @Test
    void numberMatchesTheSameTextButNotOneWithLeadingZeros() {
        RuleBench bench = new RuleBench(JOIN)
                .live(0, "{m: 7, most: 4}")
                .live(1, "{m: '7', v: 1}")
                .live(2, "{m: '007', v: 1}");

        // '7' gets the value kept for 7, and '007' gets the default.
        assertThat(bench.take("most")).containsExactly(4L, 7.5);
    }

    @Test
    void computedFieldIsKeptBetweenSplitElements() {
        RuleBench bench = new RuleBench(
                "compute: {split: v, keep: {was: 0}, where: $abs(v - was) >= 5, set: {was: v, from: $sender}}");

        assertThat(bench.live(0, "{v: [4, 6, 10, 11]}").take("v")).containsExactly(6L, 11L);
        assertThatThrownBy(() -> bench.live(1, "{v: [50, x]}")).isInstanceOf(RuleRefusalException.class);
        assertThat(bench.live(2, "{v: [12, 16]}").take("from")).containsExactly("m1");
    }

    @Test
    void fieldsAreDroppedWhenErasedForgottenOrNoLongerKept() {
        RuleBench bench = new RuleBench(JOIN)
                .live(0, "{m: a, order: B-17}")
                .live(0, "{m: 7, most: 1}")
                .live(0, "{m: c, most: 2, order: x}");

        bench.erase("B-17").act(1, Kind.FORGET, Map.of("m", "7")).change("compute: {by: m, keep: {most: 0}}");
        assertThat(bench.kept()).<Object>extracting(KeptFields::fields).containsExactly(json("{most: 2}"));
        assertThat(bench.change("compute: {by: n, keep: {most: 0}}").kept()).isEmpty();
    }

    @Test
    void aFullStateRefusesAndLosesNothing() {
        RuleBench bench = new RuleBench(JOIN);
        for (int m = 0; m < RuleState.MAX_ENTRIES; m++) {
            bench.old(0, Kanban.of(Map.of("m", m, "most", 1)));
        }

        assertThatThrownBy(() -> bench.old(0, "{m: more, most: 1}")).hasMessageContaining("10000 values of 'by'");
        assertThat(bench.old(0, "{m: 0, v: 1}").take("most")).containsExactly(1L);
    }
}

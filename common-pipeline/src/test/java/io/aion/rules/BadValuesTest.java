package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that an unreadable ("bad") value never clears an alarm. The connector lists such values in
 * {@code machine.faults}. The conditions are JSONata expressions on the sensors {@code a} and {@code b}.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after {@code ZERO} (2026-03-02T08:00Z).
 * {@code live} advances the clock and delivers a kanban (a message) from the sender m1, {@code old} delivers one
 * without advancing it, and {@code until} only advances it. {@code change} restarts the rule with the given settings.
 * {@code take} removes and returns the outputs (or one field of each), and {@code takeKeys} gives each as routing key
 * and time, such as "raised 3000".
 */
class BadValuesTest {

    /** Completes a reading in which all values are good. */
    private static final String GOOD = ", machine: {source: m1, faults: {}}}";
    /** Completes a reading in which {@code a} is bad. */
    private static final String BAD_A = ", machine: {source: m1, faults: {a: illegal data address}}}";

    private static RuleBench alarm(String settings) {
        return new RuleBench("alarm: {" + settings + "}");
    }

    @Test
    void onlyAGoodValueClearsWhateverTheFormOfTheCondition() {
        for (String when : List.of(
                "a",
                "a = 17",
                "a in [17, 18]",
                "a != null and a > 5",
                "$not(a != 17)",
                "$string(a) = '17'",
                "$lookup($, 'a') = 17",
                "(a ?: 0) > 5",
                "b = 1 or a = 17",
                "b = 0 ? a = 17 : false")) {
            // An unreadable value, a doubtful value, and an unreachable machine.
            for (String bad : List.of(
                    "{a: null, b: 0" + BAD_A,
                    "{a: 0, b: 0" + BAD_A,
                    "{a: null, b: null, machine: {source: m1, faults: {}, offline: no answer}}")) {
                RuleBench bench = alarm("when: \"" + when + "\"").live(0, "{a: 17, b: 0" + GOOD);

                bench.live(1, bad).live(2, "{a: 0, b: 0" + GOOD);

                assertThat(bench.takeKeys()).as(when + bad).containsExactly("raised 0", "cleared 2");
            }
        }
    }

    @Test
    void badValueNeitherSatisfiesUntilNorAllowsAReset() {
        RuleBench bench = alarm("when: b > 80, until: a != 1").live(0, "{a: 1, b: 90" + GOOD);
        assertThat(bench.live(1, "{a: null, b: 0" + BAD_A).takeKeys()).containsExactly("raised 0");

        bench = alarm("when: a > 80, until: reset").live(0, "{a: 90, reset: false" + GOOD);
        assertThat(bench.live(1, "{a: null, reset: true" + BAD_A).takeKeys()).containsExactly("raised 0");
    }

    @Test
    void readableFieldsStillDecide() {
        for (String when : List.of("a > 80 or b > 80", "b > 80 or a > 80", "$not(a <= 80 and (b <= 80))")) {
            // b = 90 raises the alarm whatever a is. With b = 0, the result depends on a, so the reading is rejected.
            RuleBench bench = alarm("when: '" + when + "'").live(0, "{a: null, b: 90" + BAD_A);

            assertThatThrownBy(() -> bench.live(1, "{a: null, b: 0" + BAD_A)).hasMessageContaining("a is null");
            assertThat(bench.takeKeys()).as(when).containsExactly("raised 0");
        }
        RuleBench bench = alarm("when: a > 80 and running").live(0, "{a: 90, running: true" + GOOD);
        assertThat(bench.live(1, "{a: null, running: false" + BAD_A).takeKeys())
                .containsExactly("raised 0", "cleared 1");
    }

    @Test
    void aBadValueRestartsTheClearDelayButNotTheDelay() {
        RuleBench bench = alarm("when: a, for: 3s, clearAfter: 3s")
                .live(0, "{a: true" + GOOD)
                .live(1_000, "{a: null" + BAD_A)
                .live(2_000, "{a: true" + GOOD)
                .live(4_000, "{a: false" + GOOD)
                .live(5_000, "{a: null" + BAD_A)
                .live(6_000, "{a: false" + GOOD);

        // Raised 3 s after 0, and cleared 3 s after 6_000.
        assertThat(bench.until(20_000).takeKeys()).containsExactly("raised 3000", "cleared 9000");
    }

    @Test
    void aTotalIsGoodAgainWithTheNextGoodValue() {
        RuleBench bench = new RuleBench("compute: {keep: {n: 0}, set: {n: 'n + (a ? 1 : 0)'}}")
                .live(0, "{a: null" + BAD_A)
                .live(1, "{a: true" + GOOD);

        assertThat(bench.take("machine.faults").getLast()).isEqualTo(RuleBench.json("{}"));
    }

    @Test
    void aMachineWithABrokenSensorIsNotForgotten() {
        RuleBench bench =
                alarm("when: a > 80, by: machine.name, forgetAfter: 10s").live(0, "{a: 90" + GOOD);

        // Even this rejected reading restarts the 10 s, so the machine is forgotten at 18_000.
        assertThatThrownBy(() -> bench.live(8_000, "{a: null" + BAD_A)).hasMessageContaining("a is null");
        assertThat(bench.until(15_000).takeKeys()).containsExactly("raised 0");
        assertThat(bench.until(20_000).take("alarm.reason")).containsExactly("forgotten");
    }

    @Test
    void aNullFromAProgramIsAValue() {
        RuleBench bench = alarm("when: error = 'E17'").live(0, "{error: E17}").live(1, "{error: null}");

        assertThat(bench.takeKeys()).containsExactly("raised 0", "cleared 1");
    }

    @Test
    void aComputedOrKeptValueStaysBad() {
        // The kanban at 2 has no a, so it gets the kept, bad value. Only the reading at 3 may clear the later alarms.
        String rule = "compute: {keep: {a: null}, set: {broken: a = 17}}";
        RuleBench compute = new RuleBench(rule).live(0, "{a: 17" + GOOD).live(1, "{a: null" + BAD_A);
        compute.change(rule).live(2, "{order: 7}").live(3, "{a: 0" + GOOD).live(4, "{order: 8}");
        List<RuleOutput> outputs = compute.take();

        for (RuleBench bench : List.of(
                alarm("when: broken, combine: yes"),
                alarm("limits: l.csv").change("alarm: {limits: l.csv, by: line}", "tag,high\nbroken,0\n"))) {
            // Adds the field "line", by which the second alarm groups.
            outputs.forEach(output -> bench.old(
                    output.time() - RuleBench.ZERO,
                    output.kanban().withMetadata(Metadata.with(output.metadata(), "line", 1L))));

            assertThat(bench.takeKeys()).containsExactly("raised 0", "cleared 3");
        }
        // Once the kept value is good, no fault is attached to other kanban.
        assertThat(outputs.getLast().metadata()).doesNotContainKey("machine");
    }

    @Test
    void aSpareSensorIsAsGoodAsTheMainOne() {
        for (String pick : List.of(
                "a != null ? a : b",
                "null = a ? b : a",
                "$exists(a) and a != null ? a * 2 : b",
                "$type(a) = 'number' ? a : b",
                "a ?: b",
                "a != null ? a : b != null ? b : 0")) {
            RuleBench direct = alarm("when: \"(" + pick + ") > 80\"")
                    .live(0, "{a: null, b: 90" + BAD_A)
                    .live(1, "{a: null, b: 20" + BAD_A);

            assertThat(direct.takeKeys()).as(pick).containsExactly("raised 0", "cleared 1");
            assertThat(isBad("heat", pick, "null")).as(pick).isFalse();
            assertThat(isBad("a", pick, "null")).as(pick).isFalse();
            // A bad value that is not null is selected instead of the spare.
            assertThat(isBad("heat", pick, "7"))
                    .as(pick + " with a doubtful value")
                    .isTrue();
        }
        // Testing whether the sensor is broken gives a good result too.
        assertThat(isBad("broken", "a = null", "null")).isFalse();
    }

    @Test
    void aGuardOrAConstantDoesNotRepairASensor() {
        for (String expression : List.of(
                "a != null and a > 80",
                "a != null ? a : 0",
                "a != null ? b : null",
                "a ? b : -b",
                "a != null ? b : [a]")) {
            assertThat(isBad("heat", expression, "null")).as(expression).isTrue();
        }
        // For an unreachable machine, even a test for null has no valid result.
        RuleBench bench = alarm("when: a != null")
                .live(0, "{a: 1" + GOOD)
                .live(1, "{a: null, machine: {source: m1, faults: {}, offline: no answer}}");
        assertThat(bench.takeKeys()).containsExactly("raised 0");
    }

    /** Returns whether a field computed by the expression is marked bad, if sensor a is bad and has the given value. */
    private static boolean isBad(String field, String expression, String a) {
        RuleBench bench = new RuleBench("compute: {set: {" + field + ": \"" + expression + "\"}}")
                .live(0, "{b: 20, a: " + a + BAD_A);
        return BadValues.reasonOf(bench.take().getFirst().metadata(), field) != null;
    }
}

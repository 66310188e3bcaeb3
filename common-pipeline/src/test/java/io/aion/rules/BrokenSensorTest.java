package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.services.SourceGraph;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that a bad value affects only the results that depend on its tag (a named machine value), and remains visible.
 * A condition is "blind" while it can't be checked. The tests named {@code checkWarns...} cover the warnings of
 * {@code aionctl check}.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after {@code ZERO} (2026-03-02T08:00Z).
 * {@code live} advances the clock and delivers a kanban (a message) from the sender m1, {@code old} delivers one
 * without advancing it, and {@code until} only advances it. {@code change} restarts the rule with the given settings,
 * and {@code erase} deletes stored values that contain a text. {@code take} removes and returns the outputs, and
 * {@code takeKeys} gives each as routing key and time, such as "raised 3000".
 */
class BrokenSensorTest {

    /** Completes a reading in which all values are good. */
    private static final String GOOD = ", machine: {source: m1, faults: {}}}";
    /** Completes a reading in which the sensor {@code raw} is broken. */
    private static final String BROKEN = ", raw: null, machine: {source: m1, faults: {raw: it is NaN}}}";

    private static final String PRESS = "modbus: {host: h, read: {raw: 40001, heat: 40002}}";
    private static final String WINDOW = "window: {every: 10s, empty: yes, fields: {n: [increase, count]}}";

    /** Returns the YAML of a built-in microservice that sends to {@code next}. */
    private static String service(String name, String readyMade, String next) {
        return "\n  " + name + ": {readyMade: {" + readyMade + "}, nextService: {default: [{name: " + next + "}]}}";
    }

    /** Returns the warnings for an alarm "a" behind these senders, or "[]" if there are none. */
    private static String warnings(String alarm, String senders, String... tagsOfLimits) {
        return new SourceGraph(RuleBench.parse("alarm: {" + alarm + "}" + senders)
                        .file()
                        .orElseThrow())
                .badValueWarnings(_ -> List.of(tagsOfLimits))
                .toString();
    }

    /** Returns a press that sends to the alarm through the rule "f", which computes {@code bar} from {@code raw}. */
    private static String filter(String settings) {
        return service("press", PRESS, "f") + service("f", "compute: {set: {bar: raw * 2}, " + settings + "}", "a");
    }

    @Test
    void aFieldThatNeedsABrokenSensorIsNullAndBad() {
        for (String expression : List.of(
                "raw * 2",
                "$round(raw)",
                "raw > 5",
                "heat / raw",
                "raw != null ? raw * 2",
                "raw.a + 1",
                "raw[1] / 2")) {
            RuleBench bench = new RuleBench("compute: {set: {bar: '" + expression + "', psi: bar * 14, f: heat + 1}}")
                    .live(0, "{heat: 1" + BROKEN);

            // psi depends on the sensor through bar, and f does not.
            assertThat(bench.take().getFirst().metadata())
                    .as(expression)
                    .containsEntry("bar", null)
                    .containsEntry("psi", null)
                    .containsEntry("f", 2L)
                    .matches(output -> "it is NaN".equals(BadValues.reasonOf(output, "psi")))
                    .matches(output -> BadValues.reasonOf(output, "f") == null);
            assertThat(bench.blindFields()).containsExactly("m1, bar, psi: no valid value");
        }
    }

    @Test
    void otherFailuresStillGoToTheDeadLetterQueue() {
        // Each reading with its expression: a null without a fault, a misspelt field, a text in a good tag, a text in a
        // doubtful tag, and an unreachable machine.
        Map.of(
                        "{heat: 1, raw: null" + GOOD,
                        "raw * 2",
                        "{heat: 1" + BROKEN,
                        "[typo, raw]",
                        "{heat: x" + BROKEN,
                        "heat * 2",
                        "{raw: x, machine: {faults: {raw: it is uncertain}}}",
                        "raw * 2",
                        "{raw: null, machine: {faults: {}, offline: no answer}}",
                        "raw * 2")
                .forEach((reading, expression) -> assertThatThrownBy(
                                () -> new RuleBench("compute: {set: {bar: '" + expression + "'}}").live(0, reading))
                        .as(reading)
                        .isInstanceOf(RuleRefusalException.class));
    }

    @Test
    void aWindowKeepsTheOtherTagsWhileAWholeStructureIsUnreadable() {
        RuleBench bench = new RuleBench("window: {every: 1s, fields: {raw.a: [max], 'raw[0]': [max], heat: [max]}}")
                .live(0, "{heat: 90" + BROKEN);
        // Without a reported fault, the same null is an error.
        assertThatThrownBy(() -> bench.live(1, "{heat: 1, raw: null" + GOOD)).hasMessageContaining("no field raw");

        assertThat(bench.until(3_000).take().getFirst().metadata())
                .containsEntry("heat", Map.of("max", 90L))
                .matches(output -> "it is NaN".equals(BadValues.reasonOf(output, "raw.a.max")));
    }

    @Test
    void keptResultsSurviveABrokenSensor() {
        RuleBench bench = new RuleBench(
                        "compute: {keep: {total: 0, last: 0, n: 0}, set: {total: total + raw, step: raw - last, last: raw, n: n + 1}}")
                .live(0, "{raw: 5" + GOOD)
                .live(1, "{heat: 1" + BROKEN)
                .live(2, "{raw: 7" + GOOD);

        // total is 5 + 7, and step is 7 - 5. n does not need the sensor, and counts all three readings.
        assertThat(bench.take().getLast().metadata())
                .containsAllEntriesOf(RuleBench.json("{total: 12, step: 2, n: 3, machine: {source: m1, faults: {}}}"));
        assertThat(bench.blindFields()).isEmpty();
    }

    @Test
    void aConditionIsBlindWhileOneOfItsFieldsIsBad() {
        RuleBench bench = new RuleBench("alarm: {when: raw > 5 or heat > 80}");
        assertThatThrownBy(() -> bench.live(0, "{heat: 1" + BROKEN)).isInstanceOf(RuleRefusalException.class);
        assertThat(bench.blindFields()).containsExactly("m1, raw: no valid value");

        // Another machine's good reading does not help. m1's own does, and so does erasing m1.
        bench.live(1, "{raw: 1, heat: 1, machine: {source: m2, faults: {}}}");
        assertThat(bench.blindFields()).hasSize(1);
        assertThat(bench.live(2, "{raw: 1, heat: 1" + GOOD).blindFields()).isEmpty();
        assertThat(bench.live(3, "{heat: 90" + BROKEN).erase("m1").blindFields())
                .isEmpty();

        // These conditions don't need the value of raw.
        for (String when : List.of("heat > 80", "raw = null", "(raw != null ? raw : heat) > 80")) {
            assertThat(new RuleBench("alarm: {when: '" + when + "'}")
                            .live(0, "{heat: 1" + BROKEN)
                            .blindFields())
                    .as(when)
                    .isEmpty();
        }
    }

    @Test
    void theZerosOfAnAbsentMachineRaiseAnAlarmButClearNone() {
        List<RuleOutput> results = new RuleBench(WINDOW + service("m1", PRESS, "a"))
                .live(0, "{n: 0" + GOOD)
                .live(9_000, "{n: 9" + GOOD)
                .live(30_500, "{n: 9" + GOOD)
                .until(42_000)
                .take();
        // "many" and "listed" are the same alarm, as a condition and as a CSV row. "none" is raised by an empty window.
        RuleBench many = new RuleBench("alarm: {when: n.increase > 2}");
        RuleBench listed = new RuleBench(WINDOW).change("alarm: {limits: l.csv}", "tag,high\nn.increase,2\n");
        RuleBench none = new RuleBench("alarm: {when: n.count = 0}");
        for (RuleOutput result : results) {
            List.of(many, listed, none).forEach(alarm -> alarm.old(result.time() - RuleBench.ZERO, result.kanban()));
        }

        assertThat(results)
                .extracting(result -> Metadata.get(result.metadata(), "n.increase"))
                .containsExactly(9L, 0L, 0L, 0L);
        // A result has the time of its window's last millisecond. The machine is absent in windows 2 and 3.
        assertThat(many.takeKeys()).containsExactly("raised 9999", "cleared 39999");
        assertThat(listed.takeKeys()).containsExactly("raised 9999", "cleared 39999");
        assertThat(none.takeKeys()).containsExactly("raised 19999", "cleared 39999");
    }

    @Test
    void theZerosOfAHealthyMachineAreGood() {
        // Empty windows are normal if the machine is polled only each minute, sends only changes, or is filtered.
        for (String senders : List.of(
                service("m1", PRESS.replace("host", "every: 60000, host"), "a"),
                service("m1", PRESS.replace("host", "onlyChanges: yes, host"), "a"),
                service("press", PRESS, "m1") + service("m1", "compute: {where: raw > 0}", "a"))) {
            RuleBench bench =
                    new RuleBench(WINDOW + senders).live(0, "{n: 1" + GOOD).until(35_000);

            assertThat(bench.take())
                    .as(senders)
                    .hasSize(3)
                    .allMatch(result -> BadValues.reasonOf(result.metadata(), "n") == null);
        }
        // A null without a fault is not bad either.
        RuleBench nulls = new RuleBench(WINDOW + service("m1", PRESS, "a"))
                .live(0, "{n: null" + GOOD)
                .until(12_000);
        assertThat(BadValues.reasonOf(nulls.take().getFirst().metadata(), "n.count"))
                .isNull();
    }

    @Test
    void checkWarnsOfAFilterThatHidesOtherTags() {
        // If raw breaks, these settings drop or divert the whole reading, including its heat.
        for (String settings : List.of(
                "where: raw != null", "where: $exists(raw) and raw > 0", "key: \"bar > 5 ? 'a' : 'default'\"")) {
            assertThat(warnings("when: heat > 80", filter(settings)))
                    .as(settings)
                    .contains("of 'f'", "'a' misses");
            assertThat(warnings("when: bar > 9 or heat > 80", filter(settings))).contains("'a' misses");
            assertThat(warnings("limits: l.csv", filter(settings), "bar", "heat"))
                    .contains("'a' misses");

            // These alarms need bar anyway, or no tag at all.
            assertThat(warnings("limits: l.csv", filter(settings), "bar")).isEqualTo("[]");
            assertThat(warnings("when: bar > heat", filter(settings))).isEqualTo("[]");
            assertThat(warnings("silence: 30s", filter(settings))).isEqualTo("[]");
        }
        // These filters pass a reading in which only raw is null.
        for (String where : List.of(
                "$exists(raw)",
                "raw = null or raw > 0",
                "raw != 0",
                "machine.name = 'p1'",
                "raw != null or heat != null")) {
            assertThat(warnings("when: heat > 80", filter("where: " + where)))
                    .as(where)
                    .isEqualTo("[]");
        }
    }

    @Test
    void checkWarnsOfAFilterOnFaults() {
        for (String faults : List.of("machine.faults", "machine.faults.raw")) {
            String senders = filter("where: $not($exists(" + faults + "))");

            assertThat(warnings("when: heat > 80", senders)).as(faults).contains("'raw'");
        }
        // The alarm needs only the filtered tag, so nothing else is hidden from it.
        assertThat(warnings("when: raw > 80", filter("where: $not($exists(machine.faults.raw))")))
                .isEqualTo("[]");
    }

    @Test
    void checkWarnsOfAFilterThatMayRejectTheReplacementForANull() {
        // g turns a broken raw into 0, so f's "bar = null" never matches, and f drops the reading.
        String senders = service("press", PRESS, "g")
                + service("g", "compute: {set: {bar: 'raw != null ? raw : 0'}}", "f")
                + service("f", "compute: {where: bar = null or bar > 0}", "a");

        assertThat(warnings("when: heat > 80", senders)).contains("of 'f'", "the tag itself");
        assertThat(warnings("when: heat > 80", senders.replace("bar = null", "raw = null")))
                .isEqualTo("[]");
    }

    @Test
    void checkWarnsOfEmptyWindowsBehindAFilterUnlessOfflineHasARoute() {
        // Behind a filter, a window can't tell an unreachable machine from a quiet one.
        String window = service("w", WINDOW, "a");
        String filtered = service("f", "compute: {where: $exists(raw)}", "w") + window;
        String reader = service("press", PRESS, "f");

        assertThat(warnings("when: n.count > 2", reader + filtered)).contains("'w'", "may clear the alarm 'a'");
        assertThat(warnings("when: n.count > 2", reader.replace("default", "offline: [], default") + filtered))
                .isEqualTo("[]");
        assertThat(warnings("when: n.count > 2", service("press", PRESS, "w") + window))
                .isEqualTo("[]");
    }
}

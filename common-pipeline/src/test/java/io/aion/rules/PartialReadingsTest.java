package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests windows and {@code aionctl check} behind a machine with a {@code deadband}, whose partial readings omit
 * unchanged tags (named values).
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after its start. {@code live} advances the
 * clock and delivers a kanban (a message), and {@code until} only advances it. {@code change} restarts the rule with
 * the given settings. {@code take} removes and returns the outputs (or one field of each).
 */
class PartialReadingsTest {

    private static final String WINDOW = """
            window: {every: 10s, fields: {v: [min, max, mean, count, timeMean, last], n: [increase, rate], m.runs: [seconds]}}""";
    /** Completes a reading that has all tags. */
    private static final String FULL = "machine: {partial: false}}";
    /** Completes a reading that has only the changed tags. */
    private static final String PARTIAL = "machine: {partial: true}}";

    @Test
    void windowGivesTheSameResultsAsForFullReadingsEvenAfterARestart() {
        RuleBench full = new RuleBench(WINDOW);
        RuleBench partial = new RuleBench(WINDOW);
        List<String> before = List.of();
        for (int second = 0; second < 45; second++) {
            // The tags change at different times: v is a measurement with a short dropout, n a counter, and m.runs a
            // state.
            String v = second >= 31 && second < 34 ? "null" : Integer.toString(second / 14);
            List<String> tags =
                    List.of("v: " + v + ", ", "n: " + second / 4 + ", ", "m: {runs: " + (second < 7) + "}, ");
            List<String> unchanged = before;
            String changed = String.join(
                    "", tags.stream().filter(tag -> !unchanged.contains(tag)).toList());
            full.live(second * 1_000L, "{" + String.join("", tags) + "machine: {faults: {}}}");
            partial.live(second * 1_000L, "{" + changed + (second == 0 ? FULL : PARTIAL));
            if (second == 17) {
                partial.change(WINDOW);
            }
            before = tags;
        }

        // 45 s of readings fill five windows.
        assertThat(partial.until(60_000).take())
                .hasSize(5)
                .isEqualTo(full.until(60_000).take());
    }

    @Test
    void aValueThatIsNotKnownYetIsLeftOutAndAMisspeltOneIsRefused() {
        RuleBench bench = new RuleBench("window: {every: 10s, fields: {v: [count]}}")
                .live(0, "{" + PARTIAL)
                .live(1_000, "{v: 1, " + PARTIAL)
                .live(2_000, "{" + PARTIAL);

        assertThatThrownBy(() -> bench.live(3_000, "{w: 1, " + FULL)).hasMessageContaining("no field v");
        // The reading at 1_000, and the one at 2_000 that implies the same value.
        assertThat(bench.until(11_000).take("v.count")).containsExactly(2L);
    }

    @Test
    void checkWarnsOfSettingsThatNeedAnOmittedField() {
        assertThat(warnings("alarm: {by: machine.name, when: \"$exists(heat) and zones[mm > 5]\"}"))
                .satisfiesExactly(
                        warning -> assertThat(warning)
                                .isEqualTo(
                                        "5:54 'when' of 'next' needs heat, which 'plc' omits while the value stays within its"
                                                + " 'deadband'; keep the last value with a rule, as in: compute: {by: machine.name, keep: {heat: null}}"),
                        warning -> assertThat(warning).contains("needs zones"));
        assertThat(warnings("compute: {set: {a: 1, b: a + heat}}"))
                .singleElement()
                .asString()
                .contains("'set.b'", "heat");
        assertThat(warnings("window: {every: 1m, by: order, fields: {heat: [mean]}}"))
                .singleElement()
                .asString()
                .contains("needs order");
        assertThat(warnings(
                        "sql: {url: 'sqlite:a', table: t, columns: {a: '{heat?}', b: '{$id}', c: '{machine.name}'}}"))
                .singleElement()
                .asString()
                .contains("'columns.a'", "perTag");
    }

    @Test
    void checkLooksThroughAComputeAndAcceptsTheFixes() {
        // Closes the first rule, and routes it to an alarm that needs heat.
        String hot = "}, nextService: {default: [{name: hot}]}}\n  hot: {readyMade: {alarm: {when: heat > 80}";

        assertThat(warnings("compute: {set: {a: 1}}" + hot))
                .singleElement()
                .asString()
                .contains("of 'hot' needs heat");
        // The fixes: keep the last value, filter on the field, supply a default, or need no tag.
        assertThat(warnings("compute: {by: machine.name, keep: {heat: 0}}" + hot))
                .isEmpty();
        assertThat(warnings("compute: {where: $exists(heat)}" + hot)).isEmpty();
        assertThat(warnings("compute: {set: {heat: 'raw ?? 0'}}" + hot)).isEmpty();
        assertThat(warnings("alarm: {by: machine.name, when: $exists(machine.offline)}"))
                .isEmpty();
    }

    @Test
    void checkWarnsOfASinkThatLosesTheMachine() {
        String sql = "sql: {url: 'sqlite:a', table: t, perTag: yes, columns: {plc: '%s'}}";
        String sparkplug = "sparkplug: {url: 'mqtt://h', group: g, node: n, device: '%s', metrics: [{name: heat}]}";
        String rule = "compute: {set: {plc: %s}}}, nextService: {default: [{name: b}]}}\n  b: {readyMade: {";
        // A sink writes to another system. It must label each value with the machine's name, directly or through a
        // computed field. A constant or the sender is the same for all machines.
        for (String sink : List.of(sql, sparkplug)) {
            assertThat(warnings(rule.formatted("1") + sink.formatted("hall")))
                    .singleElement()
                    .asString()
                    .contains("'b' may mix");
            assertThat(warnings(rule.formatted("1") + sink.formatted("{machine.name}")))
                    .isEmpty();
            assertThat(warnings(rule.formatted("machine.name") + sink.formatted("{plc}")))
                    .isEmpty();
        }
        assertThat(warnings(sql.formatted("{$sender}")))
                .singleElement()
                .asString()
                .contains("may mix");
    }

    /** Returns "line:column message; hint" for each finding about "next", a built-in microservice behind the PLC. */
    private static List<String> warnings(String readyMade) {
        String file = """
                microservices:
                  plc:
                    readyMade: {modbus: {machines: plcs.csv, read: tags.csv, deadband: 0.5, fullEvery: 5m}}
                    nextService: {default: [{name: next}]}
                  next: {readyMade: {%s}}
                """.formatted(readyMade);
        return ServicesParser.parse(file.getBytes(StandardCharsets.UTF_8), "services.yml").faults().stream()
                .map(fault -> fault.line() + ":" + fault.column() + " " + fault.message() + "; " + fault.hint())
                .toList();
    }
}

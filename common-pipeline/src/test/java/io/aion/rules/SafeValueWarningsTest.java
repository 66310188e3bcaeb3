package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Fault;
import io.aion.services.SourceGraph;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the warnings of {@code aionctl check} that ask for a safe value. */
class SafeValueWarningsTest {

    private static final String WRITER = "modbus: {host: h, write: {run: coil 0, speed: 40009}}";
    private static final String TAGS = "{temp: 40001 REAL, heat: 40003, start: coil 1, overheated: coil 2}";

    /** Returns the warnings for a reader that sends to the receiver "a" through the rules r0, r1 and so on. */
    private static List<Fault> warnings(String tags, String receiver, String... rules) {
        StringBuilder file = new StringBuilder(receiver);
        for (int i = -1; i < rules.length; i++) {
            file.append("\n  %s: {readyMade: {%s}, nextService: {default: [{name: %s}]}}"
                    .formatted(
                            i < 0 ? "oven" : "r" + i,
                            i < 0 ? "modbus: {host: h, read: " + tags + "}" : rules[i],
                            i + 1 < rules.length ? "r" + (i + 1) : "a"));
        }
        return new SourceGraph(RuleBench.parse(file.toString()).file().orElseThrow())
                .badValueWarnings(alarm -> alarm.setting("limits").isEmpty() ? List.of() : List.of("bad"));
    }

    private static String set(String fields) {
        return "compute: {set: {" + fields + "}}";
    }

    private static String lineToPaste(Fault warning) {
        return warning.hint().substring(warning.hint().indexOf("write: ") + "write: ".length());
    }

    @Test
    void aCommandThatCanFailNamesTheWritesThatItBlocks() {
        for (String tags : List.of(TAGS, "tags.csv")) {
            assertThat(warnings(tags, WRITER, set("ok: temp < 200"), set("run: start and ok, speed: heat")))
                    .singleElement()
                    .asString()
                    .contains("'run' of 'r1'", "while 'ok' can't", "keeps its last value", "also blocks 'speed'")
                    .contains("run: \"ok = null ? false : (start and ok)\"");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run: start and ok",
                "run: ok and cool",
                "run: 'ok ? 1 : 0'",
                "run: ok = true",
                "run: $not(overheated)",
                "run: overheated != true",
                "run: 'overheated ? false : start'",
                "run: '($o := ok; start and $o)'",
                "run: start and safe"
            })
    void theSuggestedLineEndsTheWarningAndSwitchesOff(String command) {
        String steps = "ok: temp < 200, cool: heat < 80, safe: $not(overheated), ";
        List<Fault> warnings = warnings(TAGS, WRITER, set(steps + command));
        assertThat(warnings).hasSize(1);
        String fixed = set(steps + lineToPaste(warnings.getFirst()));

        assertThat(warnings(TAGS, WRITER, fixed)).isEmpty();
        RuleBench bench = new RuleBench(fixed)
                .live(
                        0,
                        "{temp: null, heat: 20, start: true, overheated: null, machine: {faults: {temp: x, overheated: x}}}");
        assertThat(bench.take("run")).containsExactly(command.contains("1 : 0") ? (Object) 0L : false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run: start and overheated",
                "run: start or overheated",
                "run: overheated = false",
                "run: temp < 200",
                "speed: temp * 2",
                "run: $type(overheated) = 'boolean' and $not(overheated)",
                "ok: temp < 200, run: ok",
                "bar: temp * 2, run: start and bar < 200",
                "ok: temp < 200, run: ok != null and ok",
                "ok: temp < 200, run: '(start and ok) ?: false'",
                "ok: temp != null and temp < 200, run: start and ok",
                "ok: temp < 200, lamp: $not(ok), run: start",
                "speed: 'start ? 100 : 50'"
            })
    void aCommandThatNeverTakesAFailureForFalseGetsNoWarning(String fields) {
        assertThat(warnings(TAGS, WRITER, set(fields))).isEmpty();
    }

    @Test
    void aFilterThatStopsTheBrokenReadingProtectsLaterRules() {
        assertThat(warnings(TAGS, WRITER, "compute: {where: temp != null}", set("ok: temp < 200, run: $not(ok)")))
                .isEmpty();
        assertThat(warnings(TAGS, WRITER, set("ok: temp < 200"), "compute: {where: $exists(ok), set: {run: start}}"))
                .isEmpty();
    }

    @Test
    void aLatchThatABrokenSensorWouldTripGetsItsOwnLine() {
        String rule = "compute: {keep: {tripped: false}, set: {ok: temp < 200, %s, run: $not(tripped)}}";
        String line = lineToPaste(warnings(TAGS, WRITER, rule.formatted("tripped: tripped or $not(ok)"))
                .getFirst());

        assertThat(line).isEqualTo("tripped: \"ok = null ? SAFE : (tripped or $not(ok))\"");
        assertThat(warnings(TAGS, WRITER, rule.formatted(line.replace("SAFE", "true"))))
                .isEmpty();
    }

    @Test
    void aTagIsFollowedThroughFiltersAlarmsAndItsOwnReplacement() {
        assertThat(warnings(TAGS, WRITER, "compute: {where: $not(overheated), set: {run: start}}"))
                .hasSize(1);
        assertThat(warnings(TAGS, WRITER, set("ok: temp < 200"), "alarm: {when: heat > 80}", set("run: start and ok")))
                .hasSize(1);
        assertThat(lineToPaste(warnings(TAGS, WRITER, set("overheated: $not(overheated), run: overheated"))
                        .getFirst()))
                .isEqualTo("overheated: \"overheated = null ? false : ($not(overheated))\"");
    }

    @Test
    void aKeyThatCanFailStopsTheCommand() {
        assertThat(warnings(TAGS, WRITER, "compute: {set: {ok: temp < 200}, key: \"ok ? 'default' : 'stop'\"}"))
                .singleElement()
                .asString()
                .contains("'key' of 'r0'", "dead-letter queue", "keeps its last values", "ok = null ? SAFE");
    }

    @Test
    void aFailureIsFollowedThroughAWindow() {
        String window = "window: {every: 1s, fields: {hot: [last, count]}}";

        assertThat(warnings(TAGS, WRITER, set("hot: temp > 200"), window, set("run: $not(hot.last)")))
                .hasSize(1);
        assertThat(warnings(TAGS, WRITER, set("hot: temp > 200"), window, set("run: hot.count = 0")))
                .isEmpty();
    }

    @Test
    void anAlarmWhoseInputCanFailGetsAWarningUnlessItRingsForNull() {
        String rule = set("ok: temp < 200, bad: $not(ok)");
        assertThat(lineToPaste(warnings(TAGS, "alarm: {when: bad}", rule).getFirst()))
                .isEqualTo("when: \"bad = null or (bad)\"");
        assertThat(lineToPaste(warnings(TAGS, "alarm: {limits: l.csv}", rule).getFirst()))
                .isEqualTo("bad: \"ok = null or ($not(ok))\"");
        for (String when : List.of("bad = null or bad", "$not(ok)", "heat > 80")) {
            assertThat(warnings(TAGS, "alarm: {when: " + when + "}", rule)).isEmpty();
        }
    }
}

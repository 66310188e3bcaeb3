package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.rules.OperatorAction.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that rules keep machines apart, for each kind of source. A reader is a connector that polls a machine, and a
 * unit is a Modbus device behind it, named like "m1/left". The rule under test is the microservice "a".
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after {@code ZERO} (2026-03-02T08:00Z).
 * {@code live} advances the clock and delivers a kanban (a message) from the sender m1, and {@code until} only advances
 * it. {@code change} restarts the rule with the given settings, and {@code act} sends an operator's action.
 * {@code take} removes and returns the outputs (or one field of each), and {@code takeKeys} gives each as routing key
 * and time, such as "raised 3000".
 */
class MachineIdTest {

    private static final String LIMITS = "alarm: {limits: limits.csv}";
    private static final String WHEN = "alarm: {when: heat > 80, for: 3s}";
    /** The content of limits.csv, equivalent to {@code WHEN}. */
    private static final String LIST = "tag,high,delay\nheat,80,3s\n";

    private static final String UNITS = reader("m1", ", units: [{unit: 1, name: left}, {unit: 2, name: right}]");

    /** Returns the YAML of a Modbus reader that sends to the rule. {@code more} is appended to its settings. */
    static String reader(String name, String more) {
        return "\n  " + name + ":\n    readyMade: {modbus: {host: plc, read: {heat: 40001 REAL}" + more
                + "}}\n    nextService: {default: [{name: a}]}";
    }

    /**
     * Sends a reading of each unit every second for 5 s. The right unit has a heat of 50, and the left the given one.
     */
    private static RuleBench feedUnits(RuleBench bench, long from, int left) {
        for (long time = from; time < from + 5_000; time += 1_000) {
            bench.live(time, "{heat: 50, machine: {unit: right}}");
            bench.live(time, "{heat: " + left + ", machine: {unit: left}}");
        }
        return bench;
    }

    @Test
    void aHealthyUnitDoesNotRestartTheDelayOfItsNeighbour() {
        for (String rule : new String[] {LIMITS, WHEN, WHEN.replace("for", "by: machine.name, for")}) {
            RuleBench bench = feedUnits(new RuleBench(rule).change(rule + UNITS, LIST), 0, 200);

            assertThat(bench.take("machine.name")).containsExactly("m1/left");
            // Forgetting the healthy unit leaves the alarm, and forgetting the hot one clears it.
            assertThat(bench.act(6_000, Kind.FORGET, Map.of("machine.name", "m1/right"))
                            .raised())
                    .hasSize(1);
            assertThat(bench.act(6_000, Kind.FORGET, bench.raised().getFirst().by())
                            .raised())
                    .isEmpty();
        }
    }

    @Test
    void aFaultDoesNotMakeAWindowsResultAnotherMachine() {
        // A rule records the sender as a reading's source. A window's result whose "machine" has only faults is not a
        // reading, and gets no source.
        RuleBench bench = new RuleBench("compute: {set: {copy: heat.max}}")
                .send(RuleBench.kanban("{window: {}, heat: {max: 20}, machine: {faults: {heat.max: old}}}"), "w", 0)
                .send(RuleBench.kanban("{window: {}, heat: {max: 20}, machine: {time: t, faults: {}}}"), "m1", 0);

        assertThat(bench.take())
                .extracting(output -> MachineId.sourceOf(output.metadata(), ""))
                .containsExactly("", "m1");
    }

    @Test
    void anEmptyWindowClearsNoAlarmOfAMachineThatIsReadRegularly() {
        String window = "window: {every: 5s, empty: yes, fields: {heat: [max]}}";
        for (String source : new String[] {reader("m1", ""), ""}) {
            RuleBench alarm = new RuleBench("alarm: {when: heat.max = 200}");

            for (RuleOutput result : new RuleBench(window + source)
                    .live(0, "{heat: 200}")
                    .until(14_000)
                    .take()) {
                alarm.send(result.kanban(), "w", result.time() - RuleBench.ZERO);
            }

            // Without a reader, the sender may be a program that sends only events. An empty window then does end the
            // alarm.
            assertThat(alarm.take("alarm.state"))
                    .isEqualTo(source.isEmpty() ? List.of("raised", "cleared") : List.of("raised"));
        }
    }

    @Test
    void aRowNamesAUnitWithOrWithoutItsReader() {
        RuleBench bench =
                new RuleBench(LIMITS).change(LIMITS + UNITS, "machine,tag,high\nright,heat,1\nm1/left,heat,2\n");

        assertThat(feedUnits(bench, 0, 50).take("high")).containsExactly(1.0, 2.0);
        assertThat(bench.coverage().blind()).isEmpty();
    }

    @Test
    void storedAlarmWithoutAMachineMovesToTheHotUnitAndStaysAcknowledged() throws Exception {
        // State that an earlier release wrote, keyed by the rule's settings.
        Path written =
                Path.of(getClass().getResource("unit-alarms-04ca906f.json").toURI());
        RuleBench.json(Files.readString(written)).forEach((rule, entries) -> {
            RuleBench bench = new RuleBench(rule);
            Metadata.asObject(entries)
                    .forEach((name, value) ->
                            bench.state.put(name, new StateEntry(Metadata.asObject(value), StateEntry.NEVER, false)));

            feedUnits(bench.change(rule + UNITS, LIST), 5_000, 200).until(100_000);

            assertThat(bench.take()).isEmpty();
            assertThat(bench.raised()).singleElement().satisfies(alarm -> {
                assertThat(alarm.by()).containsEntry("machine.name", "m1/left");
                assertThat(alarm.seen()).isNotNull();
            });
            assertThat(feedUnits(bench, 100_000, 50).takeKeys()).containsExactly("cleared 100000");
        });
    }

    @Test
    void anAlarmFollowsItsMachineWhenReadersAreAddedRenamedAndRemoved() {
        String hot = "{heat: 200, machine: {faults: {}}}";
        RuleBench bench = new RuleBench(LIMITS)
                .change(LIMITS + reader("m1", ""), LIST)
                .live(0, hot)
                .until(4_000);
        assertThat(bench.take("alarm.text")).containsExactly("heat is above 80");

        // Adds m2, renames m1 to "press", and removes m2. The alarm must not be raised again.
        bench.change(LIMITS + reader("m1", "") + reader("m2", ""), LIST).live(5_000, hot);
        bench.change(LIMITS + reader("m2", "") + reader("press", "") + "\n    renamedFrom: m1", LIST);
        bench.send(RuleBench.kanban(hot), "press", 5_000)
                .change(LIMITS + reader("press", ""), LIST)
                .until(90_000);
        bench.send(RuleBench.kanban(hot.replace("200", "50")), "press", 90_000);

        assertThat(bench.takeKeys()).containsExactly("cleared 90000");
        assertThat(bench.coverage().blind()).isEmpty();
    }

    @Test
    void aReadingKeepsItsMachineBehindARule() {
        for (String rule : new String[] {
            "compute: {set: {a: 1}}",
            "window: {by: machine.unit, every: 1s, fields: {heat: [max]}}",
            "window: {by: machine.name, every: 1s, fields: {heat: [max]}}"
        }) {
            assertThat(feedUnits(new RuleBench(rule + UNITS), 0, 200).take())
                    .extracting(output -> MachineId.of(output.metadata(), "a"))
                    .containsOnly("m1/left", "m1/right");
        }
    }

    @Test
    void checkWarnsOfAWindowThatMixesMachinesBeforeAnAlarm() {
        String file = "window: {every: 1s, fields: {heat: [mean]}}\n    nextService: {default: [{name: b}]}"
                + "\n  b: {readyMade: {" + LIMITS + "}}" + UNITS;

        assertThat(RuleBench.parse(file).faults().toString()).contains("mixes the readings of several machines");
        assertThat(RuleBench.parse(file.replace("every", "by: machine.name, every"))
                        .faults())
                .isEmpty();
    }
}

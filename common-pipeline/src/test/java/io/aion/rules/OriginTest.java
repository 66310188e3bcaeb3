package io.aion.rules;

import static io.aion.rules.MachineIdTest.reader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.rules.OperatorAction.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that two origins (machines, cameras or MQTT devices) never share a rule's state without a warning.
 * {@code mixing} returns that warning at run time, and {@code faults} returns those for the file. testing/alarms tests
 * whole pipelines.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after its start. {@code live} advances the
 * clock and delivers a kanban (a message) from the sender m1, and {@code until} only advances it. {@code change}
 * restarts the rule with the given settings, and {@code act} sends an operator's action. {@code take} removes and
 * returns the outputs (or one field of each), and {@code takeKeys} gives each as routing key and time, such as
 * "raised 3000".
 */
class OriginTest {

    private static final String WHEN = "alarm: {when: heat > 80, for: 3s}";
    private static final String LIMITS = "alarm: {limits: limits.csv}";
    private static final String WINDOW = "window: {every: 1s, fields: {heat: [mean]}}";
    private static final String KEEP = "compute: {keep: {heat: null}}";
    /** The content of limits.csv, equivalent to {@code WHEN}. */
    private static final String LIST = "machine,tag,high,delay\n,heat,80,3s\n";

    private static final String TOPIC = "mqtt: {topic: plant/NAME/values, levels: {press: NAME}}";
    private static final String PRESSES = mqtt("plant/{press}/values");

    /** Returns the YAML of an MQTT connector that sends to the rule. */
    private static String mqtt(String filter) {
        return "\n  m1:\n    readyMade: {mqtt: {url: 'mqtt://broker', subscribe: ['" + filter
                + "']}}\n    nextService: {default: [{name: a}]}";
    }

    private static RuleBench bench(String yaml) {
        return new RuleBench(yaml).change(yaml, LIST);
    }

    private static String combining(String rule) {
        return rule.replaceFirst("\\{", "{combine: yes, ");
    }

    /**
     * Sends a reading of p2 (heat 20) and of p1 (the given heat) every second for 5 s. {@code origin} has the fields
     * that identify a device, with NAME for its name.
     */
    private static RuleBench feed(RuleBench bench, String origin, long from, int heat) {
        for (long time = from; time < from + 5_000; time += 1_000) {
            bench.live(time, "{heat: 20, " + origin.replace("NAME", "p2") + "}");
            bench.live(time, "{heat: " + heat + ", " + origin.replace("NAME", "p1") + "}");
        }
        return bench;
    }

    @Test
    void anAlarmKeepsMachinesCamerasAndMqttDevicesApart() {
        for (String origin : List.of(
                TOPIC, "machine: {source: NAME}", "camera: NAME-001", "camera: NAME-001, machine: {source: trigger}")) {
            for (String rule : List.of(WHEN, LIMITS)) {
                RuleBench bench = feed(bench(rule), origin, 0, 200);

                assertThat(bench.take("machine.name")).as(rule + origin).containsExactly("p1");
                assertThat(bench.mixing()).isEmpty();
            }
        }
    }

    @Test
    void aRuleReportsMixingUntilTheFileAllowsIt() {
        // Each rule with a topic filter whose devices it can't keep apart. "combine: yes" allows the mixing.
        Map.of(WHEN, "plant/+/values", LIMITS, "plant/{x}", WINDOW, "plant/{press}/values", KEEP, "plant/#")
                .forEach((rule, filter) -> {
                    String origin = rule.equals(WINDOW) ? TOPIC : "mqtt: {topic: plant/NAME, levels: {x: NAME}}";

                    assertThat(RuleBench.parse(rule + mqtt(filter)).faults().toString())
                            .contains("mixes the readings");
                    assertThat(feed(bench(rule), origin, 0, 200)
                                    .until(86_400_000)
                                    .mixing()
                                    .orElseThrow())
                            .contains("heat", "plant/p1", "plant/p2");
                    assertThat(RuleBench.parse(combining(rule) + mqtt(filter)).faults())
                            .isEmpty();
                    assertThat(feed(bench(combining(rule)), origin, 0, 200).mixing())
                            .isEmpty();
                });
    }

    @Test
    void aTopicForEachTagIsOneMachine() {
        String join = "compute: {keep: {heat: null, bar: null}}" + mqtt("press/{tag}/value");
        for (String rule : List.of(join, LIMITS + mqtt("press/{tag}/value"))) {
            RuleBench bench = bench(rule);
            for (String tag : List.of("heat", "bar", "heat")) {
                bench.live(0, "{T: 200, mqtt: {topic: press/T/value, levels: {tag: T}}}".replace("T", tag));
            }

            assertThat(RuleBench.parse(rule).faults()).isEmpty();
            assertThat(bench.mixing()).isEmpty();
            // No output names a machine, because the topics were not taken for separate devices.
            assertThat(bench.until(9_000).take())
                    .isNotEmpty()
                    .noneMatch(output -> output.metadata().containsKey("machine"));
        }
    }

    @Test
    void aConditionOnJoinedMachinesIsOneAlarm() {
        String join =
                "\n  m1: {readyMade: {compute: {keep: {in: 0, out: 0}, set: {loss: '`in` - out'}}}, nextService: {default: [{name: a}]}}";
        // loss is computed from both machines, so a reading of either one may clear the alarm.
        RuleBench bench = bench("alarm: {when: loss > 5}" + join)
                .live(0, "{loss: 9, machine: {source: inlet}}")
                .live(1, "{loss: 9, machine: {source: outlet}}")
                .live(2, "{loss: 0, machine: {source: outlet}}");

        assertThat(bench.takeKeys()).containsExactly("raised 0", "cleared 2");
        assertThat(bench.mixing()).isEmpty();
    }

    @Test
    void resetFromASharedPanelClearsTheAlarmButOneFromAnotherMachineDoesNot() {
        RuleBench bench =
                feed(bench("alarm: {when: heat > 80, until: $exists(reset)}"), "machine: {source: NAME}", 0, 200);
        // p1 is hot. p2 has sent heat too, so its reset counts as a reading of its own. "panel" sends only resets.
        assertThatThrownBy(() -> bench.live(5_000, "{reset: 1, machine: {source: p2}}"))
                .hasMessageContaining("no field heat");
        bench.act(5_500, Kind.SEEN, Map.of()).live(6_000, "{reset: 1, machine: {source: panel}}");

        assertThat(bench.takeKeys()).containsExactly("raised 0", "seen 5500", "cleared 6000");
    }

    @Test
    void aConditionFollowsARenamedReader() {
        RuleBench bench = bench(WHEN + reader("m1", "") + reader("m2", ""))
                .live(0, "{heat: 200, machine: {source: m1}}")
                .until(4_000);
        bench.change(WHEN + reader("press", "") + "\n    renamedFrom: m1")
                .live(5_000, "{heat: 20, machine: {source: press}}");

        assertThat(bench.takeKeys()).containsExactly("raised 3000", "cleared 5000");
    }

    @Test
    void aRowForAnMqttSourceAppliesToEachOfItsDevices() {
        RuleBench bench = bench(LIMITS).change(LIMITS + PRESSES, "machine,tag,high\nm1,heat,80\np2,heat,10\n");

        assertThat(feed(bench, TOPIC, 0, 200).take("alarm.text"))
                .containsExactly("m1/p2, heat is above 10", "m1/p1, heat is above 80");
        assertThat(bench.coverage().blind()).isEmpty();
    }

    /** The stored states come from a hot p1 whose alarm was acknowledged, shelved, or shelved and then cleared. */
    @Test
    void sharedAlarmsOfThePreviousReleaseMoveToTheirDevice() throws Exception {
        Path written =
                Path.of(getClass().getResource("mqtt-alarms-9444abe7.json").toURI());
        // Each state has a title, which starts with the kind of rule and ends with the operator's action.
        RuleBench.json(Files.readString(written)).forEach((title, entries) -> {
            RuleBench bench = new RuleBench(WHEN);
            Metadata.asObject(entries)
                    .forEach((name, value) ->
                            bench.state.put(name, new StateEntry(Metadata.asObject(value), StateEntry.NEVER, false)));

            feed(bench.change((title.startsWith("when") ? WHEN : LIMITS) + PRESSES, LIST), TOPIC, 10_000, 200)
                    .until(900_000);

            assertThat(bench.take()).as(title).isEmpty();
            assertThat(bench.listed()).as(title).singleElement().satisfies(alarm -> {
                assertThat(alarm.by()).containsEntry("machine.name", "p1");
                assertThat(title.endsWith("seen") ? alarm.seen() : alarm.shelved())
                        .isNotNull();
            });
        });
    }
}

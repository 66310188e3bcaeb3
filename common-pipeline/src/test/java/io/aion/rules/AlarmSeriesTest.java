package io.aion.rules;

import static io.aion.rules.RuleBench.kanban;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.rules.OperatorAction.Kind;
import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests which readings an alarm without {@code by} (a grouping field) keeps apart, which it combines, and which reset
 * it. An origin is the machine, camera or MQTT device of a reading, and a "blind" limit is one that can't be checked.
 * The alarm is the microservice "a".
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after its start. {@code live} advances the
 * clock and delivers a kanban (a message) from the sender m1, and {@code until} only advances it. {@code change}
 * restarts the rule with the given settings, {@code act} sends an operator's action, and {@code erase} deletes stored
 * values that contain a text. {@code take} removes and returns the outputs (or one field of each), and {@code takeKeys}
 * gives each as routing key and time, such as "raised 3000".
 */
class AlarmSeriesTest {

    private static final String WHEN = "alarm: {when: heat > 80}";
    private static final String LIMITS = "alarm: {limits: limits.csv}";
    /** The content of limits.csv, equivalent to {@code WHEN}. */
    private static final String LIST = "tag,high\nheat,80\n";

    private static final String OVEN = sender("m1", "mqtt: {url: 'mqtt://broker', subscribe: ['oven/{order}/values']}");

    /** Returns the YAML of a built-in microservice that sends to the alarm. */
    private static String sender(String name, String readyMade) {
        return "\n  " + name + ": {readyMade: {" + readyMade + "}, nextService: {default: [{name: a}]}}";
    }

    /** Returns a sender that aggregates readings for each value of the field {@code by}. */
    private static String window(String by) {
        return sender("m1", "window: {every: 1s, by: " + by + ", fields: {heat: [max]}}");
    }

    /** Returns a sender that reads these tags from a machine called p1. */
    private static String modbusSender(String name, String read) {
        return sender(name, "modbus: {machines: {p1: {host: " + name + "}}, read: " + read + "}");
    }

    /** Returns an MQTT message on the topic plant/VALUE/LAST, whose middle level has the name {@code level}. */
    private static String message(String fields, String level, String value, String last) {
        return "{%s, mqtt: {topic: plant/%s/%s, levels: {%s: '%s'}}}".formatted(fields, value, last, level, value);
    }

    private static RuleBench bench(String yaml) {
        return new RuleBench(yaml).change(yaml, LIST);
    }

    private static String warnings(String yaml) {
        return RuleBench.parse(yaml).faults().toString();
    }

    @Test
    void topicLevelsAndFieldsThatNameNoOriginDoNotSplitTheAlarm() {
        // Levels with these names never identify a device, so both readings belong to one alarm.
        for (String level : List.of("order", "lot_id", "shift", "mode", "severity")) {
            for (String rule : List.of(WHEN, LIMITS)) {
                RuleBench bench = bench(rule + OVEN)
                        .live(0, message("heat: 90", level, "1", "values"))
                        .live(1, message("heat: 20", level, "2", "values"));

                assertThat(bench.takeKeys()).as(rule + level).containsExactly("raised 0", "cleared 1");
                assertThat(bench.mixing()).isEmpty();
            }
        }
        // If the condition only compares a level or the camera's name, that value is a measurement, not an origin.
        assertThat(bench("alarm: {when: mqtt.levels.door = 'open'}")
                        .live(0, message("n: 1", "door", "open", "since"))
                        .live(1, message("n: 1", "door", "shut", "since"))
                        .takeKeys())
                .containsExactly("raised 0", "cleared 1");
        assertThat(bench("alarm: {when: camera = 'down'}")
                        .live(0, "{camera: down}")
                        .live(1, "{camera: up}")
                        .takeKeys())
                .containsExactly("raised 0", "cleared 1");
        // A mere presence check leaves the camera an origin, so "yard" does not clear the alarm of "gate".
        assertThat(bench("alarm: {when: $exists(camera) and camera != null and n > 0}")
                        .live(0, "{camera: gate, n: 1}")
                        .live(1, "{camera: yard, n: 0}")
                        .takeKeys())
                .containsExactly("raised 0");
    }

    @Test
    void checkListsTheSplittingFieldsAndWarnsOfMixedGroups() {
        String plant = sender("m1", "mqtt: {url: 'mqtt://broker', subscribe: ['{line}/{press}/{order}/values']}");
        // These are the results of aionctl check. Splitting fields are those by which the rule keeps separate alarms.
        ServicesFile file = RuleBench.parse(WHEN + plant).file().orElseThrow();

        assertThat(new SourceGraph(file).splittingFields(file.microservice("a").orElseThrow()))
                .containsExactly("mqtt.levels.line", "mqtt.levels.press");
        assertThat(warnings(WHEN + plant)).isEqualTo("[]");
        assertThat(warnings(WHEN.replace("80", "80 and mqtt.levels.press = 'p1'") + plant))
                .isEqualTo("[]");
        assertThat(warnings(WHEN + window("order"))).contains("write by: order");
        assertThat(warnings("window: {every: 9s, fields: {heat.max: [max]}}" + window("press")))
                .contains("write by: press");
        assertThat(warnings("alarm: {by: tag, when: alarm.state = 'raised'}" + sender("m1", LIMITS)))
                .contains("different tags and limits from 'm1'", "remove 'by'");
    }

    @Test
    void resetClearsOtherOriginsOnlyIfItsSenderHasNoReadingsOfItsOwn() {
        RuleBench bench = bench("alarm: {when: state = 'intruder', until: state = 'reset'}")
                .live(0, "{camera: gate, state: intruder}")
                .live(1, "{camera: yard, state: reset}")
                .live(2, "{state: reset}");
        assertThat(bench.takeKeys()).containsExactly("raised 0", "cleared 2");

        // Each form has the settings, and an alarming, a healthy and a reset message. p2 has readings, so its reset
        // applies only to itself. The first reset from "desk" clears p1.
        for (List<String> form : List.of(
                List.of("when: $exists(heat) and heat > 80, until: $exists(reset)", "heat: 90", "heat: 0", "reset: 1"),
                List.of("when: body = 'jam', until: body = 'reset'", "body: jam", "body: fine", "body: reset"))) {
            bench = bench("alarm: {" + form.getFirst() + "}");
            for (long time : List.of(0, 10)) {
                bench.live(time, message(form.get(1), "device", "p1", "values"))
                        .live(time + 1, message(form.get(2), "device", "p2", "values"))
                        .live(time + 2, message(form.get(3), "device", "p2", "reset"))
                        .live(time + 3, message(form.get(3), "device", "desk", "reset"))
                        .live(time + 4, message(form.get(3), "device", "desk", "reset"));
            }

            assertThat(bench.takeKeys()).containsExactly("raised 0", "cleared 3", "raised 10", "cleared 13");
        }
    }

    @Test
    void healthyReadingFromAnotherOriginDoesNotReset() {
        assertThat(bench("alarm: {when: heat > 80, until: heat < 75}")
                        .live(0, "{heat: 90, machine: {name: p1}}")
                        .live(1, "{heat: 20}")
                        .takeKeys())
                .containsExactly("raised 0");
        assertThat(bench("alarm: {when: state = 'jam', until: state = 'fine'}")
                        .live(0, message("state: jam", "device", "p1", "values"))
                        .live(1, message("state: fine", "device", "p2", "values"))
                        .live(2, "{state: fine, machine: {source: plc}}")
                        .takeKeys())
                .containsExactly("raised 0");
    }

    @Test
    void anAlarmKeepsTheGroupsOfAWindowApart() {
        for (String rule : List.of(WHEN, LIMITS)) {
            RuleBench bench = bench(rule + window("press"))
                    .live(0, "{heat: 90, press: p1, window: {}}")
                    .live(1, "{heat: 20, press: p2, window: {}}");
            bench.act(2, Kind.SEEN, bench.raised().getFirst().by()).live(3, "{heat: 20, press: p1, window: {}}");

            assertThat(bench.take())
                    .allMatch(output -> "p1".equals(output.metadata().get("press")))
                    .extracting(RuleOutput::key)
                    .containsExactly("raised", "seen", "cleared");
        }
    }

    @Test
    void erasureAndForgetApplyToGroupsInheritedFromAWindow() {
        RuleBench bench = bench(WHEN + window("badge"))
                .live(0, "{heat: 90, badge: ann}")
                .live(1, "{heat: 90, badge: bob}")
                .live(2, "{heat: 90, badge: eve}");

        bench.erase("ann").act(3, Kind.FORGET, Map.of("badge", "bob"));

        assertThat(bench.raised()).extracting(ListedAlarm::by).containsExactly(Map.of("badge", "eve"));
        assertThat(bench.state.entries()).hasSize(1);
    }

    /** An escalation is an alarm on the outputs of other alarms. */
    @Test
    void anEscalationKeepsRulesTagsAndLevelsApart() {
        String rule = "alarm: {when: alarm.state = 'raised', for: 1s}";
        // The clearings at 1 to 3 concern another tag, level and rule, so the delay from 0 keeps running.
        RuleBench bench = bench(rule + sender("m1", LIMITS) + sender("m2", LIMITS))
                .live(0, "{tag: heat, side: high, alarm: {state: raised}}")
                .live(1, "{tag: bar, side: ok, alarm: {state: cleared}}")
                .live(2, "{tag: heat, level: trip, side: ok, alarm: {state: cleared}}")
                .send(kanban("{tag: heat, side: ok, alarm: {state: cleared}}"), "m2", 3)
                .until(2_000);
        bench.act(2_000, Kind.SEEN, bench.raised().getFirst().by())
                .live(3_000, "{tag: heat, side: ok, alarm: {state: cleared}}");

        assertThat(bench.takeKeys()).containsExactly("raised 1000", "seen 2000", "cleared 3000");
    }

    @Test
    void twoReadersOfTheSameTagAreTwoMachines() {
        String reading = "{heat: %d, machine: {name: p1, source: %s, faults: {}}}";
        for (String rule : List.of(WHEN, LIMITS)) {
            RuleBench bench = bench(rule + modbusSender("m1", "{heat: 40001}") + modbusSender("m2", "{heat: 40001}"))
                    .live(0, reading.formatted(90, "m1"))
                    .send(kanban(reading.formatted(20, "m2")), "m2", 1);

            assertThat(bench.take("machine.name")).containsExactly("m1/p1");
            // Coverage counts the limits of LIST. Only LIMITS checks them, once for each of the two machines.
            assertThat(bench.coverage("p1").checkedCount()).isEqualTo(rule.equals(LIMITS) ? 2 : 0);
            assertThat(bench.coverage("p1").blind()).hasSize(rule.equals(LIMITS) ? 0 : 1);

            bench = bench(rule
                    + modbusSender("m1", "{heat: 40001, n: 40002}")
                    + modbusSender("m2", "{bar: 40001, n: 40002}"));
            // Here only m1 reads heat, so the name p1 needs no prefix.
            assertThat(bench.live(0, reading.formatted(90, "m1")).take("machine.name"))
                    .containsExactly("p1");
        }
    }

    @Test
    void checkWarnsOfASharedMachineNameIfTheTagFilesOverlap() {
        SourceGraph machines =
                new SourceGraph(RuleBench.parse(WHEN + modbusSender("m1", "a.csv") + modbusSender("m2", "b.csv"))
                        .file()
                        .orElseThrow());

        // The second function stands in for each reader's tag file: first the same tag, then different ones.
        assertThat(machines.sharedMachineWarnings(_ -> List.of(), _ -> List.of("heat"))
                        .toString())
                .contains("'m1' and 'm2' read the same tag and both call their machine 'p1'");
        assertThat(machines.sharedMachineWarnings(_ -> List.of(), reader -> List.of(reader.name())))
                .isEmpty();
    }

    @Test
    void aRaisedAlarmFollowsAChangeOfItsGroups() {
        String hot = "{heat: 90, press: p1, machine: {name: p1, source: m1}}";
        String halls = modbusSender("m1", "{heat: 40001}") + modbusSender("m2", "{heat: 40001}");
        // The new senders split the alarm by press or by reader. It is neither raised again nor left behind.
        for (String senders : List.of(window("press"), halls)) {
            String reading = senders.equals(halls) ? hot : "{heat: 90, press: p1}";
            RuleBench bench = bench(WHEN).live(0, reading).act(1, Kind.SEEN, Map.of());

            bench.change(WHEN + senders).live(2, reading).live(3, reading.replace("90", "20"));

            assertThat(bench.takeKeys()).containsExactly("raised 0", "seen 1", "cleared 3");
        }
        // The reverse: the grouping is removed.
        RuleBench bench = bench(WHEN + window("press")).live(0, "{heat: 90, press: p1}");
        assertThat(bench.change(WHEN).live(1, "{heat: 20}").takeKeys()).containsExactly("raised 0", "cleared 1");
    }

    @Test
    void silentDeviceOrStaleTagIsOnlyAWarningButASilentSourceIsSevere() {
        String rule = "alarm: {limits: limits.csv, silence: 10s}";
        RuleBench bench = bench(rule)
                .live(0, message("heat: 1", "press", "p1", "values"))
                .live(0, message("heat: 1", "press", "p2", "values"))
                .live(20_000, message("heat: 1", "press", "p2", "values"));
        assertThat(bench.coverage().blind()).singleElement().matches(bench.coverage()::isWarning);
        // So far only p1 was silent. Now p2 is too.
        assertThat(bench.until(40_000).coverage().blind()).hasSize(2).noneMatch(bench.coverage()::isWarning);

        // Only the tag heat stops arriving.
        bench = bench(rule).live(0, "{heat: 1}").live(20_000, "{bar: 1}");
        assertThat(bench.coverage().blind()).singleElement().matches(bench.coverage()::isWarning);
        // With machine.faults, a reading counts as complete, so heat is missing rather than stale.
        bench.live(21_000, "{bar: 1, machine: {faults: {}}}");
        assertThat(bench.coverage().blind())
                .isNotEmpty()
                .anyMatch(spot -> spot.cause().equals("missing"));
    }

    /** The previous release kept a separate alarm for each order, which no later reading would clear. */
    @Test
    void theAlarmsOfPastOrdersEndAfterTheUpgrade() {
        for (String rule : List.of(WHEN, LIMITS)) {
            // Builds that release's state: raises two alarms with the level "unit", which does split alarms, renames it
            // to "order", and removes "watched", which that release did not store.
            RuleBench old = bench(rule + OVEN)
                    .live(0, message("heat: 90", "unit", "4711", "values"))
                    .live(1, message("heat: 90", "unit", "4712", "values"));
            RuleBench bench = new RuleBench(rule, 2);
            old.state.entries().forEach((name, entry) -> {
                Map<String, Object> value = new HashMap<>(entry.value());
                value.remove("watched");
                if (Metadata.has(value, "metadata.mqtt.levels.unit")) {
                    Metadata.put(
                            value,
                            "metadata.mqtt.levels",
                            Map.of("order", Metadata.get(value, "metadata.mqtt.levels.unit")));
                }
                bench.state.put(name, new StateEntry(value, entry.due(), entry.evictable()));
            });

            bench.change(rule + OVEN, LIST).live(3, message("heat: 90", "order", "4713", "values"));
            for (long time = 60_000; time <= 900_000; time += 60_000) {
                bench.live(time, message("heat: 20", "order", "4713", "values"));
            }

            assertThat(bench.take()).extracting(RuleOutput::key).as(rule).containsExactly("cleared", "cleared");
            assertThat(bench.raised()).isEmpty();
            assertThat(bench.coverage().blind()).noneMatch(Coverage.BlindSpot::trouble);
        }
    }

    @Test
    void originsStayApartIfTheConditionComparesBothOriginAndMeasurement() {
        for (String condition : List.of(
                "when: heat > 80 and X != 'rig'",
                "when: $.heat > 80 and X != 'rig'",
                "when: heat > 80, until: X != 'rig'")) {
            RuleBench presses = bench("alarm: {for: 2s, " + condition.replace("X", "mqtt.levels.press") + "}")
                    .live(0, message("heat: 200", "press", "p1", "values"))
                    .live(1_000, message("heat: 20", "press", "p2", "values"));
            RuleBench cameras = bench("alarm: {for: 2s, " + condition.replace("X", "camera") + "}")
                    .live(0, "{heat: 200, camera: p1}")
                    .live(1_000, "{heat: 20, camera: p2}");

            assertThat(presses.until(5_000).take("machine.name")).as(condition).containsExactly("p1");
            assertThat(cameras.until(5_000).take("machine.name")).as(condition).containsExactly("p1");
        }
    }

    @Test
    void alarmStillClearsAfterANewConditionChangesItsMachineName() {
        String reading = "{heat: %d, mqtt: {topic: l1/p1/values, levels: {line: l1, press: p1}}}";
        // While the condition compares only the press, the machine is named "l1". Afterwards it is "l1/p1".
        RuleBench bench = bench("alarm: {when: mqtt.levels.press != 'rig'}").live(0, reading.formatted(200));

        bench.change("alarm: {when: heat > 80 and mqtt.levels.press != 'rig'}").live(1, reading.formatted(20));

        assertThat(bench.take("machine.name")).containsExactly("l1", "l1/p1");
        assertThat(bench.raised()).isEmpty();
    }

    @Test
    void checkWarnsOfAnInheritedGroupUnlessByOrCombineIsSet() {
        // The alarm inherits the window's "by", so the alarm of a finished batch would stay raised.
        assertThat(warnings(WHEN + window("batch"))).contains("forgetAfter");
        assertThat(warnings(LIMITS + window("batch"))).doesNotContain("forgetAfter");
        for (String rule : List.of(WHEN, LIMITS)) {
            assertThat(warnings(rule + window("batch"))).contains("stays raised", "by: batch", "combine: yes");
            for (String line : List.of("by: batch", "combine: yes")) {
                assertThat(warnings(rule.replace("{", "{" + line + ", ") + window("batch")))
                        .isEqualTo("[]");
            }
            assertThat(bench(rule.replace("{", "{combine: yes, ") + window("batch"))
                            .live(0, "{heat: 90, batch: b1, window: {}}")
                            .live(1, "{heat: 20, batch: b2, window: {}}")
                            .takeKeys())
                    .containsExactly("raised 0", "cleared 1");
        }
    }
}

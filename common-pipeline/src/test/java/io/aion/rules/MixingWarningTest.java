package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ParsedServices;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that {@code aionctl check} warns of each stateful rule that mixes values from several origins. An origin is a
 * machine, camera or MQTT device. The warning suggests grouping with {@code by}, or allowing the mix with
 * {@code combine: yes}.
 *
 * <p>The rule under test is the microservice "a", and the helpers return the YAML of its senders.
 */
class MixingWarningTest {

    private static final String SILENCE = "alarm: {silence: 30s}";
    private static final String WINDOW = "window: {every: 1s, fields: {heat: [max]}}";
    private static final String KEEP = "compute: {keep: {heat: null}}";
    private static final String WHEN = "alarm: {when: heat > 80}";
    private static final String LIMITS = "alarm: {limits: l.csv}";
    private static final List<String> RULES = List.of(SILENCE, WINDOW, KEEP, WHEN, LIMITS);

    private static final String SPLIT = "compute: {split: sensors}";
    private static final String READER = "modbus: {host: h, read: {heat: 40001}}";
    private static final String MACHINES = "modbus: {machines: {p1: {host: a}, p2: {host: b}}, read: {heat: 40001}}";
    /** Stands for a user's own program in a chain. */
    private static final String PROGRAM = "";

    /** Returns a chain of microservices that starts with {@code name} and sends to {@code next}. */
    private static String chain(String name, String next, String... readyMades) {
        StringBuilder yaml = new StringBuilder();
        for (int i = 0; i < readyMades.length; i++) {
            yaml.append("\n  %s: {%s, nextService: {default: [{name: %s}]}}"
                    .formatted(
                            i == 0 ? name : name + i,
                            readyMades[i].isEmpty() ? "always: yes" : "readyMade: {" + readyMades[i] + "}",
                            i + 1 == readyMades.length ? next : name + (i + 1)));
        }
        return yaml.toString();
    }

    /** Returns one chain to the rule. Its microservices are called m, m1, m2 and so on. */
    private static String from(String... readyMades) {
        return chain("m", "a", readyMades);
    }

    /** Returns two equal chains to the rule. */
    private static String twice(String... readyMades) {
        return from(readyMades) + chain("n", "a", readyMades);
    }

    /** Returns an MQTT connector that subscribes to the space-separated topic filters. */
    private static String mqtt(String filters) {
        return "mqtt: {url: 'mqtt://broker', subscribe: ['" + filters.replace(" ", "', '") + "']}";
    }

    /** Returns the warnings about the rule, or "[]" if there are none. */
    private static String warning(String yaml) {
        ParsedServices parsed = RuleBench.parse(yaml);
        assertThat(parsed.file()).as("%s", parsed.faults()).isPresent();
        return parsed.faults().stream()
                .filter(fault -> fault.message().startsWith("'a' "))
                .toList()
                .toString();
    }

    /**
     * Asserts that only the given rules get a warning, which contains the advice {@code by}, and that each suggested
     * setting removes the warning. If no rules are given, none may get a warning.
     */
    private static void assertWarns(String senders, String by, String... warnedRules) {
        for (String rule : RULES) {
            if (!List.of(warnedRules).contains(rule)) {
                assertThat(warning(rule + senders)).as(rule + senders).isEqualTo("[]");
                continue;
            }
            assertThat(warning(rule + senders)).as(rule + senders).contains(by, "combine: yes");
            for (String line : by.startsWith("by:") ? List.of(by, "combine: yes") : List.of("combine: yes")) {
                assertThat(warning(rule.replaceFirst("\\{", "{" + line + ", ") + senders))
                        .isEqualTo("[]");
            }
        }
    }

    @Test
    void severalMachinesNeedGroupingHoweverTheyAreMerged() {
        // WHEN and LIMITS get no warning, because they keep machines apart by themselves.
        for (String senders : List.of(
                from(MACHINES),
                from("modbus: {machines: machines.csv, read: tags.csv}"),
                from("modbus: {host: h, units: [{unit: 1}, {unit: 2}], read: {heat: 40001}}"),
                twice(READER),
                twice(READER, "compute: {where: heat != null}"),
                twice("camera: {url: 'rtsp://c/'}", PROGRAM),
                from(MACHINES, PROGRAM),
                from(MACHINES, "compute: {where: \"machine.name = 'p1' or machine.name = 'p2'\"}"),
                from(mqtt("fridges/{device}")),
                from(mqtt("{press}/{tag}"), "compute: {where: \"mqtt.levels.tag = 'heat'\"}"),
                from(mqtt("fridges/+"), "compute: {set: {machine.name: mqtt.topic}}"),
                from(PROGRAM, "compute: {by: machine.name, keep: {heat: null}}"))) {
            assertWarns(senders, "by: machine.name", SILENCE, WINDOW, KEEP);
        }
        assertThat(warning(SILENCE + twice(READER, WINDOW))).contains("by: machine.name");
    }

    @Test
    void routingByMachineAvoidsTheWarningUnlessTwoRoutesReachTheRule() {
        String router = from(MACHINES, "compute: {key: machine.name}");
        String oneRoute = router.replace("default: [{name: a}]", "p1: [{name: a}]");

        assertWarns(oneRoute, "");
        assertWarns(oneRoute.replace("p1: [", "p2: [{name: a}], p1: ["), "by: machine.name", SILENCE, WINDOW, KEEP);
    }

    @Test
    void severalTopicsNeedGrouping() {
        for (String filters : List.of("fridges/+", "fridges/#", "fridges/{fridge}", "f1/values f2/values")) {
            assertWarns(from(mqtt(filters)), "by: mqtt.topic", SILENCE, WINDOW, KEEP, WHEN, LIMITS);
        }
        // These topics may carry different tags of one machine, which KEEP and LIMITS handle correctly.
        assertWarns(from(mqtt("fridges/f1 fridges/f2")), "by: mqtt.topic", SILENCE, WINDOW, WHEN);
        assertWarns(from(mqtt("press/{tag}")), "by: mqtt.topic", WINDOW, WHEN);
    }

    @Test
    void byOfAnEarlierRuleRevealsSeveralOrigins() {
        for (String rule : List.of(WINDOW, KEEP, WHEN)) {
            for (String later : List.of(SILENCE, WINDOW, KEEP)) {
                assertThat(warning(later + from(PROGRAM, rule.replaceFirst("\\{", "{by: oven, "))))
                        .contains("by: oven", "'m1'");
            }
        }
    }

    @Test
    void sourcesWithoutACommonFieldNeedARuleEach() {
        assertWarns(twice(PROGRAM), "a separate rule for each", SILENCE, WINDOW, WHEN);
        assertWarns(from(READER) + chain("n", "a", mqtt("oven")), "a separate rule for each", SILENCE, WINDOW);
    }

    @Test
    void singleOriginNeedsNoGrouping() {
        for (String senders : List.of(
                from(PROGRAM),
                from("webhook: {listen: 8000}"),
                from(READER),
                from(READER, "compute: {by: machine.name, keep: {heat: null}}"),
                from("modbus: {machines: {p1: {host: a}}, read: {heat: 40001}}"),
                from(mqtt("oven/{order}/values")),
                from(MACHINES, "compute: {where: \"machine.name = 'p1'\"}"),
                from(mqtt("fridges/{fridge}"), "compute: {where: \"mqtt.levels.fridge = 'f1'\"}"),
                from(MACHINES, WINDOW.replaceFirst("\\{", "{combine: yes, ")),
                // A program counts as one origin, whatever it receives.
                chain("m", "p", PROGRAM) + chain("n", "p", PROGRAM) + chain("p", "a", PROGRAM),
                chain("m", "p", "schedule: {cron: '0 6 * * *'}")
                        + chain("n", "p", "schedule: {cron: '30 14 * * *'}")
                        + chain("p", "a", PROGRAM),
                // One reader, by two paths.
                from(READER).replace("[{name: a}]", "[{name: a}, {name: n}]")
                        + chain("n", "a", "compute: {where: heat > 0}"))) {
            assertWarns(senders, "");
        }
    }

    @Test
    void sendersWithDifferentRolesGetNoWarning() {
        // Each rule with its senders: two joins of different fields, a separate reset, a topic level that is the
        // measurement, and a window that only lists its values.
        Map.of(
                        "compute: {keep: {heat: null, bar: null, total: 0}}",
                        from(READER) + chain("n", "a", READER.replace("heat", "bar")),
                        "compute: {keep: {recipe: null}}",
                        from(READER) + chain("n", "a", PROGRAM),
                        "alarm: {when: $exists(fault), until: $exists(reset)}",
                        twice(PROGRAM),
                        "alarm: {when: \"mqtt.levels.door = 'open'\"}",
                        from(mqtt("hall/{door}")),
                        "window: {every: 1s, fields: {heat: [list]}}",
                        from(MACHINES))
                .forEach((rule, senders) ->
                        assertThat(warning(rule + senders)).as(rule).isEqualTo("[]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            alarm: {when: sensors.temp > 8, for: 1m}                     | sensors.id   |
            alarm: {when: sensors.name = 'Heat' and sensors.v > 80}      | sensors.name |
            alarm: {when: sensors.state = 'fault'}                       | sensors.id   |
            alarm: {when: $$.sensors.temp > 8}                           | sensors.id   |
            alarm: {limits: l.csv}                                       | sensors.id   |
            window: {every: 1s, fields: {sensors.temp: [max]}}           | sensors.id   |
            compute: {keep: {was: 0}, set: {was: sensors.temp}}          | sensors.id   |
            alarm: {when: hot}                                           | sensors.id   | set: {t: sensors.temp, hot: t > 8}
            alarm: {when: sensors.temp > 8}                              | sensors.id   | where: sensors.temp != null
            alarm: {when: sensors.temp > 8}                              | sensors.id   | where: sensors.valid = true
            alarm: {when: sensors.temp > 8}                              | sensors.id   | where: site = 'north'
            alarm: {when: sensors.temp > 8}                              | sensors.id   | where: sensors.id = 1 or sensors.id = 2
            alarm: {when: sensors.temp > 8}                              | sensors.id   | where: "sensors.id in [1, 2]"
            alarm: {when: sensors.temp > 8}                              | sensors.id   | key: sensors.id
            """)
    void elementsOfASplitNeedGrouping(String rule, String by, @Nullable String between) {
        String senders = between == null ? from(PROGRAM, SPLIT) : from(PROGRAM, SPLIT, "compute: {" + between + "}");

        assertThat(warning(rule + senders)).contains("'sensors'", "'m1' splits", "by: " + by + ".");
        for (String line : List.of("by: " + by, "combine: yes")) {
            assertThat(warning(rule.replaceFirst("\\{", "{" + line + ", ") + senders))
                    .isEqualTo("[]");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            alarm: {when: sensors.temp > 8}                    | where: sensors.id = 'f1'
            alarm: {when: sensors.temp > 8}                    | where: sensors.temp != null and ('f1' = sensors.id)
            alarm: {when: sensors.temp > 8}                    | where: "sensors.id in ['f1']"
            alarm: {when: sensors.temp > 8}                    | set: {machine.name: sensors.id}
            alarm: {when: sensors.temp > 8, by: fridge}        | set: {fridge: site & sensors.id}
            alarm: {when: battery < 10}                        | set: {t: sensors.temp}
            alarm: {silence: 30s}                              | set: {t: sensors.temp}
            alarm: {when: total > 80}                          | combine: yes, keep: {total: 0}, set: {total: total + sensors.n}
            window: {every: 1s, fields: {t: [list]}}           | set: {t: sensors.temp}
            compute: {keep: {max: 8}, set: {hot: t > max}}     | set: {t: sensors.temp}
            compute: {keep: {h: 0}, set: {h: "n = 1 ? t : h"}} | set: {t: sensors.temp, n: sensors.id}
            alarm: {when: n = 1 and t > 8, until: n = 1}       | set: {t: sensors.temp, n: sensors.id}
            """)
    void elementsThatShareNoStateGetNoWarning(String rule, String between) {
        assertThat(warning(rule + from(PROGRAM, SPLIT, "compute: {" + between + "}")))
                .isEqualTo("[]");
    }

    @Test
    void anAlarmKeepsElementsApartThatNameTheirOwnMachine() {
        RuleBench bench = new RuleBench(
                "alarm: {when: temp > 8}" + from(PROGRAM, SPLIT, "compute: {set: {machine.name: sensors.id}}"));

        bench.live(0, "{temp: 20, machine: {name: f1}}").live(0, "{temp: 4, machine: {name: f2}}");

        assertThat(bench.take("alarm.state")).singleElement().asString().contains("raised");
    }

    @Test
    void splitIsFollowedThroughRoutesAndNestedLists() {
        String warm = "alarm: {when: sensors.temp > 8}";
        String router = from(PROGRAM, "compute: {split: sensors, key: sensors.id}");
        String route = "default: [{name: a}]";
        String nested = from(PROGRAM, "compute: {split: data.sensors}");

        assertThat(warning(warm + router.replace(route, "f1: [{name: a}]"))).isEqualTo("[]");
        assertThat(warning(warm + router.replace(route, "f1: [{name: a}], f2: [{name: a}]")))
                .contains("splits");
        assertThat(warning("alarm: {when: data.battery < 10}" + nested)).isEqualTo("[]");
        assertThat(warning("alarm: {when: data.sensors.temp > 8, by: data.site}" + nested))
                .contains("by: data.sensors.id");
        assertThat(warning("compute: {split: v, keep: {was: 0}, set: {was: v.mm}}" + from(PROGRAM)))
                .contains("'a' splits");
        assertThat(warning(warm + from(PROGRAM, "compute: {split: sensors, by: sensors.id, keep: {max: 8}}")))
                .doesNotContain("mixes");
    }

    @Test
    void warningNamesTheRuleThatDropsTheByField() {
        assertThat(warning(SILENCE + from(MACHINES, "compute: {drop: [machine]}")))
                .contains("'m1' drops", "by: machine.name");
    }
}

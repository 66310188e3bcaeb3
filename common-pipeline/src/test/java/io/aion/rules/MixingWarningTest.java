package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ParsedServices;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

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

    @Test
    void warningNamesTheRuleThatDropsTheByField() {
        assertThat(warning(SILENCE + from(MACHINES, "compute: {drop: [machine]}")))
                .contains("'m1' drops", "by: machine.name");
    }
}

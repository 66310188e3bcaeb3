package io.aion.rules;

import static io.aion.rules.RuleBench.json;
import static io.aion.rules.RuleBench.kanban;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the counters of a window that several origins feed. The bench's kanban come from {@code m1}. */
class CombinedCountersTest {

    private static final String COMBINED = "window: {every: 1m, combine: yes, fields: {n: [increase]}}";
    private static final String BY_PRODUCT = COMBINED.replace("combine: yes", "by: product");
    private static final String PRESSES = "modbus: {machines: {p1: {host: a}, p2: {host: b}}, read: {strokes: 40001}}";

    private static final String MACHINE = "machine: {name: %s}";
    private static final String TOPIC = "mqtt: {topic: plant/%1$s/count, levels: {press: %1$s}}";

    private static String service(String name, String readyMade, String next) {
        return "\n  " + name + ": {readyMade: {" + readyMade + "}, nextService: {default: [{name: " + next + "}]}}";
    }

    private static String reading(String origin, String name, int value) {
        return "{product: 1, n: " + value + ", " + origin.formatted(name) + "}";
    }

    /** Sends the values a second apart, from p1 and p2 in turn. */
    private static RuleBench alternate(RuleBench bench, long start, String origin, int... values) {
        for (int i = 0; i < values.length; i++) {
            bench.live(start + i * 1_000L, reading(origin, "p" + (1 + i % 2), values[i]));
        }
        return bench;
    }

    private static List<Object> increases(String file, String origin, int... values) {
        return alternate(new RuleBench(file), 0, origin, values).until(61_000).take("n.increase");
    }

    @Test
    void theRisesOfAllOriginsAreAddedUp() {
        for (String origin : List.of(MACHINE, "camera: %s", "machine: {source: line, unit: %s}", TOPIC)) {
            assertThat(increases(COMBINED, origin, 5000, 70, 5001, 71, 5002, 72, 5003, 73))
                    .as(origin)
                    .containsExactly(6L);
        }
        assertThat(increases(BY_PRODUCT.replace("by:", "combine: yes, by:"), MACHINE, 5000, 70, 5001, 71))
                .containsExactly(2L);
        assertThat(increases(COMBINED, MACHINE, 0, 0, 1, 1)).containsExactly(2L);
    }

    @Test
    void withoutCombineACounterMayMoveBetweenMachinesAndCheckAsks() {
        String presses = service("m1", PRESSES, "a");
        assertThat(increases(BY_PRODUCT + presses, MACHINE, 10, 11, 12, 13)).containsExactly(3L);
        assertThat(RuleBench.parse(BY_PRODUCT + presses).faults()).asString().contains("add 'combine: yes'");

        for (String file : List.of(
                BY_PRODUCT.replace("by:", "combine: no, by:") + presses,
                BY_PRODUCT.replace("product", "machine.name") + presses,
                BY_PRODUCT.replace("increase", "max") + presses,
                BY_PRODUCT
                        + service("m0", PRESSES, "m1")
                        + service("m1", "compute: {set: {product: machine.name}}", "a"))) {
            assertThat(RuleBench.parse(file).faults()).as(file).isEmpty();
        }
    }

    @Test
    void topicsProgramsAndConnectorsWithEqualNamesHaveTheirOwnCounters() {
        for (String origin : List.of("mqtt: {topic: %s/count}", "mqtt: {topic: counts/%1$s, levels: {press: %1$s}}")) {
            assertThat(increases(COMBINED, origin, 70, 5000, 71, 5001))
                    .as(origin)
                    .containsExactly(2L);
        }
        // The events of one machine carry the same counter.
        assertThat(increases(COMBINED, "mqtt: {topic: press/%s}", 10, 10, 11, 11))
                .containsExactly(1L);

        String hall = "modbus: {machines: {p1: {host: a}}, read: {n: 40001}}";
        String program = ": {always: yes, nextService: {default: [{name: a}]}}";
        Map.of(
                        service("m0", hall, "a") + service("m1", hall, "a"), "machine: {name: p1, source: m%s}",
                        "\n  m0" + program + "\n  m1" + program, "from: %s")
                .forEach((senders, origin) -> {
                    RuleBench bench = new RuleBench(COMBINED + senders);
                    for (int i = 0; i < 4; i++) {
                        bench.send(kanban(reading(origin, "" + i % 2, i % 2 * 500 + i / 2)), "m" + i % 2, i);
                    }
                    assertThat(bench.until(61_000).take("n.increase"))
                            .as(origin)
                            .containsExactly(2L);
                });
    }

    @Test
    void aCounterThatGoesOnUnderAnotherNameStaysOne() {
        RuleBench bench = new RuleBench(COMBINED);
        for (int i = 0; i < 50; i++) {
            bench.live(i * 1_000L, reading(TOPIC, i < 10 || i >= 40 ? "A" : "B", i));
        }

        assertThat(bench.until(61_000).take("n.increase")).containsExactly(49L);
    }

    @Test
    void eachOriginHasItsOwnResetsAndWrongReadings() {
        assertThat(increases(COMBINED, MACHINE, 52001, 70, 0, 3, 52002, 4)).containsExactly(5L);
    }

    @Test
    void ratesAreAddedUpAlthoughTheReadingsOvertakeEachOther() {
        RuleBench bench = new RuleBench(COMBINED.replace("[increase]", "[increase, rate]"));
        for (int i = 0; i < 12; i++) {
            bench.live(i * 10_000L + 500, reading(MACHINE, "p1", 5000 + 10 * i))
                    .old(i * 10_000L, reading(MACHINE, "p2", 70 + 20 * i));
        }

        assertThat(bench.until(121_000).take("n"))
                .containsExactly(json("{increase: 150, rate: 3.0}"), json("{increase: 180, rate: 3.0}"));
    }

    @Test
    void aPartialReadingRepeatsTheValueOfItsOwnMachine() {
        RuleBench bench = alternate(new RuleBench(COMBINED), 0, "machine: {name: %s, partial: false}", 5000, 70)
                .live(2_000, "{machine: {name: p1, partial: true}}")
                .live(3_000, "{n: 5001, machine: {name: p1, partial: true}}")
                .live(4_000, "{machine: {name: p2, partial: true}}");

        assertThat(bench.until(61_000).take("n.increase")).containsExactly(1L);
    }

    @Test
    void oneCounterOverChangingTopicsOrSendersStaysOne() {
        assertThat(increases(COMBINED, TOPIC.replace("press", "order"), 10, 11, 12, 13))
                .containsExactly(3L);
        assertThat(increases(BY_PRODUCT, TOPIC, 10, 11, 12, 13)).containsExactly(3L);
        RuleBench bench = new RuleBench(COMBINED);
        for (int i = 0; i < 4; i++) {
            bench.send(kanban("{n: " + i + "}"), "m" + i % 2, i);
        }
        assertThat(bench.until(61_000).take("n.increase")).containsExactly(3L);
    }

    @Test
    void aTotalThatAnEarlierRuleKeepsIsOneCounter() {
        for (String compute : List.of(
                "combine: yes, keep: {n: 0}, set: {n: n + 1}",
                "by: product, keep: {n: 0}, set: {n: n + 1}",
                "combine: yes, keep: {other: 0}, set: {n: strokes + other, other: strokes}",
                "combine: yes, keep: {n: null}")) {
            String senders = service("presses", PRESSES, "m1") + service("m1", "compute: {" + compute + "}", "a");
            for (String window : List.of(COMBINED, BY_PRODUCT)) {
                assertThat(increases(window + senders, MACHINE, 10, 11, 12, 13))
                        .as(compute)
                        .containsExactly(3L);
            }
        }
    }

    @Test
    void aCounterThatAnEarlierRuleKeepsForEachMachineIsNotATotal() {
        for (String compute : List.of(
                "by: machine.name, keep: {n: 0}, set: {n: n + 1}",
                "combine: yes, keep: {strokes: null, order: null}, set: {n: strokes * 2}")) {
            String senders = service("presses", PRESSES, "m1") + service("m1", "compute: {" + compute + "}", "a");

            assertThat(increases(COMBINED + senders, MACHINE, 5000, 70, 5002, 72))
                    .as(compute)
                    .containsExactly(4L);
        }
    }

    @Test
    void theTotalsOfTwoRulesAreTwoCounters() {
        String total = "compute: {combine: yes, keep: {n: 0}, set: {n: n + 1}}";
        RuleBench bench = new RuleBench(COMBINED + service("m0", total, "a") + service("m1", total, "a"));
        for (int i = 0; i < 6; i++) {
            bench.send(kanban(reading(MACHINE, "p" + i, i % 2 * 500 + i / 2)), "m" + i % 2, i);
        }

        assertThat(bench.until(61_000).take("n.increase")).containsExactly(4L);
    }

    @Test
    void aTrackRuleCountsForEachCameraEvenIfOneMachineTriggersThem() {
        String file = COMBINED.replace("{n:", "{door.in:") + service("m1", "track: {lines: {door: '0,1 0,0'}}", "a");
        RuleBench bench = new RuleBench(file);
        for (int i = 0; i < 4; i++) {
            bench.live(i, "{door: {in: %d}, camera: c%d, machine: {name: p1}}".formatted(i % 2 * 50 + i / 2, i % 2));
        }

        assertThat(bench.until(61_000).take("door.in.increase")).containsExactly(2L);
    }

    @Test
    void aCounterThatWasStoredWithoutItsOriginContinues() {
        RuleBench single = withoutOrigins(new RuleBench(BY_PRODUCT).live(0, reading(MACHINE, "p1", 10)));
        assertThat(single.live(1_000, reading(MACHINE, "p1", 17)).until(61_000).take("n.increase"))
                .containsExactly(7L);

        // The stored value is that of p2. Each press loses one step, and neither is compared with the other.
        RuleBench several = withoutOrigins(alternate(new RuleBench(COMBINED), 0, MACHINE, 5000, 70, 5001, 71));
        alternate(several, 4_000, MACHINE, 5002, 72, 5003, 73);
        assertThat(several.until(61_000).take("n.increase")).containsExactly(4L);
    }

    @Test
    void countersContinueAfterAChangeOfTheLength() {
        RuleBench bench = alternate(new RuleBench(COMBINED), 0, MACHINE, 5000, 70);
        alternate(bench.change(COMBINED.replace("1m", "30s")), 2_000, MACHINE, 5001, 72);

        assertThat(bench.until(61_000).take("n.increase")).containsExactly(3L, 0L);
    }

    @Test
    void theStateHasNoNamesAndALimitedNumberOfOrigins() {
        RuleBench bench = new RuleBench(COMBINED);
        for (int i = 0; i < 1_000; i++) {
            bench.old(0, reading(TOPIC, "badge" + i, 1));
        }

        assertThat(bench.state.entries().toString()).doesNotContain("badge");
        assertThatThrownBy(() -> bench.old(0, reading(TOPIC, "further", 1))).hasMessageContaining("1000 origins");
        assertThat(bench.old(0, reading(TOPIC, "badge7", 3)).until(61_000).take("n.increase"))
                .containsExactly(2L);
    }

    /** Removes the keys that 0.2.0 does not store. */
    private static RuleBench withoutOrigins(RuleBench bench) {
        bench.state.apply(bench.state.planRewrite((_, entry) -> {
            Map<String, @Nullable Object> earlier = new HashMap<>(entry);
            earlier.keySet().removeAll(List.of("counterOrigins", "otherCounters"));
            return earlier;
        }));
        return bench;
    }
}

package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.testing.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests when the zeros of an empty window are doubtful. The bench's kanban come from the microservice {@code m1}. */
class EmptyWindowTest {

    private static final String WINDOW = "window: {every: 10s, by: product, empty: yes, fields: {n: [increase]}}";
    private static final String PRESS = "modbus: {host: h, read: {n: 40001, product: 40002}}";
    private static final String PRESSES = PRESS.replace("host: h", "machines: {p1: {host: a}, p2: {host: b}}");

    private static String service(String name, String readyMade, String next) {
        return "\n  " + name + ": {readyMade: {" + readyMade + "}, nextService: {default: [{name: " + next + "}]}}";
    }

    private static String reading(String machine, int product) {
        return "{n: 5, product: %d, machine: {name: %s, faults: {}}}".formatted(product, machine);
    }

    /** Sends the readings once a second. The times are in seconds, and {@code until} is exclusive. */
    private static void poll(RuleBench bench, int from, int until, String... readings) {
        for (int second = from; second < until; second++) {
            for (String reading : readings) {
                bench.live(second * 1_000L, reading);
            }
        }
    }

    /** Returns a character for each window of the product: "?" if its result is doubtful, and otherwise ".". */
    private static String marks(List<RuleOutput> results, long product) {
        return results.stream()
                .map(RuleOutput::metadata)
                .filter(result -> Long.valueOf(product).equals(result.getOrDefault("product", product)))
                .map(result -> BadValues.reasonOf(result, "n") == null ? "." : "?")
                .collect(Collectors.joining());
    }

    @Test
    void aFinishedProductIsDoubtfulOnlyWhileItsMachineIsAbsent() {
        for (String senders : List.of(
                service("m1", PRESS, "a"),
                service("m1", PRESSES, "a"),
                service("press", PRESSES, "m1") + service("m1", "compute: {set: {x: n}}", "a"))) {
            RuleBench bench = new RuleBench(WINDOW + senders);
            poll(bench, 0, 10, reading("p1", 1));
            poll(bench, 10, 30, reading("p1", 2));
            poll(bench.change(WINDOW + senders), 50, 60, reading("p1", 2));

            List<RuleOutput> results = bench.until(61_000).take();
            assertThat(marks(results, 1)).as(senders).isEqualTo("...??.");
            assertThat(marks(results, 2)).as(senders).isEqualTo("..??.");
        }
    }

    @Test
    void aMachineWithTheSameNameOnAnotherConnectorHidesNoAbsence() {
        RuleBench bench = new RuleBench(WINDOW + service("m0", PRESSES, "a") + service("m1", PRESSES, "a"));
        bench.send(RuleBench.kanban(reading("p1", 1)), "m0", 0);
        poll(bench, 0, 30, reading("p1", 2));

        assertThat(marks(bench.until(31_000).take(), 1)).isEqualTo(".??");
    }

    @Test
    void framesWithoutBoxesAreNoAbsenceBehindASplit() {
        String senders = service("cam", "camera: {url: 'rtsp://h/s', every: 1s}", "m1")
                + service("m1", "compute: {split: boxes}", "a");
        RuleBench bench = new RuleBench(WINDOW + senders).live(0, "{n: 1, product: 1, camera: cam}");

        assertThat(marks(bench.until(31_000).take(), 1)).isEqualTo("...");
    }

    @Test
    void onlyTheMachinesThatFedASeriesCount() {
        RuleBench bench = new RuleBench(WINDOW + service("m1", PRESSES, "a"));
        poll(bench, 0, 5, reading("p1", 1), reading("p2", 2));
        poll(bench, 5, 10, reading("p1", 3), reading("p2", 3));
        poll(bench, 10, 20, reading("p1", 4), reading("p2", 4));
        poll(bench, 20, 40, reading("p1", 4));

        List<RuleOutput> results = bench.until(41_000).take();
        assertThat(List.of(1, 2, 3).stream().map(product -> marks(results, product)))
                .containsExactly("....", "..??", "..??");
    }

    @Test
    void aMachineThatHasBeenAbsentForAWeekNoLongerCounts() {
        RuleBench bench = new RuleBench(WINDOW.replace("10s", "5d") + service("m1", PRESSES, "a"));
        bench.live(0, reading("p2", 1));
        for (int day = 0; day < 26; day++) {
            bench.live(day * 86_400_000L, reading("p1", day < 10 ? 1 : 2));
        }

        assertThat(marks(bench.take(), 1)).isEqualTo(".....");
    }

    @Test
    void aReportOfAnOutageIsNotAReading() {
        RuleBench bench = new RuleBench(WINDOW + service("m1", PRESS, "a"));
        poll(bench, 0, 10, reading("p1", 1));
        bench.live(15_000, "{n: null, product: 2, machine: {offline: timeout}}");

        assertThat(marks(bench.until(21_000).take(), 1)).isEqualTo(".?");
    }

    @Test
    void aRouteWithoutReadingsIsNoAbsence() {
        String window = "window: {every: 10s, empty: yes, fields: {n: [count]}}";
        for (String senders : List.of(
                service("m1", PRESS, "a").replace("default", "offline"),
                service("m1", PRESS, "a").replace("default", "online") + service("oven", PRESS, "a"),
                service("press", PRESS, "m1").replace("default", "offline")
                        + service("m1", "compute: {set: {n: 1}}", "a"))) {
            RuleBench bench = new RuleBench(window + senders).live(0, "{n: 1}");

            assertThat(marks(bench.until(31_000).take(), 1)).as(senders).isEqualTo("...");
        }
    }

    @Test
    void anAbsentCameraMakesItsZerosDoubtful() {
        String senders = service("front", "camera: {url: /dev/video0, every: 1000}", "eyes")
                + service("back", "camera: {url: /dev/video1, every: 1000}", "eyes")
                + service("eyes", "model: {file: people.onnx}", "m1")
                + service("m1", "track: {lines: {door: '0.5,1 0.5,0'}}", "a");
        String frame = "{n: 1, camera: %s, product: %d}";
        RuleBench bench = new RuleBench(WINDOW + senders);
        poll(bench, 0, 10, frame.formatted("front", 1), frame.formatted("back", 2));
        poll(bench, 10, 30, frame.formatted("front", 3));

        List<RuleOutput> results = bench.until(31_000).take();
        assertThat(marks(results, 1)).isEqualTo("...");
        assertThat(marks(results, 2)).isEqualTo(".??");
    }

    @Test
    void aSeriesThatWasStoredWithoutItsMachinesIsGoodOnlyIfTheRuleHasOneMachine() {
        Map.of(PRESS, "...", PRESSES, ".??").forEach((reader, expected) -> {
            String file = WINDOW + service("m1", reader, "a");
            RuleBench bench = new RuleBench(file).live(0, reading("p1", 1));
            bench.state.apply(bench.state.planRewrite((name, entry) -> {
                Map<String, @Nullable Object> earlier = new HashMap<>(entry);
                earlier.remove("feeders");
                return name.startsWith(OriginPresence.ENTRY_PREFIX) ? Map.of() : earlier;
            }));
            poll(bench.change(file), 1, 30, reading("p1", 2));

            assertThat(marks(bench.until(31_000).take(), 1)).isEqualTo(expected);
        });
    }

    @Test
    void everyEntryHasTheKeyThatAnEarlierReleaseRequires() {
        RuleBench bench = new RuleBench(WINDOW + service("m1", PRESS, "a")).live(0, reading("p1", 1));

        assertThat(bench.state.entries().values())
                .hasSize(2)
                .allMatch(entry -> entry.value().get("latest") instanceof Long);
    }

    @Test
    void theLimitOfSeriesDoesNotCountOrigins() {
        RuleBench bench = new RuleBench(WINDOW + service("m1", PRESS, "a"));
        for (int product = 0; product < RuleState.MAX_ENTRIES; product++) {
            bench.old(0, Kanban.of(Map.of("n", 1, "product", product)));
        }

        assertThat(bench.until(11_000).take()).hasSize(RuleState.MAX_ENTRIES);
    }

    @Test
    void aBacklogGivesTheSameMarksAsLiveReadings() {
        Seeds.forEach(10, random -> {
            for (String window : List.of(WINDOW, WINDOW.replace("10s", "10s, soFar: 3s"))) {
                String file = window + service("m1", PRESSES, "a");
                RuleBench live = new RuleBench(file);
                RuleBench backlog = new RuleBench(file);
                int[] products = {1, 2};
                for (int second = 0; second < 240; second++) {
                    for (int machine = 0; machine < 2; machine++) {
                        // The product 0 stands for an outage.
                        products[machine] = random.nextInt(15) == 0 ? random.nextInt(4) : products[machine];
                        if (products[machine] > 0) {
                            live.live(second * 1_000L, reading("p" + machine, products[machine]));
                            backlog.old(second * 1_000L, reading("p" + machine, products[machine]));
                        }
                    }
                }

                assertThat(backlog.until(300_000).take().stream().filter(EmptyWindowTest::isEarly))
                        .containsExactlyInAnyOrderElementsOf(live.until(300_000).take().stream()
                                .filter(EmptyWindowTest::isEarly)
                                .toList());
            }
        });
    }

    private static boolean isEarly(RuleOutput result) {
        return result.time() < RuleBench.ZERO + 260_000;
    }
}

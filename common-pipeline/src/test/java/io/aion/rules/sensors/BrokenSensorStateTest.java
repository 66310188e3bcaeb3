package io.aion.rules.sensors;

import static io.aion.rules.sensors.Effect.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests totals, latches and windows, whose results span several readings. Each test runs variants of one pipeline
 * on random readings of the tags {@code temp} and {@code bar}, in which {@code temp} sometimes breaks.
 */
class BrokenSensorStateTest {

    private static final int RUNS = 20;
    private static final int READINGS = 12;
    /** With this interval, a window of 10 s gets two readings. */
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    @Test
    void aRunningMeanStaysRight() {
        String totals = "keep: {n: 0, sum: 0}, set: ";
        List<String> pipelines = List.of(
                compute(totals + "{n: n + 1, sum: sum + temp, mean: sum / n}"),
                compute(totals + "{sum: sum + temp, n: n + 1, mean: sum / n}"),
                compute(totals + "{n: n + 1, sum: sum + temp, s: sum, m: n, mean: s / m}"),
                compute("set: {kg: temp * 1}") + compute(totals + "{n: n + 1, sum: sum + kg, mean: sum / n}"),
                compute("keep: {t.n: 0, t.sum: 0}, set: {t.n: t.n + 1, t.sum: t.sum + temp, mean: t.sum / t.n}"),
                compute("keep: {n: 0, mean: 0}, set: {n: n + 1, mean: mean + (temp - mean) / n}"));
        forEach(pipelines, (run, readings) -> {
            List<Delivery> good =
                    readings.stream().filter(reading -> !reading.isBroken()).toList();
            List<String> expected = new ArrayList<>(run.apply(good).values("mean"));
            IntStream.range(0, READINGS)
                    .filter(i -> readings.get(i).isBroken())
                    .forEach(i -> expected.add(i, "null (bad)"));

            assertThat(run.apply(readings).values("mean")).isEqualTo(expected);
        });
    }

    @Test
    void anIndependentCounterStillCounts() {
        List<String> pipelines = List.of(
                compute("keep: {count: 0, sum: 0}, set: {count: count + 1, sum: sum + temp}"),
                compute("keep: {count: 0}, set: {count: count + bar, share: temp / count}"),
                compute("keep: {count: 0, hot: false}, set: {hot: hot or temp > 25, count: count + 1}"),
                compute("keep: {n: 0, sum: 0, count: 0}, "
                        + "set: {n: n + 1, sum: sum + temp, mean: sum / n, count: count + bar}"));
        forEach(
                pipelines,
                (run, readings) -> assertThat(run.apply(readings).values("count"))
                        .hasSize(READINGS)
                        .isEqualTo(run.apply(repaired(readings)).values("count")));
    }

    @Test
    void aLatchThatTripsOnAnotherTagStaysLatched() {
        String latch = "keep: {trip: false, sum: 0}, set: ";
        List<String> pipelines = List.of(
                compute(latch + "{hot: temp > 99, trip: trip or hot or bar > 35}"),
                compute(latch + "{hot: temp > 99, trip: hot or bar > 35 or trip}"),
                compute(latch + "{trip: trip or temp > 99 or bar > 35}"),
                compute(latch + "{sum: sum + temp, trip: trip or bar > 35 or sum > 9999}"),
                compute("set: {hot: temp > 99}") + compute(latch + "{trip: trip or hot or bar > 35}"));
        forEach(pipelines, (run, readings) -> {
            List<String> working = run.apply(repaired(readings)).values("trip");
            List<String> broken = run.apply(readings).values("trip");

            for (int i = 0; i < READINGS; i++) {
                if (!readings.get(i).isBroken()) {
                    assertThat(broken.get(i)).as("kanban %d", i + 1).isEqualTo(working.get(i));
                } else {
                    assertThat(broken.get(i))
                            .as("kanban %d", i + 1)
                            .startsWith(working.get(i).equals("true") ? "true" : "null (bad)");
                }
            }
        });
    }

    @Test
    void aWindowsResultsOverOtherTagsAreUnchanged() {
        List<String> functions = List.of("min", "max", "mean", "sum", "count", "first", "last", "increase", "timeMean");
        List<String> pipelines = List.of(
                window("temp: [mean], bar: " + functions),
                compute("set: {f: temp * 2, bar: bar + 1}") + window("f: [max, count], bar: " + functions));
        forEach(pipelines, (run, readings) -> {
            Results broken = run.apply(readings);
            Results working = run.apply(repaired(readings));

            for (String function : functions) {
                assertThat(broken.values("bar." + function))
                        .as(function)
                        .hasSize(READINGS / 2 - 1)
                        .isEqualTo(working.values("bar." + function));
            }
        });
    }

    @Test
    void aWindowsNullOverAFailedFieldDecidesNothing() {
        String numbers = compute("set: {f: temp * 2}") + window("f: [max]");
        String booleans = compute("set: {hot: temp > 25}") + window("hot: [last]");
        List<String> pipelines = List.of(
                numbers + compute("set: {hot: f.max > 50, heater: $not(hot)}"),
                numbers + compute("set: {heater: f.max != 60}"),
                booleans + compute("set: {heater: $not(hot.last)}"),
                booleans + compute("where: $not(hot.last), set: {heater: 'true'}"),
                booleans + compute("set: {heater: 'true'}, key: \"hot.last ? 'side' : 'default'\""));
        forEach(pipelines, (run, readings) -> {
            Results results = run.apply(readings);

            // A window closes during the first reading of the next window.
            for (int i = 2; i < READINGS; i += 2) {
                Outcome outcome = results.outcomes.get(i);
                if (readings.get(i - 2).isBroken() && readings.get(i - 1).isBroken()) {
                    assertThat(outcome.effects).as("kanban %d", i + 1).doesNotContainKey(Effect.write("heater"));
                    assertThat(outcome.get(Effect.route(results.lastRule))).isNotEqualTo(Effect.FILTERED);
                } else {
                    assertThat(outcome.deadLetters).as("kanban %d", i + 1).isEmpty();
                    assertThat(results.values(outcome, "heater")).noneMatch(text -> text.startsWith("null"));
                }
            }
        });
    }

    private record Results(List<Outcome> outcomes, String lastRule) {

        /** Returns one value from each output of the last rule. A marked value ends in " (bad)". */
        List<String> values(String path) {
            return outcomes.stream()
                    .flatMap(outcome -> values(outcome, path).stream())
                    .toList();
        }

        List<String> values(Outcome outcome, String path) {
            Effect effect = value(lastRule, path);
            return outcome.effects.containsKey(effect)
                    ? List.of(outcome.get(effect) + (outcome.marked.contains(effect) ? " (bad)" : ""))
                    : List.of();
        }
    }

    /** Checks the property on randomly chosen pipelines. Each pipeline has one rule per line. */
    private static void forEach(
            List<String> pipelines, BiConsumer<Function<List<Delivery>, Results>, List<Delivery>> property) {
        Map<String, PipelineRunner> runners = new HashMap<>();
        Seeds.forEach(RUNS, random -> {
            List<String> rules =
                    pipelines.get(random.nextInt(pipelines.size())).lines().toList();
            String yaml = toYaml(rules);
            PipelineRunner runner = runners.computeIfAbsent(yaml, PipelineRunner::new);
            List<Delivery> readings = readings(random);
            try {
                property.accept(
                        deliveries -> new Results(runner.run(deliveries, INTERVAL), "r" + (rules.size() - 1)),
                        readings);
            } catch (AssertionError e) {
                throw new AssertionError(e.getMessage() + "\n" + BrokenSensorOracle.describe(yaml, readings), e);
            }
        });
    }

    private static String toYaml(List<String> rules) {
        StringBuilder yaml = new StringBuilder("""
                microservices:
                  plc:
                    readyMade: {modbus: {host: plc, every: 5000, read: {temp: 40001 REAL, bar: 40003 REAL}}}
                    nextService: {default: [{name: r0}]}
                  machine: {readyMade: {modbus: {host: machine, write: {heater: coil 0}}}}
                """);
        for (int i = 0; i < rules.size(); i++) {
            yaml.append("  r%d:\n    readyMade: {%s}\n    nextService: {default: [{name: %s}]}\n"
                    .formatted(i, rules.get(i), i + 1 < rules.size() ? "r" + (i + 1) : "machine"));
        }
        return yaml.toString();
    }

    private static String compute(String settings) {
        return "compute: {" + settings + "}\n";
    }

    private static String window(String fields) {
        return "window: {every: 10s, fields: {" + fields + "}}\n";
    }

    private static List<Delivery> readings(Random random) {
        List<Delivery> readings = new ArrayList<>();
        for (int i = 0; i < READINGS; i++) {
            Delivery reading =
                    Delivery.reading(Map.of("temp", random.nextLong(10, 41), "bar", random.nextLong(10, 41)));
            readings.add(random.nextBoolean() ? reading.breaking("temp") : reading);
        }
        return readings;
    }

    private static List<Delivery> repaired(List<Delivery> readings) {
        return readings.stream().map(reading -> reading.repairedWith(20)).toList();
    }
}

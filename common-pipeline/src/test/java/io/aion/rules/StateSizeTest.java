package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the estimated size of a state with the heap and the JSON that it really takes. */
@Isolated
class StateSizeTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            9900 |   4 | window: {every: 1d, by: m, fields: {%s}} | [min, mean, max] | 20.5
             200 | 100 | window: {every: 1d, by: m, fields: {%s}} | [min, mean, max] | 20.5
            9900 |  20 | compute: {by: m, keep: {%s}}             | 0                | 20.5
            5000 |  10 | compute: {by: m, keep: {%s}}             | 0                | 第二工場の搬送ラインで温度が上限を超えました
            9900 |  20 | alarm: {when: t0 > 1, by: m}             | 0                | 20.5
            """)
    void estimateIsCloseToTheMeasurement(int keys, int fields, String rule, String setting, String value) {
        RuleBench bench = new RuleBench(rule.formatted(IntStream.range(0, fields)
                .mapToObj(field -> "t" + field + ": " + setting)
                .collect(Collectors.joining(", "))));
        Map<String, Object> reading = new HashMap<>();
        IntStream.range(0, fields)
                .forEach(field ->
                        reading.put("t" + field, RuleBench.json("v: " + value).get("v")));
        long before = usedHeap();

        for (int key = 0; key < keys; key++) {
            reading.put("m", "machine-" + key);
            // A decoded kanban has its own objects, as one from RabbitMQ does.
            var decoded = KanbanCodec.decode(KanbanCodec.JSON_CONTENT_TYPE, json(reading), KanbanLimits.GRPC);
            bench.old(key, decoded.kanban()).take();
        }

        if (rule.startsWith("window")) {
            // A window's state is largest after a restart, until each series has had a kanban.
            Map.copyOf(bench.state.entries()).forEach((name, entry) -> {
                var loaded = KanbanCodec.decode(KanbanCodec.JSON_CONTENT_TYPE, json(entry.value()), KanbanLimits.GRPC);
                bench.state.put(name, new StateEntry(loaded.kanban().metadata(), entry.due(), entry.evictable()));
            });
        }

        // AION runs with compact object headers, which save a sixth. The JVM of the tests does not.
        double heap = (usedHeap() - before) * 5.0 / 6;
        double json = bench.state.entries().entrySet().stream()
                .mapToLong(entry -> json(Map.of(
                                "name",
                                entry.getKey(),
                                "value",
                                entry.getValue().value()))
                        .length)
                .sum();
        assertThat(bench.state.entries()).hasSizeGreaterThanOrEqualTo(keys);
        assertThat(bench.state.size.heapBytes() / heap).as("estimate / heap").isBetween(0.65, 1.2);
        assertThat(bench.state.size.redisBytes() / json).as("estimate / JSON").isBetween(0.9, 1.4);
    }

    private static byte[] json(Map<String, ? extends @Nullable Object> metadata) {
        return KanbanCodec.toJson(Kanban.of(metadata), KanbanLimits.GRPC);
    }

    private static long usedHeap() {
        // The serial collector compacts completely only every fourth time.
        return IntStream.range(0, 4)
                .mapToLong(_ -> {
                    System.gc();
                    return Runtime.getRuntime().totalMemory()
                            - Runtime.getRuntime().freeMemory();
                })
                .min()
                .orElseThrow();
    }
}

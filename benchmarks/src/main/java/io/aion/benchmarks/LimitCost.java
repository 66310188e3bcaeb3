package io.aion.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.lists.LimitsFile;
import io.aion.rules.RuleInput;
import io.aion.rules.RuleRunner;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures the thread CPU time that an alarm rule needs for a reading that raises no alarm. The rule's limits.csv has
 * 2,000 rows. Each row watches either a tag (a named machine value) or one bit of a tag. Needs no servers.
 */
public final class LimitCost {

    private static final int ROWS = 2_000;
    private static final int WORD_BITS = 16;
    /** The number of 16-bit PLC words that hold one bit for each row. */
    private static final int WORDS = ROWS / WORD_BITS;

    private static final int WARM_UP_ROUNDS = Integer.getInteger("warmup", 2);
    private static final int ROUNDS = Integer.getInteger("rounds", 5);
    private static final int READINGS_PER_ROUND = 500;

    private final String title;
    private final RuleRunner rule;
    private final byte[] readingJson;
    private final MetricSamples ruleMicros = new MetricSamples();
    /** The time per reading in the rule and in decoding the reading's JSON, together. */
    private final MetricSamples totalMicros = new MetricSamples();

    private long simulatedMillis = 1_800_000_000_000L;

    /**
     * Prepares one variant.
     *
     * @param header the header of limits.csv
     * @param rowAt returns the CSV row with a given index
     * @param tagCount the number of tags in the reading
     * @param value the value of every tag
     */
    private LimitCost(String title, String header, IntFunction<String> rowAt, int tagCount, Object value) {
        this.title = title;
        String csv = IntStream.range(0, ROWS).mapToObj(rowAt).collect(Collectors.joining("\n", header + "\n", "\n"));
        byte[] services = "microservices: {limits: {readyMade: {alarm: {limits: limits.csv}}}}".getBytes(UTF_8);
        ServicesFile file =
                ServicesParser.parse(services, "services.yml").file().orElseThrow();
        LimitsFile limitsFile = LimitsFile.of("limits.csv", csv.getBytes(UTF_8));
        if (!limitsFile.faults().isEmpty()) {
            throw new IllegalStateException(limitsFile.faults().toString());
        }
        rule = new RuleRunner(
                file.createRule(file.microservice("limits").orElseThrow(), limitsFile.limits()), Map.of(), 0);
        Map<String, @Nullable Object> metadata = new HashMap<>();
        metadata.put("machine", Map.of("name", "press", "faults", Map.of()));
        IntStream.range(0, tagCount).forEach(tag -> metadata.put("tag" + tag, value));
        readingJson = KanbanCodec.toJson(Kanban.of(metadata));
    }

    public static void main(String[] args) {
        List<LimitCost> variants = List.of(
                new LimitCost("analog limits", "tag,high", row -> "tag" + row + ",80", ROWS, 20.5),
                new LimitCost(
                        "bits of 125 words",
                        "tag,bit",
                        row -> "tag" + row / WORD_BITS + "," + row % WORD_BITS,
                        WORDS,
                        0L),
                new LimitCost("bits of one array", "tag,bit", row -> "tag0," + row, 1, Collections.nCopies(WORDS, 0L)));
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            for (LimitCost variant : variants) {
                variant.measure(round >= 0);
            }
        }
        System.out.println(
                "| 2,000 rows, microseconds per reading | rule | with decoding | ratio to analog |\n|---|---|---|---|");
        for (LimitCost variant : variants) {
            System.out.printf(
                    "| %s | %s | %s | %s |%n",
                    variant.title,
                    variant.ruleMicros.summary("%.0f"),
                    variant.totalMicros.summary("%.0f"),
                    variant.totalMicros
                            .dividedBy(variants.getFirst().totalMicros)
                            .summary("%.2f"));
        }
    }

    private void measure(boolean shouldRecord) {
        ThreadMXBean threadBean = ManagementFactory.getThreadMXBean();
        long startNanos = threadBean.getCurrentThreadCpuTime();
        long ruleNanos = 0;
        for (int count = 0; count < READINGS_PER_ROUND; count++) {
            simulatedMillis += 1_000;
            RuleInput input = new RuleInput(KanbanCodec.fromJson(readingJson), "plc", simulatedMillis, simulatedMillis);
            long ruleStartNanos = threadBean.getCurrentThreadCpuTime();
            rule.receive(input, simulatedMillis);
            ruleNanos += threadBean.getCurrentThreadCpuTime() - ruleStartNanos;
        }
        if (shouldRecord) {
            ruleMicros.add(ruleNanos / 1_000.0 / READINGS_PER_ROUND);
            totalMicros.add((threadBean.getCurrentThreadCpuTime() - startNanos) / 1_000.0 / READINGS_PER_ROUND);
        }
    }
}

package io.aion.examples.hostwatch;

import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.messaging.Work;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Forwards every reading to the recorder, and also sends an alert if a value is unusual. */
public final class LoadWatch {

    /** The minimum standard deviation of processor and memory use: one percent. */
    private static final double MIN_FRACTION_DEVIATION = 0.01;
    /** The minimum standard deviation of disk and network traffic: 64 KiB per second. */
    private static final double MIN_BYTES_DEVIATION = 65_536;

    private final Map<String, MetricBaseline> baselines = new HashMap<>();

    private LoadWatch() {}

    /** Runs until AION stops the process. */
    public static void main(String[] args) throws Exception {
        LoadWatch watch = new LoadWatch();
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            client.receive(watch::handle);
            client.await();
        }
    }

    private void handle(Work work) throws Exception {
        Kanban kanban = work.kanban();
        work.finish(kanban.withConnectionKey(Kanban.DEFAULT_KEY));
        Map<String, Object> unusualMetrics = findUnusualMetrics(kanban);
        if (!unusualMetrics.isEmpty()) {
            work.finish(Kanban.of(Map.of("unusual", unusualMetrics)).withConnectionKey("alert"));
        }
    }

    private Map<String, Object> findUnusualMetrics(Kanban kanban) {
        Map<String, Object> unusualMetrics = new LinkedHashMap<>();
        if (kanban.metadata().get("rates") instanceof Map<?, ?> rates) {
            rates.forEach((name, value) -> {
                if (value instanceof Number number) {
                    checkMetric(String.valueOf(name), number.doubleValue(), unusualMetrics);
                }
            });
        }
        return unusualMetrics;
    }

    private void checkMetric(String name, double value, Map<String, Object> unusualMetrics) {
        boolean isFraction = name.endsWith(".busy") || name.startsWith("memory.");
        MetricBaseline baseline = baselines.computeIfAbsent(
                name, key -> new MetricBaseline(isFraction ? MIN_FRACTION_DEVIATION : MIN_BYTES_DEVIATION));
        double previousMean = baseline.mean();
        double deviations = baseline.scoreAndLearn(value);
        if (MetricBaseline.isUnusual(deviations)) {
            unusualMetrics.put(name, Map.of("value", value, "usual", previousMean, "deviations", deviations));
        }
    }
}

package io.aion.examples.hostwatch;

import io.aion.client.MicroserviceClient;
import io.aion.messaging.Work;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes unusual readings to a report file. AION starts this microservice on demand, when an alert is queued. */
public final class AlertReport {

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(2);
    private static final long MAX_FILE_BYTES = 1 << 20;
    private static final int MAX_ROTATED_FILES = 4;

    private AlertReport() {}

    /** Handles alerts, and exits when none has arrived for two seconds. */
    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            RotatedFile report = new RotatedFile(
                    client.environment().dataPath().resolve("report.txt"), MAX_FILE_BYTES, MAX_ROTATED_FILES);
            client.receive(work -> write(report, work));
            client.awaitIdle(IDLE_TIMEOUT);
        }
    }

    private static void write(RotatedFile report, Work work) throws IOException {
        if (work.kanban().metadata().get("unusual") instanceof Map<?, ?> unusualMetrics) {
            for (Map.Entry<?, ?> entry : unusualMetrics.entrySet()) {
                if (entry.getValue() instanceof Map<?, ?> details) {
                    String line = formatLine(work.trail().sent(), String.valueOf(entry.getKey()), details);
                    report.append(line);
                    // AION keeps what a microservice prints: `aionctl logs alert-report` shows it.
                    System.out.println(line);
                }
            }
        }
    }

    private static String formatLine(long sentMicros, String metric, Map<?, ?> details) {
        return String.format(
                Locale.ROOT,
                "%s  %-20s %14.3f  usual %14.3f  %+.1f deviations",
                Instant.ofEpochMilli(sentMicros / 1000),
                metric,
                toDouble(details.get("value")),
                toDouble(details.get("usual")),
                toDouble(details.get("deviations")));
    }

    private static double toDouble(@Nullable Object value) {
        return value instanceof Number number ? number.doubleValue() : Double.NaN;
    }
}

package io.aion.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Measures hop latency while other work is going on. A hop lasts from sending a message until its handler is called.
 * The rate is 100 messages per second.
 *
 * <p>Each line on standard input names the phase that starts now, and an empty line pauses the recording. At the end,
 * prints each phase's hop count, and its p50 and p99 in milliseconds.
 */
final class HopsUnderLoad {

    private static final int MESSAGES_PER_SECOND = 100;
    private static final int MESSAGE_BYTES = 256;
    private static final int WARM_UP_MESSAGES = 5_000;
    private static final double NANOS_PER_MILLI = 1_000_000.0;

    private HopsUnderLoad() {}

    static void run(ClientPair pair) throws Exception {
        LatencyMeter meter = new LatencyMeter();
        meter.attach(pair);
        meter.measureRound(pair, WARM_UP_MESSAGES, 1_000, MESSAGE_BYTES);
        System.out.println("ready");
        Map<String, Histogram> latenciesByPhase = new LinkedHashMap<>();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String phase = input.readLine(); phase != null; ) {
            // Each round lasts a quarter of a second.
            Histogram latencies = meter.measureRound(pair, MESSAGES_PER_SECOND / 4, MESSAGES_PER_SECOND, MESSAGE_BYTES);
            // Discard a round during which the phase has changed.
            if (input.ready()) {
                phase = nextPhase(input);
            } else if (!phase.isEmpty()) {
                latenciesByPhase
                        .computeIfAbsent(phase, _ -> new Histogram(latencies))
                        .add(latencies);
            }
        }
        latenciesByPhase.forEach((name, latencies) -> System.out.printf(
                Locale.ROOT,
                "%s;%d;%.2f;%.2f%n",
                name,
                latencies.getTotalCount(),
                latencies.getValueAtPercentile(50) / NANOS_PER_MILLI,
                latencies.getValueAtPercentile(99) / NANOS_PER_MILLI));
    }

    /** Reads the name of the next phase. Returns null for the line {@code end}. */
    private static @Nullable String nextPhase(BufferedReader input) throws IOException {
        String line = input.readLine();
        return "end".equals(line) ? null : line;
    }
}

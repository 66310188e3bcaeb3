package io.aion.examples.hostwatch;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;

/** Computes rates from two consecutive readings of counters. */
final class Rates {

    private Rates() {}

    /**
     * Returns the busy fraction (0 to 1) of each CPU, the bytes per second of disks and networks, and the memory gauge
     * unchanged. Omits the CPUs' total ticks, and any counter that is new or has decreased.
     */
    static Map<String, Double> between(Map<String, Double> before, Map<String, Double> after, double seconds) {
        Map<String, Double> rates = new LinkedHashMap<>();
        after.forEach((name, value) -> {
            Double previous = before.get(name);
            if (name.startsWith("memory.")) {
                rates.put(name, value);
            } else if (previous == null || value < previous || name.endsWith(".total")) {
                return;
            } else if (name.endsWith(".busy")) {
                busyFraction(name, previous, before, after).ifPresent(rate -> rates.put(name, rate));
            } else {
                rates.put(name, (value - previous) / seconds);
            }
        });
        return rates;
    }

    private static OptionalDouble busyFraction(
            String busyKey, double previousBusyTicks, Map<String, Double> before, Map<String, Double> after) {
        String totalKey = busyKey.replace(".busy", ".total");
        double elapsedTicks = after.getOrDefault(totalKey, 0.0) - before.getOrDefault(totalKey, 0.0);
        return elapsedTicks <= 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(
                        (after.getOrDefault(busyKey, previousBusyTicks) - previousBusyTicks) / elapsedTicks);
    }
}

package io.aion.status.board;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the most recent hop times and computes their percentiles. A hop lasts from publishing a kanban until the next
 * handler is called.
 */
final class HopTimes {

    /** A ring buffer of the hop times. */
    private final long[] hopMicros;

    private long addedCount;

    /** Whether all recorded hops include waiting for a program to start. */
    private boolean hasOnlyStartupHops = true;

    HopTimes(int capacity) {
        this.hopMicros = new long[capacity];
    }

    /**
     * Records a hop.
     *
     * @param includesStartup whether the kanban waited for its receiver to start. Such hops are kept only until the first regular
     *     hop
     */
    void add(long durationMicros, boolean includesStartup) {
        if (hasOnlyStartupHops && !includesStartup) {
            hasOnlyStartupHops = false;
            addedCount = 0;
        }
        // Ignore startup hops once a regular hop has been recorded.
        if (hasOnlyStartupHops == includesStartup) {
            hopMicros[(int) (addedCount++ % hopMicros.length)] = durationMicros;
        }
    }

    /** Returns whether the percentiles measure waiting for programs to start, rather than regular hops. */
    boolean measuresStartup() {
        return hasOnlyStartupHops && addedCount > 0;
    }

    /**
     * Returns the given quantiles of the recent hops in milliseconds. The elements are {@code null} if there was no
     * hop.
     */
    List<@Nullable Double> quantilesMillis(double... quantiles) {
        int size = (int) Math.min(addedCount, hopMicros.length);
        long[] sorted = Arrays.copyOf(hopMicros, size);
        Arrays.sort(sorted);
        List<@Nullable Double> millis = new ArrayList<>(quantiles.length);
        for (double quantile : quantiles) {
            // The nearest-rank method.
            millis.add(
                    size == 0 ? null : sorted[Math.clamp((int) Math.ceil(quantile * size) - 1, 0, size - 1)] / 1000.0);
        }
        return millis;
    }
}

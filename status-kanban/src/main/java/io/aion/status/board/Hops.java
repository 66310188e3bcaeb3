package io.aion.status.board;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the most recent hop times and computes their percentiles. A hop lasts from publishing a kanban until the next
 * handler is called.
 */
final class Hops {

    /** A ring buffer of the hop times. */
    private final long[] micros;
    private long added;

    /** Whether all recorded hops include waiting for a program to start. */
    private boolean onlyStarts = true;

    Hops(int capacity) {
        this.micros = new long[capacity];
    }

    /**
     * Records a hop.
     *
     * @param start whether the kanban waited for its receiver to start. Such hops are kept only until the first regular
     *     hop
     */
    void add(long hop, boolean start) {
        if (onlyStarts && !start) {
            onlyStarts = false;
            added = 0;
        }
        // Ignore startup hops once a regular hop has been recorded.
        if (onlyStarts == start) {
            micros[(int) (added++ % micros.length)] = hop;
        }
    }

    /** Returns whether the percentiles measure waiting for programs to start, rather than regular hops. */
    boolean areStarts() {
        return onlyStarts && added > 0;
    }

    /**
     * Returns the given quantiles of the recent hops in milliseconds. The elements are {@code null} if there was no
     * hop.
     */
    List<@Nullable Double> millis(double... quantiles) {
        int size = (int) Math.min(added, micros.length);
        long[] sorted = Arrays.copyOf(micros, size);
        Arrays.sort(sorted);
        List<@Nullable Double> millis = new ArrayList<>(quantiles.length);
        for (double q : quantiles) {
            // The nearest-rank method.
            millis.add(size == 0 ? null : sorted[Math.clamp((int) Math.ceil(q * size) - 1, 0, size - 1)] / 1000.0);
        }
        return millis;
    }
}

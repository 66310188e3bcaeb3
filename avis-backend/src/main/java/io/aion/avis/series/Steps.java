package io.aion.avis.series;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A ring buffer of equally long time steps, each with its minimum, mean and maximum. Times are in milliseconds. */
final class Steps {

    /** The size of one step in a file. */
    static final int BYTES = Long.BYTES + Integer.BYTES + 3 * Double.BYTES;

    /** A slow source has a gap if it is silent for more than this multiple of its usual interval. */
    private static final int GAP_FACTOR = 3;

    private final long step;
    private final long[] starts;
    private final int[] counts;
    private final double[] mins;
    private final double[] means;
    private final double[] maxes;
    private final BitSet unsaved = new BitSet();

    Steps(long step, long span) {
        this.step = step;
        // One extra slot, because the span starts and ends within a step.
        int size = (int) (span / step) + 1;
        starts = new long[size];
        counts = new int[size];
        mins = new double[size];
        means = new double[size];
        maxes = new double[size];
    }

    int size() {
        return starts.length;
    }

    long span() {
        return (size() - 1) * step;
    }

    void add(long at, double value, long now) {
        if (at < now - span()) {
            return;
        }
        int slot = slot(at);
        unsaved.set(slot);
        // The slot is unused or still holds a step from another lap of the ring, so start it afresh.
        if (starts[slot] != start(at) || counts[slot] == 0) {
            set(start(at), 1, value, value, value);
            return;
        }
        int count = ++counts[slot];
        mins[slot] = Math.min(mins[slot], value);
        maxes[slot] = Math.max(maxes[slot], value);
        // Update the mean incrementally, because a sum could overflow.
        means[slot] = Math.clamp(means[slot] + (value / count - means[slot] / count), mins[slot], maxes[slot]);
    }

    Curve curve(long span, long now) {
        int[] slots = LongStream.iterate(start(now - span), start -> start <= now, start -> start + step)
                .filter(start -> starts[slot(start)] == start && counts[slot(start)] > 0)
                .mapToInt(this::slot)
                .toArray();
        long longestPause = longestPause(slots);
        List<Curve.Point> points = new ArrayList<>();
        for (int slot : slots) {
            boolean gap = !points.isEmpty() && starts[slot] - points.getLast().at() > longestPause;
            points.add(new Curve.Point(starts[slot], mins[slot], means[slot], maxes[slot], gap));
        }
        return new Curve(now - span, now, step, points);
    }

    /**
     * Returns the longest time between two points that does not count as a gap. A source that usually has several
     * values per step should fill every step. A slower source may pause for {@link #GAP_FACTOR} times its median
     * interval.
     */
    private long longestPause(int[] slots) {
        if (slots.length < 2 || median(IntStream.of(slots).mapToLong(slot -> counts[slot])) > 1) {
            return step;
        }
        return GAP_FACTOR
                * median(IntStream.range(1, slots.length).mapToLong(i -> starts[slots[i]] - starts[slots[i - 1]]));
    }

    private static long median(LongStream values) {
        long[] sorted = values.sorted().toArray();
        return sorted[(sorted.length - 1) / 2];
    }

    /** Writes all steps, or only those that have changed since the previous call. */
    void write(ByteBuffer out, boolean all) {
        int[] slots = IntStream.range(0, size())
                .filter(slot -> all ? counts[slot] > 0 : unsaved.get(slot))
                .toArray();
        out.putInt(slots.length);
        for (int slot : slots) {
            out.putLong(starts[slot]).putInt(counts[slot]);
            out.putDouble(mins[slot]).putDouble(means[slot]).putDouble(maxes[slot]);
        }
        unsaved.clear();
    }

    void read(ByteBuffer in) {
        for (int left = in.getInt(); left > 0; left--) {
            set(in.getLong(), in.getInt(), in.getDouble(), in.getDouble(), in.getDouble());
        }
    }

    private void set(long start, int count, double min, double mean, double max) {
        int slot = slot(start);
        starts[slot] = start;
        counts[slot] = count;
        mins[slot] = min;
        means[slot] = mean;
        maxes[slot] = max;
    }

    private long start(long at) {
        return at - Math.floorMod(at, step);
    }

    private int slot(long at) {
        return Math.floorMod(Math.floorDiv(at, step), size());
    }
}

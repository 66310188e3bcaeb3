package io.aion.avis.series;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A ring buffer of equally long time steps, each with its minimum, mean and maximum. Times are in milliseconds. */
final class StepRing {

    /** The size of one step in a file. */
    static final int BYTES_PER_STEP = Long.BYTES + Integer.BYTES + 3 * Double.BYTES;

    /**
     * A source with about one value per step or fewer has a gap if it is silent for more than this multiple of its
     * median interval.
     */
    private static final int GAP_FACTOR = 3;

    private final long stepMillis;
    private final long[] startTimes;
    private final int[] counts;
    private final double[] mins;
    private final double[] means;
    private final double[] maxes;
    private final BitSet unsavedSlots = new BitSet();

    StepRing(long stepMillis, long spanMillis) {
        this.stepMillis = stepMillis;
        // One extra slot, because the span starts and ends within a step.
        int size = (int) (spanMillis / stepMillis) + 1;
        startTimes = new long[size];
        counts = new int[size];
        mins = new double[size];
        means = new double[size];
        maxes = new double[size];
    }

    int size() {
        return startTimes.length;
    }

    long spanMillis() {
        return (size() - 1) * stepMillis;
    }

    void add(long time, double value, long now) {
        if (time < now - spanMillis()) {
            return;
        }
        int slot = slotOf(time);
        unsavedSlots.set(slot);
        // The slot is unused or still holds a step from another lap of the ring, so start it afresh.
        if (startTimes[slot] != stepStart(time) || counts[slot] == 0) {
            set(stepStart(time), 1, value, value, value);
            return;
        }
        int count = ++counts[slot];
        mins[slot] = Math.min(mins[slot], value);
        maxes[slot] = Math.max(maxes[slot], value);
        // Update the mean incrementally, because a sum could overflow.
        means[slot] = Math.clamp(means[slot] + (value / count - means[slot] / count), mins[slot], maxes[slot]);
    }

    Curve curve(long spanMillis, long now) {
        int[] slots = LongStream.iterate(
                        stepStart(now - spanMillis), start -> start <= now, start -> start + stepMillis)
                .filter(start -> startTimes[slotOf(start)] == start && counts[slotOf(start)] > 0)
                .mapToInt(this::slotOf)
                .toArray();
        long maxDistance = maxDistanceWithoutGap(slots);
        List<Curve.Point> points = new ArrayList<>();
        for (int slot : slots) {
            boolean hasGap =
                    !points.isEmpty() && startTimes[slot] - points.getLast().at() > maxDistance;
            points.add(new Curve.Point(startTimes[slot], mins[slot], means[slot], maxes[slot], hasGap));
        }
        return new Curve(now - spanMillis, now, stepMillis, points);
    }

    /**
     * Returns the longest time between two points that does not count as a gap. A source that usually has several
     * values per step should fill every step. A slower source may pause for {@link #GAP_FACTOR} times its median
     * interval.
     */
    private long maxDistanceWithoutGap(int[] slots) {
        if (slots.length < 2 || median(IntStream.of(slots).mapToLong(slot -> counts[slot])) > 1) {
            return stepMillis;
        }
        return GAP_FACTOR
                * median(IntStream.range(1, slots.length)
                        .mapToLong(i -> startTimes[slots[i]] - startTimes[slots[i - 1]]));
    }

    private static long median(LongStream values) {
        long[] sorted = values.sorted().toArray();
        return sorted[(sorted.length - 1) / 2];
    }

    /** Writes all steps, or only those that have changed since the previous call. */
    void write(ByteBuffer out, boolean includeUnchanged) {
        int[] slots = IntStream.range(0, size())
                .filter(slot -> includeUnchanged ? counts[slot] > 0 : unsavedSlots.get(slot))
                .toArray();
        out.putInt(slots.length);
        for (int slot : slots) {
            out.putLong(startTimes[slot]).putInt(counts[slot]);
            out.putDouble(mins[slot]).putDouble(means[slot]).putDouble(maxes[slot]);
        }
        unsavedSlots.clear();
    }

    void read(ByteBuffer in) {
        for (int remaining = in.getInt(); remaining > 0; remaining--) {
            set(in.getLong(), in.getInt(), in.getDouble(), in.getDouble(), in.getDouble());
        }
    }

    private void set(long start, int count, double min, double mean, double max) {
        int slot = slotOf(start);
        startTimes[slot] = start;
        counts[slot] = count;
        mins[slot] = min;
        means[slot] = mean;
        maxes[slot] = max;
    }

    private long stepStart(long time) {
        return time - Math.floorMod(time, stepMillis);
    }

    private int slotOf(long time) {
        return Math.floorMod(Math.floorDiv(time, stepMillis), size());
    }
}

package io.aion.sweeper.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.ToLongFunction;

/** Estimates when a disk will be full, from the usage samples of the last hour. */
public final class DiskTrend {

    /** The interval between samples. */
    public static final Duration SAMPLE_INTERVAL = Duration.ofMinutes(1);

    private static final int MAX_SAMPLES = 61;
    /** The minimum number of samples for an estimate. */
    private static final int MIN_SAMPLES = 16;
    /**
     * A disk counts as staying full after this many consecutive samples above the limit. A lower number would raise
     * false alerts, because a large sweep takes a few minutes to free space.
     */
    private static final int STAYS_FULL_SAMPLES = 6;
    /** Estimates beyond a year are not meaningful. */
    private static final double MAX_HOURS = 365 * 24;

    private final List<Sample> samples = new ArrayList<>();

    private record Sample(Instant time, DiskUsage usage) {}

    /**
     * Adds a sample.
     *
     * @param time the time on a monotonic clock
     */
    public void add(Instant time, DiskUsage usage) {
        if (samples.size() == MAX_SAMPLES) {
            samples.removeFirst();
        }
        samples.add(new Sample(time, usage));
    }

    /**
     * Returns the hours until bytes or inodes run out at the current rate. Returns empty if the disk is not filling, if
     * it would take over a year, or if there are too few samples.
     */
    public OptionalDouble hoursUntilFull() {
        double hours = Math.min(hoursUntilExhausted(DiskUsage::freeBytes), hoursUntilExhausted(DiskUsage::freeInodes));
        return hours <= MAX_HOURS ? OptionalDouble.of(hours) : OptionalDouble.empty();
    }

    /**
     * Returns whether usage has stayed above the limit for several minutes.
     *
     * @param limitPercent the limit, in percent
     */
    public boolean staysAbove(double limitPercent) {
        return samples.size() >= STAYS_FULL_SAMPLES
                && samples.subList(samples.size() - STAYS_FULL_SAMPLES, samples.size()).stream()
                        .allMatch(sample -> sample.usage().maxUsedPercent() > limitPercent);
    }

    /**
     * Returns the hours until a resource runs out, or infinity without a trend. There is a trend only if the free
     * amount fell in each third of the period, so that one large copy does not count.
     */
    private double hoursUntilExhausted(ToLongFunction<DiskUsage> freeAmount) {
        int lastIndex = samples.size() - 1;
        if (lastIndex + 1 < MIN_SAMPLES) {
            return Double.POSITIVE_INFINITY;
        }
        // The free amount at the start, after one third, after two thirds, and now.
        long[] free = new long[4];
        for (int third = 0; third < free.length; third++) {
            free[third] =
                    freeAmount.applyAsLong(samples.get(lastIndex * third / 3).usage());
            if (third > 0 && free[third] >= free[third - 1]) {
                return Double.POSITIVE_INFINITY;
            }
        }
        Duration elapsed = Duration.between(
                samples.getFirst().time(), samples.get(lastIndex).time());
        // Divide the current free amount by the consumption per hour.
        return free[3] * (elapsed.toMillis() / 3_600_000.0) / (free[0] - free[3]);
    }
}

package io.aion.avis.picks.groups;

import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * Counts events over time, in buckets that widen with age: 15 s for the last half hour, 10 minutes for the last day,
 * and 12 hours for the last 30 days.
 */
public final class CountHistory {

    private static final long UNIT_MILLIS = 15_000;
    /** Half an hour. Like all constants that end in {@code _UNITS}, it counts units of 15 s. */
    private static final int HALF_HOUR_UNITS = 120;

    /** 25 hours, so that the whole last day keeps its 10-minute buckets. */
    private static final int DAY_UNITS = 6_000;

    private static final int MONTH_UNITS = 172_800;
    private static final int TEN_MINUTES_UNITS = 40;
    private static final int HALF_DAY_UNITS = 2_880;

    /** The start of each bucket, in units of 15 s since the epoch, ascending. */
    private int[] bucketStarts;

    private int[] counts;
    private int bucketCount;
    private long lastEventTime;

    /** Creates an empty history. */
    public CountHistory() {
        bucketStarts = new int[2];
        counts = new int[2];
    }

    /** Restores a history from {@link #encode()} and {@link #lastEventTime()}. */
    public CountHistory(int[] encoded, long lastEventTime) {
        this.bucketCount = encoded.length / 2;
        this.bucketStarts = new int[bucketCount + 2];
        this.counts = new int[bucketCount + 2];
        this.lastEventTime = lastEventTime;
        int start = 0;
        for (int i = 0; i < bucketCount; i++) {
            start += encoded[2 * i];
            bucketStarts[i] = start;
            counts[i] = encoded[2 * i + 1];
        }
    }

    /** Encodes each bucket as a pair: its distance from the previous bucket, and its count. */
    public int[] encode() {
        int[] encoded = new int[2 * bucketCount];
        int previousStart = 0;
        for (int i = 0; i < bucketCount; i++) {
            encoded[2 * i] = bucketStarts[i] - previousStart;
            encoded[2 * i + 1] = counts[i];
            previousStart = bucketStarts[i];
        }
        return encoded;
    }

    /** Returns the time of the last event, in epoch milliseconds. */
    public long lastEventTime() {
        return lastEventTime;
    }

    /** Adds a number of events at the time {@code now}, in epoch milliseconds. */
    public void add(int count, long now) {
        int start = (int) (now / UNIT_MILLIS);
        while (bucketCount > 0 && bucketStarts[bucketCount - 1] - start > HALF_HOUR_UNITS) {
            // Drop buckets in the future, which were written while the clock was ahead.
            bucketCount--;
        }
        lastEventTime = now;
        if (bucketCount > 0 && bucketStarts[bucketCount - 1] >= start) {
            counts[bucketCount - 1] += count;
            return;
        }
        compact(start);
        if (bucketCount == bucketStarts.length) {
            bucketStarts = Arrays.copyOf(bucketStarts, bucketCount + bucketCount / 2 + 2);
            counts = Arrays.copyOf(counts, bucketStarts.length);
        }
        bucketStarts[bucketCount] = start;
        counts[bucketCount++] = count;
    }

    /** Returns the sum of both histories. */
    CountHistory plus(CountHistory other) {
        TreeMap<Integer, Integer> sums = new TreeMap<>();
        for (CountHistory history : List.of(this, other)) {
            for (int i = 0; i < history.bucketCount; i++) {
                sums.merge(history.bucketStarts[i], history.counts[i], Integer::sum);
            }
        }
        CountHistory sum = new CountHistory();
        sum.bucketStarts = sums.keySet().stream().mapToInt(Integer::intValue).toArray();
        sum.counts = sums.values().stream().mapToInt(Integer::intValue).toArray();
        sum.bucketCount = sums.size();
        sum.lastEventTime = Math.max(lastEventTime, other.lastEventTime);
        return sum;
    }

    /** Returns the width of a bucket of the given age, both in units of 15 s. */
    private static int bucketWidth(int age) {
        return age <= HALF_HOUR_UNITS ? 1 : age <= DAY_UNITS ? TEN_MINUTES_UNITS : HALF_DAY_UNITS;
    }

    /** Merges old buckets into wider ones, and drops expired buckets. */
    private void compact(int nowUnits) {
        int keptCount = 0;
        for (int i = 0; i < bucketCount; i++) {
            int age = nowUnits - bucketStarts[i];
            if (age > MONTH_UNITS) {
                continue;
            }
            // Round the start down to a multiple of the bucket's new width.
            int bucketStart = bucketStarts[i] / bucketWidth(age) * bucketWidth(age);
            if (keptCount > 0 && bucketStart <= bucketStarts[keptCount - 1]) {
                counts[keptCount - 1] += counts[i];
            } else {
                bucketStarts[keptCount] = bucketStart;
                counts[keptCount++] = counts[i];
            }
        }
        bucketCount = keptCount;
    }

    /**
     * Returns a histogram for a time range.
     *
     * @param from the start, in epoch milliseconds
     * @param to the end (exclusive)
     * @param intervalCount the number of equally wide intervals
     */
    public int[] histogram(long from, long to, int intervalCount) {
        int[] histogram = new int[intervalCount];
        for (int i = 0; i < bucketCount; i++) {
            long bucketStart = bucketStarts[i] * UNIT_MILLIS;
            long bucketEnd = bucketStart + bucketWidth(bucketStarts[bucketCount - 1] - bucketStarts[i]) * UNIT_MILLIS;
            // A bucket ends no later than the next one starts. The last bucket ends just after the last event.
            if (i < bucketCount - 1) {
                bucketEnd = Math.min(bucketEnd, bucketStarts[i + 1] * UNIT_MILLIS);
            } else {
                bucketEnd = Math.clamp(lastEventTime + 1, bucketStart + 1, bucketEnd);
            }
            distribute(counts[i], bucketStart, bucketEnd, from, to, histogram);
        }
        return histogram;
    }

    /** Distributes a bucket's count evenly over the intervals that it overlaps, without rounding losses. */
    private static void distribute(long count, long bucketStart, long bucketEnd, long from, long to, int[] histogram) {
        long position = Math.max(bucketStart, from);
        // The part of the count that falls before `position`.
        long assigned = position > bucketStart ? count * (position - bucketStart) / (bucketEnd - bucketStart) : 0;
        while (position < Math.min(bucketEnd, to)) {
            int interval = (int) ((position - from) * histogram.length / (to - from));
            // The end of this interval, rounded up.
            long intervalEnd = from + ((interval + 1) * (to - from) + histogram.length - 1) / histogram.length;
            intervalEnd = Math.min(intervalEnd, Math.min(bucketEnd, to));
            long cumulative = count * (intervalEnd - bucketStart) / (bucketEnd - bucketStart);
            histogram[interval] += (int) (cumulative - assigned);
            assigned = cumulative;
            position = intervalEnd;
        }
    }
}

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
    /**
     * This and the following durations are in units of 15 s. {@link #DAY} is 25 hours, so that the whole last day keeps
     * its 10-minute buckets.
     */
    private static final int HALF_HOUR = 120;

    private static final int DAY = 6_000;
    private static final int MONTH = 172_800;
    private static final int TEN_MINUTES = 40;
    private static final int HALF_DAY = 2_880;

    /** The start of each bucket, in units of 15 s since the epoch, ascending. */
    private int[] starts;

    private int[] counts;
    private int size;
    private long last;

    /** Creates an empty history. */
    public CountHistory() {
        starts = new int[2];
        counts = new int[2];
    }

    /** Restores a history from {@link #packed()} and {@link #last()}. */
    public CountHistory(int[] packed, long last) {
        this.size = packed.length / 2;
        this.starts = new int[size + 2];
        this.counts = new int[size + 2];
        this.last = last;
        int begin = 0;
        for (int i = 0; i < size; i++) {
            begin += packed[2 * i];
            starts[i] = begin;
            counts[i] = packed[2 * i + 1];
        }
    }

    /** Encodes each bucket as a pair: its distance from the previous bucket, and its count. */
    public int[] packed() {
        int[] packed = new int[2 * size];
        int before = 0;
        for (int i = 0; i < size; i++) {
            packed[2 * i] = starts[i] - before;
            packed[2 * i + 1] = counts[i];
            before = starts[i];
        }
        return packed;
    }

    /** Returns the time of the last event, in epoch milliseconds. */
    public long last() {
        return last;
    }

    /** Adds a number of events at the time {@code now}, in epoch milliseconds. */
    public void add(int count, long now) {
        int begin = (int) (now / UNIT_MILLIS);
        while (size > 0 && starts[size - 1] - begin > HALF_HOUR) {
            // Drop buckets in the future, which were written while the clock was ahead.
            size--;
        }
        last = now;
        if (size > 0 && starts[size - 1] >= begin) {
            counts[size - 1] += count;
            return;
        }
        compact(begin);
        if (size == starts.length) {
            starts = Arrays.copyOf(starts, size + size / 2 + 2);
            counts = Arrays.copyOf(counts, starts.length);
        }
        starts[size] = begin;
        counts[size++] = count;
    }

    /** Returns the sum of both histories. */
    CountHistory plus(CountHistory other) {
        TreeMap<Integer, Integer> sums = new TreeMap<>();
        for (CountHistory one : List.of(this, other)) {
            for (int i = 0; i < one.size; i++) {
                sums.merge(one.starts[i], one.counts[i], Integer::sum);
            }
        }
        CountHistory both = new CountHistory();
        both.starts = sums.keySet().stream().mapToInt(Integer::intValue).toArray();
        both.counts = sums.values().stream().mapToInt(Integer::intValue).toArray();
        both.size = sums.size();
        both.last = Math.max(last, other.last);
        return both;
    }

    /** Returns the width of a bucket of the given age, both in units of 15 s. */
    private static int width(int age) {
        return age <= HALF_HOUR ? 1 : age <= DAY ? TEN_MINUTES : HALF_DAY;
    }

    /** Merges old buckets into wider ones, and drops expired buckets. */
    private void compact(int now) {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            int age = now - starts[i];
            if (age > MONTH) {
                continue;
            }
            // Round the start down to a multiple of the bucket's new width.
            int begin = starts[i] / width(age) * width(age);
            if (kept > 0 && begin <= starts[kept - 1]) {
                counts[kept - 1] += counts[i];
            } else {
                starts[kept] = begin;
                counts[kept++] = counts[i];
            }
        }
        size = kept;
    }

    /**
     * Returns a histogram for a time range.
     *
     * @param from the start, in epoch milliseconds
     * @param to the end (exclusive)
     * @param parts the number of equally wide intervals
     */
    public int[] histogram(long from, long to, int parts) {
        int[] all = new int[parts];
        for (int i = 0; i < size; i++) {
            long begin = starts[i] * UNIT_MILLIS;
            long end = begin + width(starts[size - 1] - starts[i]) * UNIT_MILLIS;
            // A bucket ends no later than the next one starts. The last bucket ends just after the last event.
            if (i < size - 1) {
                end = Math.min(end, starts[i + 1] * UNIT_MILLIS);
            } else {
                end = Math.clamp(last + 1, begin + 1, end);
            }
            spread(counts[i], begin, end, from, to, all);
        }
        return all;
    }

    /** Distributes a bucket's count evenly over the intervals that it overlaps, without rounding losses. */
    private static void spread(long count, long begin, long end, long from, long to, int[] parts) {
        long at = Math.max(begin, from);
        long assigned = at > begin ? count * (at - begin) / (end - begin) : 0;
        while (at < Math.min(end, to)) {
            int part = (int) ((at - from) * parts.length / (to - from));
            // The end of this interval, rounded up.
            long next = from + ((part + 1) * (to - from) + parts.length - 1) / parts.length;
            next = Math.min(next, Math.min(end, to));
            long sum = count * (next - begin) / (end - begin);
            parts[part] += (int) (sum - assigned);
            assigned = sum;
            at = next;
        }
    }
}

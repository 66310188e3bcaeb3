package io.aion.replicator.trend;

import io.aion.replicator.trend.TrendLine.Sample;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Decides how long a pause between readings may be before it is a gap. Times are in milliseconds.
 *
 * <p>A source that sends all readings may pause for three times its usual interval. Its rate may change, so the usual
 * interval is that of the steady readings before and after the pause. Among irregular readings, it is the median pause.
 */
final class Pauses {

    /** The shortest pause that counts as a gap. Shorter pauses are normal, because kanban may arrive in bursts. */
    static final long MIN_GAP_MILLIS = 5_000;

    /** The factor by which pauses may differ and still count as equal. */
    static final double MAX_RATIO = 1.25;

    /** The number of equal pauses in a row that make a steady rate. */
    static final int STEADY_COUNT = 4;

    private static final int GAP_FACTOR = 3;

    /** Consecutive pauses of about the same length. The last one follows the sample with the index {@code last}. */
    private record Stretch(long pause, long count, int last) {

        long intervalOr(long median) {
            return count >= STEADY_COUNT ? pause : median;
        }
    }

    private Pauses() {}

    /**
     * Returns the longest pause after each sample that is not a gap.
     *
     * @param maxSilence how long a source that sends only changes may be silent; 0 for other sources
     */
    static long[] limitsAfter(List<Sample> samples, long maxSilence) {
        long[] limits = new long[samples.size()];
        Arrays.fill(limits, Math.max(MIN_GAP_MILLIS, maxSilence));
        List<Stretch> stretches = maxSilence > 0 ? List.of() : stretchesOf(samples);
        long median = medianOf(stretches);
        for (int i = 0, sample = 0; i < stretches.size(); i++) {
            Stretch stretch = stretches.get(i);
            boolean isLast = i == stretches.size() - 1;
            long before = i == 0 ? median : stretches.get(i - 1).intervalOr(median);
            long after = isLast ? before : stretches.get(i + 1).intervalOr(median);
            long limit = Math.max(MIN_GAP_MILLIS, GAP_FACTOR * stretch.intervalOr(Math.max(before, after)));
            for (; sample < limits.length && (isLast || sample <= stretch.last()); sample++) {
                limits[sample] = limit;
            }
        }
        return limits;
    }

    private static List<Stretch> stretchesOf(List<Sample> samples) {
        List<Stretch> stretches = new ArrayList<>();
        for (int i = 0; i < samples.size(); i++) {
            Sample sample = samples.get(i);
            if (sample.count() > 1) {
                add(stretches, (sample.until() - sample.at()) / (sample.count() - 1), sample.count() - 1, i - 1);
            }
            if (i + 1 < samples.size()) {
                add(stretches, samples.get(i + 1).at() - sample.until(), 1, i);
            }
        }
        return stretches;
    }

    private static void add(List<Stretch> stretches, long exactPause, long count, int last) {
        // All shorter pauses have the same limit, so their jitter does not matter.
        long pause = Math.max(exactPause, MIN_GAP_MILLIS / GAP_FACTOR);
        long known = stretches.isEmpty() ? 0 : stretches.getLast().pause();
        boolean isEqual = Math.max(pause, known) <= MAX_RATIO * Math.min(pause, known);
        stretches.add(
                isEqual
                        ? new Stretch(known, stretches.removeLast().count() + count, last)
                        : new Stretch(pause, count, last));
    }

    private static long medianOf(List<Stretch> stretches) {
        long remaining = (stretches.stream().mapToLong(Stretch::count).sum() - 1) / 2;
        for (Stretch stretch : stretches.stream()
                .sorted(Comparator.comparingLong(Stretch::pause))
                .toList()) {
            remaining -= stretch.count();
            if (remaining < 0) {
                return stretch.pause();
            }
        }
        return 0;
    }
}

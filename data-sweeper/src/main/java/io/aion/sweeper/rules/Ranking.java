package io.aion.sweeper.rules;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds a cutoff time, so that the files before it add up to a {@link Goal}. Memory use is constant, but the search may
 * take several passes over the files. In each pass, the caller passes every file to {@link #add} and then calls
 * {@link #narrow}. It repeats this until {@link #isDone} is true.
 *
 * <p>A pass counts the files in a histogram by time. The next pass subdivides the bin that contains the cutoff, down to
 * one millisecond if necessary.
 */
final class Ranking {

    /** The number of bits in a time. Epoch milliseconds fit until the year 2109. */
    static final int TIME_BITS = 42;

    private static final int BITS = 14;
    private static final int BINS = 1 << BITS;

    private final int[] files = new int[BINS];
    private final long[] bytes = new long[BINS];
    /** The histogram starts at {@link #from}, and each bin is 2<sup>{@link #shift}</sup> milliseconds wide. */
    private int shift = TIME_BITS - BITS;

    private long from;
    /** The totals of the files before the histogram's range. */
    private long earlierFiles;
    private long earlierBytes;
    private @Nullable AgeCutoff cutoff;

    /**
     * The amount to select: the fewest oldest files that reach both minimums, within the maximum.
     *
     * @param files the minimum number of files
     * @param bytes the minimum total size
     * @param most the maximum number of files
     */
    record Goal(long files, long bytes, long most) {}

    void add(long time, long size) {
        if (time < from) {
            earlierFiles++;
            earlierBytes += size;
            return;
        }
        long bin = (time - from) >>> shift;
        if (bin < BINS) {
            files[(int) bin]++;
            bytes[(int) bin] += size;
        }
    }

    /** Returns whether the cutoff has been found. */
    boolean isDone() {
        return cutoff != null;
    }

    /** Returns the cutoff. Requires {@link #isDone()}. */
    AgeCutoff cutoff() {
        if (cutoff == null) {
            throw new IllegalStateException("the files have not been looked at often enough");
        }
        return cutoff;
    }

    /** Ends a pass, and either finds the cutoff or narrows the range for the next pass. */
    void narrow(Goal goal) {
        cutoff = findCutoff(goal);
        earlierFiles = 0;
        earlierBytes = 0;
        Arrays.fill(files, 0);
        Arrays.fill(bytes, 0);
    }

    /**
     * Sums the bins, oldest first, until the goal is met. If the cutoff lies within a bin that is wider than a
     * millisecond, narrows the range to that bin and returns null.
     */
    private @Nullable AgeCutoff findCutoff(Goal goal) {
        long count = earlierFiles;
        long size = earlierBytes;
        for (int bin = 0; bin < BINS; bin++) {
            long start = from + ((long) bin << shift);
            if (count >= goal.most() || (count >= goal.files() && size >= goal.bytes())) {
                return AgeCutoff.at(start);
            }
            if (files[bin] == 0) {
                continue;
            }
            long after = count + files[bin];
            boolean meetsGoal = after >= goal.files() && size + bytes[bin] >= goal.bytes();
            // The cutoff lies within this bin if the whole bin exceeds the maximum, or may hold more files than the
            // goal needs.
            if (after > goal.most() || (meetsGoal && files[bin] > 1 && after != goal.files())) {
                if (shift == 0) {
                    return new AgeCutoff(start, goal.files() - count, goal.bytes() - size, goal.most() - count);
                }
                from = start;
                shift = Math.max(0, shift - BITS);
                return null;
            }
            count = after;
            size += bytes[bin];
        }
        return AgeCutoff.at(from + ((long) BINS << shift));
    }
}

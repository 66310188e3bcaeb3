package io.aion.sweeper.rules;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds a cutoff time, so that the files before it add up to a {@link Goal}. Memory use is constant, but the search may
 * take several passes over the files. In each pass, the caller passes every file to {@link #add} and then calls
 * {@link #endPass}. It repeats this until {@link #isDone} is true.
 *
 * <p>A pass counts the files in a histogram by time. The next pass subdivides the bin that contains the cutoff, down to
 * one millisecond if necessary.
 */
final class CutoffFinder {

    /** The number of bits in a time. Epoch milliseconds fit until the year 2109. */
    static final int TIME_BITS = 42;

    private static final int BIN_BITS = 14;
    private static final int BIN_COUNT = 1 << BIN_BITS;

    private final int[] filesPerBin = new int[BIN_COUNT];
    private final long[] bytesPerBin = new long[BIN_COUNT];
    /** Each bin is 2<sup>binWidthBits</sup> milliseconds wide. The first bin starts at {@link #rangeStart}. */
    private int binWidthBits = TIME_BITS - BIN_BITS;

    private long rangeStart;
    /** The totals of the files before the histogram's range. */
    private long earlierFiles;

    private long earlierBytes;
    private @Nullable AgeCutoff cutoff;

    /**
     * The amount to select: the fewest oldest files that reach both minimums, within the maximum.
     *
     * @param minFiles the minimum number of files
     * @param minBytes the minimum total size
     * @param maxFiles the maximum number of files
     */
    record Goal(long minFiles, long minBytes, long maxFiles) {}

    void add(long time, long size) {
        if (time < rangeStart) {
            earlierFiles++;
            earlierBytes += size;
            return;
        }
        long bin = (time - rangeStart) >>> binWidthBits;
        if (bin < BIN_COUNT) {
            filesPerBin[(int) bin]++;
            bytesPerBin[(int) bin] += size;
        }
    }

    /** Returns whether the cutoff has been found. */
    boolean isDone() {
        return cutoff != null;
    }

    /** Returns the cutoff. Requires {@link #isDone()}. */
    AgeCutoff cutoff() {
        if (cutoff == null) {
            throw new IllegalStateException(
                    "the age cutoff is not known yet, because more scans of the files are needed");
        }
        return cutoff;
    }

    /** Ends a pass, and either finds the cutoff or narrows the range for the next pass. */
    void endPass(Goal goal) {
        cutoff = findCutoff(goal);
        earlierFiles = 0;
        earlierBytes = 0;
        Arrays.fill(filesPerBin, 0);
        Arrays.fill(bytesPerBin, 0);
    }

    /**
     * Sums the bins, oldest first, until the goal is met. If the cutoff lies within a bin that is wider than a
     * millisecond, narrows the range to that bin and returns null.
     */
    private @Nullable AgeCutoff findCutoff(Goal goal) {
        long count = earlierFiles;
        long size = earlierBytes;
        for (int bin = 0; bin < BIN_COUNT; bin++) {
            long binStart = rangeStart + ((long) bin << binWidthBits);
            if (count >= goal.maxFiles() || (count >= goal.minFiles() && size >= goal.minBytes())) {
                return AgeCutoff.at(binStart);
            }
            if (filesPerBin[bin] == 0) {
                continue;
            }
            long countWithBin = count + filesPerBin[bin];
            boolean meetsGoal = countWithBin >= goal.minFiles() && size + bytesPerBin[bin] >= goal.minBytes();
            // The cutoff lies within this bin if the whole bin exceeds the maximum, or may hold more files than the
            // goal needs.
            if (countWithBin > goal.maxFiles()
                    || (meetsGoal && filesPerBin[bin] > 1 && countWithBin != goal.minFiles())) {
                if (binWidthBits == 0) {
                    return new AgeCutoff(
                            binStart, goal.minFiles() - count, goal.minBytes() - size, goal.maxFiles() - count);
                }
                rangeStart = binStart;
                binWidthBits = Math.max(0, binWidthBits - BIN_BITS);
                return null;
            }
            count = countWithBin;
            size += bytesPerBin[bin];
        }
        return AgeCutoff.at(rangeStart + ((long) BIN_COUNT << binWidthBits));
    }
}

package io.aion.status.cycle;

import java.util.Arrays;

/**
 * A logarithmic histogram of delays. It has eight buckets per power of two, so a percentile is at most 12.5% too high.
 */
final class DelayHistogram {

    private static final int SUB_BUCKET_BITS = 3;
    private static final int BUCKETS_PER_DOUBLING = 1 << SUB_BUCKET_BITS;

    private long[] counts = {};
    private long totalCount;

    void add(long micros, long count) {
        // Keep the top four bits. Values below 16 get a bucket each, 16 and 17 share one, and so on.
        int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(micros) - SUB_BUCKET_BITS - 1);
        int bucket = shift * BUCKETS_PER_DOUBLING + (int) (micros >> shift);
        ensureCapacity(bucket + 1);
        counts[bucket] += count;
        totalCount += count;
    }

    void add(DelayHistogram other) {
        ensureCapacity(other.counts.length);
        for (int bucket = 0; bucket < other.counts.length; bucket++) {
            counts[bucket] += other.counts[bucket];
        }
        totalCount += other.totalCount;
    }

    /** Returns the delay in microseconds at the given quantile, which ranges from 0 to 1. */
    long percentile(double quantile) {
        long remaining = (long) Math.ceil(quantile * totalCount);
        for (int bucket = 0; bucket < counts.length; bucket++) {
            remaining -= counts[bucket];
            if (remaining <= 0) {
                // Return the largest value that falls into this bucket.
                int shift = Math.max(0, bucket / BUCKETS_PER_DOUBLING - 1);
                return ((bucket - (long) shift * BUCKETS_PER_DOUBLING + 1) << shift) - 1;
            }
        }
        return 0;
    }

    private void ensureCapacity(int length) {
        if (counts.length < length) {
            counts = Arrays.copyOf(counts, length);
        }
    }
}

package io.aion.ctl.trial.compare;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A histogram of one microservice's outputs over time, which compares a dry run with the recording. The buckets widen
 * as needed, so their number is bounded.
 */
public final class Timeline {

    private static final int MAX_BUCKETS = 200;

    /**
     * One bucket. A changed output counts as both removed and added.
     *
     * @param firstTime the event time of the earliest output
     * @param lastTime the event time of the latest output
     * @param unchanged the number of outputs that are equal in the recording and the dry run
     * @param removed the number of outputs that only the recording has
     * @param added the number of outputs that only the dry run has
     */
    public record TimeBucket(Instant firstTime, Instant lastTime, long unchanged, long removed, long added) {
        private TimeBucket plus(TimeBucket other) {
            return new TimeBucket(
                    firstTime.isBefore(other.firstTime) ? firstTime : other.firstTime,
                    lastTime.isAfter(other.lastTime) ? lastTime : other.lastTime,
                    unchanged + other.unchanged,
                    removed + other.removed,
                    added + other.added);
        }
    }

    private Map<Long, TimeBucket> buckets = new TreeMap<>();
    private long bucketWidthMillis = 1;

    Timeline() {}

    void add(Instant time, long unchanged, long removed, long added) {
        merge(new TimeBucket(time, time, unchanged, removed, added));
        while (buckets.size() > MAX_BUCKETS) {
            List<TimeBucket> narrowBuckets = buckets();
            buckets = new TreeMap<>();
            bucketWidthMillis *= 2;
            narrowBuckets.forEach(this::merge);
        }
    }

    /** Returns the buckets, oldest first. */
    List<TimeBucket> buckets() {
        return List.copyOf(buckets.values());
    }

    private void merge(TimeBucket bucket) {
        buckets.merge(bucket.firstTime().toEpochMilli() / bucketWidthMillis, bucket, TimeBucket::plus);
    }
}

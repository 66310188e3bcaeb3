package io.aion.status.board;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Detects whether a queue keeps growing. Times are in microseconds. */
final class QueueGrowth {

    private static final long MICROS_PER_SECOND = 1_000_000;
    /**
     * The length of one step. A queue counts as growing only if its depth rose in three consecutive steps, so a short
     * burst is ignored.
     */
    private static final long STEP_MICROS = 20 * MICROS_PER_SECOND;

    private static final int STEP_COUNT = 3;
    private static final long RATE_WINDOW_MICROS = 10 * MICROS_PER_SECOND;
    /**
     * A growing queue has recovered once it falls below this fraction of its peak depth, or shrinks in three
     * consecutive steps.
     */
    private static final double RECOVERY_FRACTION = 0.9;

    private final NavigableMap<Long, Long> depthByTime = new TreeMap<>();
    private OptionalLong growingSince = OptionalLong.empty();
    private long peakDepth;

    /** Records a new queue depth. */
    void record(long depth, long now) {
        depthByTime.put(now, depth);
        Long windowStart = depthByTime.floorKey(now - STEP_COUNT * STEP_MICROS);
        if (windowStart == null) {
            return;
        }
        depthByTime.headMap(windowStart).clear();
        peakDepth = Math.max(peakDepth, depth);
        if (growingSince.isEmpty() && hasChangedAtEachStep(1, now)) {
            growingSince = OptionalLong.of(windowStart);
            peakDepth = depth;
        } else if (depth < peakDepth * RECOVERY_FRACTION || hasChangedAtEachStep(-1, now)) {
            // A constant depth is not a recovery, because a full queue also stops growing.
            growingSince = OptionalLong.empty();
        }
    }

    /**
     * Returns the start of the three steps in which the growth was detected. Returns empty if there was no such growth,
     * or the queue has recovered.
     */
    OptionalLong growingSince() {
        return growingSince;
    }

    /** Returns the change in depth per second over the last 10 s, which is negative while the queue shrinks. */
    double perSecond() {
        Map.Entry<Long, Long> last = depthByTime.lastEntry();
        Map.Entry<Long, Long> earlier =
                last == null ? null : depthByTime.floorEntry(last.getKey() - RATE_WINDOW_MICROS);
        return last == null || earlier == null
                ? 0
                : (last.getValue() - earlier.getValue())
                        * (double) MICROS_PER_SECOND
                        / (last.getKey() - earlier.getKey());
    }

    /** Returns whether the depth rose (sign 1) or fell (sign -1) in each of the last steps. */
    private boolean hasChangedAtEachStep(int sign, long now) {
        return LongStream.range(0, STEP_COUNT)
                .map(step -> now - step * STEP_MICROS)
                .allMatch(at -> Long.signum(depthAt(at) - depthAt(at - STEP_MICROS)) == sign);
    }

    private long depthAt(long time) {
        return Objects.requireNonNull(depthByTime.floorEntry(time)).getValue();
    }
}

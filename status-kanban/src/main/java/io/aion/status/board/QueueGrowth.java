package io.aion.status.board;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Detects whether a queue keeps growing. Times are in microseconds. */
final class QueueGrowth {

    private static final long SECOND = 1_000_000;
    /**
     * The length of one step. A queue counts as growing only if its depth rose in three consecutive steps, so a burst
     * shorter than a minute is ignored.
     */
    private static final long STEP = 20 * SECOND;

    private static final int STEPS = 3;
    private static final long RATE_WINDOW = 10 * SECOND;
    /** A growing queue has recovered once it falls below this fraction of its peak depth. */
    private static final double RECOVERED = 0.9;

    private final NavigableMap<Long, Long> lengths = new TreeMap<>();
    private OptionalLong since = OptionalLong.empty();
    private long peak;

    /** Records a new queue depth. */
    void record(long length, long now) {
        lengths.put(now, length);
        Long oldest = lengths.floorKey(now - STEPS * STEP);
        if (oldest == null) {
            return;
        }
        lengths.headMap(oldest).clear();
        peak = Math.max(peak, length);
        if (since.isEmpty() && changedAtEachStep(1, now)) {
            since = OptionalLong.of(oldest);
            peak = length;
        } else if (length < peak * RECOVERED || changedAtEachStep(-1, now)) {
            // A constant depth is not a recovery, because a full queue also stops growing.
            since = OptionalLong.empty();
        }
    }

    /** Returns when the queue began to grow. Returns empty if it has grown for less than a minute or has recovered. */
    OptionalLong since() {
        return since;
    }

    /** Returns the change in depth per second over the last 10 s, which is negative while the queue shrinks. */
    double perSecond() {
        Map.Entry<Long, Long> last = lengths.lastEntry();
        Map.Entry<Long, Long> before = last == null ? null : lengths.floorEntry(last.getKey() - RATE_WINDOW);
        return last == null || before == null
                ? 0
                : (last.getValue() - before.getValue()) * (double) SECOND / (last.getKey() - before.getKey());
    }

    /** Returns whether the depth rose (sign 1) or fell (sign -1) in each of the last steps. */
    private boolean changedAtEachStep(int sign, long now) {
        return LongStream.range(0, STEPS)
                .map(step -> now - step * STEP)
                .allMatch(at -> Long.signum(lengthAt(at) - lengthAt(at - STEP)) == sign);
    }

    private long lengthAt(long time) {
        return Objects.requireNonNull(lengths.floorEntry(time)).getValue();
    }
}

package io.aion.status.cycle;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the on-time and late cycles of one microservice instance within a time span. A cycle is the period within
 * which the instance must send or handle a kanban (message).
 *
 * <p>Every cycle has a delay, even if it is on time. For a receiver, that is the time from sending a kanban until it is
 * handled. For a source, which only sends, it is the time from the start of the cycle until the kanban is sent. All
 * times are in microseconds.
 */
final class CycleTally {

    /**
     * The longest delay of the span.
     *
     * @param endedAt when the delay ended
     * @param cause the cause, or {@code null} if the cycle was on time
     * @param nearbyTimes when the surrounding kanban were sent or handled
     */
    record LongestDelay(long micros, long endedAt, @Nullable DelayCause cause, List<Long> nearbyTimes) {}

    final Map<DelayCause, Long> lateCountByCause = new EnumMap<>(DelayCause.class);
    final DelayHistogram delays = new DelayHistogram();
    long cycleCount;
    long lateCount;
    /**
     * How far the instance fell behind its schedule. A wait for a CPU core or for the garbage collector is accepted as
     * the cause only if it explains most of this time.
     */
    long lostMicros;

    @Nullable
    LongestDelay longest;

    /** The other program that used the most CPU time while the instance waited for a core; empty if unknown. */
    String competingProgram = "";

    void recordOnTime(long delay, long endedAt) {
        cycleCount++;
        delays.add(delay, 1);
        recordDelay(delay, endedAt, null);
    }

    /** Records {@code count} late cycles with the same cause and delay. */
    void recordLate(DelayCause cause, long delay, long count, long endedAt) {
        cycleCount += count;
        lateCount += count;
        lateCountByCause.merge(cause, count, Long::sum);
        delays.add(delay, count);
        recordDelay(delay, endedAt, cause);
    }

    /** Records a delay without counting a cycle. */
    void recordDelay(long delay, long endedAt, @Nullable DelayCause cause) {
        if (longest == null || delay > longest.micros()) {
            longest = new LongestDelay(delay, endedAt, cause, List.of());
        }
    }

    /** Attributes all late cycles to this cause. */
    void attributeTo(DelayCause cause) {
        lateCountByCause.clear();
        lateCountByCause.put(cause, lateCount);
        if (longest != null) {
            longest = new LongestDelay(longest.micros(), longest.endedAt(), cause, longest.nearbyTimes());
        }
    }

    /** Merges the tally of a later span into this one. */
    void add(CycleTally later) {
        cycleCount += later.cycleCount;
        lateCount += later.lateCount;
        later.lateCountByCause.forEach((cause, count) -> lateCountByCause.merge(cause, count, Long::sum));
        delays.add(later.delays);
        if (later.longest != null && (longest == null || later.longest.micros() > longest.micros())) {
            longest = later.longest;
        }
        competingProgram = later.competingProgram.isEmpty() ? competingProgram : later.competingProgram;
    }
}

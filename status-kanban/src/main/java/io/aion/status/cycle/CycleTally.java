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
     * @param at when the delay ended
     * @param cause the cause, or {@code null} if the cycle was on time
     * @param nearby when the surrounding kanban were sent or handled
     */
    record Longest(long micros, long at, @Nullable DelayCause cause, List<Long> nearby) {}

    final Map<DelayCause, Long> causes = new EnumMap<>(DelayCause.class);
    final DelayHistogram delays = new DelayHistogram();
    long cycles;
    long late;
    /**
     * How far the instance fell behind its schedule. A wait for a CPU core or for the garbage collector is accepted as
     * the cause only if it explains most of this time.
     */
    long lostMicros;

    @Nullable
    Longest longest;

    /** The other program that used the most CPU time while the instance waited for a core; empty if unknown. */
    String rival = "";

    void onTime(long delay, long at) {
        cycles++;
        delays.add(delay, 1);
        delayed(delay, at, null);
    }

    /** Records {@code count} late cycles with the same cause and delay. */
    void late(DelayCause cause, long delay, long count, long at) {
        cycles += count;
        late += count;
        causes.merge(cause, count, Long::sum);
        delays.add(delay, count);
        delayed(delay, at, cause);
    }

    /** Records a delay without counting a cycle. */
    void delayed(long delay, long at, @Nullable DelayCause cause) {
        if (longest == null || delay > longest.micros()) {
            longest = new Longest(delay, at, cause, List.of());
        }
    }

    /** Attributes all late cycles to this cause. */
    void attributeTo(DelayCause cause) {
        causes.clear();
        causes.put(cause, late);
        if (longest != null) {
            longest = new Longest(longest.micros(), longest.at(), cause, longest.nearby());
        }
    }

    /** Merges the tally of a later span into this one. */
    void add(CycleTally later) {
        cycles += later.cycles;
        late += later.late;
        later.causes.forEach((cause, count) -> causes.merge(cause, count, Long::sum));
        delays.add(later.delays);
        if (later.longest != null && (longest == null || later.longest.micros() > longest.micros())) {
            longest = later.longest;
        }
        rival = later.rival.isEmpty() ? rival : later.rival;
    }
}

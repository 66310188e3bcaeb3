package io.aion.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a clock jump from a late kanban within one series. A series consists of the kanban that a rule
 * evaluates together, such as those of one machine. Their times may come from this device, another device, or the
 * machine that writes the {@code time} field. All times are epoch milliseconds.
 *
 * <p>The rule creates one object per kanban from the series' state entry. After the checks, the rule stores
 * {@link #stateToStore()} in that entry for the next kanban.
 */
final class SourceClock {

    /** The key of the clock state in the entry. */
    static final String KEY = "clock";

    /** How far kanban may be out of order without counting as late. Some reordering is normal with several senders. */
    static final long MAX_REORDER_MILLIS = 1_000;

    /** Times before 2002 come from an unset clock. A clock without a battery starts in 1970, 1980, 2000 or 2001. */
    private static final long MIN_VALID_TIME =
            Instant.parse("2002-01-01T00:00:00Z").toEpochMilli();
    /**
     * How far ahead a time must be to count as lying in the future. A wrong time zone causes an error of at least half
     * an hour.
     */
    private static final long FUTURE_THRESHOLD_MILLIS = Duration.ofMinutes(25).toMillis();
    /**
     * How long seemingly late kanban must keep a constant lag before they count as live data from a clock that was set
     * back. The lag of a backlog would shrink instead.
     */
    private static final long MIN_LIVE_DURATION_MILLIS = 5_000;

    private final Map<String, @Nullable Object> previousState;
    private final Map<String, @Nullable Object> newState = new HashMap<>();

    SourceClock(Map<String, @Nullable Object> entry) {
        previousState = Metadata.asObject(entry.get(KEY));
    }

    /** Returns whether the time comes from a clock that has not been set since it lost power. */
    static boolean isUnset(long time) {
        return time < MIN_VALID_TIME;
    }

    /**
     * Returns whether the source's clock has just jumped ahead. That is so if this kanban's time is far ahead of both
     * the device's clock and the series' newest time, while the previous kanban was not ahead of the device's clock.
     * Records in {@link #stateToStore()} whether this kanban is ahead of the device's clock.
     *
     * @param latestEventTime the newest time in the series, or {@link Long#MIN_VALUE} if there is none
     */
    boolean detectJumpAhead(long eventTime, long latestEventTime, RuleInput input) {
        if (eventTime - FUTURE_THRESHOLD_MILLIS <= Math.min(input.time(), input.arrivedAt())) {
            return false;
        }
        newState.put("ahead", true);
        return !previousState.containsKey("ahead")
                && latestEventTime != Long.MIN_VALUE
                && eventTime - FUTURE_THRESHOLD_MILLIS > latestEventTime;
    }

    /**
     * Returns whether a kanban that seems late is in fact live, because a clock was set back. If not, records the
     * kanban's lag in {@link #stateToStore()}.
     *
     * @param seriesTime the event time to which the series has already advanced
     */
    boolean detectSetBack(long eventTime, long seriesTime, RuleInput input) {
        // The series is ahead of the device's clock, and this kanban is closer to that clock. The earlier times were
        // therefore wrong.
        if (Math.abs(eventTime - input.arrivedAt()) < seriesTime - input.arrivedAt()) {
            return true;
        }
        long lag = input.arrivedAt() - eventTime;
        long firstLag = Metadata.getLong(previousState, "lag", lag);
        long lateForMillis = input.arrivedAt() - Metadata.getLong(previousState, "lateSince", input.arrivedAt());
        // A live source keeps a constant lag. Allow 5 % of drift.
        boolean keepsPace = Math.abs(lag - firstLag) <= MAX_REORDER_MILLIS + lateForMillis / 20;
        if (keepsPace && lateForMillis >= MIN_LIVE_DURATION_MILLIS) {
            return true;
        }
        newState.put("lag", keepsPace ? firstLag : lag);
        newState.put("lateSince", input.arrivedAt() - (keepsPace ? lateForMillis : 0));
        return false;
    }

    /** Returns the state to store after a kanban. It is empty unless the kanban was far ahead or seemed late. */
    Map<String, @Nullable Object> stateToStore() {
        return newState;
    }
}

package io.aion.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells a clock that has jumped from a kanban that is late, for one series. It may be the clock of this device, of another one, or
 * of the machine that writes the field of {@code time}. This is a working copy of a part of the series' entry.
 */
final class SourceClock {

    /** Its key in the entry. */
    static final String KEY = "clock";

    /** Kanban of several senders overtake one another by milliseconds. */
    static final long MAX_OVERTAKEN = 1_000;

    /** The year 2002. A clock without a battery starts in 1970, 1980, 2000 or 2001. */
    private static final long SET_FROM = Instant.parse("2002-01-01T00:00:00Z").toEpochMilli();
    /** A wrong time zone puts a time ahead by half an hour or more. */
    private static final long FAR_AHEAD = Duration.ofMinutes(25).toMillis();
    /** A backlog comes faster than it was made. Late kanban that keep pace with the device's clock for this long are live. */
    private static final long PACE_FOR = 5_000;

    private final Map<String, @Nullable Object> before;
    private final Map<String, @Nullable Object> value = new HashMap<>();

    SourceClock(Map<String, @Nullable Object> entry) {
        before = Metadata.object(entry.get(KEY));
    }

    /** Whether this is the time of a clock that nobody has set since it lost power. */
    static boolean isUnset(long time) {
        return time < SET_FROM;
    }

    /** Whether this kanban is far ahead of the device's clock and of its series, and the one before it was not. */
    boolean jumpedAhead(long own, long latest, RuleInput input) {
        if (own - FAR_AHEAD <= Math.min(input.time(), input.arrived())) {
            return false;
        }
        value.put("ahead", true);
        return !before.containsKey("ahead") && latest != Long.MIN_VALUE && own - FAR_AHEAD > latest;
    }

    /** Whether a kanban that is older than its series is live all the same. If not, {@link #value} notes it for the next one. */
    boolean wasSetBack(long own, long reached, RuleInput input) {
        if (Math.abs(own - input.arrived()) < reached - input.arrived()) {
            return true;
        }
        long lag = input.arrived() - own;
        long firstLag = Metadata.whole(before, "lag", lag);
        long lateFor = input.arrived() - Metadata.whole(before, "lateSince", input.arrived());
        boolean keepsPace = Math.abs(lag - firstLag) <= MAX_OVERTAKEN + lateFor / 20;
        if (keepsPace && lateFor >= PACE_FOR) {
            return true;
        }
        value.put("lag", keepsPace ? firstLag : lag);
        value.put("lateSince", input.arrived() - (keepsPace ? lateFor : 0));
        return false;
    }

    /** What to store after a kanban. It is empty while the clock is right. */
    Map<String, @Nullable Object> value() {
        return value;
    }
}

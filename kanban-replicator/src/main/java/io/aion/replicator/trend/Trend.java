package io.aion.replicator.trend;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The history of one tag (a measured field) of one machine. Times are in epoch milliseconds.
 *
 * @param step the milliseconds that each point covers, or 0 if each point is a single reading
 * @param held whether each value is held until the next one, because the source sends only changes
 * @param reached the start of the range that was actually read. It is later than {@code from} if the query hit a limit.
 *     Pass this time as {@code to} to get the older points
 * @param oldest the time of the oldest kanban in the log
 * @param now the server's current time
 */
record Trend(
        long from,
        long to,
        long step,
        List<Point> points,
        boolean held,
        long reached,
        long oldest,
        long now,
        List<Event> events) {

    /**
     * The readings of one step.
     *
     * @param at the time of the first reading, or the time from which an earlier value still holds
     * @param mean the mean, weighted by time if the values are held, and otherwise by readings
     * @param gap whether values are missing before this point
     * @param count the number of readings, which is 0 if the point only repeats a value that holds
     * @param state the value of a text or boolean tag, if the request has a {@code step}. Of several, it is the first
     * @param duration the milliseconds that the point lasts, without its gaps
     * @param states the milliseconds of each state if the point has several, for up to 32 states
     */
    record Point(
            long at,
            double min,
            double mean,
            double max,
            boolean gap,
            int count,
            @Nullable String state,
            long duration,
            @Nullable Map<String, Long> states) {

        /** Limits the response for a text that is different in each reading, such as a serial number. */
        static final int MAX_STATES = 32;

        /** Returns whether the value is valid until the next one. A state always is. */
        boolean holds(boolean isLineHeld) {
            return isLineHeld || state != null;
        }

        /** Returns a point without readings that repeats this point's value. */
        Point heldBetween(long start, long end) {
            return new Point(start, mean, mean, mean, false, 0, state, end - start, null);
        }

        Point withDuration(long millis) {
            return new Point(at, min, mean, max, gap, count, state, millis, states);
        }
    }

    /**
     * A state change of one of the tag's alarms.
     *
     * @param at the time of the change
     * @param state {@code raised}, {@code seen} (acknowledged) or {@code cleared}
     */
    record Event(long at, String state) {}
}

package io.aion.replicator.trend;

import java.util.List;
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
     * @param at the time of the first reading
     * @param gap whether values are missing before this point
     * @param count the number of readings
     * @param state the value of a text or boolean tag, if the request has a {@code step}
     */
    record Point(
            long at,
            double min,
            double mean,
            double max,
            boolean gap,
            int count,
            @Nullable String state) {}

    /**
     * A state change of one of the tag's alarms.
     *
     * @param at the time of the change
     * @param state {@code raised}, {@code seen} (acknowledged) or {@code cleared}
     */
    record Event(long at, String state) {}
}

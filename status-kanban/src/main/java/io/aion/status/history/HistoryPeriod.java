package io.aion.status.history;

import io.aion.status.board.BoardState;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * The kanban counts of one five-minute period, taken from the board (the live status of all microservices).
 *
 * @param index the number of the period since the epoch
 * @param millis the observed duration, which is less than the period if AION started or stopped during it
 * @param services the activity by microservice, without those that were inactive and had nothing waiting
 */
record HistoryPeriod(long index, long millis, Map<String, Activity> services) {

    static final int LENGTH_SECONDS = 300;
    static final int PERIODS_PER_DAY = 24 * 3_600 / LENGTH_SECONDS;

    /**
     * The kanban counts of one microservice.
     *
     * @param handled the number of inputs that it has processed
     * @param finished the number of outputs that it has sent
     * @param waiting the peak queue depth
     */
    record Activity(long handled, long finished, long waiting) {
        static final Activity NONE = new Activity(0, 0, 0);

        Activity plusOtherInstance(Activity other) {
            return new Activity(handled + other.handled, finished + other.finished, waiting + other.waiting);
        }

        /** Merges this activity with a later one of the same microservice. The queue depth is the higher of the two. */
        Activity followedBy(Activity later) {
            return new Activity(handled + later.handled, finished + later.finished, Math.max(waiting, later.waiting));
        }
    }

    static long indexOf(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), LENGTH_SECONDS);
    }

    /** Returns the activity between two snapshots of the same board. */
    static HistoryPeriod between(BoardState before, BoardState after, long index, long millis) {
        Map<String, Activity> totalsBefore = totalsByService(before);
        Map<String, Activity> services = new HashMap<>();
        totalsByService(after).forEach((name, current) -> {
            Activity previous = totalsBefore.getOrDefault(name, Activity.NONE);
            Activity delta = new Activity(
                    Math.max(0, current.handled() - previous.handled()),
                    Math.max(0, current.finished() - previous.finished()),
                    current.waiting());
            if (!delta.equals(Activity.NONE)) {
                services.put(name, delta);
            }
        });
        return new HistoryPeriod(index, millis, services);
    }

    /**
     * Merges this with a later part of the same period. If {@code later} is a different period, returns it unchanged.
     */
    HistoryPeriod followedBy(HistoryPeriod later) {
        if (later.index != index) {
            return later;
        }
        Map<String, Activity> merged = new HashMap<>(services);
        later.services.forEach((name, activity) -> merged.merge(name, activity, Activity::followedBy));
        return new HistoryPeriod(index, millis + later.millis, merged);
    }

    private static Map<String, Activity> totalsByService(BoardState state) {
        Map<String, Activity> totals = new HashMap<>();
        for (BoardState.Line line : state.services()) {
            Long waiting = line.waiting();
            totals.merge(
                    line.service(),
                    new Activity(line.in(), line.out(), waiting == null ? 0 : waiting),
                    Activity::plusOtherInstance);
        }
        return totals;
    }
}

package io.aion.rules.tracking;

import java.util.ArrayList;
import java.util.List;

/**
 * Notices objects that are too fast to follow. Such an object begins a new track in every frame, at even steps along
 * its path. A detector's mistakes, and objects that enter one after the other, hardly ever do that.
 */
final class SpeedWatch {

    /** Bounds the search, which tries every combination. */
    private static final int MAX_STARTS = 8;

    /** Where tracks began in the previous frame, and in the one before it. */
    List<Spot> previous = List.of();

    List<Spot> earlier = List.of();

    /** Advances to a frame in which these boxes began a track. Returns whether one of them is too fast. */
    boolean advance(List<Box> starts, long time) {
        List<Spot> latest = new ArrayList<>();
        starts.stream().limit(MAX_STARTS).forEach(box -> latest.add(new Spot(box, time)));
        boolean isTooFast = earlier.stream()
                .anyMatch(a -> previous.stream().anyMatch(b -> latest.stream().anyMatch(c -> isPath(a, b, c))));
        earlier = previous;
        previous = latest;
        return isTooFast;
    }

    private static boolean isPath(Spot first, Spot second, Spot third) {
        double share = (double) (second.since() - first.since()) / (third.since() - first.since());
        Point expected = new Point(
                first.center().x()
                        + share * (third.center().x() - first.center().x()),
                first.center().y()
                        + share * (third.center().y() - first.center().y()));
        return Math.abs(third.since() - first.since()) <= 2 * Tracker.DOUBT_MILLIS
                && second.distanceTo(first.center()) > 2 * Tracker.JITTER
                && second.distanceTo(expected) < Tracker.JITTER;
    }
}

package io.aion.rules.tracking;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The weak boxes that stay in one place and belong to no track, such as a coat on a hook. Without this memory, a track
 * whose object vanishes beside the coat would continue on the coat for good.
 */
final class Clutter {

    final List<Spot> spots = new ArrayList<>();

    /** Returns the weak box that is nearest to each lasting spot, and the weak copies of strong boxes. */
    Set<Box> find(List<Box> boxes) {
        Set<Box> found = new HashSet<>();
        spots.stream()
                .filter(Clutter::isLasting)
                .forEach(spot -> boxes.stream()
                        .filter(box -> Tracker.isWeak(box) && isAt(spot, box))
                        .min(Comparator.comparingDouble(box -> spot.distanceTo(box.center())))
                        .ifPresent(found::add));
        boxes.stream()
                .filter(box -> Tracker.isWeak(box)
                        && boxes.stream().filter(Tracker::isStrong).anyMatch(box::duplicates))
                .forEach(found::add);
        return found;
    }

    /** Advances to a frame, of whose boxes the {@code tracked} ones have a track. */
    void update(List<Box> boxes, Collection<Box> tracked, long time) {
        List<Box> loose = boxes.stream()
                .filter(box -> Tracker.isWeak(box) && tracked.stream().noneMatch(box::duplicates))
                .toList();
        // A person may hide the coat for any length of time, and it is still there after a gap in the frames.
        spots.replaceAll(spot -> (isLasting(spot) ? boxes : loose)
                        .stream().anyMatch(box -> isAt(spot, box) || (isLasting(spot) && box.contains(spot.center())))
                ? new Spot(spot.center(), spot.size(), spot.since(), time)
                : spot);
        spots.removeIf(spot -> Math.abs(time - spot.until()) > Scene.MAX_GAP_MILLIS);
        for (Box box : loose) {
            if (spots.size() < Scene.MAX_BOXES && spots.stream().noneMatch(spot -> isAt(spot, box))) {
                spots.add(new Spot(box, time));
            }
        }
    }

    /** An object that only passes a place, or soon gets a strong box there, is no clutter. */
    private static boolean isLasting(Spot spot) {
        return Math.abs(spot.until() - spot.since()) > Tracker.DOUBT_MILLIS;
    }

    private static boolean isAt(Spot spot, Box box) {
        return spot.distanceTo(box.center()) < Tracker.JITTER;
    }
}

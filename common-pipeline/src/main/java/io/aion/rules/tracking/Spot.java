package io.aion.rules.tracking;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A place where the detector has found something, without a track's history.
 *
 * @param size the {@linkplain Box#size size} of the box
 * @param since the time of the first sighting
 * @param until the time of the latest sighting
 */
record Spot(Point center, double size, long since, long until) {

    Spot(Box box, long time) {
        this(box.center(), box.size(), time, time);
    }

    /** Restores the spots from a list of the results of {@link #toState}. Anything else gives no spots. */
    static List<Spot> readAll(@Nullable Object stored) {
        return (stored instanceof List<?> spots ? spots : List.of())
                .stream()
                        .map(spot -> (List<?>) spot)
                        .map(spot -> new Spot(
                                Scene.point(spot, 0),
                                Scene.number(spot, 2).doubleValue(),
                                Scene.number(spot, 3).longValue(),
                                Scene.number(spot, 4).longValue()))
                        .toList();
    }

    List<Object> toState() {
        return List.of(center.x(), center.y(), size, since, until);
    }

    /** Returns the distance in sizes of this spot. */
    double distanceTo(Point point) {
        return center.distanceTo(point) / size;
    }
}

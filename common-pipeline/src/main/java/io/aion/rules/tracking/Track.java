package io.aion.rules.tracking;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One object that is followed from frame to frame. Speeds are in fractions of the picture per second. */
final class Track {

    /** The time constant with which the speed and the height follow the boxes. */
    private static final double SMOOTHING_SECONDS = 0.5;
    /** Half the width of a line's dead band, in heights of the box. */
    private static final double DEAD_BAND = 0.1;
    /** A box whose top is above this touches the picture's upper edge. */
    private static final double TOP_EDGE = 0.01;

    /**
     * The track's position relative to a line.
     *
     * @param sign where it last was outside the dead band: 1 on the right, -1 on the left
     * @param wentThrough whether it last passed the line between its ends, and not beside them
     */
    record Side(int sign, boolean wentThrough) {}

    /** A visit to a zone, from the first to the latest sighting there. */
    record Stay(long since, long until) {}

    final long id;
    final Map<String, Side> sideByLine = new HashMap<>();
    final Map<String, Stay> stayByZone = new HashMap<>();
    final LabelVote label = new LabelVote();

    long sightings = 1;
    long seenAt;
    /** When the track last had a strong box. */
    long strongAt;
    /** The sum by which its scores have exceeded a strong one. It shows whether the track is an object or clutter. */
    double evidence;

    double height;
    private Point center;
    private Point foot;
    private Point previousFoot;
    /** How far the latest box ends above the object's foot, if only its lower edge has moved up. Otherwise 0. */
    private double cutOffHeight;

    private double speedX;
    private double speedY;

    Track(long id, Box box, long time) {
        this.id = id;
        seenAt = strongAt = time;
        height = box.height();
        center = box.center();
        foot = previousFoot = box.foot();
    }

    /** Restores a track from the result of {@link #toState}. */
    Track(List<?> state) {
        id = Scene.number(state, 0).longValue();
        sightings = Scene.number(state, 1).longValue();
        seenAt = Scene.number(state, 2).longValue();
        strongAt = Scene.number(state, 3).longValue();
        height = Scene.number(state, 4).doubleValue();
        center = Scene.point(state, 5);
        foot = previousFoot = Scene.point(state, 7);
        speedX = Scene.number(state, 9).doubleValue();
        speedY = Scene.number(state, 10).doubleValue();
        Scene.readPairs(state.get(11), sideByLine, (sign, through) -> new Side(sign.intValue(), through == 1));
        Scene.readPairs(state.get(12), stayByZone, Stay::new);
        if (state.size() > 13) { // 0.2.0 stored neither
            label.restore((List<?>) state.get(13));
            evidence = Scene.number(state, 14).doubleValue();
        }
    }

    /** Returns the track as JSON values. It is a list, because it is stored with every frame. */
    List<Object> toState() {
        return List.of(
                id,
                sightings,
                seenAt,
                strongAt,
                height,
                center.x(),
                center.y(),
                foot.x(),
                foot.y(),
                speedX,
                speedY,
                Scene.writePairs(sideByLine, side -> List.of((long) side.sign, side.wentThrough ? 1L : 0L)),
                Scene.writePairs(stayByZone, stay -> List.of(stay.since, stay.until)),
                label.toState(),
                evidence);
    }

    /** Returns whether the track has been seen twice, so that its speed is known. */
    boolean isConfirmed() {
        return sightings > 1;
    }

    Point predictCenter(long time) {
        double seconds = (time - seenAt) / 1000.0;
        return new Point(center.x() + speedX * seconds, center.y() + speedY * seconds);
    }

    /** Continues the track with a box of a later frame. */
    void moveTo(Box box, long time) {
        double seconds = (time - seenAt) / 1000.0;
        // StrictMath gives the same counts on every processor, so that a dry run agrees with the device.
        double weight = Math.max(1 - StrictMath.exp(-seconds / SMOOTHING_SECONDS), 1.0 / sightings);
        speedX += weight * ((box.center().x() - center.x()) / seconds - speedX);
        speedY += weight * ((box.center().y() - center.y()) / seconds - speedY);
        // A box at the picture's upper edge keeps its top while the object walks out.
        boolean hasSameTop =
                box.top() > TOP_EDGE && Math.abs(box.top() - (2 * center.y() - foot.y())) < DEAD_BAND * height;
        cutOffHeight = hasSameTop && height - box.height() > DEAD_BAND * height ? height - box.height() : 0;
        height += weight * (box.height() - height);
        center = box.center();
        previousFoot = foot;
        foot = box.foot();
        seenAt = time;
        sightings++;
    }

    /**
     * Records the latest move, and returns 1 if it completes a crossing to the right, -1 to the left, and else 0.
     *
     * @param hasEnded whether the object is gone. Its last box then counts as it is: one that walks under a lintel
     *     shrinks just as one that loses its legs
     */
    int cross(String name, Line line, boolean hasEnded) {
        double offset = line.offsetOf(foot);
        Side before = sideByLine.getOrDefault(name, new Side(0, false));
        boolean hasPassed = (offset > 0) != (line.offsetOf(previousFoot) > 0);
        boolean wentThrough = hasPassed ? new Line(previousFoot, foot).pointsAt(line) : before.wentThrough;
        // A box that misses the legs proves no side on which the whole object would not be.
        boolean isCertain = Math.abs(offset) > DEAD_BAND * height
                && (hasEnded || offset * line.offsetOf(new Point(foot.x(), foot.y() + cutOffHeight)) > 0);
        int sign = isCertain ? (int) Math.signum(offset) : before.sign;
        sideByLine.put(name, new Side(sign, wentThrough));
        return wentThrough && sign == -before.sign ? sign : 0;
    }

    /** Begins or extends a stay if the latest box is in the zone. */
    void visit(String name, Zone zone) {
        if (zone.contains(foot)) {
            stayByZone.merge(name, new Stay(seenAt, seenAt), (stay, _) -> new Stay(stay.since, seenAt));
        }
    }
}

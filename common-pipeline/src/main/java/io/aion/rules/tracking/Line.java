package io.aion.rules.tracking;

/** A counting line between two different points. "In" is to its right-hand side, looking from {@code from} to {@code to}. */
public record Line(Point from, Point to) {

    /** Returns the distance from the line's infinite extension in picture heights. It is positive on the right. */
    double offsetOf(Point point) {
        double cross = (to.x() - from.x()) * (point.y() - from.y()) - (to.y() - from.y()) * (point.x() - from.x());
        return cross * Point.ASPECT / from.distanceTo(to);
    }

    /** Returns whether the ends of the other line lie on different sides of this line's extension. */
    boolean separates(Line other) {
        return offsetOf(other.from) * offsetOf(other.to) < 0;
    }

    /** Returns whether this line's extension meets the other line between its ends, or at one of them. */
    boolean pointsAt(Line other) {
        return offsetOf(other.from) * offsetOf(other.to) <= 0;
    }
}

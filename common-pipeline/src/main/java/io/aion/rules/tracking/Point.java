package io.aion.rules.tracking;

/** A position in a picture. 0,0 is the upper left corner, and 1,1 the lower right. */
public record Point(double x, double y) {

    /**
     * The assumed ratio of a picture's width to its height, which boxes don't reveal. It lies between 4:3 and 16:9, and
     * affects only tolerances.
     */
    static final double ASPECT = 1.5;

    /** Returns the distance in picture heights. */
    double distanceTo(Point other) {
        double dx = (x - other.x) * ASPECT;
        double dy = y - other.y;
        return Math.sqrt(dx * dx + dy * dy);
    }
}

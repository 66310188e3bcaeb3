package io.aion.rules.tracking;

/**
 * A detected object in one frame. Its width and height must be positive.
 *
 * @param score the detector's confidence, from 0 to 1
 */
public record Box(String label, double score, double left, double top, double right, double bottom) {

    /** Keeps an object that the picture's edge cuts off inside a zone that reaches that edge. */
    private static final double EDGE = 0.0001;

    private static final double DUPLICATE_OVERLAP = 0.7;

    double height() {
        return bottom - top;
    }

    /** Returns the longer side in picture heights: the height of a person, or the length of a car. */
    double size() {
        return Math.max(height(), (right - left) * Point.ASPECT);
    }

    Point center() {
        return new Point((left + right) / 2, (top + bottom) / 2);
    }

    /** Returns the middle of the lower edge, where the object touches the ground. */
    Point foot() {
        return new Point(Math.clamp((left + right) / 2, EDGE, 1 - EDGE), Math.clamp(bottom, EDGE, 1 - EDGE));
    }

    boolean contains(Point point) {
        return left < point.x() && point.x() < right && top < point.y() && point.y() < bottom;
    }

    /**
     * Returns whether both boxes probably show one object. A box inside a box of another label, such as a person before
     * a truck, is a second object.
     */
    boolean duplicates(Box other) {
        double overlap = Math.max(0, Math.min(right, other.right) - Math.max(left, other.left))
                * Math.max(0, Math.min(bottom, other.bottom) - Math.max(top, other.top));
        double area = label.equals(other.label) ? Math.min(area(), other.area()) : Math.max(area(), other.area());
        return overlap > DUPLICATE_OVERLAP * area;
    }

    private double area() {
        return (right - left) * height();
    }
}

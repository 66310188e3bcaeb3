package io.aion.rules.tracking;

import java.util.List;
import java.util.stream.IntStream;

/** A polygon in a picture, with at least three corners. */
public record Zone(List<Point> corners) {

    /** Returns whether two edges cross, as they do if the corners are in the wrong order. */
    public boolean crossesItself() {
        List<Line> edges = IntStream.range(0, corners.size())
                .mapToObj(i -> new Line(corners.get(i), corners.get((i + 1) % corners.size())))
                .toList();
        return edges.stream().anyMatch(a -> edges.stream().anyMatch(b -> a.separates(b) && b.separates(a)));
    }

    /** Returns whether the polygon encloses more than a millionth of the picture. */
    public boolean hasArea() {
        double doubleArea = 0;
        Point previous = corners.getLast();
        for (Point corner : corners) {
            doubleArea += previous.x() * corner.y() - corner.x() * previous.y();
            previous = corner;
        }
        return Math.abs(doubleArea) > 2e-6;
    }

    /** Tests by ray casting: a ray from an inner point crosses an odd number of edges. */
    boolean contains(Point point) {
        boolean isInside = false;
        Point a = corners.getLast();
        for (Point b : corners) {
            isInside ^= (a.y() > point.y()) != (b.y() > point.y())
                    && point.x() < a.x() + (point.y() - a.y()) / (b.y() - a.y()) * (b.x() - a.x());
            a = b;
        }
        return isInside;
    }
}

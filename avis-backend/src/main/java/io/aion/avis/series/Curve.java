package io.aion.avis.series;

import java.util.List;

/**
 * The history of one number. Times are milliseconds since the epoch.
 *
 * @param to the moment of the question
 * @param step the milliseconds that one point covers
 * @param points oldest first; a step without a value has none
 */
public record Curve(long from, long to, long step, List<Point> points) {

    /**
     * All values of one step.
     *
     * @param at when the step began
     * @param gap whether values are missing before this point, so that no line may lead to it
     */
    public record Point(long at, double min, double mean, double max, boolean gap) {}
}

package io.aion.replicator.trend;

import io.aion.replicator.trend.Trend.Point;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Aggregates the points of each time step, normally into one point with minimum, mean and maximum. A value that holds
 * counts in each step for the time that it lasts there. Other values count once for each reading. Times are in
 * milliseconds.
 */
final class Downsampler {

    /** The number of states in a row up to which a step keeps the exact time of each. */
    private static final int MAX_EXACT_STATES = 4;

    private final long step;
    private final boolean isHeld;
    private final List<Point> result = new ArrayList<>();

    private Downsampler(long step, boolean isHeld) {
        this.step = step;
        this.isHeld = isHeld;
    }

    /**
     * Returns the aggregated points, oldest first.
     *
     * @param isHeld whether the source sends only changes
     */
    static List<Point> downsample(List<Point> points, long step, boolean isHeld) {
        Downsampler downsampler = new Downsampler(step, isHeld);
        List<Point> pieces = points.stream().flatMap(downsampler::cutAtSteps).toList();
        List<List<Point>> groups = split(pieces, (a, b) -> a.at() / step != b.at() / step).stream()
                .flatMap(downsampler::splitAtFirstGap)
                .toList();
        for (int i = 0; i < groups.size(); i++) {
            List<Point> group = groups.get(i);
            Point last = group.getLast();
            // The last point before a break stays separate, because it shows where and with which value the line ends.
            boolean endsLine = i + 1 == groups.size()
                    || (last.holds(isHeld)
                            ? groups.get(i + 1).getFirst().gap()
                            : groups.get(i + 1).getFirst().at() / step > last.at() / step + 1);
            downsampler.addGroup(endsLine ? group.subList(0, group.size() - 1) : group);
            if (endsLine) {
                downsampler.add(last);
            }
        }
        return downsampler.result;
    }

    /** Cuts a value that holds into its parts in its own step, in the whole steps after that, and in its last step. */
    private Stream<Point> cutAtSteps(Point point) {
        long end = point.at() + point.duration();
        long secondStep = (point.at() / step + 1) * step;
        long lastStep = (end - 1) / step * step;
        if (!point.holds(isHeld) || end <= secondStep) {
            return Stream.of(point);
        }
        return Stream.of(
                        point.withDuration(secondStep - point.at()),
                        point.heldBetween(secondStep, lastStep),
                        point.heldBetween(lastStep, end))
                .filter(piece -> piece.duration() > 0);
    }

    /** Keeps the first gap between values that hold in its place. Any other gap moves to the start of its point. */
    private Stream<List<Point>> splitAtFirstGap(List<Point> group) {
        int gap = IntStream.range(1, group.size())
                .filter(i -> group.get(i).gap() && group.get(i).holds(isHeld))
                .findFirst()
                .orElse(0);
        return gap == 0 ? Stream.of(group) : Stream.of(group.subList(0, gap), group.subList(gap, group.size()));
    }

    private void addGroup(List<Point> group) {
        if (group.stream().mapToInt(Point::count).sum() <= 1) {
            group.forEach(this::add);
            return;
        }
        List<List<Point>> byState = split(group, (a, b) -> !Objects.equals(a.state(), b.state()));
        // A text in a numeric tag, such as "ERR", must not count in the mean of the numbers.
        var parts = byState.size() <= MAX_EXACT_STATES
                ? byState
                : group.stream()
                        .collect(Collectors.groupingBy(
                                point -> point.state() == null, LinkedHashMap::new, Collectors.toList()))
                        .values();
        parts.forEach(part -> add(merge(part)));
    }

    /** Adds a point, or extends the previous point if the new one only continues its value. */
    private void add(Point point) {
        Point previous = result.isEmpty() ? point : result.getLast();
        boolean isContinuation = point.count() == 0
                && point.duration() > 0
                && previous.at() + previous.duration() == point.at()
                && previous.min() == point.mean()
                && previous.max() == point.mean()
                && previous.states() == null
                && Objects.equals(previous.state(), point.state());
        result.add(isContinuation ? result.removeLast().withDuration(previous.duration() + point.duration()) : point);
    }

    private Point merge(List<Point> group) {
        Point first = group.getFirst();
        double min = group.stream().mapToDouble(Point::min).min().orElseThrow();
        double max = group.stream().mapToDouble(Point::max).max().orElseThrow();
        int count = group.stream().mapToInt(Point::count).sum();
        long duration = group.stream().mapToLong(Point::duration).sum();
        ToLongFunction<Point> weight = first.holds(isHeld) && duration > 0 ? Point::duration : Point::count;
        // Scaling by a power of two is exact, and keeps the sum of very large values from overflowing.
        double sum = group.stream()
                .mapToDouble(point -> point.mean() * (0x1p-64 * weight.applyAsLong(point)))
                .sum();
        double mean = min == max
                ? min
                : sum / (0x1p-64 * group.stream().mapToLong(weight).sum());
        Map<String, Long> states = new LinkedHashMap<>();
        for (Point point : group) {
            if (point.state() != null && (states.size() < Point.MAX_STATES || states.containsKey(point.state()))) {
                states.merge(point.state(), point.duration(), Long::sum);
            }
        }
        return new Point(
                first.at(),
                min,
                Math.clamp(mean, min, max),
                max,
                group.stream().anyMatch(Point::gap),
                count,
                first.state(),
                duration,
                states.size() > 1 ? states : null);
    }

    private static List<List<Point>> split(List<Point> points, BiPredicate<Point, Point> isBoundary) {
        List<List<Point>> parts = new ArrayList<>();
        for (int start = 0, end = 1; end <= points.size(); end++) {
            if (end == points.size() || isBoundary.test(points.get(end - 1), points.get(end))) {
                parts.add(points.subList(start, end));
                start = end;
            }
        }
        return parts;
    }
}

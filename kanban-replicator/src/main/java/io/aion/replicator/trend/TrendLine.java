package io.aion.replicator.trend;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the readings of a tag (a machine's measured field) into the points of a chart line. Times are in milliseconds.
 */
final class TrendLine {

    /** The shortest pause that counts as a gap. Shorter pauses are normal, because kanban may arrive in bursts. */
    private static final long MIN_GAP_MILLIS = 5_000;

    /**
     * One reading of a tag.
     *
     * @param at the time of the reading
     * @param value the number, or NaN if the tag had none
     * @param unchanged whether the reading omitted the tag, which confirms its last value
     * @param state the value of a text or boolean tag, if the request has a {@code step}
     */
    record Sample(
            long at,
            double value,
            boolean unchanged,
            @Nullable String state) {

        Trend.Point toPoint(long time, boolean gap) {
            return new Trend.Point(time, value, value, value, gap, 1, state);
        }
    }

    private TrendLine() {}

    /**
     * Converts samples to points. A reading without a number causes a gap in the line. A long pause between readings
     * also causes a gap. A pause is long if it exceeds {@code maxSilence}. If {@code maxSilence} is 0, the threshold is
     * three times the median pause. The threshold is at least {@link #MIN_GAP_MILLIS}.
     *
     * @param samples the readings, oldest first and all before {@code to}
     * @param maxSilence how long a source that sends only changes may be silent; 0 for other sources
     * @param isContinuation whether the line continues an earlier one, so that its first point may follow a gap
     */
    static List<Trend.Point> toPoints(
            List<Sample> samples, long from, long to, long maxSilence, boolean isContinuation) {
        long maxPause = Math.max(MIN_GAP_MILLIS, maxSilence > 0 ? maxSilence : 3 * medianPause(samples));
        List<Trend.Point> points = new ArrayList<>();
        Sample previous = new Sample(from, Double.NaN, false, null);
        // An extra sample without a value at the end of the range closes the line.
        for (Sample sample : Stream.concat(samples.stream(), Stream.of(new Sample(to, Double.NaN, false, null)))
                .toList()) {
            Sample current =
                    sample.unchanged() ? new Sample(sample.at(), previous.value(), false, previous.state()) : sample;
            boolean isConnected = Double.isFinite(previous.value()) && sample.at() - previous.at() <= maxPause;
            // A value from before the range still holds at its start.
            if (maxSilence > 0 && isConnected && previous.at() < from && sample.at() > from) {
                points.add(previous.toPoint(from, false));
            }
            if (sample.at() >= from && Double.isFinite(current.value())) {
                points.add(current.toPoint(sample.at(), !isConnected && (isContinuation || !points.isEmpty())));
            } else if (maxSilence > 0 && isConnected && sample.at() > from) {
                // Extend the held value to just before the gap or the end.
                points.add(previous.toPoint(sample.at() - 1, false));
            }
            previous = current;
        }
        return points;
    }

    /**
     * Aggregates the points of each time step, normally into one point with minimum, mean and maximum. A gap within a
     * step moves to the step's start.
     */
    static List<Trend.Point> downsample(List<Trend.Point> points, long step) {
        Map<Long, List<Trend.Point>> pointsByStep = points.stream()
                .collect(Collectors.groupingBy(point -> point.at() / step, TreeMap::new, Collectors.toList()));
        List<Trend.Point> result = new ArrayList<>();
        pointsByStep.forEach((stepIndex, group) -> {
            Trend.Point first = group.getFirst();
            Optional<Trend.Point> stateChange = group.stream()
                    .filter(point -> !Objects.equals(point.state(), first.state()))
                    .findFirst();
            if (stateChange.isPresent()) {
                // The state changes in this step. Keep that change and the extremes, so that they stay visible.
                Comparator<Trend.Point> byValue = Comparator.comparingDouble(Trend.Point::mean);
                var significantPoints = List.of(
                        first,
                        stateChange.get(),
                        Collections.min(group, byValue),
                        Collections.max(group, byValue),
                        group.getLast());
                group.stream().filter(significantPoints::contains).forEach(result::add);
            } else if (group.size() > 1 && !pointsByStep.containsKey(stepIndex + 1)) {
                // The next step has no points, so the last value stays valid there. Keep that value as a separate
                // point, because the mean would differ from it.
                result.addAll(List.of(merge(group.subList(0, group.size() - 1)), group.getLast()));
            } else {
                result.add(merge(group));
            }
        });
        return result;
    }

    private static Trend.Point merge(List<Trend.Point> group) {
        var values = group.stream().mapToDouble(Trend.Point::mean).summaryStatistics();
        boolean hasGap = group.stream().anyMatch(Trend.Point::gap);
        Trend.Point first = group.getFirst();
        // Clamp the mean, because the sum of very large values overflows.
        double mean = Math.clamp(values.getAverage(), values.getMin(), values.getMax());
        return new Trend.Point(first.at(), values.getMin(), mean, values.getMax(), hasGap, group.size(), first.state());
    }

    private static long medianPause(List<Sample> samples) {
        return IntStream.range(1, samples.size())
                .mapToLong(i -> samples.get(i).at() - samples.get(i - 1).at())
                .sorted()
                .skip(Math.max(0, samples.size() - 2) / 2)
                .findFirst()
                .orElse(0);
    }
}

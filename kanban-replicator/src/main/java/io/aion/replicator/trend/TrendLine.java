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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the readings of a tag (a machine's measured field) into the points of a chart line. Times are in milliseconds.
 */
final class TrendLine {

    /** The shortest pause that counts as a gap. Shorter pauses are normal, because kanban may arrive in bursts. */
    static final long MIN_GAP_MILLIS = 5_000;

    /**
     * One reading of a tag or, from a {@link TagSummary}, several consecutive ones.
     *
     * @param at the time of the first reading
     * @param value the mean, or NaN if the tag had no number
     * @param unchanged whether the readings omitted the tag, which confirms its last value
     * @param state the value of a text or boolean tag, if the request has a {@code step}
     * @param until the time of the last reading
     */
    record Sample(
            long at,
            double value,
            boolean unchanged,
            @Nullable String state,
            int count,
            long until,
            double min,
            double max) {

        static Sample of(long at, double value, boolean unchanged, @Nullable String state) {
            return new Sample(at, value, unchanged, state, 1, at, value, value);
        }

        /** Returns these readings with the value of another sample. */
        Sample withValueOf(Sample other) {
            return new Sample(at, other.value, false, other.state, count, until, other.value, other.value);
        }

        Trend.Point toPoint(boolean gap) {
            return new Trend.Point(at, min, value, max, gap, count, state);
        }

        /** Returns a point that holds this sample's value at a later time. */
        Trend.Point heldAt(long time) {
            return of(time, value, false, state).toPoint(false);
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
        Sample previous = Sample.of(from, Double.NaN, false, null);
        long previousEnd = Long.MIN_VALUE;
        // An extra sample without a value at the end of the range closes the line.
        for (Sample sample : Stream.concat(samples.stream(), Stream.of(Sample.of(to, Double.NaN, false, null)))
                .toList()) {
            Sample current = sample.unchanged() ? sample.withValueOf(previous) : sample;
            boolean isConnected = Double.isFinite(previous.value()) && sample.at() - previousEnd <= maxPause;
            // A value from before the range still holds at its start.
            if (maxSilence > 0 && isConnected && previous.at() < from && sample.at() > from) {
                points.add(previous.heldAt(from));
            }
            if (sample.at() >= from && Double.isFinite(current.value())) {
                points.add(current.toPoint(!isConnected && (isContinuation || !points.isEmpty())));
            } else if (maxSilence > 0 && isConnected && sample.at() > from) {
                // Extend the held value to just before the gap or the end.
                points.add(previous.heldAt(sample.at() - 1));
            }
            previous = current;
            // A late reading may lie within a merged sample.
            previousEnd = Math.max(previousEnd, sample.until());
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
                var significantPoints = List.of(
                        first,
                        stateChange.get(),
                        Collections.min(group, Comparator.comparingDouble(Trend.Point::min)),
                        Collections.max(group, Comparator.comparingDouble(Trend.Point::max)),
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
        double min = group.stream().mapToDouble(Trend.Point::min).min().orElseThrow();
        double max = group.stream().mapToDouble(Trend.Point::max).max().orElseThrow();
        int count = group.stream().mapToInt(Trend.Point::count).sum();
        double sum = group.stream()
                .mapToDouble(point -> point.mean() * point.count())
                .sum();
        boolean hasGap = group.stream().anyMatch(Trend.Point::gap);
        Trend.Point first = group.getFirst();
        // Clamp the mean, because the sum of very large values overflows.
        return new Trend.Point(first.at(), min, Math.clamp(sum / count, min, max), max, hasGap, count, first.state());
    }

    private static long medianPause(List<Sample> samples) {
        TreeMap<Long, Long> countByPause = new TreeMap<>();
        for (int i = 1; i < samples.size(); i++) {
            Sample sample = samples.get(i);
            countByPause.merge(sample.at() - samples.get(i - 1).until(), 1L, Long::sum);
            if (sample.count() > 1) {
                countByPause.merge(
                        (sample.until() - sample.at()) / (sample.count() - 1), sample.count() - 1L, Long::sum);
            }
        }
        long remaining =
                (countByPause.values().stream().mapToLong(Long::longValue).sum() - 1) / 2;
        for (var entry : countByPause.entrySet()) {
            remaining -= entry.getValue();
            if (remaining < 0) {
                return entry.getKey();
            }
        }
        return 0;
    }
}

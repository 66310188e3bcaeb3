package io.aion.replicator.trend;

import io.aion.rules.SourceOutage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns the readings of a tag (a machine's measured field) into the points of a chart line. Times are in milliseconds.
 */
final class TrendLine {

    /**
     * One reading of a tag or, from a {@link TagSummary}, several consecutive ones.
     *
     * @param at the time of the first reading
     * @param value the mean of the readings, or NaN if the tag had no number
     * @param unchanged whether the readings omitted the tag, which confirms its last value
     * @param state the value of a text or boolean tag, if the request has a {@code step}
     * @param until the time of the last reading
     * @param timeMean the mean if each reading, also the last, is weighted by the time until the next one
     */
    record Sample(
            long at,
            double value,
            boolean unchanged,
            @Nullable String state,
            int count,
            long until,
            double min,
            double max,
            double timeMean) {

        static Sample of(long at, double value, boolean unchanged, @Nullable String state) {
            return new Sample(at, value, unchanged, state, 1, at, value, value, value);
        }

        /** Returns these readings with the value of another sample. */
        Sample withValueOf(Sample other) {
            double held = other.value;
            return new Sample(at, held, false, other.state, count, until, held, held, held);
        }
    }

    private TrendLine() {}

    /**
     * Interrupts the samples at the start of each outage. A source that sends only changes may have nothing to send when
     * it returns, so its last value then continues. Any reading ends an outage too.
     *
     * @param samples the readings, oldest first
     * @param outages the entries before the query's end, oldest first
     */
    static List<Sample> withOutages(List<Sample> samples, List<SourceOutage> outages, TrendScan.TrendQuery query) {
        List<Sample> merged = new ArrayList<>();
        int next = 0;
        Sample lastValue = null;
        boolean isInterrupted = false;
        for (SourceOutage entry : outages) {
            for (; next < samples.size() && samples.get(next).at() <= entry.at(); next++) {
                merged.add(samples.get(next));
                lastValue = samples.get(next).unchanged() ? lastValue : samples.get(next);
                isInterrupted = false;
            }
            if (entry.isOpen() && !isInterrupted) {
                merged.add(Sample.of(entry.at(), Double.NaN, false, null));
            } else if (!entry.isOpen() && isInterrupted && lastValue != null && query.maxSilence() > 0) {
                merged.add(new Sample(entry.at(), 0, false, null, 0, entry.at(), 0, 0, 0).withValueOf(lastValue));
            }
            isInterrupted = entry.isOpen();
        }
        merged.addAll(samples.subList(next, samples.size()));
        return merged;
    }

    /**
     * Converts samples to points. A reading without a number causes a gap in the line, and so does a long pause. A
     * point lasts until the next reading, unless a long pause follows it.
     *
     * @param samples the readings, oldest first and all before the query's end
     * @param from the start of the line, which may be later than that of the query
     * @param isHeld whether the source sends only changes
     */
    static List<Trend.Point> toPoints(List<Sample> samples, long from, TrendScan.TrendQuery query, boolean isHeld) {
        boolean maySkipReadings = query.maxSilence() > 0;
        long[] maxPauses = Pauses.limitsAfter(samples, query.maxSilence());
        List<Trend.Point> points = new ArrayList<>();
        Sample current = Sample.of(from, Double.NaN, false, null);
        Sample end = Sample.of(query.to(), Double.NaN, false, null);
        long lastReadingAt = Long.MIN_VALUE;
        // A merged sample keeps the time of the late readings within it, because its mean covers that time.
        long countedUntil = Long.MIN_VALUE;
        boolean isConnected = false;
        for (int i = 0; i < samples.size(); i++) {
            current = samples.get(i).unchanged() ? samples.get(i).withValueOf(current) : samples.get(i);
            Sample next = i + 1 < samples.size() ? samples.get(i + 1) : end;
            // A late reading may lie within a merged sample.
            lastReadingAt = Math.max(lastReadingAt, current.until());
            // A page continues an earlier one, so its first point may follow a gap.
            boolean followsGap = !isConnected && (query.step() > 0 || !points.isEmpty());
            isConnected = Double.isFinite(current.value()) && next.at() - lastReadingAt <= maxPauses[i];
            long until = isConnected ? endOf(samples, i, query.to()) : current.at();
            Trend.Point point = new Trend.Point(
                    current.at(),
                    current.min(),
                    isHeld ? current.timeMean() : current.value(),
                    current.max(),
                    followsGap,
                    current.count(),
                    current.state(),
                    Math.max(0, until - Math.max(current.at(), countedUntil)),
                    null);
            countedUntil = Math.max(countedUntil, until);
            if (current.at() >= from && Double.isFinite(current.value())) {
                points.add(point);
            } else if (until > from && isConnected && (maySkipReadings || (point.holds(isHeld) && !query.exact()))) {
                points.add(point.heldBetween(from, until));
            }
            // Mark where a held value ends: just before a gap, or before the end of the range.
            boolean isLastValue = !next.unchanged() && !Double.isFinite(next.value());
            if (maySkipReadings && isLastValue && until - 1 > Math.max(from, current.at())) {
                points.add(point.heldBetween(until - 1, until - 1));
            }
        }
        return points;
    }

    /** Returns the time of the first reading after all those of a sample. */
    private static long endOf(List<Sample> samples, int index, long to) {
        int next = index + 1;
        while (next < samples.size()
                && samples.get(next).at() < samples.get(index).until()) {
            next++;
        }
        return next < samples.size() ? samples.get(next).at() : to;
    }
}

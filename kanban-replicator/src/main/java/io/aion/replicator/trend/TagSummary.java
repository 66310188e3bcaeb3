package io.aion.replicator.trend;

import io.aion.replicator.trend.TrendLine.Sample;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Condenses and encodes the samples of one tag. A <em>run</em> is a series of samples within one minute, without a
 * change of state or a possible gap. Its first and last samples are kept, and those between them become one sample
 * with their count, minimum and maximum, and their means by readings and by time. Only the trend knows which mean
 * applies. That is all that {@link TrendLine} needs for steps of whole minutes.
 */
final class TagSummary {

    static final long MINUTE_MILLIS = 60_000;

    /** A tag that needs more samples in a period, such as a serial number, gets no summary, which would save little. */
    private static final int MAX_SAMPLES = 360;

    private static final int UNCHANGED = 1;
    private static final int HAS_STATE = 2;
    private static final int MERGED = 4;

    // The times are encoded apart from the values. A machine's tags mostly have the same times, which compress well.
    private final ByteArrayOutputStream timeBytes = new ByteArrayOutputStream();
    private final ByteArrayOutputStream valueBytes = new ByteArrayOutputStream();
    private final DataOutputStream times = new DataOutputStream(timeBytes);
    private final DataOutputStream values = new DataOutputStream(valueBytes);
    private int writtenCount;
    private long writtenAt;

    /** The value of the latest sample, whose time is {@link #lastAt}. */
    private @Nullable Sample last;

    private long lastAt;

    // The samples between a run's first and last. They are plain fields, because a plant adds millions in a period.
    private long middleAt;
    private long middleUntil;
    private double mean;
    private double timeMean;
    private double min;
    private double max;

    private int runLength;
    private long minuteEnd;
    private long shortestPause;
    private long longestPause;
    private long newestAt = Long.MIN_VALUE;

    /** Adds the next sample in the order of the log, and returns the number of bytes by which the summary grew. */
    int add(Sample received) throws IOException {
        int sizeBefore = times.size() + values.size();
        Sample previous = last;
        Sample sample = received;
        long at = received.at();
        long pause = previous == null ? -1 : at - lastAt;
        // Resolve an unchanged sample only if its predecessor is certain. Otherwise the trend does so, after sorting.
        if (previous != null
                && sample.unchanged()
                && lastAt == newestAt
                && pause >= 0
                && pause <= Pauses.MIN_GAP_MILLIS) {
            sample = previous;
        }
        shortestPause = Math.min(shortestPause, pause);
        longestPause = Math.max(longestPause, pause);
        // After a backlog, a run must not reach across the live readings that were logged before it.
        boolean endsBacklog = lastAt < newestAt && at >= newestAt;
        if (previous == null || at >= minuteEnd || endsBacklog || !continuesRun(previous, sample)) {
            endRun();
            write(Sample.of(at, sample.value(), sample.unchanged(), sample.state()));
            minuteEnd = (at / MINUTE_MILLIS + 1) * MINUTE_MILLIS;
        } else if (runLength > 1) {
            addToMiddle(previous.value(), runLength - 1, at);
        }
        runLength++;
        last = sample;
        lastAt = at;
        newestAt = Math.max(newestAt, at);
        return times.size() + values.size() - sizeBefore;
    }

    private void addToMiddle(double value, int count, long nextAt) {
        if (count == 1) {
            middleAt = lastAt;
            mean = value;
            timeMean = value;
            min = value;
            max = value;
        } else if (value != min || value != max) {
            // Divide first, because the difference of very large values overflows.
            mean += value / count - mean / count;
            double share = (double) (nextAt - lastAt) / Math.max(1, nextAt - middleAt);
            timeMean += value * share - timeMean * share;
            min = Math.min(min, value);
            max = Math.max(max, value);
        }
        middleUntil = lastAt;
    }

    private boolean continuesRun(Sample previous, Sample sample) {
        // Long pauses in one run must be equal, so that either all or none of them are gaps.
        return shortestPause >= 0
                && (longestPause <= Pauses.MIN_GAP_MILLIS || longestPause <= Pauses.MAX_RATIO * shortestPause)
                && previous.unchanged() == sample.unchanged()
                && Double.isFinite(previous.value()) == Double.isFinite(sample.value())
                && Objects.equals(previous.state(), sample.state());
    }

    private void endRun() throws IOException {
        if (last != null && runLength > 2) {
            write(new Sample(
                    middleAt, mean, last.unchanged(), last.state(), runLength - 2, middleUntil, min, max, timeMean));
        }
        if (last != null && runLength > 1) {
            write(Sample.of(lastAt, last.value(), last.unchanged(), last.state()));
        }
        runLength = 0;
        shortestPause = Long.MAX_VALUE;
        longestPause = 0;
    }

    private void write(Sample sample) throws IOException {
        if (++writtenCount > MAX_SAMPLES) {
            return;
        }
        times.writeByte((sample.unchanged() ? UNCHANGED : 0)
                | (sample.state() != null ? HAS_STATE : 0)
                | (sample.count() > 1 ? MERGED : 0));
        times.writeLong(sample.at() - writtenAt);
        writtenAt = sample.at();
        values.writeDouble(sample.value());
        if (sample.state() != null) {
            values.writeUTF(sample.state());
        }
        if (sample.count() > 1) {
            times.writeInt(sample.count());
            times.writeInt((int) (sample.until() - sample.at()));
            values.writeDouble(sample.min());
            values.writeDouble(sample.max());
            values.writeDouble(sample.timeMean());
        }
    }

    /** Leaves the tag without a summary. */
    void abandon() {
        writtenCount = MAX_SAMPLES + 1;
    }

    /** Completes the summary, and writes it with its lengths. */
    void finish(DataOutputStream out) throws IOException {
        endRun();
        boolean isUsable = writtenCount <= MAX_SAMPLES;
        out.writeInt(isUsable ? times.size() : -1);
        out.writeInt(isUsable ? values.size() : -1);
        if (isUsable) {
            timeBytes.writeTo(out);
            valueBytes.writeTo(out);
        }
    }

    /** Skips the output of {@link #finish}. */
    static void skip(DataInputStream in) throws IOException {
        in.skipNBytes(Math.max(0, in.readInt() + in.readInt()));
    }

    /** Reads the output of {@link #finish}. Returns null if the tag has no summary. */
    static @Nullable List<Sample> read(DataInputStream in) throws IOException {
        int timesLength = in.readInt();
        int valuesLength = in.readInt();
        if (timesLength < 0) {
            return null;
        }
        var times = new DataInputStream(new ByteArrayInputStream(in.readNBytes(timesLength)));
        var values = new DataInputStream(new ByteArrayInputStream(in.readNBytes(valuesLength)));
        List<Sample> samples = new ArrayList<>();
        for (long at = 0; times.available() > 0; ) {
            int flags = times.readByte();
            at += times.readLong();
            double value = values.readDouble();
            String state = (flags & HAS_STATE) != 0 ? values.readUTF() : null;
            boolean isUnchanged = (flags & UNCHANGED) != 0;
            samples.add(
                    (flags & MERGED) == 0
                            ? Sample.of(at, value, isUnchanged, state)
                            : new Sample(
                                    at,
                                    value,
                                    isUnchanged,
                                    state,
                                    times.readInt(),
                                    at + times.readInt(),
                                    values.readDouble(),
                                    values.readDouble(),
                                    values.readDouble()));
        }
        return samples;
    }
}

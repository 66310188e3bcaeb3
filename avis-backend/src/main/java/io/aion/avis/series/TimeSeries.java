package io.aion.avis.series;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * A fixed-size time series of the last 7 days, with finer resolutions for the last day and hour. Each resolution
 * divides time into equal steps, and keeps the minimum, mean and maximum of each. Not thread-safe.
 */
public final class TimeSeries {

    /** The retention period. */
    public static final Duration RETENTION = Duration.ofDays(7);

    /**
     * The resolutions, from finest to coarsest, which is also their order in a file. Each has about as many steps as a
     * screen has pixels across.
     */
    private final List<StepRing> resolutions = List.of(
            newResolution(Duration.ofSeconds(5), Duration.ofHours(1)),
            newResolution(Duration.ofMinutes(1), Duration.ofDays(1)),
            newResolution(Duration.ofMinutes(10), RETENTION));

    /**
     * Parses a line from {@link #encodeAll}, followed by any lines from {@link #encodeChanges}.
     *
     * @throws RuntimeException if the first line is damaged
     */
    static TimeSeries parse(String text) {
        TimeSeries series = new TimeSeries();
        List<String> lines = text.lines().toList();
        series.read(lines.getFirst());
        for (String line : lines.subList(1, lines.size())) {
            try {
                series.read(line);
            } catch (IllegalArgumentException | BufferUnderflowException e) {
                // A power cut truncated this line. Its values are not lost, because AION reads them again from the
                // kanban log.
            }
        }
        return series;
    }

    private void read(String line) {
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(line));
        resolutions.forEach(resolution -> resolution.read(bytes));
    }

    /**
     * Adds a value. Values may arrive in any order. Times are in epoch milliseconds, and {@code timestamp} must not be after
     * {@code now}.
     */
    void add(long timestamp, double value, long now) {
        resolutions.forEach(resolution -> resolution.add(timestamp, value, now));
    }

    /** Returns the curve for the last {@code span}, which must not exceed {@link #RETENTION}. */
    Curve curve(Duration span, long now) {
        return resolutions.stream()
                .filter(resolution -> resolution.spanMillis() >= span.toMillis())
                .findFirst()
                .orElseThrow()
                .curve(span.toMillis(), now);
    }

    /** Encodes all steps as one line. */
    String encodeAll() {
        return encode(true);
    }

    /** Encodes, as one line, the steps that have changed since the series was last encoded. */
    String encodeChanges() {
        return encode(false);
    }

    private String encode(boolean includeUnchanged) {
        ByteBuffer bytes = ByteBuffer.allocate(resolutions.stream()
                .mapToInt(resolution -> Integer.BYTES + resolution.size() * StepRing.BYTES_PER_STEP)
                .sum());
        resolutions.forEach(resolution -> resolution.write(bytes, includeUnchanged));
        return Base64.getEncoder().encodeToString(Arrays.copyOf(bytes.array(), bytes.position()));
    }

    private static StepRing newResolution(Duration step, Duration span) {
        return new StepRing(step.toMillis(), span.toMillis());
    }
}

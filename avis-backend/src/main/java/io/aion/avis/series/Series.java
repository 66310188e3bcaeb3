package io.aion.avis.series;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** The last 7 days of one number, in finer steps for the last day and hour. Its size is fixed. Not thread-safe. */
public final class Series {

    /** How far back it reaches. */
    public static final Duration LONGEST = Duration.ofDays(7);

    /** Each has about as many steps as a screen has pixels. The file has them in this order. */
    private final List<Steps> levels = List.of(
            steps(Duration.ofSeconds(5), Duration.ofHours(1)),
            steps(Duration.ofMinutes(1), Duration.ofDays(1)),
            steps(Duration.ofMinutes(10), LONGEST));

    /**
     * Reads a line from {@link #text}, and any further ones from {@link #changes}.
     *
     * @throws RuntimeException if the first line is damaged
     */
    static Series of(String text) {
        Series series = new Series();
        List<String> lines = text.lines().toList();
        series.read(lines.getFirst());
        for (String line : lines.subList(1, lines.size())) {
            try {
                series.read(line);
            } catch (IllegalArgumentException | BufferUnderflowException e) {
                // A power cut has torn it. The log has supplied its values again.
            }
        }
        return series;
    }

    private void read(String line) {
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(line));
        levels.forEach(level -> level.read(bytes));
    }

    /** Values may come in any order. Times are milliseconds since the epoch, and {@code at} is not after {@code now}. */
    void add(long at, double value, long now) {
        levels.forEach(level -> level.add(at, value, now));
    }

    /** @param span at most {@link #LONGEST} */
    Curve curve(Duration span, long now) {
        return levels.stream()
                .filter(level -> level.span() >= span.toMillis())
                .findFirst()
                .orElseThrow()
                .curve(span.toMillis(), now);
    }

    /** All steps, in one line. */
    String text() {
        return line(true);
    }

    /** The steps that have changed since the last line was made. */
    String changes() {
        return line(false);
    }

    private String line(boolean all) {
        ByteBuffer bytes = ByteBuffer.allocate(levels.stream()
                .mapToInt(level -> Integer.BYTES + level.size() * Steps.BYTES)
                .sum());
        levels.forEach(level -> level.write(bytes, all));
        return Base64.getEncoder().encodeToString(Arrays.copyOf(bytes.array(), bytes.position()));
    }

    private static Steps steps(Duration step, Duration span) {
        return new Steps(step.toMillis(), span.toMillis());
    }
}

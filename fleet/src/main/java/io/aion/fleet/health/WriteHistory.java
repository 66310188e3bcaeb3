package io.aion.fleet.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A day of readings of a disk's counter, about a minute apart. Times are milliseconds of a steady clock. */
final class WriteHistory {

    /** Bytes a day. At this rate, a card that is good for 30 TB lasts 8 years. */
    static final long LIMIT = 10_000_000_000L;

    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final int READINGS_AN_HOUR = 60;

    /** An update of the system writes much too, but not for so many minutes in a row. */
    private static final int STEADY = 10;

    private record Reading(long at, long bytes) {}

    private final List<Reading> readings = new ArrayList<>();

    void add(long now, long bytes) {
        // The counter of a 32-bit kernel wraps.
        readings.removeIf(old -> now - old.at() > DAY_MS || old.bytes() > bytes);
        readings.add(new Reading(now, bytes));
    }

    /** At the rate of the last hour; null before the second reading. */
    @Nullable
    Long bytesPerDay() {
        int last = readings.size() - 1;
        return last < 1 ? null : rate(Math.max(0, last - READINGS_AN_HOUR), last);
    }

    /** Whether the rate is above the limit, and not because of one short burst. */
    boolean isTooMuch() {
        int last = readings.size() - 1;
        boolean steady = last >= STEADY && IntStream.range(last - STEADY, last).allMatch(i -> rate(i, i + 1) > LIMIT);
        return bytesPerDay() instanceof Long rate
                && rate > LIMIT
                && (steady || readings.getLast().bytes() - readings.getFirst().bytes() > LIMIT);
    }

    private long rate(int from, int to) {
        Reading first = readings.get(from);
        Reading second = readings.get(to);
        return Math.round((double) (second.bytes() - first.bytes()) * DAY_MS / (second.at() - first.at()));
    }
}

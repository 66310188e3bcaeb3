package io.aion.fleet.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Keeps a day of samples of a disk's write counter, about a minute apart. Times are monotonic milliseconds. */
final class WriteHistory {

    /** At this rate, a card rated for 30 TB lasts 8 years. */
    static final long LIMIT = 10_000_000_000L;

    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final int READINGS_PER_HOUR = 60;

    /**
     * The number of consecutive minutes that make a load sustained. A system update writes heavily, but not for this
     * long.
     */
    private static final int SUSTAINED_MINUTES = 10;

    private record Reading(long at, long bytes) {}

    private final List<Reading> readings = new ArrayList<>();

    void add(long now, long bytes) {
        // Drop the samples that are older than a day. Also drop those with a higher count: the counter of a 32-bit
        // kernel wraps.
        readings.removeIf(old -> now - old.at() > DAY_MS || old.bytes() > bytes);
        readings.add(new Reading(now, bytes));
    }

    /** Returns the daily volume at the rate of the last hour, or null before the second sample. */
    @Nullable
    Long bytesPerDay() {
        int last = readings.size() - 1;
        return last < 1 ? null : rate(Math.max(0, last - READINGS_PER_HOUR), last);
    }

    /**
     * Returns whether the last hour's rate exceeds the limit for more than a short burst. Either each of the last ten
     * minutes must exceed the limit, or the retained samples must add up to more than a day's limit.
     */
    boolean exceedsLimit() {
        int last = readings.size() - 1;
        boolean sustained = last >= SUSTAINED_MINUTES
                && IntStream.range(last - SUSTAINED_MINUTES, last).allMatch(i -> rate(i, i + 1) > LIMIT);
        return bytesPerDay() instanceof Long rate
                && rate > LIMIT
                && (sustained
                        || readings.getLast().bytes() - readings.getFirst().bytes() > LIMIT);
    }

    private long rate(int from, int to) {
        Reading first = readings.get(from);
        Reading second = readings.get(to);
        return Math.round((double) (second.bytes() - first.bytes()) * DAY_MS / (second.at() - first.at()));
    }
}

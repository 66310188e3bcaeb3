package io.aion.fleet.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Keeps a day of samples of a disk's write counter, about a minute apart. Times are monotonic milliseconds. */
final class WriteHistory {

    /** The daily limit: 10 GB. At this rate, a flash card rated for 30 TB lasts 8 years. */
    static final long MAX_BYTES_PER_DAY = 10_000_000_000L;

    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final int SAMPLES_PER_HOUR = 60;

    /**
     * The number of consecutive minutes that make a load sustained. A system update writes heavily, but not for this
     * long.
     */
    private static final int SUSTAINED_MINUTES = 10;

    private record WriteSample(long timeMs, long bytes) {}

    private final List<WriteSample> samples = new ArrayList<>();

    void add(long now, long bytes) {
        // Drop the samples that are older than a day. Also drop those with a higher count: the counter of a 32-bit
        // kernel wraps.
        samples.removeIf(old -> now - old.timeMs() > DAY_MS || old.bytes() > bytes);
        samples.add(new WriteSample(now, bytes));
    }

    /** Returns the daily volume at the rate of the last hour, or null before the second sample. */
    @Nullable
    Long bytesPerDay() {
        int lastIndex = samples.size() - 1;
        return lastIndex < 1 ? null : bytesPerDayBetween(Math.max(0, lastIndex - SAMPLES_PER_HOUR), lastIndex);
    }

    /**
     * Returns whether the last hour's rate exceeds the limit for more than a short burst. Either each of the last ten
     * minutes must exceed the limit, or the retained samples must add up to more than a day's limit.
     */
    boolean exceedsLimit() {
        int lastIndex = samples.size() - 1;
        boolean isSustained = lastIndex >= SUSTAINED_MINUTES
                && IntStream.range(lastIndex - SUSTAINED_MINUTES, lastIndex)
                        .allMatch(i -> bytesPerDayBetween(i, i + 1) > MAX_BYTES_PER_DAY);
        return bytesPerDay() instanceof Long rate
                && rate > MAX_BYTES_PER_DAY
                && (isSustained
                        || samples.getLast().bytes() - samples.getFirst().bytes() > MAX_BYTES_PER_DAY);
    }

    private long bytesPerDayBetween(int fromIndex, int toIndex) {
        WriteSample first = samples.get(fromIndex);
        WriteSample second = samples.get(toIndex);
        return Math.round((double) (second.bytes() - first.bytes()) * DAY_MS / (second.timeMs() - first.timeMs()));
    }
}

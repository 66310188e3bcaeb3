package io.aion.rules;

import java.time.Instant;
import java.time.ZoneId;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;

/** Defines the boundaries of windows, in epoch milliseconds. */
sealed interface WindowBoundaries {

    /** Returns the start of the window that contains the time. */
    long start(long time);

    /** Returns the exclusive end of the window that contains the time. */
    long end(long time);

    /** Returns statistics on the window lengths. For a cron expression, they are sampled over a few days. */
    LongSummaryStatistics lengthStatistics();

    /** Windows of a fixed length, aligned to the epoch in UTC. */
    record FixedLength(long lengthMillis) implements WindowBoundaries {
        @Override
        public long start(long time) {
            return Math.floorDiv(time, lengthMillis) * lengthMillis;
        }

        @Override
        public long end(long time) {
            return start(time) + lengthMillis;
        }

        @Override
        public LongSummaryStatistics lengthStatistics() {
            return LongStream.of(lengthMillis).summaryStatistics();
        }
    }

    /** Windows between consecutive times of a cron expression. */
    record CronBased(Cron cron, ZoneId zone) implements WindowBoundaries {
        private static final long HOUR_MILLIS = 3_600_000;
        /**
         * The start of the nine days over which window lengths are sampled. In these days, daylight saving time ends in
         * Europe and North America, which produces the longest windows.
         */
        private static final long SAMPLE_START =
                Instant.parse("2026-10-24T00:00:00Z").toEpochMilli();

        @Override
        public long start(long time) {
            return cron.latest(time, zone);
        }

        @Override
        public long end(long time) {
            return cron.next(time, zone);
        }

        @Override
        public LongSummaryStatistics lengthStatistics() {
            // Advance by at least an hour, so that short windows do not cause thousands of samples.
            return LongStream.iterate(
                            SAMPLE_START,
                            time -> time < SAMPLE_START + 9 * 24 * HOUR_MILLIS,
                            time -> Math.max(end(time), time + HOUR_MILLIS))
                    .map(time -> end(time) - start(time))
                    .summaryStatistics();
        }
    }
}

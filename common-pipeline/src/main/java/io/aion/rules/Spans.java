package io.aion.rules;

import java.time.Instant;
import java.time.ZoneId;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;

/** Where windows begin and end. Times are milliseconds since the epoch. */
sealed interface Spans {

    /** The start of the window that has this time. */
    long start(long time);

    /** The end of that window. */
    long end(long time);

    /** The lengths of its windows; for a cron line, of those in some sample days. */
    LongSummaryStatistics lengths();

    /** Windows of one length, aligned to UTC. */
    record Every(long length) implements Spans {
        @Override
        public long start(long time) {
            return Math.floorDiv(time, length) * length;
        }

        @Override
        public long end(long time) {
            return start(time) + length;
        }

        @Override
        public LongSummaryStatistics lengths() {
            return LongStream.of(length).summaryStatistics();
        }
    }

    /** From each time of a cron line to the next. */
    record ByCron(Cron cron, ZoneId zone) implements Spans {
        private static final long HOUR = 3_600_000;
        /** Summer time ends in these nine days in Europe and in North America, so they have the longest windows. */
        private static final long SAMPLE = Instant.parse("2026-10-24T00:00:00Z").toEpochMilli();

        @Override
        public long start(long time) {
            return cron.latest(time, zone);
        }

        @Override
        public long end(long time) {
            return cron.next(time, zone);
        }

        @Override
        public LongSummaryStatistics lengths() {
            return LongStream.iterate(
                            SAMPLE, time -> time < SAMPLE + 9 * 24 * HOUR, time -> Math.max(end(time), time + HOUR))
                    .map(time -> end(time) - start(time))
                    .summaryStatistics();
        }
    }
}

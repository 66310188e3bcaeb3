package io.aion.sweeper.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

/** Tests the forecast of when a disk will be full. The disk has 100 GB and a million inodes. */
class DiskTrendTest {

    private static final long GB = 1_000_000_000;

    /** Returns the trend after one sample per minute. The functions give the free bytes and inodes at each minute. */
    private static DiskTrend trendAfter(int minutes, IntToLongFunction free, IntToLongFunction freeInodes) {
        DiskTrend trend = new DiskTrend();
        for (int minute = 0; minute <= minutes; minute++) {
            trend.add(
                    Instant.EPOCH.plus(DiskTrend.SAMPLE_INTERVAL.multipliedBy(minute)),
                    new DiskUsage(100 * GB, free.applyAsLong(minute), 1_000_000, freeInodes.applyAsLong(minute)));
        }
        return trend;
    }

    private static DiskTrend trendAfter(int minutes, IntToLongFunction free) {
        return trendAfter(minutes, free, minute -> 900_000);
    }

    @Test
    void trendPredictsWhenTheDiskWillBeFull() {
        // The disk fills by 1 GB every ten minutes, which is 6 GB per hour.
        assertThat(trendAfter(60, minute -> 36 * GB - minute * GB / 10).hoursUntilFull())
                .hasValue(5);
        assertThat(trendAfter(300, minute -> 36 * GB - minute * GB / 10).hoursUntilFull())
                .hasValue(1);
        assertThat(trendAfter(60, minute -> 50 * GB, minute -> 60_000 - minute * 500L)
                        .hoursUntilFull())
                .as("inodes")
                .hasValue(1);
    }

    @Test
    void trendPredictsNothingWithoutSteadyGrowth() {
        assertThat(trendAfter(60, minute -> 50 * GB).hoursUntilFull()).isEmpty();
        assertThat(trendAfter(5, minute -> 50 * GB - minute * GB).hoursUntilFull())
                .as("too few looks")
                .isEmpty();
        assertThat(trendAfter(60, minute -> minute < 30 ? 50 * GB : 30 * GB).hoursUntilFull())
                .as("one large copy")
                .isEmpty();
        assertThat(trendAfter(60, minute -> 50 * GB - minute * 10L).hoursUntilFull())
                .as("in thousands of years")
                .isEmpty();
    }

    @Test
    void trendDetectsADiskThatStaysFull() {
        // With 15 GB free, the disk is 85 % full, which is above the threshold of 80 %.
        assertThat(trendAfter(20, minute -> 15 * GB).staysAbove(80)).isTrue();
        assertThat(trendAfter(20, minute -> minute == 18 ? 30 * GB : 15 * GB).staysAbove(80))
                .as("a sweep has made room")
                .isFalse();
        assertThat(trendAfter(2, minute -> 15 * GB).staysAbove(80))
                .as("it may still be swept")
                .isFalse();
    }
}

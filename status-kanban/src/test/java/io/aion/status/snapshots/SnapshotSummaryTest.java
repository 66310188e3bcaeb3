package io.aion.status.snapshots;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests which hourly snapshots of the rules' state are kept: the 48 newest and the first of 32 earlier days, within
 * 8 MiB, of which the hourly ones may use half. {@code TrialStateTest} in system-tests starts a dry run and a replay
 * from a real snapshot.
 */
class SnapshotSummaryTest {

    private static final long HOUR = 3_600_000;

    @Test
    void hourlySnapshotsOfRecentHoursAndDailyOnesOfEarlierDaysAreKept() {
        // The hourly snapshots cover the days 98 and 99, and the daily ones the days 66 to 97.
        assertThat(hoursKeptOf100Days(1_000))
                .hasSize(80)
                .startsWith(66 * 24L, 67 * 24L)
                .endsWith(2_398L, 2_399L);
    }

    @Test
    void largeSnapshotsLeaveSpaceForEarlierDays() {
        assertThat(hoursKeptOf100Days(1 << 20))
                .containsExactly(96 * 24L, 97 * 24L, 98 * 24L, 99 * 24L, 2_396L, 2_397L, 2_398L, 2_399L);
    }

    /**
     * Takes a snapshot of this size every hour for 100 days, and returns the hours (0 to 2,399) of those that remain.
     */
    private static List<Long> hoursKeptOf100Days(long bytes) {
        List<SnapshotSummary> kept = new ArrayList<>();
        for (int hour = 0; hour < 2_400; hour++) {
            kept.add(new SnapshotSummary(hour * HOUR, false, false));
            kept.removeAll(SnapshotSummary.selectForDeletion(kept, _ -> bytes));
        }
        return kept.stream().map(one -> one.at() / HOUR).toList();
    }
}

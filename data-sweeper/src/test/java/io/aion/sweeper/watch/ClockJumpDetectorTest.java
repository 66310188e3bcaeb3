package io.aion.sweeper.watch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests the detection of changes to the wall clock, by comparing it with the monotonic clock, which stops during a
 * suspend, and the uptime, which does not. Times are in milliseconds.
 */
class ClockJumpDetectorTest {

    private static final long HOUR = 3_600_000;

    private long wall = 500 * HOUR;
    private long monotonic = HOUR;
    private long uptime = 3 * HOUR;
    private final ClockJumpDetector clock = new ClockJumpDetector(() -> wall, () -> monotonic, () -> uptime);

    private void pass(long millis) {
        wall += millis;
        monotonic += millis;
        uptime += millis;
    }

    @Test
    void settingTheClockIsAJumpButSuspendingIsNot() {
        pass(HOUR);
        assertThat(clock.pollJump()).isZero();
        wall += 5 * HOUR;
        assertThat(clock.pollJump()).isEqualTo(5 * HOUR);
        assertThat(clock.pollJump()).isZero();
        wall -= 2 * HOUR;
        assertThat(clock.pollJump()).isEqualTo(-2 * HOUR);
        wall += 8 * HOUR;
        uptime += 8 * HOUR;
        assertThat(clock.pollJump()).as("the machine has slept").isZero();
        assertThat(clock.uptimeMillis()).isEqualTo(uptime);
        wall += 9 * HOUR;
        uptime += 8 * HOUR;
        assertThat(clock.pollJump()).as("it has slept, and the clock was set").isEqualTo(HOUR);
    }

    @Test
    void smallNightlyCorrectionIsNotAJump() {
        for (int night = 0; night < 100; night++) {
            pass(24 * HOUR);
            wall += 2_000;
            assertThat(clock.pollJump()).isZero();
        }
    }

    @Test
    void manySmallStepsAreNoticedTogether() {
        long reportedTotal = 0;
        for (int i = 0; i < 100; i++) {
            pass(1_000);
            wall += 10_000;
            reportedTotal += clock.pollJump();
        }
        // The steps add up to 1,000 s. A rest of less than a minute may still be unreported.
        assertThat(reportedTotal).isGreaterThan(900_000);
    }
}

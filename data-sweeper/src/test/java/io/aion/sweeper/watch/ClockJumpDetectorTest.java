package io.aion.sweeper.watch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClockJumpDetectorTest {

    private static final long HOUR = 3_600_000;

    private long wall = 500 * HOUR;
    private long awake = HOUR;
    private long up = 3 * HOUR;
    private final ClockJumpDetector clock = new ClockJumpDetector(() -> wall, () -> awake, () -> up);

    private void pass(long millis) {
        wall += millis;
        awake += millis;
        up += millis;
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
        up += 8 * HOUR;
        assertThat(clock.pollJump()).as("the machine has slept").isZero();
        assertThat(clock.uptimeMillis()).isEqualTo(up);
        wall += 9 * HOUR;
        up += 8 * HOUR;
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
        long all = 0;
        for (int i = 0; i < 100; i++) {
            pass(1_000);
            wall += 10_000;
            all += clock.pollJump();
        }
        assertThat(all).isGreaterThan(900_000);
    }
}

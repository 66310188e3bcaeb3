package io.aion.sweeper.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

/**
 * Tests the pause between two cleanups of a full disk. It ends at its deadline, or as soon as the disk usage has risen
 * by more than one percentage point. The first argument of each call is the usage in percent.
 */
class FullDiskPauseTest {

    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

    @Test
    void endsAtItsDeadlineOrWhenTheDiskFillsFurther() {
        FullDiskPause pause = new FullDiskPause();
        assertThat(pause.isOver(81, NOW)).isTrue();
        pause.start(81, NOW.plusSeconds(30));
        assertThat(pause.isOver(81.5, NOW.plusSeconds(29))).isFalse();
        assertThat(pause.isOver(82.5, NOW.plusSeconds(1))).isTrue();
        assertThat(pause.isOver(81, NOW.plusSeconds(30))).isTrue();
    }
}

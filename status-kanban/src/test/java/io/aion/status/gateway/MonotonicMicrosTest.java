package io.aion.status.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.aion.kanban.Trail;
import io.aion.messaging.message.Micros;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the gateway's monotonic microsecond clock, and its conversion of a {@code Trail} (a message's IDs and
 * timestamps) to wall-clock time. {@code entered} and {@code left} are the start and end of a handler.
 */
class MonotonicMicrosTest {

    @Test
    void settingTheClockChangesWallTimesButNotMonotonicTimes() {
        WallClock clock = new WallClock();
        MonotonicMicros monotonic = new MonotonicMicros(clock);
        long entered = monotonic.now();
        // Shifts the wall clock a year ahead.
        clock.set(Duration.ofDays(365));
        long left = monotonic.now();
        assertThat(left - entered).isBetween(0L, Duration.ofHours(1).toNanos() / 1_000);

        // Arguments: ID, flow, parents, service, instance, sent, entered, left, trace context.
        Trail trail = monotonic.withWallTimes(new Trail("id", "flow", List.of("parent"), "b", 1, 0, entered, left, ""));
        assertThat(trail.left() - trail.entered()).isEqualTo(left - entered);
        assertThat(Micros.toInstant(trail.entered())).isCloseTo(clock.instant(), within(1, ChronoUnit.HOURS));
        // The first message of a flow has no handler times to convert.
        Trail first = Trail.first("id", "b", 1, 0);
        assertThat(monotonic.withWallTimes(first)).isEqualTo(first);
    }
}

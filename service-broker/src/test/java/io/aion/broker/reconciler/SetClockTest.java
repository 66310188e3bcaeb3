package io.aion.broker.reconciler;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.SetClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the instance reconciler's timers survive a jump of the wall clock, as on a device without a battery-backed
 * clock. It uses real processes and a first backoff of 500 ms. {@code clock.set} moves the clock by a duration, and
 * {@code fixture.only} returns the status of a microservice's only instance.
 */
class SetClockTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final SetClock clock = new SetClock();

    @TempDir
    Path home;

    @Test
    void settingTheClockBackDoesNotExtendABackoff() throws Exception {
        try (Fixture fixture = new Fixture(home, new NoQueues(), Fixture.NEVER, Duration.ofMillis(500), clock)) {
            fixture.apply("""
                microservices:
                  broken: {command: [sh, -c, 'exit 3'], withoutKanban: yes, always: yes}
                """);
            await().until(() -> fixture.only("broken").state().equals("backing-off"));
            clock.set(HOUR.negated());
            int restarts = fixture.only("broken").restarts();
            await().until(() -> fixture.only("broken").restarts() > restarts + 1);
            InstanceView seen = await().until(() -> fixture.only("broken"), SetClockTest::backsOff);
            assertThat(seen.reason()).matches("exited 3.* next try in [0-9]+ (m?s);.*");
            assertThat(Duration.between(clock.instant(), Objects.requireNonNull(seen.nextTry())))
                    .as("the date of the next try")
                    .isBetween(Duration.ofSeconds(-5), Duration.ofSeconds(5));
        }
    }

    @Test
    void settingTheClockDoesNotMoveTheNextScheduledStart() throws Exception {
        try (Fixture fixture = new Fixture(home, new NoQueues(), Fixture.NEVER, Duration.ofMillis(500), clock)) {
            fixture.apply("""
                microservices:
                  report: {command: ['true'], withoutKanban: yes, interval: 600000}
                """);
            await().until(() -> fixture.only("report").nextTry() != null);
            for (Duration jump : new Duration[] {HOUR, HOUR.multipliedBy(-3)}) {
                clock.set(jump);
                fixture.reconciler.wake();
                Instant next = Objects.requireNonNull(fixture.only("report").nextTry());
                assertThat(Duration.between(clock.instant(), next))
                        .isBetween(Duration.ofMinutes(8), Duration.ofMinutes(10));
                assertThat(fixture.only("report").lastExit()).isNull();
            }
        }
    }

    private static boolean backsOff(InstanceView view) {
        return view.state().equals("backing-off");
    }
}

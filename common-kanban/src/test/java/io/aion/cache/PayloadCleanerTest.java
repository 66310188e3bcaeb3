package io.aion.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Tests the background thread that deletes payloads (binary attachments of messages). It queues at most 1,000 tasks,
 * and {@code close} waits at most 2 s for them. "a_1" is the name of the owning instance.
 */
class PayloadCleanerTest {

    private final MovingClock clock = new MovingClock();

    @Test
    void cleanerSurvivesAFailedTaskAndDropsTasksBeyondItsCapacity() throws Exception {
        AtomicInteger done = new AtomicInteger();
        CountDownLatch release = new CountDownLatch(1);
        CountDownLatch started = new CountDownLatch(1);
        try (PayloadCleaner cleaner = new PayloadCleaner("a_1", clock)) {
            cleaner.submit("hold", () -> {
                started.countDown();
                release.await();
                throw new IOException("not today");
            });
            started.await();
            for (int i = 0; i < 1_100; i++) {
                cleaner.submit("count", done::incrementAndGet);
            }
            release.countDown();
        }
        assertThat(done).hasValue(1_000);
    }

    @Test
    void closeWaitsALimitedTimeForPendingTasks() throws Exception {
        AtomicInteger done = new AtomicInteger();
        CountDownLatch never = new CountDownLatch(1);
        CountDownLatch started = new CountDownLatch(1);
        PayloadCleaner cleaner = new PayloadCleaner("a_1", clock);
        cleaner.submit("count", done::incrementAndGet);
        cleaner.submit("hold", () -> {
            started.countDown();
            never.await();
        });
        cleaner.submit("count", done::incrementAndGet);
        started.await();
        long before = System.nanoTime();
        cleaner.close();
        assertThat(Duration.ofNanos(System.nanoTime() - before))
                .isBetween(Duration.ofMillis(1_900), Duration.ofSeconds(30));
        cleaner.submit("count", done::incrementAndGet);
        assertThat(done).hasValue(1);
    }

    @Test
    void throttleAllowsOneLogLinePerMinute() {
        PayloadCleaner.LogThrottle throttle = new PayloadCleaner.LogThrottle(clock);
        assertThat(throttle.shouldLog()).isTrue();
        assertThat(throttle.shouldLog()).isFalse();
        clock.now = clock.now.plusSeconds(59);
        assertThat(throttle.shouldLog()).isFalse();
        clock.now = clock.now.plusSeconds(1);
        assertThat(throttle.shouldLog()).isTrue();
        assertThat(throttle.shouldLog()).isFalse();
        clock.now = clock.now.minusSeconds(3600);
        assertThat(throttle.shouldLog()).as("after the clock was set back").isTrue();
    }
}

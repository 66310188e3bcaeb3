package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.sweeper.rules.SweepTime;
import io.aion.time.SteadyClock;
import io.aion.time.TrustedClock;
import io.aion.time.TrustedTimeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests sweeps (passes that delete old files) when the device's clock is changed, both while AION runs and while it is
 * stopped. AION trusts a large forward jump only after it has lasted for six hours of uptime.
 */
@SuppressWarnings("NullAway.Init") // set before each test
class ClockTest {

    private static final Duration YEAR = Duration.ofDays(365);
    /** Never treats the disk as full (100 %), and checks every 100 ms. Files under a minute old are never deleted. */
    private static final SweepSettings QUICK = new SweepSettings(
            100, 99, Duration.ofMillis(100), Duration.ZERO, Duration.ofMinutes(1), Duration.ofDays(7));

    @TempDir
    Path home;

    private final AdjustableClock clock = new AdjustableClock();

    private SweepResult sweep(Sweeper sweeper) throws Exception {
        return sweeper.sweep().get(50, TimeUnit.SECONDS);
    }

    private Path picture(String name, Instant written) throws IOException {
        Path file = home.resolve("Data/camera_1").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "picture");
        Files.setLastModifiedTime(file, FileTime.from(written));
        return file;
    }

    /**
     * A file's age counts from its creation at the earliest, so the test dates files ahead and runs on day 30. "recent"
     * is then 2 days old, and "old" 28.
     */
    @Test
    void clockJumpOfAYearNeitherExpiresFilesNorMakesThemNewest() throws Exception {
        Files.createDirectories(home.resolve("config"));
        Files.writeString(
                home.resolve("config/data-sweeper.yml"),
                "rules: [{pattern: '*.mp4', maxFiles: 1}, {service: camera, olderThan: 7d}]");
        Instant start = clock.instant();
        Path recent = picture("recent.jpg", start.plus(Duration.ofDays(28)));
        Path old = picture("old.jpg", start.plus(Duration.ofDays(2)));
        clock.offset = Duration.ofDays(30);
        try (Sweeper sweeper = Sweepers.of(home, QUICK, clock)) {
            assertThat(sweep(sweeper).files()).isEqualTo(1);
            assertThat(old).doesNotExist();
            sweeper.start();
            // The sweeper stores the trusted date in this file.
            Path note = home.resolve("Data/.sweeper/date");
            await("the date is noted").until(() -> Files.exists(note));
            // The clock jumps, which must not expire "recent".
            clock.offset = clock.offset.plus(YEAR);
            assertThat(sweep(sweeper).files()).isZero();
            assertThat(sweeper.plan().get(50, TimeUnit.SECONDS).note()).contains("the clock has jumped forward");
        }
        try (Sweeper sweeper = Sweepers.of(home, QUICK, clock)) {
            assertThat(sweep(sweeper).files()).as("after a restart").isZero();
            // Two files get the wrong date. Then the clock is corrected, and a second video exceeds maxFiles.
            Path since = picture("since.jpg", clock.instant());
            Path before = picture("before.mp4", clock.instant());
            clock.offset = Duration.ofDays(30);
            Path now = picture("now.mp4", clock.instant().minusSeconds(100));
            assertThat(sweep(sweeper).files()).isEqualTo(1);
            assertThat(before)
                    .as("a video dated in the future counts as the oldest")
                    .doesNotExist();
            assertThat(now).exists();
            assertThat(since).exists();
            assertThat(recent).exists();
            assertThat(sweeper.plan().get(50, TimeUnit.SECONDS).note()).isEmpty();
        }
    }

    /** The device is off over the weekend, and then runs for four hours each morning. */
    @Test
    void deviceWithShortUptimesTrustsTheDateOnTheSecondDay() {
        Path data = home.resolve("Data");
        runFourHours(data, Duration.ZERO);
        // The weekend looks like a jump. It is trusted after 4 + 4 hours, and the next weekend is a new jump.
        assertThat(runFourHours(data, Duration.ofDays(3)).hasJumped()).isTrue();
        assertThat(runFourHours(data, Duration.ofDays(4)).hasJumped()).isFalse();
        assertThat(runFourHours(data, Duration.ofDays(7)).hasJumped()).isTrue();
    }

    /** The device has no clock battery, and reaches a time server only after its second start. */
    @Test
    void deviceThatStartsIn1970TrustsTheTimeServerImmediately() {
        Path data = home.resolve("Data");
        Duration to1970 = Duration.between(clock.instant(), Instant.EPOCH);
        runFourHours(data, Duration.ZERO);
        runFourHours(data, to1970);
        clock.offset = to1970;
        SweepClock sweepClock = new SweepClock(data, clock, new SteadyClock(clock, () -> 0));
        assertThat(sweepClock.now().trustedNow()).isLessThan(TrustedClock.EARLIEST_PLAUSIBLE.toEpochMilli());
        // The time server sets the clock.
        clock.offset = Duration.ofHours(9);
        assertThat(sweepClock.now().hasJumped()).isFalse();
        assertThat(sweepClock.now().trustedNow()).isGreaterThan(TrustedClock.EARLIEST_PLAUSIBLE.toEpochMilli());
    }

    /** The files are a few minutes old, but their timestamps are decades old. */
    @Test
    void filesWrittenIn1970AreKeptWhenTheTimeServerSetsTheClock() throws Exception {
        Path data = home.resolve("Data");
        long week = Duration.ofDays(7).toMillis();
        long earliestPlausible = TrustedClock.EARLIEST_PLAUSIBLE.toEpochMilli();
        AtomicLong nanos = new AtomicLong();
        runFourHours(data, Duration.ZERO);
        clock.offset = Duration.between(Instant.now(), Instant.EPOCH);
        SweepClock sweepClock = new SweepClock(data, clock, new SteadyClock(clock, nanos::get));
        long written = clock.instant().toEpochMilli();
        // The time server sets the clock. Files with a plausible date still expire.
        clock.offset = Duration.ofHours(9);
        assertThat(sweepClock.now().isOlder(written, week)).isFalse();
        assertThat(sweepClock.now().isOlder(earliestPlausible, week)).isTrue();
        sweepClock.save(sweepClock.now());
        assertThat(TrustedTimeFiles.trustedTime(
                        data, Files.createDirectories(data.resolve("camera_1/payload")), clock.instant()))
                .as("the stored time by which client libraries age their files")
                .isBefore(TrustedClock.EARLIEST_PLAUSIBLE);
        SweepClock restarted = new SweepClock(data, clock, new SteadyClock(clock, nanos::get));
        assertThat(restarted.now().isOlder(written, week)).as("after a restart").isFalse();
        assertThat(restarted.now().isOlder(earliestPlausible, week)).isTrue();
        // After six hours of uptime, the files from 1970 expire too.
        nanos.addAndGet(TrustedClock.JUMP_GRACE_PERIOD.toNanos());
        clock.offset = clock.offset.plus(TrustedClock.JUMP_GRACE_PERIOD);
        assertThat(restarted.now().isOlder(written, week)).isTrue();
    }

    /** Runs the device for four hours on the given day, and returns the time at the end. */
    private SweepTime runFourHours(Path data, Duration day) {
        AtomicLong nanos = new AtomicLong();
        clock.offset = day;
        SweepClock sweepClock = new SweepClock(data, clock, new SteadyClock(clock, nanos::get));
        for (int minute = 0; minute < 240; minute++) {
            sweepClock.save(sweepClock.now());
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            clock.offset = clock.offset.plusMinutes(1);
        }
        return sweepClock.now();
    }

    /** Runs ahead of the system clock by an adjustable offset. */
    private static final class AdjustableClock extends Clock {
        private volatile Duration offset = Duration.ZERO;

        @Override
        public Instant instant() {
            return Instant.now().plus(offset);
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }
}

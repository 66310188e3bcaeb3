package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.sweeper.rules.SweepTime;
import io.aion.text.SteadyClock;
import io.aion.text.TrustedClock;
import io.aion.text.TrustedTimeFiles;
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

/** Somebody sets the clock of a device, while AION runs and while it is off. */
@SuppressWarnings("NullAway.Init") // set before each test
class ClockTest {

    private static final Duration YEAR = Duration.ofDays(365);
    private static final SweepSettings QUICK = new SweepSettings(
            100, 99, Duration.ofMillis(100), Duration.ZERO, Duration.ofMinutes(1), Duration.ofDays(7));

    @TempDir
    Path home;

    private final SetClock clock = new SetClock();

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

    /** All files arrive at the same moment, so their dates are later than that. */
    @Test
    void aYearForwardMakesNothingOldAndAYearBackNothingNew() throws Exception {
        Files.createDirectories(home.resolve("config"));
        Files.writeString(
                home.resolve("config/data-sweeper.yml"),
                "rules: [{pattern: '*.mp4', maxFiles: 1}, {service: camera, olderThan: 7d}]");
        Instant start = clock.instant();
        Path recent = picture("recent.jpg", start.plus(Duration.ofDays(28)));
        Path old = picture("old.jpg", start.plus(Duration.ofDays(2)));
        clock.set = Duration.ofDays(30);
        try (Sweeper sweeper = Sweepers.of(home, QUICK, clock)) {
            assertThat(sweep(sweeper).files()).isEqualTo(1);
            assertThat(old).doesNotExist();
            sweeper.start();
            Path note = home.resolve("Data/.sweeper/date");
            await("the date is noted").until(() -> Files.exists(note));
            clock.set = clock.set.plus(YEAR);
            assertThat(sweep(sweeper).files()).isZero();
            assertThat(sweeper.plan().get(50, TimeUnit.SECONDS).note()).contains("the clock has jumped forward");
        }
        try (Sweeper sweeper = Sweepers.of(home, QUICK, clock)) {
            assertThat(sweep(sweeper).files()).as("after a restart").isZero();
            Path since = picture("since.jpg", clock.instant());
            Path before = picture("before.mp4", clock.instant());
            clock.set = Duration.ofDays(30);
            Path now = picture("now.mp4", clock.instant().minusSeconds(100));
            assertThat(sweep(sweeper).files()).isEqualTo(1);
            assertThat(before).as("it is from before the clock was set back").doesNotExist();
            assertThat(now).exists();
            assertThat(since).exists();
            assertThat(recent).exists();
            assertThat(sweeper.plan().get(50, TimeUnit.SECONDS).note()).isEmpty();
        }
    }

    /** Off over the weekend, then on for four hours each morning. */
    @Test
    void aDeviceThatNeverRunsForLongBelievesTheDateOnTuesday() {
        Path data = home.resolve("Data");
        morning(data, Duration.ZERO);
        assertThat(morning(data, Duration.ofDays(3)).hasJumped()).isTrue();
        assertThat(morning(data, Duration.ofDays(4)).hasJumped()).isFalse();
        assertThat(morning(data, Duration.ofDays(7)).hasJumped()).isTrue();
    }

    /** It has no battery, and finds a time server only after its second start. */
    @Test
    void aDeviceThatBeginsIn1970BelievesTheTimeServerAtOnce() {
        Path data = home.resolve("Data");
        Duration to1970 = Duration.between(clock.instant(), Instant.EPOCH);
        morning(data, Duration.ZERO);
        morning(data, to1970);
        clock.set = to1970;
        SweepClock calendar = new SweepClock(data, clock, new SteadyClock(clock, () -> 0));
        assertThat(calendar.now().trustedNow()).isLessThan(TrustedClock.EARLIEST_PLAUSIBLE.toEpochMilli());
        clock.set = Duration.ofHours(9);
        assertThat(calendar.now().hasJumped()).isFalse();
        assertThat(calendar.now().trustedNow()).isGreaterThan(TrustedClock.EARLIEST_PLAUSIBLE.toEpochMilli());
    }

    /** They were written a few minutes ago, and their dates say that it was decades. */
    @Test
    void whatADeviceWritesIn1970StaysWhenTheTimeServerAnswers() throws Exception {
        Path data = home.resolve("Data");
        long week = Duration.ofDays(7).toMillis();
        long lastYear = TrustedClock.EARLIEST_PLAUSIBLE.toEpochMilli();
        AtomicLong nanos = new AtomicLong();
        morning(data, Duration.ZERO);
        clock.set = Duration.between(Instant.now(), Instant.EPOCH);
        SweepClock calendar = new SweepClock(data, clock, new SteadyClock(clock, nanos::get));
        long written = clock.instant().toEpochMilli();
        clock.set = Duration.ofHours(9);
        assertThat(calendar.now().isOlder(written, week)).isFalse();
        assertThat(calendar.now().isOlder(lastYear, week)).isTrue();
        calendar.save(calendar.now());
        assertThat(TrustedTimeFiles.trustedTime(
                        data, Files.createDirectories(data.resolve("camera_1/payload")), clock.instant()))
                .as("what clients read")
                .isBefore(TrustedClock.EARLIEST_PLAUSIBLE);
        SweepClock restarted = new SweepClock(data, clock, new SteadyClock(clock, nanos::get));
        assertThat(restarted.now().isOlder(written, week)).as("after a restart").isFalse();
        assertThat(restarted.now().isOlder(lastYear, week)).isTrue();
        nanos.addAndGet(TrustedClock.JUMP_GRACE_PERIOD.toNanos());
        clock.set = clock.set.plus(TrustedClock.JUMP_GRACE_PERIOD);
        assertThat(restarted.now().isOlder(written, week)).isTrue();
    }

    /** The last moment of four hours. */
    private SweepTime morning(Path data, Duration day) {
        AtomicLong nanos = new AtomicLong();
        clock.set = day;
        SweepClock calendar = new SweepClock(data, clock, new SteadyClock(clock, nanos::get));
        for (int minute = 0; minute < 240; minute++) {
            calendar.save(calendar.now());
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            clock.set = clock.set.plusMinutes(1);
        }
        return calendar.now();
    }

    /** As far ahead of the real one as it is set. */
    private static final class SetClock extends Clock {
        private volatile Duration set = Duration.ZERO;

        @Override
        public Instant instant() {
            return Instant.now().plus(set);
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

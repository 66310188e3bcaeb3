package io.aion.sweeper.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.sweeper.rules.SweepRule;
import io.aion.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the fixed-size record of when each file was last used. It may report a use too late, which only delays a
 * deletion, but never too early. Times are in milliseconds, and a file is identified by a number.
 */
class LastUsesTest {

    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;

    /**
     * Simulates a device without a clock battery. After each start, its clock continues from the time of the shutdown
     * until a time server sets it.
     */
    private static final class Device {
        private final Random random;
        private final Map<Long, Long> written = new HashMap<>();
        private final Map<Long, Long> used = new HashMap<>();
        private LastUses uses = new LastUses();
        private long now = 20_000 * DAY;
        private long clockError;
        private long unreportedClockChange;
        private long uptime = DAY;
        private boolean clockWasSet;

        Device(Random random) {
            this.random = random;
        }

        private void pass(long millis) {
            now += millis;
            uptime += millis;
        }

        /** Returns the time on the device's clock, whereas {@code now} is the true time. */
        private long date() {
            return now + clockError;
        }

        void step() throws IOException {
            pass(random.nextLong(random.nextBoolean() ? MINUTE : DAY));
            long file = random.nextInt(1, 30);
            switch (random.nextInt(8)) {
                case 0, 1 -> written.put(file, date());
                case 2, 3, 4, 5 -> use(file);
                case 6 -> setByAPerson();
                default -> restart();
            }
        }

        /** Uses a file for a random time. A use that ends within the grace period after the write is not recorded. */
        private void use(long file) {
            long remainingGrace = LastUses.remainingGraceMillis(written.getOrDefault(file, 0L), date(), uptime);
            long useDuration = random.nextLong(random.nextBoolean() ? MINUTE : HOUR);
            pass(useDuration / 2);
            if (random.nextInt(10) == 0) {
                setByAPerson();
            }
            pass(useDuration - useDuration / 2);
            used.put(file, now);
            if (useDuration >= remainingGrace) {
                uses.recordUse(file, date());
            }
        }

        private void setByAPerson() {
            if (uptime >= LastUses.CLOCK_SYNC_UPTIME_MILLIS) {
                shiftClock(random.nextLong(-3 * DAY, 3 * DAY));
            }
        }

        private void shiftClock(long by) {
            clockError += by;
            unreportedClockChange += by;
            clockWasSet = true;
            if (Math.abs(unreportedClockChange) >= MINUTE) {
                uses.onClockChange(unreportedClockChange, uptime, date());
                unreportedClockChange = 0;
            }
        }

        /** Corrects the clock first, because the next run cannot detect that the clock was wrong for a whole run. */
        private void restart() throws IOException {
            shiftClock(-clockError);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            uses.write(new DataOutputStream(bytes));
            long off = random.nextLong(2 * DAY);
            now += off;
            clockError -= off;
            uptime = random.nextLong(MINUTE);
            uses = new LastUses();
            uses.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())), date());
            for (int i = random.nextInt(5); i > 0; i--) {
                long file = random.nextInt(1, 30);
                written.put(file, date());
                pass(random.nextLong(MINUTE));
                uses.recordUse(file, date());
                used.put(file, now);
            }
            shiftClock(off);
        }

        /** Returns how long the sweeper believes the file has been unused. */
        long idleEstimate(long file) {
            return date() - Math.max(written.getOrDefault(file, 0L) + SweepRule.USE_GRACE_MILLIS, uses.lastUse(file));
        }
    }

    @Test
    void idleTimeOfAFileIsNeverOverestimated() {
        Seeds.forEach(30, random -> {
            Device device = new Device(random);
            for (int step = random.nextInt(100); step > 0; step--) {
                device.step();
                device.used.forEach((file, used) -> {
                    long unused = device.now - used;
                    assertThat(device.idleEstimate(file)).as("file %d", file).isLessThanOrEqualTo(unused);
                    // With a correct clock, the estimate is also at most one grace period too low.
                    if (!device.clockWasSet) {
                        long idle = Math.min(unused, device.now - device.written.getOrDefault(file, 0L));
                        assertThat(device.idleEstimate(file)).isGreaterThanOrEqualTo(idle - SweepRule.USE_GRACE_MILLIS);
                    }
                });
            }
        });
    }

    @Test
    void fewOfAMillionUnusedFilesAreMistakenForUsedOnes() throws IOException {
        LastUses uses = new LastUses();
        long date = 20_000 * DAY;
        // A file that is 5 s old has most of its 10-minute grace period left, in which uses are not recorded.
        assertThat(LastUses.remainingGraceMillis(date - 5_000, date, DAY)).isGreaterThan(8 * MINUTE);
        for (long old = 0; old < 50_000; old++) {
            uses.recordUse(PathHash.of("Data/camera_1/" + old), date);
        }
        long falsePositives = LongStream.range(0, 1_000_000)
                .filter(file -> uses.lastUse(PathHash.of("Data/camera_2/" + file)) > 0)
                .count();
        // Hash collisions may affect 2 % of the files.
        assertThat(falsePositives).isLessThan(20_000);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        uses.write(new DataOutputStream(bytes));
        // The saved record stays below 2 MiB.
        assertThat(bytes.size()).isLessThan(2 << 20);
    }
}

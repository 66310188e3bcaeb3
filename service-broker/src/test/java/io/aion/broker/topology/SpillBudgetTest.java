package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how much disk space {@code SpillBudget} leaves for spills, the disk buffers for messages of stalled receivers.
 * Spills get half of the space that can be filled before the sweeper starts deleting files, at a fifth of the disk
 * free, or before RabbitMQ blocks senders, here at 1,000 MB free. They get at least a tenth of the space above
 * RabbitMQ's threshold, and at most the limit, here 16,000 MB.
 */
class SpillBudgetTest {
    private static final long MB = 1_000_000;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "half of what the sweeper leaves alone, 40000, 100000, 0, 10000", // (40000 - 20000) / 2
        "what is taken was free before, 34000, 100000, 6000, 4000", // (34000 + 6000 - 20000) / 2 - 6000
        "a disk at the sweeper's limit, 20000, 100000, 0, 1900", // (20000 - 1000) / 10
        "a disk of unknown size, 11000, 0, 0, 5000", // (11000 - 1000) / 2
        "the limit, 900000, 1000000, 1000, 15000", // 16000 - 1000
        "others have filled the disk, 1100, 100000, 6000, 0"
    })
    void remainingSpaceDependsOnTheDiskAndTheLimit(
            String name, long freeMb, long diskMb, long usedBySpillsMb, long remainingMb) {
        assertThat(new SpillBudget(freeMb * MB, 1_000 * MB, diskMb * MB)
                        .remainingBytes(usedBySpillsMb * MB, 16_000 * MB))
                .as(name)
                .isEqualTo(remainingMb * MB);
    }

    /** The warning starts at 1.5 times the free space at which RabbitMQ blocks senders. */
    @Test
    void warnsWhileANotificationCanStillBeSent() {
        assertThat(new SpillBudget(1_400 * MB, 1_000 * MB, 0).warning()).contains("1400 MB free", "including alarms");
        assertThat(new SpillBudget(1_600 * MB, 1_000 * MB, 0).warning()).isEmpty();
    }
}

package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpillBudgetTest {
    private static final long MB = 1_000_000;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "half of what the sweeper leaves alone, 40000, 100000, 0, 10000",
        "what is taken was free before, 34000, 100000, 6000, 4000",
        "a disk at the sweeper's limit, 20000, 100000, 0, 1900",
        "a disk of unknown size, 11000, 0, 0, 5000",
        "the limit, 900000, 1000000, 1000, 15000",
        "others have filled the disk, 1100, 100000, 6000, 0"
    })
    void remainingSpaceDependsOnTheDiskAndTheLimit(String name, long free, long size, long taken, long left) {
        assertThat(new SpillBudget(free * MB, 1_000 * MB, size * MB).remainingBytes(taken * MB, 16_000 * MB))
                .as(name)
                .isEqualTo(left * MB);
    }

    @Test
    void warnsWhileANotificationCanStillBeSent() {
        assertThat(new SpillBudget(1_400 * MB, 1_000 * MB, 0).warning()).contains("1400 MB free", "including alarms");
        assertThat(new SpillBudget(1_600 * MB, 1_000 * MB, 0).warning()).isEmpty();
    }
}

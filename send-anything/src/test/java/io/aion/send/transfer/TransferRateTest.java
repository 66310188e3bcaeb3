package io.aion.send.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests the moving average of a transfer's speed. Each sample is a {@code System.nanoTime()} value, which may be
 * negative, and the total number of bytes so far.
 */
class TransferRateTest {

    private static final long SECOND = 1_000_000_000L;

    @Test
    void rateIsTheMeanOfTheLastFiveSeconds() {
        TransferRate speed = new TransferRate();
        speed.addSample(-3 * SECOND, 500);
        assertThat(speed.bytesPerSecond()).isZero();
        speed.addSample(-2 * SECOND, 1_500);
        assertThat(speed.bytesPerSecond()).isEqualTo(1_000);
        // 200 bytes in each second.
        for (int i = -1; i < 10; i++) {
            speed.addSample(i * SECOND, 1_500 + (i + 2) * 200);
        }
        assertThat(speed.bytesPerSecond()).isEqualTo(200);
        // The total then stays constant for five seconds.
        for (int i = 10; i < 15; i++) {
            speed.addSample(i * SECOND, 10_000);
        }
        speed.addSample(15 * SECOND, 10_000);
        assertThat(speed.bytesPerSecond()).isZero();
    }
}

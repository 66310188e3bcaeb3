package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@code ReconcilerThread}, which runs a task periodically, keeps running after the task throws an error.
 */
class ReconcilerThreadTest {

    @Test
    void threadContinuesAfterAnOutOfMemoryError() throws InterruptedException {
        CountDownLatch passes = new CountDownLatch(2);
        ReconcilerThread thread = new ReconcilerThread(
                "test",
                () -> {
                    passes.countDown();
                    throw new OutOfMemoryError("as a test");
                },
                () -> Duration.ofMillis(10));
        thread.start();
        try {
            assertThat(passes.await(10, TimeUnit.SECONDS)).isTrue();
        } finally {
            thread.stop(Duration.ofSeconds(10));
        }
    }
}

package io.aion.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests {@code Threads.join}, which returns false if the thread still runs, and keeps the caller's interrupt flag. */
class ThreadsTest {

    @Test
    void joinReturnsOnTimeoutInterruptOrThreadExit() {
        CountDownLatch end = new CountDownLatch(1);
        Thread thread = Threads.daemonFactory("test-").newThread(() -> Threads.runUntilInterrupted(end::await));
        assertThat(Threads.join(thread, Duration.ofMinutes(1)))
                .as("not started")
                .isTrue();

        thread.start();
        assertThat(Threads.join(thread, Duration.ZERO)).isFalse();

        Thread.currentThread().interrupt();
        assertThat(Threads.join(thread, Duration.ofMinutes(1))).isFalse();
        assertThat(Thread.interrupted()).isTrue();

        end.countDown();
        assertThat(Threads.join(thread, Duration.ofMinutes(1))).isTrue();
    }
}

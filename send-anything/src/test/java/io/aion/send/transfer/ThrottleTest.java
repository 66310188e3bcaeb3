package io.aion.send.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the limit on the bytes per second that are sent to one device. Files acquire their bytes in slices, and kanban
 * (messages) acquire theirs at once and with priority.
 */
class ThrottleTest {

    private static final int LIMIT = 1_000_000;
    private static final Executor THREADS = Thread::startVirtualThread;

    private final Throttle throttle = new Throttle();

    @BeforeEach
    void open() {
        throttle.open();
        throttle.setRateLimit(LIMIT);
    }

    @AfterEach
    void close() {
        throttle.close();
    }

    /** Acquires slices as a file transfer does, until {@code sent} reaches {@code bytes}. */
    private void send(long bytes, AtomicLong sent) {
        while (sent.get() < bytes) {
            sent.addAndGet(throttle.acquireSlice((int) Math.min(256 * 1024, bytes - sent.get())));
        }
    }

    private static double seconds(Runnable work) {
        long begin = System.nanoTime();
        work.run();
        return (System.nanoTime() - begin) / 1e9;
    }

    @Test
    void concurrentTransfersShareTheLimitFairly() {
        AtomicLong one = new AtomicLong();
        AtomicLong two = new AtomicLong();
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        Runnable other = () -> {
            begun.complete(true);
            send(LIMIT, one);
        };
        double took = seconds(() -> {
            CompletableFuture<Void> first = CompletableFuture.runAsync(other, THREADS);
            begun.join();
            send(LIMIT, two);
            assertThat(one.get()).isGreaterThan(LIMIT / 2);
            first.join();
        });
        // 2 MB at 1 MB/s take about 2 s.
        assertThat(took).isGreaterThan(1.8);
    }

    @Test
    void kanbanTakePrecedenceOverFilesWithinTheLimit() {
        AtomicLong files = new AtomicLong();
        CompletableFuture<Void> all = CompletableFuture.runAsync(() -> send(10 * LIMIT, files), THREADS);
        double took = seconds(() -> {
            for (int i = 0; i < 25; i++) {
                throttle.acquireKanban(LIMIT / 10);
            }
        });
        // 25 kanban of 100 kB take about 2.5 s.
        assertThat(took).isGreaterThan(2.2);
        // If both took turns, the files would have 2.5 MB too.
        assertThat(files.get()).isBetween(1L, 3L * LIMIT / 2);
        throttle.close();
        all.join();
    }

    @Test
    void changedLimitAppliesImmediatelyToWaitingSenders() {
        throttle.setRateLimit(1_000);
        throttle.acquireKanban(1_000_000);
        CompletableFuture<Void> next = CompletableFuture.runAsync(() -> throttle.acquireKanban(1), THREADS);
        assertThat(next).isNotDone();
        // 0 removes the limit.
        throttle.setRateLimit(0);
        assertThat(next).succeedsWithin(Duration.ofSeconds(60));
        assertThat(throttle.acquireSlice(5_000)).isEqualTo(5_000);
    }
}

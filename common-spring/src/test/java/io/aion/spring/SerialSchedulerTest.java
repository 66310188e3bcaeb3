package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a scheduler that runs its tasks one at a time, and passes the failures of repeated tasks to a callback. */
@Timeout(30)
class SerialSchedulerTest {

    private static final Duration SHORT = Duration.ofMillis(5);
    private static final Duration LONG = Duration.ofHours(1);

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final SerialScheduler scheduler =
            new SerialScheduler(Thread.ofVirtual().name("ticks"), failures::add);
    private final AtomicInteger runs = new AtomicInteger();
    private final CountDownLatch release = new CountDownLatch(1);

    @AfterEach
    void close() {
        scheduler.close();
    }

    @Test
    void reportsEachFailureAndKeepsTheSchedule() {
        scheduler.repeat(SHORT, () -> {
            switch (runs.incrementAndGet()) {
                case 1 -> throw new IOException("checked");
                case 2 -> throw new IllegalStateException("unchecked");
                default -> {}
            }
        });

        await().until(() -> runs.get() > 3);
        assertThat(failures).extracting(Throwable::getMessage).containsExactly("checked", "unchecked");
    }

    @Test
    void waitsForTheInitialDelay() throws Exception {
        CompletableFuture<String> threadName = new CompletableFuture<>();
        long startNanos = System.nanoTime();
        // With one duration, repeat() also waits before the first run. With two, the first is the initial delay.
        scheduler.repeat(LONG, runs::incrementAndGet);
        scheduler.runAfter(LONG, runs::incrementAndGet);
        scheduler.repeat(
                Duration.ofMillis(100),
                LONG,
                () -> threadName.complete(Thread.currentThread().getName()));

        // The task runs on a thread from the given builder.
        assertThat(threadName.get()).isEqualTo("ticks");
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
        assertThat(runs).hasValue(0);
    }

    @Test
    void aSubmittedTaskFailsItsFuture() {
        Future<String> result = scheduler.submit(() -> {
            throw new IOException("disk full");
        });

        assertThatThrownBy(result::get).hasRootCauseMessage("disk full");
        assertThat(failures).isEmpty();
    }

    @Test
    void aBlockedTaskDelaysOnlyItsOwnScheduler() throws Exception {
        startBlockingTask();
        Future<String> queued = scheduler.submit(() -> "same");

        try (SerialScheduler other = new SerialScheduler(Thread.ofVirtual())) {
            assertThat(other.submit(() -> "other").get()).isEqualTo("other");
        }
        assertThat(queued).isNotDone();
    }

    @Test
    void closingInterruptsWithoutAFailure() {
        startBlockingTask();

        scheduler.close();

        assertThat(scheduler.awaitStop(LONG)).isTrue();
        assertThat(failures).isEmpty();
    }

    @Test
    void aGracefulStopLetsTheRunningTaskFinish() {
        startBlockingTask();

        scheduler.stopGracefully();

        assertThat(scheduler.isStopped()).isTrue();
        assertThat(scheduler.awaitStop(Duration.ofMillis(100))).isFalse();
        release.countDown();
        assertThat(scheduler.awaitStop(LONG)).isTrue();
        assertThat(runs).hasValue(1);
    }

    @Test
    void cancelsATaskThatIsAddedAfterTheStop() {
        scheduler.close();

        assertThat(scheduler.repeat(SHORT, runs::incrementAndGet)).isCancelled();
        assertThat(scheduler.submit(runs::incrementAndGet)).isCancelled();
    }

    /** Starts a repeated task, and returns while its first run waits for {@code release}. */
    private void startBlockingTask() {
        scheduler.repeat(SHORT, () -> {
            runs.incrementAndGet();
            release.await();
        });
        await().until(() -> runs.get() == 1);
    }
}

package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the timeout around file I/O that may hang, as on a network volume. A call returns empty if its task timed out,
 * or was skipped because an earlier task still hangs.
 */
class StallGuardTest {

    @Test
    void returnsTheResultOrThrowsTheException() {
        StallGuard guard = new StallGuard(Duration.ofMinutes(1));

        assertThat(guard.call(() -> "text")).contains("text");
        assertThatThrownBy(() -> guard.call(() -> Integer.parseInt("text"))).isInstanceOf(NumberFormatException.class);
        assertThat(guard.isStalled()).isFalse();
    }

    @Test
    void virtualThreadsContinueAlthoughOthersWaitForTheSameStorage(@TempDir Path folder) throws Exception {
        // Opening a named pipe blocks until somebody opens it for writing.
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Supplier<Boolean> read = () -> {
            try {
                return Files.readAllBytes(pipe).length > 0;
            } catch (IOException _) {
                return false;
            }
        };
        try {
            // Blocks as many virtual threads as there are carrier threads by default.
            for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
                Thread.startVirtualThread(() -> {
                    var _ = read.get();
                });
            }
            Thread unrelatedThread = Thread.startVirtualThread(() -> LockSupport.parkNanos(100_000_000));

            assertThat(new StallGuard(Duration.ofMillis(200)).call(read)).isEmpty();

            assertThat(unrelatedThread.join(Duration.ofSeconds(30))).isTrue();
        } finally {
            try (var _ = new RandomAccessFile(pipe.toFile(), "rw")) {
                Files.delete(pipe);
            }
        }
    }

    @Test
    void skipsTasksUntilTheOverdueOneHasFinished() {
        StallGuard guard = new StallGuard(Duration.ofMillis(50));
        CompletableFuture<String> hangingIo = new CompletableFuture<>();
        AtomicBoolean hasRun = new AtomicBoolean();

        assertThat(guard.call(hangingIo::join)).isEmpty();
        assertThat(guard.isStalled()).isTrue();
        guard.run(() -> hasRun.set(true));
        hangingIo.complete("late");

        await().until(() -> guard.call(() -> "next").isPresent());
        assertThat(hasRun).isFalse();
    }
}

package io.aion.avis.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.store.LogSourceRunner;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the thread that runs a source of log lines and restarts it after a failure. */
class LogSourceRunnerTest {

    @Test
    void anUnexpectedExceptionIsReportedAndTheSourceRestarts() throws InterruptedException {
        CountDownLatch attempts = new CountDownLatch(2);
        // "no journal" is the prefix of the error message, and false turns off logged warnings.
        try (LogSourceRunner runner = new LogSourceRunner("no journal", false, Thread.ofVirtual(), () -> {
            attempts.countDown();
            throw new IllegalStateException("unreadable line");
        })) {
            runner.start();

            assertThat(attempts.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(runner.problem()).startsWith("no journal: ").endsWith("unreadable line");
        }
    }
}

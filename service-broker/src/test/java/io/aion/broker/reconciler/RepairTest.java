package io.aion.broker.reconciler;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the instance reconciler restarts a crashing microservice as soon as its program file changes. It uses real
 * processes, a resync every 100 ms, and a backoff ({@code Fixture.NEVER}) that is longer than any test.
 */
class RepairTest {

    @TempDir
    Path home;

    @Test
    void fixedProgramStartsWithoutWaitingForTheBackoff() throws Exception {
        Path script =
                Files.writeString(Files.createDirectory(home.resolve("code")).resolve("main.sh"), "exit 1");
        try (Fixture broker = new Fixture(home, new NoQueues(), Duration.ofMillis(100), Fixture.NEVER)) {
            broker.apply(
                    "microservices: {one: {always: yes, withoutKanban: yes, command: [sh, %s]}}".formatted(script));
            await().until(() -> broker.only("one").state().equals("backing-off"));
            // Lets the reconciler record the checksum of the broken program.
            AtomicInteger passes = new AtomicInteger();
            broker.reconciler.setPassListener(took -> passes.incrementAndGet());
            broker.reconciler.wake();
            await().until(() -> passes.get() >= 2);

            Files.writeString(script, "sleep 300");
            await().until(() -> broker.only("one").state().equals("running"));
            assertThat(broker.only("one").failures()).isZero();
        }
    }
}

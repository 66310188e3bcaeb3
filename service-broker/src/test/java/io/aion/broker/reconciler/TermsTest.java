package io.aion.broker.reconciler;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests with real processes how the instance reconciler of a service broker behaves when it fails a pass, or loses and
 * regains the leadership. {@code term} numbers each period of leadership, and is 0 on standby. {@code only(name)}
 * returns the status of a microservice's only instance.
 */
class TermsTest {

    private static final String ONE_SERVICE =
            "microservices:\n  one:\n    command: [sleep, '300']\n    startup: yes\n    always: yes\n";
    private static final String TWO_SERVICES =
            ONE_SERVICE + ONE_SERVICE.substring(ONE_SERVICE.indexOf("  one")).replace("one", "two");

    @TempDir
    Path home;

    @Test
    void reconcilerContinuesAfterAnOutOfMemoryError() throws Exception {
        try (Fixture broker = new Fixture(home, new NoQueues(), Duration.ofMillis(200))) {
            AtomicInteger passes = new AtomicInteger();
            broker.reconciler.setPassListener(took -> {
                if (passes.incrementAndGet() == 1) {
                    throw new OutOfMemoryError("as a test");
                }
            });
            await().until(() -> passes.get() >= 2);
        }
    }

    @Test
    void standbyStartsAndStopsNothing() throws Exception {
        try (Fixture broker = new Fixture(home, new NoQueues(), Duration.ofMillis(200))) {
            broker.apply(ONE_SERVICE);
            await().until(() -> broker.only("one").state().equals("running"));
            Long pid = broker.only("one").pid();

            broker.term = 0;
            broker.reconciler.wake();
            await().until(() -> broker.reconciler.instances().isEmpty());
            AtomicInteger passes = new AtomicInteger();
            broker.reconciler.setPassListener(took -> passes.incrementAndGet());
            broker.apply(TWO_SERVICES);
            await().until(() -> passes.get() >= 3);
            assertThat(home.resolve("run/two-001")).doesNotExist();
            broker.term = 2;
            broker.reconciler.wake();

            // The broker adopts the instance that kept running, and starts the one that was added meanwhile.
            await().until(() -> broker.only("two").state().equals("running"));
            assertThat(broker.only("one").pid()).isEqualTo(pid);
            assertThat(broker.only("one").state()).isEqualTo("running");
        }
    }
}

package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fills RabbitMQ's disk completely, without its disk alarm, while kanban wait in its queues. If RabbitMQ stops as a
 * result, the test restarts it once there is space. No confirmed kanban may be lost, and the pipeline must recover by
 * itself.
 */
@OnRabbitMq
@Tag("more")
class FullDiskTest {

    /** Holds four times what the source sends, even on a slow machine, because the queues and the log have copies. */
    private static final int MEGABYTES = 500;
    /** The space that RabbitMQ must fill by itself, which takes a few seconds of kanban. */
    private static final long INITIAL_FREE_BYTES = 8 * 1024 * 1024;
    /** With less free space than this, no write of RabbitMQ succeeds. */
    private static final long FULL_THRESHOLD_BYTES = 64 * 1024;

    /** Sends few but large kanban, because the test must handle each waiting kanban before it ends. */
    private static final int PER_SECOND = 25;

    private static final int PADDING_CHARS = 32_000;
    /** The number of kanban (messages) that must pass the pipeline to show that it is running. */
    private static final int FLOWING = 100;
    /**
     * Fewer kanban than fit into the remaining space, including their copies in the log and in RabbitMQ's own files.
     */
    private static final int WAITING = 25;
    /** The time that RabbitMQ gets to recover without a restart. It checks its disk every 10 s. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(12);

    /** Kept after a failure. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void completelyFullDiskSlowsTheSenderAndLosesNothing() throws Exception {
        Optional<TestBroker> broker = TestBroker.onSmallDisk(MEGABYTES);
        Assumptions.assumeTrue(broker.isPresent(), "no disk to be filled; why is said above");
        try (Device device = new Device(folder, broker.get())) {
            Assumptions.assumeTrue(
                    device.broker().atLeast(4, 3),
                    "RabbitMQ before 4.3 loses data on a full disk; benchmarks/full-disk tests the guard against that");
            device.apply(Chain.services(PER_SECOND, PADDING_CHARS));
            Chain chain = new Chain(device);
            chain.awaitHandled(FLOWING);
            Map<String, String> processes = Snapshot.processes(device);

            // Block the middle service of source, middle, sink, so that kanban pile up until the source gets no
            // confirms.
            chain.hold();
            device.broker().disk().fill(INITIAL_FREE_BYTES);
            await("the disk is full")
                    .atMost(Progress.LIMIT)
                    .until(() -> device.broker().disk().free() < FULL_THRESHOLD_BYTES);
            int confirmed = chain.standsStill();
            assertThat(confirmed).as("confirmed, and waiting on a full disk").isGreaterThan(chain.handled() + WAITING);

            device.broker().disk().makeRoom();
            chain.release();
            boolean recovered = recoversByItself(chain, confirmed);
            if (!recovered) {
                device.broker().kill();
                device.broker().restart();
            }
            chain.awaitHandled(confirmed + FLOWING);
            System.out.printf(
                    "RabbitMQ %s with a full disk: %,d confirmed by then, %s%n",
                    device.broker().version(), confirmed, recovered ? "went on by itself" : "had to be started again");

            // Every confirmed kanban arrived, in order.
            chain.end("sink").verify();
            // No kanban was dead-lettered or unrouted.
            chain.nothingIsParked();
            assertThat(Snapshot.processes(device)).isEqualTo(processes);
        }
    }

    private static boolean recoversByItself(Chain chain, int confirmed) {
        try {
            await().atMost(RECOVERY_TIMEOUT).until(() -> chain.handled() > confirmed);
            return true;
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }
}

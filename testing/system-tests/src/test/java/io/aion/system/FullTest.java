package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests backpressure from a queue that is at its limit because its receiver is stalled, and from RabbitMQ's disk alarm.
 * The sender slows down or blocks. No kanban is dropped, no process exits, and the flow resumes when there is space.
 */
@OnRabbitMq
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("more")
class FullTest {

    private static final int LIMIT_BYTES = 256 * 1024;
    private static final int PADDING_CHARS = 2_000;
    /** The number of kanban (messages) that must pass the pipeline to show that it is running. */
    private static final int FLOWING = 50;
    /** The queue is full after three seconds. */
    private static final int PER_SECOND = 50;

    private static final String REASON = "RabbitMQ accepts no kanban: its disk has";

    private Device device;
    /**
     * The pipeline source, middle, sink. {@code hold} blocks middle, and {@code standsStill} waits until the source
     * gets no more confirms and returns their count.
     */
    private Chain chain;

    private Map<String, String> processes;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
        // A spill limit of 0 disables the disk buffer that would otherwise relieve a full queue.
        device = new Device(
                folder,
                "--aion.service-broker.queue-limit=" + LIMIT_BYTES + "B",
                "--aion.service-broker.spill-limit=0");
        device.apply(Chain.services(PER_SECOND, PADDING_CHARS, "side"));
        chain = new Chain(device);
        chain.awaitHandled(FLOWING);
        new Progress(device.data().resolve("side_1/handled")).await(FLOWING, device.allInOne());
        processes = Snapshot.processes(device);
    }

    /** Checks that both receivers got all confirmed kanban in order, and that no process restarted. */
    @AfterAll
    void stop() throws Exception {
        if (device == null) {
            return; // the start failed, and has reported why
        }
        try {
            assertThat(Snapshot.processes(device)).isEqualTo(processes);
            chain.end("sink").verify();
            chain.end("side").verify();
            chain.nothingIsParked();
        } finally {
            device.close();
        }
    }

    /** The source has two receivers. The full queue of one must not cause gaps or reordering for the other. */
    @Test
    void aQueueAtItsLimitSlowsTheSenderAndDropsNothing() throws Exception {
        chain.hold();
        int confirmedWhenBlocked = chain.standsStill();
        long waiting = device.host().countMessages("before.middle.001");
        assertThat(waiting * PADDING_CHARS).as("bytes that wait").isBetween(LIMIT_BYTES / 2L, LIMIT_BYTES * 2L);
        assertThat(device.aionctl().run("get", "services").exits(0).out()).contains("middle");
        chain.release();
        chain.awaitHandled(confirmedWhenBlocked + FLOWING);
    }

    @Test
    void aFullDiskSlowsTheSenderAndDropsNothing() {
        int confirmedWhenBlocked;
        // No disk has this much free space, so RabbitMQ raises its disk alarm.
        try (TestBroker.Changed _ = device.broker().changed(setFreeDiskLimit("1000000GB"), setFreeDiskLimit("1GB"))) {
            await("RabbitMQ says that the disk is full")
                    .atMost(Progress.LIMIT)
                    .until(() -> device.broker()
                            .api()
                            .get("/nodes")
                            .path(0)
                            .path("disk_free_alarm")
                            .asBoolean());
            confirmedWhenBlocked = chain.standsStill();
            assertThat(device.aionctl().run("get", "services").exits(0).out()).contains("source", "sink");
            // AION needs a few seconds to notice. Poll the API first, because each aionctl call starts a process.
            await("AION knows it")
                    .atMost(Progress.LIMIT)
                    .until(() -> device.text("/api/services").contains(REASON));
            await("aionctl names it").atMost(Progress.LIMIT).untilAsserted(() -> {
                for (String[] command :
                        new String[][] {{"get", "services"}, {"explain", "source"}, {"top", "--for", "1s"}}) {
                    Aionctl.Result result = device.aionctl().run(command).exits(0);
                    assertThat(result.out() + result.err()).contains(REASON);
                }
            });
        }
        chain.awaitHandled(confirmedWhenBlocked + FLOWING);
    }

    private static String setFreeDiskLimit(String limit) {
        return "ok = rabbit_disk_monitor:set_disk_free_limit(\"" + limit + "\")";
    }
}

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
 * No room: a queue at its limit because its receiver stands still, and a disk that RabbitMQ takes for full. The sender
 * becomes slower, to a standstill if need be; nothing is dropped, nothing ends, and it goes on when there is room.
 */
@OnRabbitMq
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("more")
class FullTest {

    private static final int LIMIT_BYTES = 256 * 1024;
    private static final int FILLING = 2_000;
    private static final int FLOWING = 50;
    /** The queue is full after three seconds. */
    private static final int PER_SECOND = 50;

    private static final String REASON = "RabbitMQ accepts no kanban: its disk has";

    private Device device;
    private Chain chain;
    private Map<String, String> processes;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
        device = new Device(
                folder,
                "--aion.service-broker.queue-limit=" + LIMIT_BYTES + "B",
                "--aion.service-broker.spill-limit=0");
        device.apply(Chain.services(PER_SECOND, FILLING, "side"));
        chain = new Chain(device);
        chain.awaitHandled(FLOWING);
        new Progress(device.data().resolve("side_1/handled")).await(FLOWING, device.allInOne());
        processes = Snapshot.processes(device);
    }

    /** Whatever a test did: all that was confirmed has arrived, in order, at both receivers, and the same processes run. */
    @AfterAll
    void stop() throws Exception {
        if (device == null) {
            return; // it never started, and says why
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

    /** Two targets, one of them full: the other one must not get holes or disorder by it. */
    @Test
    void aQueueAtItsLimitSlowsTheSenderAndDropsNothing() throws Exception {
        chain.hold();
        int standing = chain.standsStill();
        long waiting = device.host().countMessages("before.middle.001");
        assertThat(waiting * FILLING).as("bytes that wait").isBetween(LIMIT_BYTES / 2L, LIMIT_BYTES * 2L);
        assertThat(device.aionctl().run("get", "services").exits(0).out()).contains("middle");
        chain.release();
        chain.awaitHandled(standing + FLOWING);
    }

    @Test
    void aFullDiskSlowsTheSenderAndDropsNothing() {
        int standing;
        // As much as no disk has: RabbitMQ then does what it does when the disk is down to its limit.
        try (TestBroker.Changed _ = device.broker().changed(freeDisk("1000000GB"), freeDisk("1GB"))) {
            await("RabbitMQ says that the disk is full")
                    .atMost(Progress.LIMIT)
                    .until(() -> device.broker()
                            .api()
                            .get("/nodes")
                            .path(0)
                            .path("disk_free_alarm")
                            .asBoolean());
            standing = chain.standsStill();
            assertThat(device.aionctl().run("get", "services").exits(0).out()).contains("source", "sink");
            // Asked without a process for each question: it takes AION some seconds.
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
        chain.awaitHandled(standing + FLOWING);
    }

    private static String freeDisk(String limit) {
        return "ok = rabbit_disk_monitor:set_disk_free_limit(\"" + limit + "\")";
    }
}

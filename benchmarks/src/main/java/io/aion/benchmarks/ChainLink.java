package io.aion.benchmarks;

import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.messaging.message.Micros;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One of the three processes of {@code benchmarks/cycles chain}. A sends one kanban per cycle (a fixed interval) to B,
 * and B forwards each to C. For each kanban, B and C print the hop number (1 or 2) and the microseconds since the
 * sender's timestamp.
 */
final class ChainLink {

    /**
     * Pads a kanban to about 400 bytes, so that it is as large as a message in the baseline. The baseline runs the same
     * chain without AION's client.
     */
    private static final String PADDING = "x".repeat(220);

    private ChainLink() {}

    /**
     * Runs one process of the chain.
     *
     * @param role {@code a}, {@code b} or {@code c}
     */
    static void run(String role, int count) throws InterruptedException {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            if (role.equals("a")) {
                send(client, count);
            } else {
                receive(client, role.equals("b"), count);
            }
        }
    }

    private static void send(MicroserviceClient client, int count) throws InterruptedException {
        long cycleNanos = client.environment().cycle().toNanos();
        long dueNanos = System.nanoTime();
        for (int i = 0; i < count; i++) {
            // Skip missed cycles instead of catching up, as aionctl's project template "cycle" does.
            dueNanos = Math.max(dueNanos + cycleNanos, System.nanoTime());
            while (System.nanoTime() < dueNanos) {
                LockSupport.parkNanos(dueNanos - System.nanoTime());
            }
            client.send(timestampedKanban());
        }
    }

    private static void receive(MicroserviceClient client, boolean shouldForward, int count)
            throws InterruptedException {
        long[] latenciesMicros = new long[count];
        CountDownLatch remainingKanban = new CountDownLatch(count);
        client.receive(work -> {
            if (work.kanban().metadata().get("stamp") instanceof Number stamp) {
                latenciesMicros[count - (int) remainingKanban.getCount()] = nowMicros() - stamp.longValue();
                remainingKanban.countDown();
            }
            if (shouldForward) {
                work.finish(timestampedKanban());
            }
        });
        remainingKanban.await();
        // B must not print while C is still measuring, because that would disturb C.
        TimeUnit.SECONDS.sleep(1);
        StringBuilder lines = new StringBuilder();
        for (long latency : latenciesMicros) {
            lines.append(shouldForward ? "1 " : "2 ").append(latency).append('\n');
        }
        System.out.print(lines);
    }

    private static Kanban timestampedKanban() {
        return Kanban.of(Map.of("stamp", nowMicros(), "fill", PADDING));
    }

    private static long nowMicros() {
        return Micros.now(Clock.systemUTC());
    }
}

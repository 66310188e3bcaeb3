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
 * One of the three processes A > B > C of {@code benchmarks/cycles chain}. A sends a kanban in each cycle. B and C print a line for
 * each: the number of the hop, and the microseconds since the sender stamped it.
 */
final class ChainLink {

    /** With it a kanban has about 400 bytes, as a message of the bare chain. */
    private static final String FILL = "x".repeat(220);

    private ChainLink() {}

    /** @param role {@code a}, {@code b} or {@code c} */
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
        long cycle = client.environment().cycle().toNanos();
        long due = System.nanoTime();
        for (int i = 0; i < count; i++) {
            // A cycle that is over is skipped, as the template "cycle" does.
            due = Math.max(due + cycle, System.nanoTime());
            while (System.nanoTime() < due) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            client.send(stamped());
        }
    }

    private static void receive(MicroserviceClient client, boolean passOn, int count) throws InterruptedException {
        long[] delays = new long[count];
        CountDownLatch left = new CountDownLatch(count);
        client.receive(work -> {
            if (work.kanban().metadata().get("stamp") instanceof Number stamp) {
                delays[count - (int) left.getCount()] = now() - stamp.longValue();
                left.countDown();
            }
            if (passOn) {
                work.finish(stamped());
            }
        });
        left.await();
        // The next process is not done yet, and printing would disturb it.
        TimeUnit.SECONDS.sleep(1);
        StringBuilder lines = new StringBuilder();
        for (long delay : delays) {
            lines.append(passOn ? "1 " : "2 ").append(delay).append('\n');
        }
        System.out.print(lines);
    }

    private static Kanban stamped() {
        return Kanban.of(Map.of("stamp", now(), "fill", FILL));
    }

    private static long now() {
        return Micros.now(Clock.systemUTC());
    }
}

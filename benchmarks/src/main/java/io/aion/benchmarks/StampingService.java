package io.aion.benchmarks;

import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.messaging.message.Micros;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The two microservices of {@code benchmarks/own-pages}. For a kanban with a {@code count}, it sends that many at 100 a second, each with
 * the time {@code sent}. Any other it finishes with the time {@code handled}. Times are in microseconds.
 */
public final class StampingService {

    private static final long PERIOD_NANOS = 10_000_000;

    private StampingService() {}

    /** @param args none */
    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect()) {
            client.receive(work -> {
                if (work.kanban().metadata().get("count") instanceof Number count) {
                    send(client, count.intValue());
                } else {
                    long sent = work.kanban().metadata().get("sent") instanceof Number at ? at.longValue() : 0;
                    work.finish(Kanban.of(Map.of("sent", sent, "handled", now())));
                }
            });
            client.await();
        }
    }

    private static void send(MicroserviceClient client, int count) throws InterruptedException {
        long began = System.nanoTime();
        for (int n = 0; n < count; n++) {
            TimeUnit.NANOSECONDS.sleep(began + n * PERIOD_NANOS - System.nanoTime());
            client.send(Kanban.of(Map.of("sent", now())));
        }
    }

    private static long now() {
        return Micros.now(Clock.systemUTC());
    }
}

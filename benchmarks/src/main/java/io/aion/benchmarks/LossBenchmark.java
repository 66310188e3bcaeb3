package io.aion.benchmarks;

import io.aion.cache.CacheSettings;
import io.aion.client.InstanceEnvironment;
import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.topology.Names;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Checks for lost and reordered kanban in two cases: sending before the receiver connects, and many senders with a slow
 * receiver.
 */
final class LossBenchmark {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int EARLY_KANBAN_COUNT = 10_000;
    private static final int SENDER_COUNT = 8;
    private static final int KANBAN_PER_SENDER = 2_500;

    private final BrokerAddress broker;

    LossBenchmark(BrokerAddress broker) {
        this.broker = broker;
    }

    void run() throws Exception {
        System.out.println("| what | sent and confirmed | handled | lost | out of order |\n|---|---|---|---|---|");
        sendBeforeConnect();
        sendFromManySenders();
    }

    private void sendBeforeConnect() throws Exception {
        DeliveryCounter counter = new DeliveryCounter();
        try (MicroserviceClient sender = connect("bench-a")) {
            send(sender, 0, EARLY_KANBAN_COUNT).join();
            try (MicroserviceClient receiver = connect("bench-b")) {
                counter.attach(receiver, 0);
                BoundedWait.until(
                        () -> counter.handledCount.get() >= EARLY_KANBAN_COUNT,
                        TIMEOUT,
                        "all early kanban are handled");
                counter.print("10,000 sent before the receiver connects", EARLY_KANBAN_COUNT);
            }
        }
    }

    private void sendFromManySenders() throws Exception {
        DeliveryCounter counter = new DeliveryCounter();
        try (MicroserviceClient receiver = connect("bench-b")) {
            // With 0.1 ms of work per kanban, the receiver is slower than the eight senders together.
            counter.attach(receiver, 100_000);
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < SENDER_COUNT; i++) {
                int senderId = i;
                threads.add(Thread.ofPlatform().start(() -> {
                    try (MicroserviceClient sender = connect("bench-a")) {
                        send(sender, senderId, KANBAN_PER_SENDER).join();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                }));
            }
            for (Thread thread : threads) {
                thread.join();
            }
            BoundedWait.until(
                    () -> counter.handledCount.get() >= SENDER_COUNT * KANBAN_PER_SENDER,
                    TIMEOUT,
                    "all kanban are handled");
            counter.print("20,000 by 8 senders, slow receiver", SENDER_COUNT * KANBAN_PER_SENDER);
        }
    }

    private static CompletableFuture<Void> send(MicroserviceClient sender, int senderId, int count)
            throws InterruptedException {
        List<CompletableFuture<Void>> confirms = new ArrayList<>();
        for (long n = 1; n <= count; n++) {
            confirms.add(sender.send(Kanban.of(Map.of("sender", senderId, "n", n))));
        }
        return CompletableFuture.allOf(confirms.toArray(CompletableFuture[]::new));
    }

    private MicroserviceClient connect(String service) {
        return MicroserviceClient.connect(
                // Instance 1 of a microservice with scale 1, on the device "bench".
                new InstanceEnvironment(
                        broker,
                        service,
                        1,
                        1,
                        Names.beforeQueue(service, 1),
                        Names.afterExchange(service),
                        "bench",
                        false,
                        Path.of(System.getProperty("java.io.tmpdir")),
                        "",
                        CacheSettings.NONE,
                        Duration.ZERO,
                        Map.of(),
                        false,
                        Duration.ofSeconds(10)),
                SenderSettings.DEFAULT,
                Clock.systemUTC());
    }

    private static final class DeliveryCounter {

        private final AtomicLong handledCount = new AtomicLong();
        private final AtomicLong outOfOrderCount = new AtomicLong();
        private final Map<Long, Long> lastSequenceBySender = new ConcurrentHashMap<>();

        void attach(MicroserviceClient receiver, long workNanos) {
            receiver.receive(work -> {
                Map<String, ?> metadata = work.kanban().metadata();
                if (metadata.get("sender") instanceof Long senderId && metadata.get("n") instanceof Long sequence) {
                    if (lastSequenceBySender.getOrDefault(senderId, 0L) + 1 != sequence) {
                        outOfOrderCount.incrementAndGet();
                    }
                    lastSequenceBySender.put(senderId, sequence);
                    if (workNanos > 0) {
                        LockSupport.parkNanos(workNanos);
                    }
                    handledCount.incrementAndGet();
                }
            });
        }

        void print(String label, int sentCount) {
            System.out.printf(
                    "| %s | %d | %d | %d | %d |%n",
                    label, sentCount, handledCount.get(), sentCount - handledCount.get(), outOfOrderCount.get());
        }
    }
}

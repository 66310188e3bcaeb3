package io.aion.benchmarks;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.sending.KanbanSender;
import io.aion.topology.Names;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The microservices at both ends of {@link TwoDevices}: the sender on edge-1 and the receiver on edge-2. */
final class DeviceKanban {

    private static final Clock CLOCK = Clock.systemUTC();
    private static final int MAX_IN_FLIGHT = 1_000;
    private static final long REPORT_INTERVAL_MILLIS = 500;

    private long arrivedCount;
    private long skippedCount;
    private long lateCount;
    private long nextExpectedNumber;

    private DeviceKanban() {}

    /**
     * Sends a kanban for each file or folder named on standard input, and prints each send time in epoch milliseconds.
     */
    static void sendFiles(BrokerAddress broker) throws Exception {
        BufferedReader names = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (KanbanSender sender = KanbanSender.open(broker, SenderSettings.DEFAULT, CLOCK)) {
            for (String name = names.readLine(); name != null; name = names.readLine()) {
                System.out.println(CLOCK.millis());
                sender.send(
                                PublishTarget.forQueue(TwoDevices.RECORDER_QUEUE),
                                Kanban.empty().withFiles("", List.of(name)),
                                newTrail())
                        .get();
            }
        }
    }

    /** Builds a backlog of numbered kanban, dated as if they had accumulated over the last day. */
    static void buildBacklog(BrokerAddress broker, int count) throws Exception {
        long dayMicros = TimeUnit.DAYS.toMicros(1);
        long startMicros = Micros.now(CLOCK) - dayMicros;
        try (KanbanSender sender =
                KanbanSender.open(broker, SenderSettings.DEFAULT.withInFlight(MAX_IN_FLIGHT), CLOCK)) {
            CompletableFuture<Void> lastConfirm = CompletableFuture.completedFuture(null);
            for (int i = 0; i < count; i++) {
                lastConfirm = sender.send(
                        PublishTarget.forQueue(TwoDevices.RECORDER_QUEUE),
                        Kanban.of(Map.of("i", i)),
                        newTrail().withSent(startMicros + i * dayMicros / count));
            }
            lastConfirm.get();
        }
    }

    /** Returns the tracing data for the first kanban of a flow, from instance 1 of the microservice "sensor". */
    private static Trail newTrail() {
        String id = KanbanId.newFlowId(CLOCK);
        return new Trail(id, id, List.of(), "sensor", 1, 0, 0, 0, "");
    }

    /** Prints the arrival time of each kanban in epoch milliseconds. */
    static void printArrivals(BrokerAddress broker) throws InterruptedException {
        try (KanbanReader reader = openReader(broker, _ -> System.out.println(CLOCK.millis()))) {
            while (!reader.isReading()) {
                Thread.sleep(1);
            }
            System.out.println("ready");
            Thread.currentThread().join();
        }
    }

    /**
     * Counts numbered kanban until {@code expectedCount} have arrived. Twice a second, prints the time and three
     * counts: arrived, skipped, and late or duplicated.
     */
    static void countArrivals(BrokerAddress broker, int expectedCount) throws InterruptedException {
        DeviceKanban counter = new DeviceKanban();
        try (KanbanReader reader = openReader(broker, counter::recordArrival)) {
            while (!counter.printProgress(reader, expectedCount)) {
                Thread.sleep(REPORT_INTERVAL_MILLIS);
            }
        }
    }

    private synchronized void recordArrival(Delivery delivery) {
        long number = delivery.kanban().metadata().get("i") instanceof Number i ? i.longValue() : -1;
        arrivedCount++;
        if (number < nextExpectedNumber) {
            lateCount++;
        } else {
            skippedCount += number - nextExpectedNumber;
            nextExpectedNumber = number + 1;
        }
    }

    /** Prints the counts, and returns whether all expected kanban have arrived. */
    private synchronized boolean printProgress(KanbanReader reader, int expectedCount) {
        System.out.printf(
                "%d %d %d %d%n",
                CLOCK.millis(),
                arrivedCount,
                skippedCount,
                lateCount + reader.stats().repeated());
        return arrivedCount >= expectedCount;
    }

    private static KanbanReader openReader(BrokerAddress broker, Consumer<Delivery> consumer) {
        return KanbanReader.open(
                broker,
                Names.beforeQueue("recorder", 1),
                ReaderSettings.DEFAULT,
                delivery -> {
                    consumer.accept(delivery);
                    delivery.acknowledge();
                },
                CLOCK);
    }
}

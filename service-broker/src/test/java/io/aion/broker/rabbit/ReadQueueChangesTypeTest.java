package io.aion.broker.rabbit;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.Files;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.sending.KanbanSender;
import io.aion.services.ServicesFile;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests on a real RabbitMQ that a queue can change from a single active consumer (ordered) to shared consumers while it
 * is being read. New kanban (messages) wait in a temporary second queue until the old one is empty and has been
 * declared again. Microservice "a" sends, and "b" receives.
 */
@OnRabbitMq
@Tag("more")
class ReadQueueChangesTypeTest {

    private static final ServicesFile ORDERED = file(false);
    private static final ServicesFile SHARED = file(true);
    private static final String QUEUE = "before.b.001";
    private static final String TEMPORARY_QUEUE = "before.b.001.next";

    private final TestVirtualHost host = TestBroker.get().newVirtualHost();
    private final List<Delivery> received = new CopyOnWriteArrayList<>();

    @TempDir
    private Path home;

    @AfterEach
    void close() {
        host.close();
    }

    @Test
    void allKanbanArriveInOrderAndTheReaderResumesAutomatically() throws Exception {
        BrokerAddress address = new BrokerAddress(host.amqp());
        try (TopologyReconciler reconciler = Owners.open(host, home);
                KanbanSender sender = KanbanSender.open(address, SenderSettings.DEFAULT, Clock.systemUTC());
                KanbanReader reader = KanbanReader.open(
                        address, QUEUE, ReaderSettings.DEFAULT.withMaxPrefetch(2), received::add, Clock.systemUTC())) {
            apply(reconciler, ORDERED);
            send(sender, 0, 5);
            await().until(() -> received.size() == 2); // the prefetch limit
            reconciler.setDesired(SHARED);
            // Both bindings, from "a" and for direct sends, move to the temporary queue.
            await().until(() -> bindingCount(QUEUE) == 0 && bindingCount(TEMPORARY_QUEUE) == 2);
            send(sender, 5, 10);

            acknowledgeFirst(4);
            await().until(() -> received.size() == 5);
            // The reader holds the last kanban unacknowledged, for longer than AION keeps an empty queue without a
            // reader.
            await().during(Duration.ofSeconds(3))
                    .until(() -> reconciler.queue(TEMPORARY_QUEUE).isPresent());
            assertThat(orderedQueueCount()).isEqualTo(1);
            assertThat(host.countMessages(TEMPORARY_QUEUE)).isEqualTo(5);

            acknowledgeFirst(5);
            await().until(() -> reconciler.status().inPlace());
            await().until(() -> orderedQueueCount() == 0);
            send(sender, 10, 15);
            acknowledgeFirst(15);
            await().until(() -> reconciler.queue(TEMPORARY_QUEUE).isEmpty());
            send(sender, 15, 20);
            acknowledgeFirst(20);
            assertThat(reader.stats().inHand()).isZero();
        }
        assertThat(received.stream().map(delivery -> delivery.trail().id()))
                .containsExactlyElementsOf(
                        IntStream.range(0, 20).mapToObj(i -> "k" + i).toList());
        assertThat(host.countMessages(QUEUE)).isZero();
    }

    private static void apply(TopologyReconciler reconciler, ServicesFile file) {
        reconciler.setDesired(file);
        await().until(() -> reconciler.status().inPlace());
    }

    private static void send(KanbanSender sender, int from, int to) throws Exception {
        for (int i = from; i < to; i++) {
            sender.send(
                            PublishTarget.onAfterExchange("a", "default", 1),
                            Kanban.of(Map.of("i", i)),
                            Trail.first("k" + i, "a", 1, 0))
                    .get(60, TimeUnit.SECONDS);
        }
    }

    /** Acknowledges the first {@code count} deliveries as they arrive. Repeated acknowledgements have no effect. */
    private void acknowledgeFirst(int count) {
        await().until(() -> {
            List.copyOf(received).stream().limit(count).forEach(Delivery::acknowledge);
            return received.size() >= count;
        });
        List.copyOf(received).stream().limit(count).forEach(Delivery::acknowledge);
    }

    /** Returns 1 if the queue still has its old type, and 0 otherwise. */
    private long orderedQueueCount() {
        return host.api()
                        .get("/queues/" + host.name() + "/" + QUEUE)
                        .path("arguments")
                        .has("x-single-active-consumer")
                ? 1
                : 0;
    }

    private long bindingCount(String queue) {
        return host.api().get("/bindings/" + host.name()).findValuesAsString("destination").stream()
                        .filter(queue::equals)
                        .count()
                - 1; // Excludes the default exchange's binding.
    }

    private static ServicesFile file(boolean multiple) {
        return Files.file(
                Files.startup("a", 1, Map.of("default", List.of(Files.to("b")))),
                Files.service("b", 1, true, true, multiple, false, Map.of()));
    }
}

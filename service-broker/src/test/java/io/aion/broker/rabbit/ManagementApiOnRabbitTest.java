package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests {@code ManagementApi}, the client for RabbitMQ's management HTTP API, against a real RabbitMQ. */
@OnRabbitMq
class ManagementApiOnRabbitTest {

    private static final int STREAMS = 10;

    /** RabbitMQ 3.10 answers 500 while a stream has no process yet. The client must not fail on that. */
    @Test
    void queuesCanBeListedWhileStreamsAreBeingCreated() throws Exception {
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                ManagementApi api = new ManagementApi(URI.create(host.management()), Duration.ofSeconds(60))) {
            String queues = "/queues/" + host.name();
            CompletableFuture<Void> streamCreation = CompletableFuture.runAsync(() -> {
                for (int n = 0; n < STREAMS; n++) {
                    host.api()
                            .put(
                                    queues + "/stream" + n,
                                    Map.of("durable", true, "arguments", Map.of("x-queue-type", "stream")));
                }
            });
            while (!streamCreation.isDone()) {
                api.get(queues);
            }
            streamCreation.get();
            assertThat(api.get(queues)).hasSize(STREAMS);
        }
    }
}

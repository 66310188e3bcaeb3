package io.aion.status.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.kanbanpb.InitializeType;
import io.aion.testing.OnRabbitMq;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that the gRPC gateway distinguishes a receive stream that its client closed from one that broke. Only a broken
 * stream leads to a restart. {@code Hose} is a TCP proxy that can be frozen.
 */
@OnRabbitMq
class StreamEndTest {

    /** Each value that the stream listener got: whether the instance then had an open stream. */
    private final List<Boolean> reports = new CopyOnWriteArrayList<>();

    private Wires wires;
    private Gateway gateway;

    @BeforeEach
    void start() throws Exception {
        wires = new Wires("b");
        gateway = new Gateway(wires, Gateway.RULES, "microservices: {b: {always: yes}}");
        gateway.instances.setStreamListener((_, isOpen) -> reports.add(isOpen));
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
        wires.close();
    }

    @Test
    void aCancelledStreamIsReportedAsClosed() {
        Microservice client = gateway.microservice("b").receive();
        awaitReports(true);
        client.kill();
        awaitReports(true, false);
    }

    @Test
    void aClosedConnectionIsReportedAsClosed() throws IOException {
        try (Hose relay = new Hose(gateway.port())) {
            new Microservice(gateway.channel(relay.port()), "b").receive();
            awaitReports(true);
        }
        awaitReports(true, false);
    }

    @Test
    void anInstanceWithAnotherStreamStillCountsAsOpen() {
        Microservice first = gateway.microservice("b").receive();
        gateway.microservice("b").receive();
        awaitReports(true, true);
        first.kill();
        awaitReports(true, true, true);
    }

    @Test
    void frozenConnectionIsNotReportedAsClosed() throws IOException {
        try (Hose relay = new Hose(gateway.port())) {
            new Microservice(gateway.channel(relay.port()), "b").receive();
            awaitReports(true);
            relay.freeze();
            assertEndsUnreported();
        }
    }

    @Test
    void aStopOfTheGatewayIsNotReportedAsClosed() throws InterruptedException {
        gateway.microservice("b")
                .receive(InitializeType.START_SERVICE_WITHOUT_KANBAN, 1)
                .next();
        gateway.instances.close();
        assertEndsUnreported();
    }

    private void assertEndsUnreported() {
        await().atMost(Duration.ofSeconds(60))
                .during(Duration.ofMillis(300))
                .until(() -> gateway.instances.receiverCount() == 0);
        assertThat(reports).containsExactly(true);
    }

    private void awaitReports(Boolean... expected) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(reports).containsExactly(expected));
    }
}

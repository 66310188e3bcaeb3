package io.aion.broker.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code BatchedBacklogs} counts the kanban (messages) in queues that hold batches, which RabbitMQ counts as
 * one message each. It gets the true counts from the service status-kanban, here a fake HTTP server.
 * {@code kanbanCount} takes RabbitMQ's count, and falls back to it.
 */
class BatchedBacklogsTest {

    private static final InstanceNumber MES = new InstanceNumber("mes", 1);

    @Test
    void usesTheTrueCountForBatchQueuesAndRabbitMqsCountOnceTheServerIsDown() throws IOException {
        byte[] statusResponse = """
                {"services": [{"service": "mes", "number": 1, "waiting": 679}, {"service": "single", "number": 1, "waiting": 40},
                 {"service": "plcs", "number": 1, "waiting": null}]}""".getBytes(StandardCharsets.UTF_8);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/board/glance", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, statusResponse.length);
                exchange.getResponseBody().write(statusResponse);
            }
        });
        server.start();
        BatchedBacklogs backlogs =
                new BatchedBacklogs("http://127.0.0.1:" + server.getAddress().getPort());
        Set<String> queuesWithBatches = Set.of("before.mes.001", "before.plcs.001");
        try {
            backlogs.refresh(queuesWithBatches);
        } finally {
            server.stop(0);
        }
        assertThat(backlogs.kanbanCount(MES, 15)).isEqualTo(679);
        assertThat(backlogs.kanbanCount(MES, 0)).isZero();
        assertThat(backlogs.kanbanCount(new InstanceNumber("single", 1), 3)).isEqualTo(3);

        backlogs.refresh(queuesWithBatches);
        assertThat(backlogs.kanbanCount(MES, 15)).isEqualTo(15);
    }
}

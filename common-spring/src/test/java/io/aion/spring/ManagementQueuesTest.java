package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.ManagementQueues.QueueStats;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the reading of queue statistics from RabbitMQ's management API, with canned responses from a stub server. */
class ManagementQueuesTest {

    /** Reads the queues of the virtual host "a/b c" from a server that gives this response. */
    private static Map<String, QueueStats> read(String answer) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            boolean right = exchange.getRequestURI().getRawPath().equals("/api/queues/a%2Fb%20c");
            byte[] body = answer.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(right ? 200 : 404, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            URI management =
                    URI.create("http://u:p@127.0.0.1:" + server.getAddress().getPort());
            return new ManagementQueues(management, new BrokerAddress("amqp://127.0.0.1/a%2Fb%20c")).read();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void readsCounts() throws IOException {
        // QueueStats: has counts, ready, unacknowledged, consumed (10 + 1), single active consumer, rate, exclusive
        assertThat(read("""
            [{"name": "full", "messages_ready": 3, "messages_unacknowledged": 2, "arguments": {"x-single-active-consumer": true},
              "message_stats": {"ack": 10, "get_no_ack": 1}},
             {"name": "new", "arguments": {}}]"""))
                .isEqualTo(Map.of(
                        "full",
                        new QueueStats(true, 3, 2, 11, true, 0, false),
                        "new",
                        new QueueStats(false, 0, 0, 0, false, 0, false)));
    }

    @Test
    void rejectsAResponseThatIsNotJson() {
        assertThatIOException()
                .isThrownBy(() -> read("<html>"))
                .withMessageContaining("unexpected response from RabbitMQ's management");
    }
}

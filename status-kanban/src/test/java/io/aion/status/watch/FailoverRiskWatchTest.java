package io.aion.status.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.ManagementQueues;
import io.aion.status.cache.TestTemplates;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestRedis;
import io.aion.testing.TestVirtualHost;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests the warnings that a RabbitMQ cluster would not survive the loss of a node, with a real single node and with a
 * stub of the management API.
 */
@OnRabbitMq
class FailoverRiskWatchTest {

    /** The replies to a team's user, after one of three nodes has died. That user may not read the nodes. */
    private static final Map<String, String> REPLIES = Map.of(
            "/api/whoami", """
            {"name":"team","tags":["policymaker"]}""",
            "/api/vhosts", """
            [{"name":"plant","cluster_state":{"r0@a":"running","r1@b":"running"}}]""",
            "/api/queues/plant", """
            [{"name":"dead","members":["r0@a","r1@b","r2@c"]},{"name":"unrouted","members":["r0@a"]},{"name":"classic"}]""");

    @Test
    void aSingleNodeHasNoWarning() throws IOException {
        try (TestVirtualHost host = TestBroker.get().newVirtualHost()) {
            BrokerAddress address = new BrokerAddress(host.amqp(), () -> true);
            ManagementQueues management = new ManagementQueues(URI.create(host.management()), address);

            assertThat(management.readCluster(true).runningNodes()).hasSize(1);
            assertThat(warnings(management, address, Set.of())).isEmpty();
        }
    }

    @Test
    void restrictedUserIsWarnedOfADeadNodeAndCanSilenceARisk() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", call -> {
            String reply = REPLIES.getOrDefault(call.getRequestURI().getPath(), "");
            call.sendResponseHeaders(reply.isEmpty() ? 401 : 200, 0);
            call.getResponseBody().write(reply.getBytes(UTF_8));
            call.close();
        });
        server.start();
        try {
            BrokerAddress address = new BrokerAddress("amqp://team:secret@127.0.0.1/plant");
            ManagementQueues management = new ManagementQueues(
                    URI.create("http://team:secret@127.0.0.1:"
                            + server.getAddress().getPort()),
                    address);

            // Node r2@c is down, and one queue, "unrouted", has too few members.
            assertThat(warnings(management, address, Set.of()).values())
                    .anyMatch(reason -> reason.endsWith(": r2@c"))
                    .anyMatch(reason -> reason.endsWith("(1): unrouted"));
            assertThat(warnings(management, address, Set.of(FailoverRisk.QUEUE_MEMBERS)))
                    .containsKey(FailoverRisk.NODE_DOWN.subject())
                    .doesNotContainKey(FailoverRisk.QUEUE_MEMBERS.subject());
        } finally {
            server.stop(0);
        }
    }

    /** Runs one check, and returns the reason of each warning by subject. Accepted risks are silenced. */
    private static Map<String, String> warnings(
            ManagementQueues management, BrokerAddress address, Set<FailoverRisk> accepted) {
        try (FailoverRiskWatch watch = new FailoverRiskWatch(
                management, address, TestTemplates.of(TestRedis.get().url()), accepted)) {
            watch.check();
            return watch.warnings();
        }
    }
}

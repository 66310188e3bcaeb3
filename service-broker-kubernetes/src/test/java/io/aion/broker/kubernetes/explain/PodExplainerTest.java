package io.aion.broker.kubernetes.explain;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import io.aion.broker.instances.InstanceId;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Tests the explanations of why a microservice's pod is not running, when the API server is unreachable or denies
 * access. The system test covers the other causes on a real cluster. "hunter2" is a secret that must be masked.
 */
class PodExplainerTest {

    private static final InstanceId CAMERA = InstanceId.firstCopy("camera", 1);

    @Test
    void reportsAnUnreachableApiServer() throws IOException {
        int closedPort;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closedPort = socket.getLocalPort();
        }
        try (KubernetesClient client = clientFor(closedPort)) {
            PodExplainer explainer = explainer(client);
            for (int i = 0; i < 2; i++) {
                List<Cause> causes = explainer.causes(CAMERA, Optional.empty());
                assertThat(causes).extracting(Cause::code).containsExactly(CauseCode.KUBERNETES_UNREACHABLE);
                assertThat(causes.getFirst().problem()).contains("127.0.0.1:" + closedPort);
            }
        }
    }

    /** Reading events needs a separate permission. Causes that need no events are still reported. */
    @Test
    void reportsForbiddenEventsOnlyWhereTheyAreNeeded() throws IOException {
        // NO_RIGHT is the code for a missing permission.
        assertThat(withoutEvents("ContainerCreating")).containsExactly(CauseCode.NO_RIGHT);
        assertThat(withoutEvents("InvalidImageName")).containsExactly(CauseCode.IMAGE_NAME_INVALID);
    }

    /** Returns the cause codes for a pod whose container waits for this reason. */
    private static List<CauseCode> withoutEvents(String reason) throws IOException {
        String pod = """
            {"metadata":{"name":"p","uid":"u"},"spec":{"containers":[{"name":"c","image":"A"}]},"status":{"phase":"Pending",
             "containerStatuses":[{"name":"c","state":{"waiting":{"reason":"REASON"}}}]}}
            """.replace("REASON", reason);
        return explain(pod).stream().map(Cause::code).toList();
    }

    @Test
    void shorteningTheLastLinesLeavesNoPartOfASecret() throws IOException {
        // The message is 502 characters long, so shortening it to 500 before masking would cut the secret.
        String pod = """
            {"metadata":{"name":"p","uid":"u"},"spec":{"containers":[{"name":"c","image":"a"}]},"status":{"phase":"Failed",
             "containerStatuses":[{"name":"c","state":{"terminated":{"reason":"OOMKilled","message":"hunter2%s"}}}]}}
            """.formatted("!".repeat(495));
        assertThat(explain(pod).getFirst().problem()).contains("last lines: ***!");
    }

    /** Explains this pod, given as JSON, against an API server that forbids reading events. */
    private static List<Cause> explain(String pod) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            if (path.endsWith("/events")) {
                answer(
                        exchange,
                        403,
                        "{\"kind\":\"Status\",\"code\":403,\"message\":\"events is forbidden: User x cannot list\"}");
            } else {
                answer(exchange, 200, "{\"kind\":\"List\",\"items\":[" + (path.endsWith("/pods") ? pod : "") + "]}");
            }
        });
        server.start();
        try (KubernetesClient client = clientFor(server.getAddress().getPort())) {
            return explainer(client).causes(CAMERA, Optional.empty());
        } finally {
            server.stop(0);
        }
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Test
    void reportsTheMissingPermissionAndMasksSecrets() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            answer(exchange, 403, """
                    {"kind":"Status","apiVersion":"v1","status":"Failure","code":403,"reason":"Forbidden",
                     "message":"pods is forbidden: User \\"hunter2\\" cannot list resource \\"pods\\" in API group \\"\\""}
                    """);
        });
        server.start();
        try (KubernetesClient client = clientFor(server.getAddress().getPort())) {
            List<Cause> causes = explainer(client).causes(CAMERA, Optional.empty());
            assertThat(causes).extracting(Cause::code).containsExactly(CauseCode.NO_RIGHT);
            assertThat(causes.getFirst().problem()).contains("User \"***\" cannot list resource \"pods\"");
            assertThat(requests).hasPositiveValue();
        } finally {
            server.stop(0);
        }
    }

    private static KubernetesClient clientFor(int port) {
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + port)
                .withRequestTimeout(20_000)
                .withRequestRetryBackoffLimit(0)
                .build();
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    private static PodExplainer explainer(KubernetesClient client) {
        return new PodExplainer(
                client,
                "prj",
                500,
                id -> Optional.empty(),
                id -> Optional.empty(),
                (id, text) -> text.replace("hunter2", "***"),
                Clock.systemUTC());
    }
}

package io.aion.broker.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Fakes the parts of Kubernetes that a leader election needs: one lease and the labels of pods. Each broker connects
 * through its own {@link Way}.
 */
public final class FakeLeases {

    private static final JsonMapper JSON = JsonMapper.shared();

    private @Nullable ObjectNode lease;
    private int version;
    private final ConcurrentSkipListSet<String> labelled = new ConcurrentSkipListSet<>();

    /** Returns the pods that have the leader's label. */
    public String labelled() {
        return String.join(" ", new TreeSet<>(labelled));
    }

    synchronized String holder() {
        return lease == null ? "" : lease.path("spec").path("holderIdentity").asString("");
    }

    /** Replaces the lease, as a manual edit would. */
    synchronized void put(String json) {
        lease = (ObjectNode) JSON.readTree(json);
        incrementVersion();
    }

    private void incrementVersion() {
        if (lease != null) {
            ((ObjectNode) lease.path("metadata")).put("resourceVersion", Integer.toString(++version));
        }
    }

    /** One broker's endpoint of the fake API server. */
    public final class Way implements AutoCloseable {

        private final HttpServer server;
        private volatile boolean refuses;

        /** A test holds this lock to delay the patches of pods. */
        final ReentrantLock patches = new ReentrantLock();

        public Way() throws IOException {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
            server.createContext("/", this::answer);
            server.start();
        }

        public String address() {
            return "http://127.0.0.1:" + server.getAddress().getPort();
        }

        /** Starts or stops rejecting all requests. */
        void refuse(boolean everything) {
            refuses = everything;
        }

        private void answer(HttpExchange exchange) throws IOException {
            byte[] body = exchange.getRequestBody().readAllBytes();
            String path = exchange.getRequestURI().getPath();
            if (refuses) {
                respond(exchange, 403, status(403, "leases is forbidden"));
            } else if (path.contains("/leases")) {
                lease(exchange, body);
            } else if (path.contains("/pods/")) {
                patches.lock();
                patches.unlock();
                label(exchange, path, body);
            } else if (path.endsWith("/pods")
                    && exchange.getRequestURI().getQuery() != null
                    && exchange.getRequestURI().getQuery().contains("aion.io/acts")) {
                ObjectNode list =
                        JSON.createObjectNode().put("apiVersion", "v1").put("kind", "PodList");
                labelled.forEach(name -> list.withArray("items")
                        .addObject()
                        .putObject("metadata")
                        .put("name", name));
                list.withArray("items");
                respond(exchange, 200, list);
            } else {
                respond(exchange, 404, status(404, path + " not found"));
            }
        }

        private void lease(HttpExchange exchange, byte[] body) throws IOException {
            synchronized (FakeLeases.this) {
                ObjectNode current = lease;
                switch (exchange.getRequestMethod()) {
                    case "GET" ->
                        respond(exchange, current == null ? 404 : 200, current == null ? status(404, "none") : current);
                    case "POST" -> {
                        if (current != null) {
                            respond(exchange, 409, status(409, "there is one"));
                            return;
                        }
                        put(new String(body, StandardCharsets.UTF_8));
                        respond(exchange, 201, lease);
                    }
                    default -> {
                        JsonNode patch = JSON.readTree(body);
                        if (current == null
                                || !current.path("metadata")
                                        .path("resourceVersion")
                                        .equals(patch.path("metadata").path("resourceVersion"))) {
                            respond(exchange, 409, status(409, "the object has been modified"));
                            return;
                        }
                        ObjectNode spec = current.withObject("/spec");
                        patch.path("spec").properties().forEach(entry -> spec.set(entry.getKey(), entry.getValue()));
                        incrementVersion();
                        respond(exchange, 200, current);
                    }
                }
            }
        }

        private void label(HttpExchange exchange, String path, byte[] body) throws IOException {
            String pod = path.substring(path.lastIndexOf('/') + 1);
            JsonNode value = JSON.readTree(body).path("metadata").path("labels").path("aion.io/acts");
            if (value.isNull()) {
                labelled.remove(pod);
            } else {
                labelled.add(pod);
            }
            respond(
                    exchange,
                    200,
                    JSON.valueToTree(Map.of("apiVersion", "v1", "kind", "Pod", "metadata", Map.of("name", pod))));
        }

        private static JsonNode status(int code, String message) {
            return JSON.valueToTree(Map.of(
                    "apiVersion", "v1", "kind", "Status", "status", "Failure", "code", code, "message", message));
        }

        private static void respond(HttpExchange exchange, int code, @Nullable JsonNode answer) throws IOException {
            byte[] bytes = String.valueOf(answer).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(code, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}

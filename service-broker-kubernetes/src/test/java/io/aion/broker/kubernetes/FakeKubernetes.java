package io.aion.broker.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aion.kubernetes.KubernetesAccess;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/** A fake API server that stores objects by path. Its watches deliver no events, as after a power cut of the server. */
final class FakeKubernetes implements AutoCloseable {

    private final Map<String, String> objects = new ConcurrentSkipListMap<>();
    /** Paths that are omitted from list responses. */
    private final Set<String> unlisted = ConcurrentHashMap.newKeySet();

    private final CountDownLatch end = new CountDownLatch(1);
    private final HttpServer server;
    private volatile int patchAnswer = 200;

    FakeKubernetes() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::answer);
        server.start();
    }

    KubernetesAccess access() {
        return new KubernetesAccess(
                new KubernetesClientBuilder()
                        .withConfig(new ConfigBuilder()
                                .withAutoConfigure(false)
                                .withMasterUrl("http://127.0.0.1:"
                                        + server.getAddress().getPort())
                                .withRequestRetryBackoffLimit(0)
                                // The first request for each kind loads its model classes, which is slow on busy cores.
                                .withRequestTimeout(60_000)
                                .build())
                        .build(),
                "prj");
    }

    void put(String folder, HasMetadata object, boolean listed) {
        String path = folder + "/" + object.getMetadata().getName();
        objects.put(path, Serialization.asJson(object));
        if (!listed) {
            unlisted.add(path);
        }
    }

    void answerPatchesWith(int code) {
        patchAnswer = code;
    }

    boolean has(String path) {
        return objects.containsKey(path);
    }

    void remove(String path) {
        objects.remove(path);
    }

    private void answer(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String path = exchange.getRequestURI().getPath();
        switch (exchange.getRequestMethod()) {
            case "POST" -> {
                HasMetadata received = Serialization.unmarshal(new String(body, StandardCharsets.UTF_8));
                String objectPath = path + "/" + received.getMetadata().getName();
                received.getMetadata().setUid(objectPath);
                boolean first = objects.putIfAbsent(objectPath, Serialization.asJson(received)) == null;
                respond(exchange, first ? 201 : 409, first ? Serialization.asJson(received) : status(409));
            }
            case "PATCH" -> {
                if (patchAnswer != 200) {
                    respond(exchange, patchAnswer, status(patchAnswer));
                    return;
                }
                HasMetadata received = Serialization.unmarshal(new String(body, StandardCharsets.UTF_8));
                objects.put(path, Serialization.asJson(received));
                respond(exchange, 200, Serialization.asJson(received));
            }
            case "DELETE" -> {
                String deleted = objects.remove(path);
                respond(exchange, deleted == null ? 404 : 200, deleted == null ? status(404) : deleted);
            }
            default -> {
                if (String.valueOf(exchange.getRequestURI().getQuery()).contains("watch=true")) {
                    holdWatchOpen(exchange);
                } else if (path.matches(".*/(deployments|jobs|pods|services|endpoints)")) {
                    respond(exchange, 200, list(path));
                } else {
                    String stored = objects.get(path);
                    respond(exchange, stored == null ? 404 : 200, stored == null ? status(404) : stored);
                }
            }
        }
    }

    private String list(String folder) {
        return objects.entrySet().stream()
                .filter(one -> one.getKey().startsWith(folder + "/") && !unlisted.contains(one.getKey()))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining(
                        ",",
                        "{\"kind\":\"List\",\"apiVersion\":\"v1\",\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[",
                        "]}"));
    }

    private void holdWatchOpen(HttpExchange exchange) throws IOException {
        if (exchange.getRequestHeaders().containsKey("Upgrade")) {
            // Declines the WebSocket upgrade, so that the client retries with plain HTTP.
            respond(exchange, 200, "{}");
            return;
        }
        exchange.sendResponseHeaders(200, 0);
        try {
            end.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        exchange.close();
    }

    private static String status(int code) {
        return "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Failure\",\"code\":" + code + "}";
    }

    private static void respond(HttpExchange exchange, int code, String answer) throws IOException {
        byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(code, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        end.countDown();
        server.stop(0);
    }
}

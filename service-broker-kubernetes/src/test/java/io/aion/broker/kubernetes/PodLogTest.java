package io.aion.broker.kubernetes;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aion.broker.runtime.InstanceLog;
import io.aion.broker.runtime.OutputReader;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/**
 * Tests reading the output of a pod from a fake API server. The output contains the secret "tiger-42", which must be
 * masked.
 */
class PodLogTest {

    private static final String POD = """
        {"kind":"Pod","apiVersion":"v1","metadata":{"name":"camera-1","namespace":"prj","resourceVersion":"1"},
         "status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}\
        """;

    private final CountDownLatch releaseRemainder = new CountDownLatch(1);

    @Test
    void followerShowsAnUnterminatedLineAndDetectsTheEndOfThePod() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            server.setExecutor(threads);
            server.createContext("/", this::answer);
            server.start();
            Config config = new ConfigBuilder(Config.empty())
                    .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                    .withRequestRetryBackoffLimit(0)
                    .build();
            try (KubernetesClient client =
                    new KubernetesClientBuilder().withConfig(config).build()) {
                PodLog log = new PodLog(
                        "camera-1",
                        client.pods().inNamespace("prj").withName("camera-1"),
                        List.of("tiger-42"),
                        Duration.ofSeconds(5));
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                try (InstanceLog.LogFollower follower = log.follow(10)) {
                    // "tiger" is withheld, because it may be the start of the secret.
                    await().until(() -> {
                        follower.copyTo(out);
                        return out.toString(StandardCharsets.UTF_8).equals("one\nthe key is ");
                    });
                    assertThat(follower.hasEnded()).isFalse();
                    releaseRemainder.countDown();
                    await().until(() -> {
                        follower.copyTo(out);
                        return follower.hasEnded();
                    });
                }
                assertThat(out).hasToString("one\nthe key is ***\n");
            } finally {
                server.stop(0);
            }
        }
    }

    /** Kubernetes starts at a whole second, so it repeats a line that was already read. */
    @Test
    void readerResumesAfterItsLastLine() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            server.setExecutor(threads);
            server.createContext("/", this::answer);
            server.start();
            Config config = new ConfigBuilder(Config.empty())
                    .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                    .withRequestRetryBackoffLimit(0)
                    .build();
            try (KubernetesClient client =
                    new KubernetesClientBuilder().withConfig(config).build()) {
                PodLog log = new PodLog(
                        "camera-1",
                        client.pods().inNamespace("prj").withName("camera-1"),
                        List.of("tiger-42"),
                        Duration.ofSeconds(5));
                // A position is the pod's name and the timestamp of the last line read.
                List<OutputReader.OutputChunk> printed = new ArrayList<>();
                try (OutputReader reader = log.read("camera-1 2026-01-31T10:20:30.1Z")) {
                    await().until(() -> {
                        reader.next().ifPresent(printed::add);
                        return reader.hasEnded();
                    });
                }
                assertThat(printed)
                        .containsExactly(
                                new OutputReader.OutputChunk(
                                        "camera-1 2026-01-31T10:20:30.200Z",
                                        Instant.parse("2026-01-31T10:20:30.2Z").toEpochMilli(),
                                        "two ***\n"),
                                new OutputReader.OutputChunk(
                                        "camera-1 2026-01-31T10:20:40.123456789Z",
                                        Instant.parse("2026-01-31T10:20:40.123Z")
                                                .toEpochMilli(),
                                        "three\n"));
            } finally {
                server.stop(0);
            }
        }
    }

    /** Plays the API server. A followed log pauses in the middle of the secret until {@code releaseRemainder}. */
    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = exchange.getRequestURI().toString();
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 0);
            if (request.contains("/log") && request.contains("sinceTime=2026-01-31T10:20:30.1")) {
                write(
                        exchange,
                        "2026-01-31T10:20:30.1Z one\n2026-01-31T10:20:30.2Z two tiger-42\n"
                                + "2026-01-31T10:20:40.123456789Z three\n");
            } else if (request.contains("/log")) {
                write(exchange, "one\nthe key is tiger");
                awaitRelease();
                write(exchange, "-42\n");
            } else if (request.contains("watch=true")) {
                awaitRelease();
            } else {
                write(
                        exchange,
                        request.contains("fieldSelector")
                                ? "{\"kind\":\"PodList\",\"apiVersion\":\"v1\",\"metadata\":{\"resourceVersion\":\"1\"},\"items\":["
                                        + POD + "]}"
                                : POD);
            }
        }
    }

    private static void write(HttpExchange exchange, String text) throws IOException {
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
    }

    private void awaitRelease() throws IOException {
        try {
            releaseRemainder.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }
}

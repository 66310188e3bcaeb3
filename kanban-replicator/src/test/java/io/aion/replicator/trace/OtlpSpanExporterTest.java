package io.aion.replicator.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.replicator.Entries;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the export of logged kanban (messages) as OpenTelemetry spans. A flow, which is a first kanban and all that
 * derive from it, becomes one trace. A small HTTP server stands in for the collector.
 */
class OtlpSpanExporterTest {

    private static final String FLOW = "0190a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ConcurrentLinkedQueue<Integer> errorStatuses = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<JsonNode> requests = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<String> authorizations = new ConcurrentLinkedQueue<>();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private CountDownLatch collectorGate = new CountDownLatch(0);
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/v1/traces", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            try {
                collectorGate.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            Integer answer = errorStatuses.poll();
            if (answer == null) {
                authorizations.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
                requests.add(JsonMapper.shared().readTree(body));
            }
            exchange.sendResponseHeaders(answer == null ? 200 : answer, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        collectorGate.countDown();
        server.stop(0);
    }

    private OtlpSpanExporter newExporter(int queueSize, int batchSize) {
        Map<String, String> variables = Map.of(
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                "http://127.0.0.1:" + server.getAddress().getPort(),
                "OTEL_EXPORTER_OTLP_HEADERS",
                "authorization=Bearer%20abc");
        return new OtlpSpanExporter(
                OtlpCollector.of(variables::get, "", "cell-7").orElseThrow(),
                new OtlpSpanExporter.Limits(queueSize, batchSize, Duration.ofMillis(100), Duration.ofSeconds(20)),
                meters);
    }

    /**
     * Creates a kanban of {@code FLOW}. If it has parents, its handler ran from 300 to 100 microseconds before the
     * send.
     */
    private static LogEntry entry(String id, String service, long sentMicros, String... parents) {
        return Entries.entry(Entries.trail(id, FLOW, service, sentMicros, parents), Map.of("secret", "hunter2"));
    }

    private List<JsonNode> spans() {
        List<JsonNode> spans = new ArrayList<>();
        for (JsonNode request : requests) {
            for (JsonNode resource : request.path("resourceSpans")) {
                resource.path("scopeSpans").get(0).path("spans").forEach(spans::add);
            }
        }
        return spans;
    }

    private double count(String meter) {
        return meters.get(meter).counter().count();
    }

    /**
     * Waits for the counter. The collector receives a span before it is counted, and close() does not wait for that.
     */
    private void awaitSent(int spans) {
        await().atMost(TIMEOUT).until(() -> count("aion.traces.sent") == spans);
    }

    @Test
    void aFlowArrivesAsOneTraceWhoseSpansConnect() {
        try (OtlpSpanExporter exporter = newExporter(100, 10)) {
            exporter.offer(List.of(
                    entry(FLOW, "sensor", 1_000),
                    entry("b", "watch", 2_000, FLOW),
                    entry("c", "record", 3_000, "b", "other")));
            awaitSent(3);
        }
        List<JsonNode> spans = spans();
        assertThat(spans).hasSize(3);
        assertThat(spans).allMatch(span -> span.path("traceId").asString().equals(FLOW.replace("-", "")));
        assertThat(spans.get(0).has("parentSpanId")).isFalse();
        for (int i = 1; i < 3; i++) {
            assertThat(spans.get(i).path("parentSpanId").asString())
                    .isEqualTo(spans.get(i - 1).path("spanId").asString());
        }
        assertThat(spans.get(1).path("name").asString()).isEqualTo("process watch");
        assertThat(spans.get(1).path("startTimeUnixNano").asString()).isEqualTo((Entries.START + 1_700) + "000");
        assertThat(spans.get(1).path("endTimeUnixNano").asString()).isEqualTo((Entries.START + 1_900) + "000");
        // The second parent, "other", becomes a link.
        assertThat(spans.get(2).path("links")).hasSize(1);
        JsonNode resource = requests.element().path("resourceSpans").get(0).path("resource");
        // The resource names the microservice, its instance and the device.
        assertThat(resource.toString())
                .contains("\"sensor\"")
                .contains("sensor-001")
                .contains("cell-7");
        // The kanban's metadata is not exported.
        assertThat(requests.toString()).doesNotContain("hunter2");
        assertThat(authorizations).containsOnly("Bearer abc");
    }

    @Test
    void aTraceThatIsNotSampledIsLeftOut() {
        // The last argument is a W3C traceparent, whose flags "00" mean not sampled.
        Trail unsampled = new Trail(
                "q", FLOW, List.of(), "sensor", 1, 1, 0, 0, "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-00");
        try (OtlpSpanExporter exporter = newExporter(100, 10)) {
            exporter.offer(List.of(Entries.entry(unsampled, Map.of()), entry("r", "sensor", 1)));
            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(spans()).hasSize(1));
        }
    }

    @Test
    void exporterRetriesABusyCollectorButNotARejectedRequest() {
        errorStatuses.addAll(List.of(503, 429));
        try (OtlpSpanExporter exporter = newExporter(100, 10)) {
            exporter.offer(List.of(entry("a", "sensor", 1)));
            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(spans()).hasSize(1));
            errorStatuses.add(400);
            exporter.offer(List.of(entry("b", "sensor", 1)));
            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(count("aion.traces.dropped")).isEqualTo(1));
            exporter.offer(List.of(entry("c", "sensor", 1)));
            awaitSent(2);
        }
        assertThat(spans()).hasSize(2);
    }

    @Test
    void hangingCollectorDoesNotBlockTheCaller() {
        collectorGate = new CountDownLatch(1);
        OtlpSpanExporter exporter = newExporter(20, 5);
        List<LogEntry> many = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            many.add(entry("k" + i, "sensor", i));
        }
        exporter.offer(many);
        // offer() returned although the collector hangs. At most the queue and the batch in flight are kept.
        assertThat(count("aion.traces.dropped")).isGreaterThanOrEqualTo(1_000 - 20 - 5);
        collectorGate.countDown();
        // close() gives up after 3 s, and does not count the remaining spans.
        await().atMost(TIMEOUT).until(() -> count("aion.traces.dropped") + count("aion.traces.sent") >= 1_000);
        exporter.close();
        assertThat(count("aion.traces.dropped") + count("aion.traces.sent")).isEqualTo(1_000);
    }

    @Test
    void collectorAddressComesFromTheSettingOrTheEnvironment() {
        // The arguments are the environment, the configured URL and the device's name.
        assertThat(OtlpCollector.of(name -> null, "", "d")).isEmpty();
        assertThat(OtlpCollector.of(Map.of("OTEL_SDK_DISABLED", "True")::get, "http://c:4318", "d"))
                .isEmpty();
        assertThat(OtlpCollector.of(name -> null, "http://c:4318/", "d")
                        .orElseThrow()
                        .endpoint())
                .hasToString("http://c:4318/v1/traces");
        OtlpCollector whole = OtlpCollector.of(
                        Map.of("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "https://user:pw@c/x?key=k")::get,
                        "http://c:4318",
                        "d")
                .orElseThrow();
        // The variable overrides the setting. Neither toString() nor an error message reveals credentials.
        assertThat(whole.endpoint().getPath()).isEqualTo("/x");
        assertThat(whole).hasToString("https://c/x");
        assertThatThrownBy(() -> OtlpCollector.of(name -> null, "collector:4317?pw=hunter2", "d"))
                .hasMessageContaining("http://collector:4318")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void bodyFollowsTheOtlpJsonFormat() {
        byte[] body = OtlpJson.encode(KanbanSpan.of(entry(FLOW, "a\"b", 5)), "d");
        JsonNode span = JsonMapper.shared()
                .readTree(new String(body, StandardCharsets.UTF_8))
                .path("resourceSpans")
                .get(0)
                .path("scopeSpans")
                .get(0)
                .path("spans")
                .get(0);
        // 4 is SPAN_KIND_PRODUCER.
        assertThat(span.path("kind").intValue()).isEqualTo(4);
        assertThat(span.path("startTimeUnixNano").isString()).isTrue();
        assertThat(span.path("name").asString()).isEqualTo("send a\"b");
    }
}

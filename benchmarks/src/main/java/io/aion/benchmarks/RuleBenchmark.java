package io.aion.benchmarks;

import io.aion.client.InstanceEnvironment;
import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.messaging.SenderSettings;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares three rules, which are processing steps built into AION, with three Java microservices in their place.
 * {@code benchmarks/rules} sets up both pipelines, named "rules" and "java". They run in alternating rounds.
 *
 * <p>A stage's latency is the median of its recent delivery times (hops), plus its mean handler time. Both come from
 * AION's live status. For throughput, the source sends as fast as it can.
 */
final class RuleBenchmark {

    private static final int KANBAN_PER_SECOND = 1_000;
    private static final int KANBAN_PER_ROUND = KANBAN_PER_SECOND * Integer.getInteger("seconds", 5);
    private static final int ROUNDS = Integer.getInteger("rounds", 5);
    private static final int WARM_UP_ROUNDS = Integer.getInteger("warmup", 2);
    private static final List<String> STAGES = List.of("compute", "window", "alarm");

    private final HttpClient http = HttpClient.newHttpClient();
    private final String amqpUrl;
    private final String apiUrl;
    private final Map<String, MetricSamples> samplesByKey = new HashMap<>();

    RuleBenchmark(String amqpUrl, String apiUrl) {
        this.amqpUrl = amqpUrl;
        this.apiUrl = apiUrl;
    }

    void run() throws InterruptedException {
        try (MicroserviceClient rulesSource = connect("rules");
                MicroserviceClient javaSource = connect("java");
                MicroserviceClient compute = connect("java-compute");
                MicroserviceClient window = connect("java-window");
                MicroserviceClient alarm = connect("java-alarm")) {
            compute.receive(work -> work.finish(work.kanban()));
            window.receive(_ -> {});
            alarm.receive(_ -> {});
            for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
                if (round == 0) {
                    // Discard the results of the warm-up rounds.
                    samplesByKey.clear();
                }
                measureLatency("rules", rulesSource);
                measureLatency("java", javaSource);
            }
            for (int round = 0; round < ROUNDS; round++) {
                measureThroughput("rules", rulesSource);
                measureThroughput("java", javaSource);
            }
        }
        System.out.printf("| %d rounds of %d | rules | Java | ratio |%n", ROUNDS, KANBAN_PER_ROUND);
        System.out.println("|---|---|---|---|");
        printRow("through all three, at most a second", "rate", "%.0f");
        STAGES.forEach(stage ->
                printRow("hop and handler of " + stage + " at " + KANBAN_PER_SECOND + "/s, ms", stage, "%.2f"));
    }

    private void measureThroughput(String pipeline, MicroserviceClient source) throws InterruptedException {
        long start = System.nanoTime();
        send(pipeline, source, 0);
        samples(pipeline, "rate").add(KANBAN_PER_ROUND * 1e9 / (System.nanoTime() - start));
    }

    private void measureLatency(String pipeline, MicroserviceClient source) throws InterruptedException {
        Map<String, JsonNode> statusBefore = fetchLiveStatus();
        send(pipeline, source, 1_000_000_000L / KANBAN_PER_SECOND);
        Map<String, JsonNode> statusAfter = fetchLiveStatus();
        for (String stage : STAGES) {
            String name = pipeline + "-" + stage;
            double handlerMillis =
                    (statusValue(statusAfter, name, "workMicros") - statusValue(statusBefore, name, "workMicros"))
                            / KANBAN_PER_ROUND
                            / 1_000;
            samples(pipeline, stage).add(statusValue(statusAfter, name, "hopP50Ms") + handlerMillis);
        }
    }

    /** Sends one round of kanban, and waits until the live status has counted all of them. */
    private void send(String pipeline, MicroserviceClient source, long intervalNanos) throws InterruptedException {
        Map<String, JsonNode> statusBefore = fetchLiveStatus();
        long start = System.nanoTime();
        for (int i = 0; i < KANBAN_PER_ROUND; i++) {
            LockSupport.parkNanos(start + i * intervalNanos - System.nanoTime());
            var unused = source.send(Kanban.of(Map.of("raw", 12_000 + i % 10_000)));
        }
        BoundedWait.until(
                () -> hasHandledAll(pipeline, statusBefore), Duration.ofSeconds(60), pipeline + " has handled all");
    }

    private boolean hasHandledAll(String pipeline, Map<String, JsonNode> statusBefore) {
        // Pause between polls, because answering them competes with the rules for CPU.
        LockSupport.parkNanos(50_000_000);
        Map<String, JsonNode> current = fetchLiveStatus();
        return STAGES.stream()
                .map(stage -> pipeline + "-" + stage)
                .allMatch(name ->
                        statusValue(current, name, "in") - statusValue(statusBefore, name, "in") >= KANBAN_PER_ROUND);
    }

    private void printRow(String label, String metric, String format) {
        MetricSamples rules = samples("rules", metric);
        MetricSamples java = samples("java", metric);
        System.out.printf(
                "| %s | %s | %s | %s |%n",
                label,
                rules.summary(format),
                java.summary(format),
                rules.dividedBy(java).summary("%.2f"));
    }

    private MetricSamples samples(String pipeline, String metric) {
        return samplesByKey.computeIfAbsent(pipeline + " " + metric, _ -> new MetricSamples());
    }

    private static double statusValue(Map<String, JsonNode> status, String service, String field) {
        JsonNode serviceStatus = status.get(service);
        return serviceStatus == null ? 0 : serviceStatus.path(field).asDouble(0);
    }

    /** Returns the live status of each service, by name. */
    private Map<String, JsonNode> fetchLiveStatus() {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(apiUrl + "/api/board/glance")).build();
        String body = http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
        Map<String, JsonNode> statusByService = new HashMap<>();
        JsonMapper.shared()
                .readTree(body)
                .path("services")
                .forEach(serviceStatus ->
                        statusByService.put(serviceStatus.path("service").asString(), serviceStatus));
        return statusByService;
    }

    private MicroserviceClient connect(String name) {
        InstanceEnvironment environment =
                InstanceEnvironment.of(Map.of("SERVICE_NAME", name, "AION_AMQP_URL", amqpUrl));
        return MicroserviceClient.connect(environment, SenderSettings.DEFAULT, Clock.systemUTC());
    }
}

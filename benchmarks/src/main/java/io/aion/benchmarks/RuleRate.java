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
final class RuleRate {

    private static final int PER_SECOND = 1_000;
    private static final int COUNT = PER_SECOND * Integer.getInteger("seconds", 5);
    private static final int ROUNDS = Integer.getInteger("rounds", 5);
    private static final int WARM_UP = Integer.getInteger("warmup", 2);
    private static final List<String> STAGES = List.of("compute", "window", "alarm");

    private final HttpClient http = HttpClient.newHttpClient();
    private final String amqp;
    private final String api;
    private final Map<String, Figures> figures = new HashMap<>();

    RuleRate(String amqp, String api) {
        this.amqp = amqp;
        this.api = api;
    }

    void run() throws InterruptedException {
        try (MicroserviceClient rules = client("rules");
                MicroserviceClient java = client("java");
                MicroserviceClient compute = client("java-compute");
                MicroserviceClient window = client("java-window");
                MicroserviceClient alarm = client("java-alarm")) {
            compute.receive(work -> work.finish(work.kanban()));
            window.receive(_ -> {});
            alarm.receive(_ -> {});
            for (int round = -WARM_UP; round < ROUNDS; round++) {
                if (round == 0) {
                    // Discard the results of the warm-up rounds.
                    figures.clear();
                }
                hops("rules", rules);
                hops("java", java);
            }
            for (int round = 0; round < ROUNDS; round++) {
                rate("rules", rules);
                rate("java", java);
            }
        }
        System.out.printf("| %d rounds of %d | rules | Java | ratio |%n", ROUNDS, COUNT);
        System.out.println("|---|---|---|---|");
        row("through all three, at most a second", "rate", "%.0f");
        STAGES.forEach(stage -> row("hop and handler of " + stage + " at " + PER_SECOND + "/s, ms", stage, "%.2f"));
    }

    private void rate(String side, MicroserviceClient source) throws InterruptedException {
        long start = System.nanoTime();
        send(side, source, 0);
        figures(side, "rate").add(COUNT * 1e9 / (System.nanoTime() - start));
    }

    private void hops(String side, MicroserviceClient source) throws InterruptedException {
        Map<String, JsonNode> before = liveStatus();
        send(side, source, 1_000_000_000L / PER_SECOND);
        Map<String, JsonNode> after = liveStatus();
        for (String stage : STAGES) {
            String name = side + "-" + stage;
            double work = (number(after, name, "workMicros") - number(before, name, "workMicros")) / COUNT / 1_000;
            figures(side, stage).add(number(after, name, "hopP50Ms") + work);
        }
    }

    /** Sends one round of kanban, and waits until the live status has counted all of them. */
    private void send(String side, MicroserviceClient source, long nanosApart) throws InterruptedException {
        Map<String, JsonNode> before = liveStatus();
        long start = System.nanoTime();
        for (int i = 0; i < COUNT; i++) {
            LockSupport.parkNanos(start + i * nanosApart - System.nanoTime());
            var unused = source.send(Kanban.of(Map.of("raw", 12_000 + i % 10_000)));
        }
        BoundedWait.until(() -> handledAll(side, before), Duration.ofSeconds(60), side + " has handled all");
    }

    private boolean handledAll(String side, Map<String, JsonNode> before) {
        // Pause between polls, because answering them competes with the rules for CPU.
        LockSupport.parkNanos(50_000_000);
        Map<String, JsonNode> now = liveStatus();
        return STAGES.stream()
                .map(stage -> side + "-" + stage)
                .allMatch(name -> number(now, name, "in") - number(before, name, "in") >= COUNT);
    }

    private void row(String label, String figure, String format) {
        Figures rules = figures("rules", figure);
        Figures java = figures("java", figure);
        System.out.printf(
                "| %s | %s | %s | %s |%n",
                label,
                rules.text(format),
                java.text(format),
                rules.dividedBy(java).text("%.2f"));
    }

    private Figures figures(String side, String figure) {
        return figures.computeIfAbsent(side + " " + figure, _ -> new Figures());
    }

    private static double number(Map<String, JsonNode> status, String service, String field) {
        JsonNode line = status.get(service);
        return line == null ? 0 : line.path(field).asDouble(0);
    }

    /** Fetches the live status of each service, by name. */
    private Map<String, JsonNode> liveStatus() {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(api + "/api/board/glance")).build();
        String body = http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
        Map<String, JsonNode> lines = new HashMap<>();
        JsonMapper.shared()
                .readTree(body)
                .path("services")
                .forEach(line -> lines.put(line.path("service").asString(), line));
        return lines;
    }

    private MicroserviceClient client(String name) {
        InstanceEnvironment environment = InstanceEnvironment.of(Map.of("SERVICE_NAME", name, "AION_AMQP_URL", amqp));
        return MicroserviceClient.connect(environment, SenderSettings.DEFAULT, Clock.systemUTC());
    }
}

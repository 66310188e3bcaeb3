package io.aion.benchmarks;

import com.sun.net.httpserver.HttpServer;
import io.aion.spring.AionHome;
import io.aion.spring.ApiToken;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@code benchmarks/workers} measures on a running master. */
final class ManyWorkers {

    /** A roll-out needs to know the rate before it. */
    private static final Duration BASELINE = Duration.ofSeconds(45);

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(120);

    private final String url;
    private final ApiToken token;
    private final Path status;
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<SimulatedWorker> workers = new ArrayList<>();

    /** @param pid of the master */
    ManyWorkers(String url, Path home, String pid) {
        this.url = url;
        token = ApiToken.of(new AionHome(home));
        status = Path.of("/proc", pid, "status");
    }

    /** @param folder for the workers' keys */
    void run(Path folder, int count) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1_000);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
        try {
            for (int i = 1; i <= count; i++) {
                SimulatedWorker worker = new SimulatedWorker(name(i), folder, server, token);
                worker.join(call("POST", "/api/trust/invitations", "{}")
                        .path("code")
                        .asString());
                workers.add(worker);
            }
            workers.forEach(SimulatedWorker::connect);
            await(() -> inState("unused") == count);
            apply("good", "good");
            await(() -> inState("current") == count);
            System.out.printf("| a master with %d workers | measured | bar |%n|---|---|---|%n", count);
            changeOne();
            Thread.sleep(BASELINE);
            harm("each tenth kanban is given up", SimulatedWorker.GIVES_UP);
            harm("the rate is halved", SimulatedWorker.HALVES);
            comeBack();
            row("the master's resident memory", "%d MiB, at most %d MiB", "350 MiB", mib("VmRSS:"), mib("VmHWM:"));
        } finally {
            workers.forEach(SimulatedWorker::disconnect);
            server.stop(0);
        }
    }

    private void changeOne() throws Exception {
        long before = parts();
        long began = apply("good", "special");
        await(() -> workers.getLast().mode().equals("special") && inState("current") == workers.size());
        double seconds = lastArrival(workers.getLast(), began);
        call("POST", "/api/rollout/promote", "");
        row("a change for one", "there in %.2f s; %d others got a part", "2 s; 0", seconds, parts() - before - 1);
    }

    private void harm(String what, String mode) throws Exception {
        long givenUp = givenUp();
        long began = apply(mode, mode);
        await(() -> call("GET", "/api/rollout", "").path("state").asString().equals("stopped"));
        await(() -> workers.stream().noneMatch(worker -> worker.mode().equals(mode)));
        List<SimulatedWorker> reached = workers.stream()
                .filter(worker ->
                        worker.arrivals().stream().anyMatch(part -> part.mode().equals(mode)))
                .toList();
        row(
                what,
                "reached %d; taken back after %.0f s; %d kanban given up",
                "1; 60 s",
                reached.size(),
                reached.stream()
                        .mapToDouble(one -> lastArrival(one, began))
                        .max()
                        .orElseThrow(),
                givenUp() - givenUp);
        System.err.println(call("GET", "/api/rollout", "").path("summary").asString());
    }

    /** Each has missed a change. */
    private void comeBack() throws Exception {
        workers.forEach(SimulatedWorker::disconnect);
        await(() -> inState("away") == workers.size());
        apply("later", "later");
        call("POST", "/api/rollout/promote", "");
        long began = System.nanoTime();
        workers.forEach(SimulatedWorker::connect);
        await(() -> workers.stream().allMatch(worker -> worker.mode().equals("later")));
        await(() -> inState("current") == workers.size());
        double shown = (System.nanoTime() - began) / 1e9;
        double[] seconds = workers.stream()
                .mapToDouble(one -> lastArrival(one, began))
                .sorted()
                .toArray();
        row(
                "all come back at once, and get a new part",
                "first %.1f s, median %.1f s, slowest %.1f s; all current after %.1f s",
                "none waits for another",
                seconds[0],
                seconds[seconds.length / 2],
                seconds[seconds.length - 1],
                shown);
    }

    /** @return when it began */
    private long apply(String mode, String modeOfLast) throws Exception {
        StringBuilder file = new StringBuilder("deviceName: office\ndevices:\n");
        for (int i = 1; i <= workers.size(); i++) {
            file.append("  %s: {values: {mode: %s}}\n".formatted(name(i), i == workers.size() ? modeOfLast : mode));
        }
        file.append("microservices:\n  press: {targetNode: press-*, env: {MODE: \"${value:mode}\"}}\n");
        long began = System.nanoTime();
        call("PUT", "/api/file", file.toString());
        return began;
    }

    private static String name(int number) {
        return "press-%03d".formatted(number);
    }

    private static double lastArrival(SimulatedWorker worker, long since) {
        return (worker.arrivals().getLast().at() - since) / 1e9;
    }

    private long parts() {
        return workers.stream().mapToLong(worker -> worker.arrivals().size()).sum();
    }

    private long givenUp() {
        return workers.stream().mapToLong(SimulatedWorker::givenUp).sum();
    }

    private long inState(String state) throws Exception {
        return call("GET", "/api/workers", "")
                .valueStream()
                .filter(worker -> worker.path("state").asString().equals(state))
                .count();
    }

    private long mib(String key) throws IOException {
        String line = Files.readAllLines(status).stream()
                .filter(one -> one.startsWith(key))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(line.replaceAll("\\D", "")) / 1_024;
    }

    private static void row(String what, String format, String bar, Object... values) {
        System.out.println("| " + what + " | " + String.format(Locale.ROOT, format, values) + " | " + bar + " |");
    }

    private void await(Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + LONGEST_WAIT.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("waited in vain; the roll-out: " + call("GET", "/api/rollout", ""));
            }
            Thread.sleep(250);
        }
    }

    private JsonNode call(String method, String path, String body) throws Exception {
        HttpResponse<String> answer = http.send(
                HttpRequest.newBuilder(URI.create(url + path))
                        .header("Authorization", token.authorization())
                        .header("Content-Type", path.equals("/api/file") ? "application/yaml" : "application/json")
                        .method(method, BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IllegalStateException(method + " " + path + ": " + answer.statusCode() + " " + answer.body());
        }
        return JsonMapper.shared().readTree(answer.body());
    }
}

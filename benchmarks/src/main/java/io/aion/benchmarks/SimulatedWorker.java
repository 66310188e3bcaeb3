package io.aion.benchmarks;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aion.fleet.desired.TextVersion;
import io.aion.fleet.health.HealthWatch;
import io.aion.fleet.workers.DeviceApi;
import io.aion.fleet.workers.LinkSettings;
import io.aion.fleet.workers.MasterLink;
import io.aion.fleet.workers.ServiceBrokerClient;
import io.aion.send.trust.TrustedSockets;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.ApiToken;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A worker with send-anything's real link. In place of AION's other services it answers the link's calls itself: its one microservice,
 * {@code press}, gets 10 kanban a second at random times, and its {@code env.MODE} says what becomes of them.
 */
final class SimulatedWorker {

    static final String GIVES_UP = "gives-up";
    static final String HALVES = "halves";

    /** send-anything's defaults. */
    private static final LinkSettings SETTINGS =
            new LinkSettings(Duration.ofSeconds(5), Duration.ofSeconds(30), Duration.ofSeconds(5));

    /** @param at on {@link System#nanoTime()}'s scale */
    record Arrival(String mode, long at) {}

    private final String name;
    private final TrustedSockets sockets;
    private final ServiceBrokerClient broker;
    private final DeviceApi api;
    private final ProgramStore programs;
    private final Random random = new Random();
    private final List<Arrival> arrivals = new CopyOnWriteArrayList<>();
    private volatile ServicesFile file = ServicesFile.empty();
    private @Nullable MasterLink link;
    private String version = "";
    private long nextKanbanAt = System.nanoTime();
    private long handled;
    private long givenUp;

    SimulatedWorker(String name, Path folder, HttpServer server, ApiToken token) throws IOException {
        this.name = name;
        sockets = new TrustedSockets(
                Files.createDirectories(folder.resolve(name)),
                () -> name,
                false,
                Duration.ofDays(1),
                Clock.systemUTC());
        server.createContext("/" + name + "/", this::answer);
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/" + name;
        broker = new ServiceBrokerClient(url, token);
        programs = new ProgramStore(folder.resolve(name));
        api = new DeviceApi(url, token);
    }

    /** As {@code aionctl device join CODE --manage}, without connecting. */
    void join(String code) throws IOException {
        sockets.masterChoice().obey(sockets.join(code, Set.of()).name());
    }

    void connect() {
        link = new MasterLink(
                sockets::connectToMaster,
                sockets.masterChoice(),
                broker,
                api,
                new HealthWatch(api, _ -> Stream.empty()),
                programs,
                () -> file,
                SETTINGS);
        link.start();
    }

    void disconnect() {
        if (link != null) {
            link.close();
        }
    }

    /** The parts that it has got, oldest first. */
    List<Arrival> arrivals() {
        return arrivals;
    }

    /** Of its present part; empty without one. */
    String mode() {
        return arrivals.isEmpty() ? "" : arrivals.getLast().mode();
    }

    synchronized long givenUp() {
        return givenUp;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath().substring(name.length() + 1);
            byte[] body = answer(path, exchange.getRequestBody().readAllBytes()).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private synchronized String answer(String path, byte[] body) {
        work();
        if (path.equals("/api/file")) {
            file = ServicesParser.parse(body, "services.yml").file().orElseThrow();
            version = TextVersion.of(body);
            String mode = file.microservice("press").orElseThrow().env().getOrDefault("MODE", "");
            arrivals.add(new Arrival(mode, System.nanoTime()));
        }
        return switch (path) {
            case "/api/file/status" ->
                "{\"version\":\"%s\",\"fromMaster\":%b,\"secrets\":[]}".formatted(version, !version.isEmpty());
            case "/api/services" ->
                "[{\"name\":\"press\",\"instances\":[{\"number\":1,\"state\":\"running\",\"restarts\":0,\"failures\":0}]}]";
            case "/api/board/glance" -> """
                    {"services":[{"service":"press","number":1,"in":%d,"out":%1$d,"workMicros":%d,"waiting":0}],\
                    "cycles":[],"totals":{"waiting":0,"unrouted":0,"lost":0,"dead":%d}}\
                    """.formatted(handled, handled * 20_000, givenUp);
            case "/api/dead/by/service" -> "{\"press\":{\"count\":%d,\"reason\":\"wrong size\"}}".formatted(givenUp);
            case "/api/topology" -> "{\"alarm\":\"\"}";
            case "/api/sweeps/disk" -> "{\"disks\":[]}";
            case "/api/kanban/lag" -> "{\"behind\":false,\"message\":\"\"}";
            case "/api/rollout" -> "{\"state\":\"none\",\"summary\":\"\"}";
            default -> "{}";
        };
    }

    private void work() {
        while (System.nanoTime() - nextKanbanAt > 0) {
            if (mode().equals(GIVES_UP) && (handled + givenUp) % 10 == 9) {
                givenUp++;
            } else {
                handled++;
            }
            nextKanbanAt += (long) (random.nextExponential() * (mode().equals(HALVES) ? 2e8 : 1e8));
        }
    }
}

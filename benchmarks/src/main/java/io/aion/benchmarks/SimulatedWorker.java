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
import io.aion.spring.HealthFacts;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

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
        sockets.masterChoice().obey(sockets.joining().join(code, Set.of()).name());
    }

    void connect() {
        link = new MasterLink(
                sockets::connectToMaster,
                sockets.masterChoice(),
                broker,
                api,
                new HealthWatch(api, _ -> List.of(), Clock.systemUTC()),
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
            byte[] body = JsonMapper.shared()
                    .writeValueAsBytes(answer(path, exchange.getRequestBody().readAllBytes()));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private synchronized Object answer(String path, byte[] body) {
        work();
        if (path.equals("/api/file")) {
            file = ServicesParser.parse(body, "services.yml").file().orElseThrow();
            version = TextVersion.of(body);
            String mode = file.microservice("press").orElseThrow().env().getOrDefault("MODE", "");
            arrivals.add(new Arrival(mode, System.nanoTime()));
        }
        var press = new HealthFacts.Instance("press", 1, "running", HealthFacts.Condition.RUNNING, 0, 0, 0, "", "", "");
        var traffic = new HealthFacts.Traffic("press", 1, handled, handled, 0, 0, handled * 20_000, 0, false);
        return switch (path) {
            case "/api/file/status" ->
                Map.of("version", version, "fromMaster", !version.isEmpty(), "secrets", List.of());
            case "/api/facts/service-broker" -> new HealthFacts.Broker(List.of(press), "", "", null, List.of());
            case "/api/facts/status-kanban" ->
                new HealthFacts.Board(List.of(traffic), List.of(), 0, givenUp, 0, null, null, true);
            case "/api/facts/kanban-replicator" -> HealthFacts.NONE.log();
            case "/api/facts/data-sweeper" -> HealthFacts.NONE.disk();
            case "/api/facts/avis-backend" -> HealthFacts.NONE.avis();
            case "/api/dead/by/service" -> Map.of("press", new HealthFacts.Parked((int) givenUp, "wrong size"));
            default -> Map.of();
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

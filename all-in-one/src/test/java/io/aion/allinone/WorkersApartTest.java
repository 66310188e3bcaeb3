package io.aion.allinone;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.programs.ContentHash;
import io.aion.services.ProgramPins;
import io.aion.spring.CallerHeaders;
import io.aion.spring.ServiceProgram;
import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Tests how a master device distributes {@code services.yml} and programs to its workers. Each device runs two separate
 * services, as on Kubernetes: service-broker applies the file, and send-anything (the "link") connects the devices. A
 * worker's part is the {@code services.yml} that the master generates for it.
 */
@OnRabbitMq
class WorkersApartTest {

    private static final String FILE = """
            deviceName: office
            microservices:
              orders: {nextService: {default: [{name: press}]}}
              press: {targetNode: press-1, env: {NOTE: %s, PASSWORD: sesame}}
            """;

    @TempDir
    private Path folder;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    /** A running service. */
    private record Service(Path home, String url) {}

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : running) {
            one.close();
        }
        http.close();
    }

    @Test
    @Tag("more")
    void workerAppliesItsPartOfTheFileOrReportsWhyNot() throws Exception {
        TestVirtualHost office = host();
        TestVirtualHost press = host();
        Service master = broker("office", office, "1MB");
        Service worker = broker("press-1", press, "1200B");
        Service masterLink = sendAnything(master.home(), master, office);
        Service workerLink = sendAnything(worker.home(), worker, press);
        joinAsWorker(masterLink, workerLink);
        // The worker is "unused" until a microservice names it as its targetNode.
        await(() -> call(master, "GET", "/api/workers", ""), "\"state\":\"unused\"");

        // This part exceeds the worker's limit of 1200 bytes.
        call(master, "PUT", "/api/file", FILE.formatted("x".repeat(1200)));
        await(() -> call(master, "GET", "/api/workers", ""), "has more than 1200 bytes");
        assertThat(call(worker, "GET", "/api/file", "")).doesNotContain("press:");

        call(master, "PUT", "/api/file", FILE.formatted("short"));
        await(() -> call(master, "GET", "/api/workers", ""), "\"state\":\"current\"");
        assertThat(call(worker, "GET", "/api/file", "")).contains("NOTE: short");
        // The part allows the master to send kanban (messages) to "press".
        await(() -> call(workerLink, "GET", "/api/trust", ""), "\"allowed\":[\"press\"]");
        // The master has no address for the worker, so it uses the connection that the worker has opened. "idle" means
        // connected, with nothing to send.
        await(() -> call(masterLink, "GET", "/api/transfers", ""), "\"state\":\"idle\"");

        // The worker's health report is incomplete, because only service-broker runs behind its api-url.
        await(() -> call(master, "GET", "/api/workers", ""), "\"services\":[{\"name\":\"press\"");
        assertThat(call(master, "GET", "/api/workers", "")).contains("\"complete\":false");
        assertProgramIsDistributedToTheWorker(master, worker);
        assertMasterForwardsCallsWithTheCallersRights(masterLink, workerLink);

        // A clone of the worker, with the same name and key, is refused and reported.
        Path copy = folder.resolve("copy");
        Files.createDirectories(copy.resolve("devices"));
        for (String file : List.of("token", "devices/key", "devices/trusted", "devices/master")) {
            Files.copy(worker.home().resolve(file), copy.resolve(file));
        }
        Service copyLink = sendAnything(copy, worker, press);
        await(() -> call(copyLink, "GET", "/api/trust", ""), "another device called 'press-1' is connected");
        await(() -> call(master, "GET", "/api/workers", ""), "a second device with this name and key");

        // Both devices report that the master has removed the worker.
        call(masterLink, "DELETE", "/api/trust/press-1", "");
        await(() -> call(master, "GET", "/api/workers", ""), "\"state\":\"removed\"");
        await(() -> call(workerLink, "GET", "/api/trust", ""), "one has removed the other");
    }

    /** A held worker is pinned to its revision of the file, but must still learn that a device was removed. */
    @Test
    @Tag("more")
    void deviceRemovalReachesAHeldWorkerAndListsUnconfirmedWorkers() throws Exception {
        TestVirtualHost office = host();
        Service master = broker("office", office, "1MB");
        Service masterLink = sendAnything(master.home(), master, office);
        List<Service> links = new ArrayList<>();
        int archivePort = FreePorts.next();
        for (String name : List.of("press", "archive")) {
            TestVirtualHost host = host();
            Service worker = broker(name, host, "1MB");
            links.add(
                    sendAnything(worker.home(), worker, host, name.equals("archive") ? archivePort : FreePorts.next()));
            joinAsWorker(masterLink, links.getLast());
            await(() -> call(master, "GET", "/api/workers", ""), name);
        }
        Service press = links.getFirst();
        Service archive = links.getLast();
        call(master, "PUT", "/api/file", """
                deviceName: office
                devices: {archive: {addr: 127.0.0.1, aionPort: %d}}
                microservices:
                  outbox: {targetNode: press, nextService: {default: [{name: store}]}}
                  store: {targetNode: archive}
                """.formatted(archivePort));
        Callable<String> transfers = () -> call(press, "GET", "/api/transfers", "");
        String connected = "\"device\":\"archive\",\"state\":\"idle\"";
        await(transfers, connected);
        call(master, "POST", "/api/workers/press/hold", "");

        // "unconfirmed" lists the workers that may still trust the removed device.
        assertThat(call(masterLink, "DELETE", "/api/trust/archive", "")).isEqualTo("{\"unconfirmed\":[]}");
        await(transfers, "the devices have not joined");

        joinAsWorker(masterLink, archive);
        await(transfers, connected);

        // While press does not let the master manage it, it misses the removal. It catches up afterwards.
        call(press, "PUT", "/api/trust/office", "{\"manage\":false}");
        assertThat(call(masterLink, "DELETE", "/api/trust/archive", "")).isEqualTo("{\"unconfirmed\":[\"press\"]}");
        call(press, "PUT", "/api/trust/office", "{\"manage\":true}");
        await(transfers, "the devices have not joined");
    }

    private void joinAsWorker(Service masterLink, Service workerLink) throws Exception {
        // The master's port for devices opens a moment after its start.
        String code = Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(AssertionError.class)
                .until(() -> call(masterLink, "POST", "/api/trust/invitations", "{}"), _ -> true)
                .replaceAll("^.*:\"|\"}$", "");
        assertThat(call(workerLink, "POST", "/api/trust", "{\"code\":\"" + code + "\",\"manage\":true}"))
                .contains("\"manages\":true");
    }

    private void assertMasterForwardsCallsWithTheCallersRights(Service master, Service worker) throws Exception {
        String file = "/api/workers/press-1/api/file";
        // Only a caller with the token sees the password or may change the file.
        assertThat(call(master, "GET", file, "")).contains("sesame");
        assertThat(asViewer(master, "GET", file).body()).contains("NOTE: short").doesNotContain("sesame");
        assertThat(asViewer(master, "PUT", file).statusCode()).isEqualTo(401);
        assertThat(call(master, "PUT", file + "?dryRun=true", "microservices: {oven: {}}"))
                .contains("\"name\":\"oven\"");
        // "*" calls all devices, and only press-1 runs "press". The call may time out on a busy machine.
        Callable<String> all = () -> call(master, "GET", "/api/workers/*/api/services/press", "");
        await(all, "{\"device\":\"office\",\"status\":404");
        await(all, "{\"device\":\"press-1\",\"status\":200");
        assertThat(asViewer(master, "GET", "/api/workers/press-9/api/file").body())
                .contains("there is no worker 'press-9'");
        // A forwarded call cannot be forwarded again.
        assertThat(asViewer(master, "GET", "/api/workers/*/api/workers/*/api/file")
                        .statusCode())
                .isEqualTo(400);

        // A worker that no longer lets the master manage it refuses the calls.
        call(worker, "PUT", "/api/trust/office", "{\"manage\":false}");
        assertThat(asViewer(master, "GET", file).statusCode()).isEqualTo(403);
    }

    /** Sends a request without the token, which gives read-only access. */
    private HttpResponse<String> asViewer(Service service, String method, String path) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(service.url() + path))
                        .method(method, BodyPublishers.noBody())
                        .build(),
                BodyHandlers.ofString());
    }

    private void assertProgramIsDistributedToTheWorker(Service master, Service worker) throws Exception {
        String file = FILE.formatted("short")
                + "  tool: {targetNode: press-1, command: [./tool/run], startup: yes, withoutKanban: yes}\n";
        Path tool = Files.createDirectories(master.home().resolve("config/tool/lib"))
                .resolveSibling("run");
        // The program copies its file "word" to "said", which shows the version that runs on the worker.
        Files.writeString(tool, "#!/bin/sh\ncd \"${0%/*}\" && cat word >\"$AION_HOME/said\"\n");
        Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwxr-xr-x"));
        byte[] model = "0123456789".repeat(120_000).getBytes(StandardCharsets.UTF_8);
        Path stored = master.home().resolve("programs/files/" + ContentHash.of(model));
        Files.write(tool.resolveSibling("model"), model);
        Files.writeString(tool.resolveSibling("lib/empty"), "");
        Path word = Files.writeString(tool.resolveSibling("word"), "one");
        Path programOutput = Files.writeString(worker.home().resolve("said"), "");

        // An earlier fetch left the first bytes of the model in the worker's program store. A file in place of the
        // folder "manifests" makes the next fetch fail.
        Path store = Files.createDirectories(worker.home().resolve("programs/files"));
        Files.write(store.resolve(stored.getFileName() + ".part"), Arrays.copyOf(model, 100_000));
        Path obstacle = Files.createFile(store.resolveSibling("manifests"));
        call(master, "PUT", "/api/file", file);
        await(() -> call(master, "GET", "/api/workers", ""), "could not fetch the folder ./tool");

        // Damages the first byte of two files on the master. The model still arrives intact, because its fetch resumes
        // after that byte. "word" does not.
        damage(stored);
        damage(stored.resolveSibling(ContentHash.of(word)));
        Files.delete(obstacle);
        await(() -> call(master, "GET", "/api/workers", ""), "word arrived with a wrong hash");
        assertThat(call(worker, "GET", "/api/file", "")).doesNotContain("tool:");

        // Applying the file again repairs the master's copy.
        call(master, "PUT", "/api/file", file);
        await(() -> Files.readString(programOutput), "one");
        String first = call(master, "GET", "/api/file", "");

        Files.writeString(word, "two");
        assertThat(call(master, "PUT", "/api/file", file)).contains("program ./tool");
        await(() -> Files.readString(programOutput), "two");

        // A rollback works without the master's program store, because the worker still has the first version.
        Files.move(master.home().resolve("programs"), master.home().resolve("gone"));
        call(master, "PUT", "/api/file?rollback=true", first);
        await(() -> Files.readString(programOutput), "one");
        // The program is not assigned to press-2 (404). For press-1, the master no longer has its files (409).
        assertThat(pieceStatus(master, "press-2", first)).isEqualTo(404);
        assertThat(pieceStatus(master, "press-1", first)).isEqualTo(409);
    }

    private static void damage(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        content[0]++;
        Files.write(file.resolveSibling("damaged"), content);
        Files.move(file.resolveSibling("damaged"), file, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Returns the HTTP status that a worker gets when it requests one byte of the version of {@code ./tool} in the
     * given file.
     */
    private int pieceStatus(Service master, String worker, String file) throws Exception {
        String id = ProgramPins.read(file.getBytes(StandardCharsets.UTF_8)).get("./tool");
        HttpRequest request = HttpRequest.newBuilder(URI.create(master.url() + "/api/programs/" + id + "?bytes=1"))
                .header(CallerHeaders.USER, worker)
                .build();
        return http.send(request, BodyHandlers.discarding()).statusCode();
    }

    private TestVirtualHost host() {
        TestVirtualHost host = TestBroker.get().newVirtualHost();
        running.push(host);
        return host;
    }

    /** Starts a device's service-broker, which accepts a {@code services.yml} up to the size {@code fileLimit}. */
    private Service broker(String device, TestVirtualHost host, String fileLimit) throws Exception {
        Path config = Files.createDirectories(folder.resolve(device).resolve("config"));
        Files.writeString(config.resolve("services.yml"), "deviceName: " + device + "\nmicroservices: {}\n");
        return start(
                "service-broker",
                "io.aion.broker.ServiceBroker",
                folder.resolve(device),
                host,
                "--aion.service-broker.kanban-url=",
                "--aion.service-broker.new-queue-pause=0s",
                "--aion.service-broker.file-limit=" + fileLimit);
    }

    private Service sendAnything(Path home, Service broker, TestVirtualHost host) throws Exception {
        return sendAnything(home, broker, host, FreePorts.next());
    }

    private Service sendAnything(Path home, Service broker, TestVirtualHost host, int devicePort) throws Exception {
        return start(
                "send-anything",
                "io.aion.send.SendAnything",
                home,
                host,
                "--aion.send-anything.broker-url=" + broker.url(),
                "--aion.send-anything.api-url=" + broker.url(),
                "--aion.send-anything.file-every=100ms",
                "--aion.send-anything.longest-pause=500ms",
                "--aion.send-anything.device.address=127.0.0.1",
                "--aion.send-anything.device.port=" + devicePort,
                "--aion.send-anything.original.port=0");
    }

    private Service start(String name, String main, Path home, TestVirtualHost host, String... settings)
            throws Exception {
        List<String> all = new ArrayList<>(List.of(settings));
        all.addAll(List.of(
                // Not all-in-one's application.yml.
                "--spring.config.name=none",
                "--server.port=0",
                "--management.server.port=-1",
                "--aion.home=" + home,
                "--aion.rabbitmq.url=" + host.amqp(),
                "--aion.rabbitmq.management-url=" + host.management()));
        ConfigurableApplicationContext context =
                ServiceProgram.of(Class.forName(main), name).run(all.toArray(String[]::new));
        running.push(context);
        return new Service(home, "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port"));
    }

    /** Sends a request with the token, asserts status 200, and returns the body. */
    private String call(Service service, String method, String path, String body) throws Exception {
        String token = Files.readString(service.home().resolve("token")).strip();
        HttpRequest request = HttpRequest.newBuilder(URI.create(service.url() + path))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", path.contains("/api/file") ? "application/yaml" : "application/json")
                .method(method, BodyPublishers.ofString(body))
                .build();
        var answer = http.send(request, BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }

    /** Waits until the result of {@code answer} contains the given text. */
    private static void await(Callable<String> answer, String part) {
        Awaitility.await()
                .dontCatchUncaughtExceptions()
                .atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(() -> assertThat(answer.call()).contains(part));
    }
}

package io.aion.system;

import static org.awaitility.Awaitility.await;

import io.aion.testing.FreePorts;
import io.aion.testing.TestBroker;
import io.aion.testing.TestRedis;
import io.aion.testing.TestVirtualHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs a whole device: RabbitMQ, Redis, the store, all-in-one, and the microservices of its services.yml. Each is a
 * real process with its own ports and folders.
 */
final class Device implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    private final Path folder;
    private final Path home;
    private final TestBroker broker;
    private final boolean shared;
    private final TestVirtualHost host;
    private final TestRedis redis = TestRedis.own();
    private final int api = FreePorts.next();
    private final int management = FreePorts.next();
    private final int grpc = FreePorts.next();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Part store;
    private final Part allInOne;

    /** @param options additional options for all-in-one */
    Device(Path folder, String... options) throws IOException {
        this(folder, TestBroker.own(), options);
    }

    /** Starts a device on a RabbitMQ that the test has chosen. Closing the device closes that RabbitMQ. */
    Device(Path folder, TestBroker broker, String... options) throws IOException {
        this(folder, broker, (host, redis) -> {}, options);
    }

    /** Starts a device in a virtual host of the shared RabbitMQ, for tests that neither stop nor fill RabbitMQ. */
    static Device onShared(Path folder, String... options) throws IOException {
        return new Device(folder, TestBroker.get(), true, (host, redis) -> {}, options);
    }

    /**
     * Starts a device on existing state.
     *
     * @param folder may contain the folders {@code home} and {@code store} of an earlier AION
     * @param fill loads data into RabbitMQ and Redis before AION starts
     */
    Device(Path folder, TestBroker broker, BiConsumer<TestVirtualHost, TestRedis> fill, String... options)
            throws IOException {
        this(folder, broker, false, fill, options);
    }

    private Device(
            Path folder,
            TestBroker broker,
            boolean shared,
            BiConsumer<TestVirtualHost, TestRedis> fill,
            String... options)
            throws IOException {
        this.folder = folder;
        this.broker = broker;
        this.shared = shared;
        this.host = broker.newVirtualHost();
        fill.accept(host, redis);
        this.home = Files.createDirectories(folder.resolve("home"));
        int storePort = FreePorts.next();
        store = new Part(
                "store",
                folder,
                Programs.store(
                        "--port",
                        Integer.toString(storePort),
                        "--data",
                        folder.resolve("store").toString()),
                Map.of());
        allInOne = new Part(
                "all-in-one",
                folder,
                allInOne(
                        options,
                        "--aion.home=" + home,
                        // A graceful stop at the end of the test also stops the microservices. A kill does not.
                        "--aion.service-broker.stop-instances=true",
                        "--aion.rabbitmq.url=" + host.amqp(),
                        "--aion.rabbitmq.management-url=" + host.management(),
                        "--aion.redis.url=" + redis.url(),
                        "--aion.mongodb.url=mongodb://127.0.0.1:" + storePort + "/aion",
                        "--server.port=" + api,
                        "--management.server.port=" + management,
                        "--aion.status-kanban.grpc.port=" + grpc),
                Map.of());
        try {
            awaitReady();
        } catch (AssertionError e) {
            close(); // the constructor fails, so the test cannot close this object
            throw e;
        }
    }

    TestBroker broker() {
        return broker;
    }

    TestVirtualHost host() {
        return host;
    }

    TestRedis redis() {
        return redis;
    }

    Part store() {
        return store;
    }

    Part allInOne() {
        return allInOne;
    }

    /** Returns the URI of the virtual host, including its password. */
    String amqp() {
        return host.amqp();
    }

    int grpc() {
        return grpc;
    }

    int management() {
        return management;
    }

    Path home() {
        return home;
    }

    /**
     * Sends a GET request and returns the response, whatever its status. Paths under {@code /actuator} go to the
     * management port.
     */
    Answer ask(String path) {
        int port = path.startsWith("/actuator") ? management : api;
        try {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                            .timeout(TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            return new Answer(response.statusCode(), response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(allInOne.tail(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** An HTTP response. */
    record Answer(int status, String body) {}

    /** Sends a request with the token, and returns the JSON response. */
    JsonNode change(String method, String path, String body) {
        return change(method, path, body.getBytes(StandardCharsets.UTF_8));
    }

    /** Sends a request whose body may be in any encoding. */
    JsonNode change(String method, String path, byte[] body) {
        return JsonMapper.shared().readTree(call(method, path, body));
    }

    /** Returns an aionctl that talks to this device. */
    Aionctl aionctl() {
        return new Aionctl(folder, Map.of("AION_URL", "http://127.0.0.1:" + api, "AION_HOME", home.toString()));
    }

    /** Returns the path of the device's services.yml. */
    Path servicesFile() {
        return home.resolve("config/services.yml");
    }

    Path data() {
        return home.resolve("Data");
    }

    /** Waits until every service reports that it is ready. */
    void awaitReady() {
        try {
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> status("http://127.0.0.1:" + management + "/actuator/health/readiness") == 200);
        } catch (RuntimeException e) {
            throw new AssertionError("not ready within " + TIMEOUT + "; " + allInOne.tail(), e);
        }
    }

    /** Applies a services.yml as aionctl does. */
    JsonNode apply(String yaml) {
        return change("PUT", "/api/file", yaml);
    }

    /** Sends a GET request and returns the JSON response. */
    JsonNode get(String path) {
        return JsonMapper.shared().readTree(text(path));
    }

    /** Sends a GET request and returns the response as text. */
    String text(String path) {
        return call("GET", path, new byte[0]);
    }

    /** Returns the process of the microservice's first instance, as the service broker reports it. */
    ProcessHandle process(String service) {
        JsonNode instance = get("/api/services/" + service).path("instances").path(0);
        return ProcessHandle.of(instance.path("pid").asLong(-1))
                .orElseThrow(() -> new AssertionError("no process of " + service + ": " + instance));
    }

    String call(String method, String path, byte[] body) {
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api + path))
                    .header(
                            "Authorization",
                            "Bearer " + Files.readString(home.resolve("token")).strip())
                    .header("Content-Type", "application/yaml")
                    .timeout(TIMEOUT)
                    .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                    .build();
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() >= 300) {
                throw new AssertionError(method + " " + path + ": " + response.statusCode() + " " + response.body());
            }
            return response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(allInOne.tail(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private int status(String url) {
        try {
            return http.send(
                            HttpRequest.newBuilder(URI.create(url))
                                    .timeout(Duration.ofSeconds(5))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        } catch (IOException e) {
            return 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    @Override
    public void close() {
        allInOne.close();
        store.close();
        redis.close();
        if (shared) {
            host.close();
        } else {
            broker.close();
        }
    }

    private static List<String> allInOne(String[] options, String... settings) throws IOException {
        List<String> command = Programs.allInOne();
        command.addAll(List.of(settings));
        command.addAll(List.of(options));
        return command;
    }
}

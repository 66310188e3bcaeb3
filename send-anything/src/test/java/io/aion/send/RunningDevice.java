package io.aion.send;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.send.outgoing.DeviceSenderStatus;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.spring.ServiceProgram;
import io.aion.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs the complete send-anything service of one device, and calls its API as aionctl does. */
final class RunningDevice implements AutoCloseable {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    final int port;
    private final Path home;
    private final ConfigurableApplicationContext context;

    RunningDevice(Path home, String amqp, String services) throws IOException {
        this(home, amqp, services, FreePorts.next());
    }

    RunningDevice(Path home, String amqp, String services, int port, String... settings) throws IOException {
        this.home = home;
        this.port = port;
        Files.createDirectories(home.resolve("config"));
        Files.writeString(home.resolve("config/services.yml"), services);
        List<String> all = new ArrayList<>(List.of(settings));
        all.addAll(List.of(
                "--server.port=0",
                "--management.server.port=0",
                "--management.endpoint.health.show-details=always",
                "--aion.home=" + home,
                "--aion.rabbitmq.url=" + amqp,
                "--aion.send-anything.device.address=127.0.0.1",
                "--aion.send-anything.device.port=" + port,
                "--aion.send-anything.original.port=0",
                "--aion.send-anything.broker-url=",
                "--aion.send-anything.api-url=http://127.0.0.1:" + FreePorts.next(),
                "--aion.send-anything.device.keep-free=0B"));
        context = ServiceProgram.of(SendAnything.class, "send-anything").run(all.toArray(String[]::new));
    }

    /** Calls the API with the token, checks the status, and returns the response body. */
    String call(int status, String method, String path, String json, String... headers) throws Exception {
        String http = Objects.requireNonNull(context.getEnvironment().getProperty("local.server.port"));
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + http + path))
                .header(
                        "Authorization",
                        "Bearer " + Files.readString(home.resolve("token")).strip())
                .header("Content-Type", "application/json")
                .method(method, json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json));
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<String> answer = HTTP.send(request.build(), BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        return answer.body();
    }

    /** Returns the health details, which include the reason why kanban for the other device wait. */
    String health() throws Exception {
        String management = Objects.requireNonNull(context.getEnvironment().getProperty("local.management.port"));
        return HTTP.send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + management + "/actuator/health"))
                                .build(),
                        BodyHandlers.ofString())
                .body();
    }

    /** Returns whether the other device has yet to confirm any sent kanban. */
    boolean isSending() {
        return context.getBean(DeviceSenders.class).statuses().values().stream().anyMatch(DeviceSenderStatus::isBusy);
    }

    @Override
    public void close() {
        context.close();
    }
}

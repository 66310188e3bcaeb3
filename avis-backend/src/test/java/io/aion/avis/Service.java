package io.aion.avis;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.ServiceProgram;
import io.aion.spring.audit.AuditLog;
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
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs avis-backend on free ports, and builds HTTP requests to it. */
final class Service implements AutoCloseable {

    static final HttpClient HTTP = HttpClient.newHttpClient();

    private final Path home;
    private final ConfigurableApplicationContext context;

    /**
     * Starts avis-backend.
     *
     * @param program the standalone application, or the part that all-in-one includes
     */
    Service(Class<?> program, Path home, String... settings) {
        this.home = home;
        List<String> all = new ArrayList<>(List.of(settings));
        all.addAll(List.of(
                "--server.port=0",
                "--management.server.port=0",
                "--aion.avis-backend.forward.port=0",
                "--aion.home=" + home));
        context = ServiceProgram.of(program, "avis-backend")
                .properties("aion.avis-backend.gateway.send-anything=http://127.0.0.1:" + FreePorts.next())
                .run(all.toArray(String[]::new));
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    URI uri(String path) {
        return at("local.server.port", path);
    }

    URI actuator(String path) {
        return at("local.management.port", path);
    }

    private URI at(String port, String path) {
        return URI.create("http://127.0.0.1:"
                + Objects.requireNonNull(context.getEnvironment().getProperty(port)) + path);
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(uri(path));
    }

    HttpRequest.Builder post(String path, String json) {
        return request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json));
    }

    HttpResponse<String> get(String path) throws Exception {
        return send(request(path));
    }

    /** Returns the action, person, subject and result of each entry in the audit log. */
    List<String> audit() throws IOException {
        List<String> entries = new ArrayList<>();
        bean(AuditLog.class)
                .read(
                        Instant.EPOCH,
                        one -> entries.add(String.join(", ", one.action(), one.person(), one.subject(), one.result())));
        return entries;
    }

    String token() throws IOException {
        return Files.readString(home.resolve("token")).strip();
    }

    static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }

    static void assertProblem(HttpResponse<String> response, int status, String detail) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(header(response, "Content-Type")).startsWith("application/problem+json");
        assertThat(response.body()).contains(detail);
    }

    @Override
    public void close() {
        context.close();
    }
}

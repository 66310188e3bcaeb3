package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestMongo;
import io.aion.testing.TestRedis;
import io.aion.testing.TestVirtualHost;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that each of AION's services starts with {@code java -jar}, as its README says, and that changing a log level
 * through Spring's actuator needs the API token. {@code Part} is a child process, and {@code tail()} its last output.
 */
@OnRabbitMq
@Tag("more")
class ServiceJarsTest {

    private final HttpClient http = HttpClient.newHttpClient();
    private final int actuatorPort = FreePorts.next();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "service-broker",
                "status-kanban",
                "kanban-replicator",
                "send-anything",
                "data-sweeper",
                "avis-backend",
                "all-in-one"
            })
    void jarStartsAndChangesALogLevelOnlyWithTheToken(String service, @TempDir Path home) throws Exception {
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                Part program = new Part(service, home, command(service, home, host), Map.of())) {
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> !program.isAlive() || send(loggerRequest()).statusCode() == 200);
            assertThat(program.isAlive()).as(program.tail()).isTrue();

            assertThat(setDebug("wrong")).isEqualTo(401);
            assertThat(send(loggerRequest()).body()).contains("INFO").doesNotContain("DEBUG");
            assertThat(setDebug(Files.readString(home.resolve("token")).strip()))
                    .isEqualTo(204);
            assertThat(send(loggerRequest()).body()).contains("DEBUG");
        }
    }

    private List<String> command(String service, Path home, TestVirtualHost host) throws IOException {
        List<String> command = Programs.service();
        Path target = Programs.root().resolve(service).resolve("target");
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(target, "{*-exec,all-in-one}.jar")) {
            command.addAll(List.of("-jar", jars.iterator().next().toString()));
        }
        command.addAll(List.of(
                "--aion.home=" + home,
                "--aion.rabbitmq.url=" + host.amqp(),
                "--aion.rabbitmq.management-url=" + host.management(),
                "--aion.redis.url=" + TestRedis.get().url(),
                "--aion.mongodb.url=" + TestMongo.get().url() + "/"
                        + TestMongo.get().newDatabase(),
                "--server.port=0",
                "--management.server.port=" + actuatorPort));
        for (String port : List.of(
                "service-broker.original",
                "status-kanban.grpc",
                "send-anything.device",
                "send-anything.original",
                "data-sweeper.sweeper",
                "avis-backend.forward")) {
            if (service.equals("all-in-one") || port.startsWith(service)) {
                command.add("--aion." + port + ".port=" + FreePorts.next());
            }
        }
        return command;
    }

    private int setDebug(String token) throws IOException, InterruptedException {
        return send(loggerRequest()
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString("{\"configuredLevel\": \"DEBUG\"}")))
                .statusCode();
    }

    private HttpRequest.Builder loggerRequest() {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + actuatorPort + "/actuator/loggers/io.aion"))
                .timeout(Duration.ofSeconds(20));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}

package io.aion.broker;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.broker.api.original.OriginalServer;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests an operator's actions on the HTTP API of the service broker, AION's orchestrator, with a real RabbitMQ and real
 * processes.
 *
 * <p>A kanban is a message, and {@code before.NAME.001} is the input queue of a microservice's first instance. Draining
 * empties the queue of a removed microservice. Setting aside moves waiting kanban to the dead-letter queue.
 */
@OnRabbitMq
@Tag("more")
class InterventionsOverHttpTest {

    @TempDir
    private static Path home;

    private static TestVirtualHost host;
    private static ConfigurableApplicationContext broker;
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @BeforeAll
    static void start() {
        host = TestBroker.get().newVirtualHost();
        broker = ServiceBroker.application()
                .run(
                        "--server.port=0",
                        "--management.server.port=0",
                        "--aion.home=" + home,
                        "--aion.rabbitmq.url=" + host.amqp(),
                        "--aion.rabbitmq.management-url=" + host.management(),
                        "--aion.service-broker.kanban-url=",
                        "--aion.service-broker.resync=500ms",
                        "--aion.service-broker.new-queue-pause=0s",
                        "--aion.service-broker.stop-instances=true");
    }

    @AfterAll
    static void stop() {
        broker.close();
        HTTP.close();
        host.broker().api().delete("/users/aion-" + host.name());
        host.close();
    }

    @Test
    void portForTheOriginalAionToolsIsClosedByDefault() {
        assertThat(broker.getBeansOfType(OriginalServer.class)).isEmpty();
    }

    @Test
    void restartsOneInstanceOrAll() throws Exception {
        apply("microservices: {twice: {command: [sleep, '300'], always: yes, withoutKanban: yes, scale: 2}}");
        await().until(() -> pids("twice").size() == 2);
        List<Long> before = pids("twice");

        assertThat(call("POST", "/api/services/twice/restart?number=2", "").statusCode())
                .isEqualTo(200);
        await().until(() -> pids("twice").size() == 2 && !pids("twice").contains(before.getLast()));
        assertThat(pids("twice")).contains(before.getFirst());

        call("POST", "/api/services/twice/restart", "");
        await().until(() -> pids("twice").size() == 2 && !pids("twice").contains(before.getFirst()));
        // An unknown instance number and a misspelt name are refused.
        assertThat(call("POST", "/api/services/twice/restart?number=3", "").body())
                .contains("numbered 1 to 2");
        assertThat(call("POST", "/api/services/twise/restart", "").statusCode()).isEqualTo(404);
    }

    @Test
    void environmentOfAnInstanceWithholdsAllPasswordsExceptRabbitMqs() throws Exception {
        apply("microservices: {by-hand: {scale: 2, env: {LINE: north, DB_PASSWORD: hunter22}}}");
        String path = "/api/services/by-hand/2/environment";
        await().until(() -> call("POST", path, "").statusCode() == 200);

        JsonNode answer = json(call("POST", path, ""));
        assertThat(answer.at("/variables/AION_QUEUE").asString()).isEqualTo("before.by-hand.002");
        assertThat(answer.at("/variables/LINE").asString()).isEqualTo("north");
        assertThat(answer.at("/variables/AION_AMQP_URL").asString()).matches("amqp://.+:[^*]+@.+");
        assertThat(answer.path("withheld").toString()).isEqualTo("[\"DB_PASSWORD\"]");
        assertThat(answer.toString()).doesNotContain("hunter22");
        // GET is not allowed, and there is no instance 3.
        assertThat(call("GET", path, "").statusCode()).isEqualTo(405);
        assertThat(call("POST", "/api/services/by-hand/3/environment", "").statusCode())
                .isEqualTo(404);
    }

    @Test
    void removedMicroserviceStaysListedUntilItsKanbanAreDrained() throws Exception {
        apply("microservices: {keeper: {}, hangs: {command: [sleep, '300']}}");
        try (Connection connection = host.connect()) {
            Channel channel = connection.createChannel();
            await().until(() -> instance("hangs").path("waiting").isNumber());
            channel.basicPublish("", "before.hangs.001", null, new byte[] {'1'});
            await().until(() -> pids("hangs").size() == 1);
            apply("microservices: {keeper: {}}");
            await().until(() -> instance("hangs").path("state").asString().equals("draining"));

            // Simulates a handler that never acknowledges the kanban.
            channel.basicConsume("before.hangs.001", false, (tag, delivery) -> {}, tag -> {});
            // The drain stops the instance, but can't move the kanban while this consumer holds it.
            await().until(() -> call("POST", "/api/services/hangs/drain?to=keeper", "")
                    .body()
                    .contains("hangs-001"));
            await().until(() -> instance("hangs")
                    .path("reason")
                    .asString()
                    .contains("no instance is processing the 1 kanban left"));
        }
        // The consumer is gone. The microservice stays listed until a second drain has moved the kanban.
        assertThat(json(call("GET", "/api/services/hangs", "")).path("removed").asBoolean())
                .isTrue();
        assertThat(call("GET", "/api/services/hangs/explain", "").body()).contains("aionctl drain hangs");

        await().until(() ->
                call("POST", "/api/services/hangs/drain?to=keeper", "").body().contains("\"moved\":1"));
        await().until(() -> call("GET", "/api/services/hangs", "").statusCode() == 404);
    }

    @Test
    void settingAsideStopsTheInstanceThatHoldsTheKanban() throws Exception {
        apply("microservices: {holds: {command: [sleep, '300'], always: yes}}");
        try (Connection connection = host.connect()) {
            Channel channel = connection.createChannel();
            await().until(() -> instance("holds").path("waiting").isNumber());
            channel.basicPublish("", "before.holds.001", null, new byte[] {'1'});
            await().until(() -> pids("holds").size() == 1);
            ProcessHandle process = ProcessHandle.of(pids("holds").getFirst()).orElseThrow();
            // Simulates the handler with a consumer that holds the kanban until the process exits.
            channel.basicConsume("before.holds.001", false, (tag, delivery) -> {}, tag -> {});
            await().until(() ->
                    call("POST", "/api/services/holds/waiting/set-aside", "").statusCode() == 202);
            await().until(() -> !process.isAlive());
        }
        await().until(() ->
                call("GET", "/api/services/holds/waiting/emptying", "").body().contains("\"running\":false"));
        // A misspelt name is refused, and so is deleting dead letters without naming their queue.
        assertThat(call("POST", "/api/services/holdz/waiting/drop", "").statusCode())
                .isEqualTo(404);
        assertThat(call("DELETE", "/api/dead", "").statusCode())
                .as("without a queue")
                .isEqualTo(400);
    }

    /** Uploads this text as services.yml. */
    private static void apply(String file) throws Exception {
        HttpResponse<String> answer = call("PUT", "/api/file", file);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    private static List<Long> pids(String service) throws Exception {
        return json(call("GET", "/api/services/" + service, ""))
                .path("instances")
                .valueStream()
                .filter(instance -> instance.path("state").asString().equals("running"))
                .map(instance -> instance.path("pid").asLong())
                .toList();
    }

    private static JsonNode instance(String service) throws Exception {
        return json(call("GET", "/api/services/" + service, ""))
                .path("instances")
                .path(0);
    }

    private static JsonNode json(HttpResponse<String> response) {
        return JsonMapper.shared().readTree(response.body());
    }

    private static HttpResponse<String> call(String method, String path, String body) throws Exception {
        String port = broker.getEnvironment().getProperty("local.server.port");
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header(
                        "Authorization",
                        "Bearer " + Files.readString(home.resolve("token")).strip())
                .build();
        return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    }
}

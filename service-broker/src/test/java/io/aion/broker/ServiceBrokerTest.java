package io.aion.broker;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.broker.api.original.OriginalClient;
import io.aion.broker.api.original.OriginalServer;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.message.DeadHeaders;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the whole service broker over HTTP, with a real RabbitMQ and real processes. The service broker turns
 * services.yml (the file) into queues and running microservices, which exchange kanban (messages).
 *
 * <p>"hunter2" and "hunter3" are secrets, which only a request with the token may see.
 */
@OnRabbitMq
@TestMethodOrder(MethodOrderer.MethodName.class) // The first test needs a service broker without a file.
class ServiceBrokerTest {

    private static final String FILE = """
        deviceName: here
        devices:
          far:
            addr: 10.1.1.1
            username: u
            password: hunter2
        microservices:
          clock:
            command: [sh, -c, "echo started; sleep 300"]
            startup: yes
            always: yes
            env:
              DB_PASSWORD: hunter3
            nextService:
              default:
                - name: report
              alert:
                - name: report
                  device: far
          report:
            command: ["true"]
          lost:
            command: [/nowhere/program]
            startup: yes
            always: yes
          empty: {}
          later:
            command: ["true"]
            interval: 3600000
        """;

    @TempDir
    private static Path home;

    private static TestVirtualHost host;
    private static ConfigurableApplicationContext broker;
    private static String base;
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @BeforeAll
    static void start() {
        host = TestBroker.get().newVirtualHost();
        broker = ServiceBroker.application()
                .run(
                        "--server.port=0",
                        "--aion.service-broker.kanban-url=",
                        "--management.server.port=0",
                        "--aion.home=" + home,
                        "--aion.rabbitmq.url=" + host.amqp(),
                        "--aion.rabbitmq.management-url=" + host.management(),
                        "--aion.service-broker.original.address=127.0.0.1",
                        "--aion.service-broker.original.port=0",
                        "--aion.service-broker.resync=500ms",
                        "--aion.service-broker.new-queue-pause=0s",
                        "--aion.service-broker.stop-instances=true");
        base = "http://127.0.0.1:" + broker.getEnvironment().getProperty("local.server.port");
    }

    @AfterAll
    static void stop() {
        broker.close();
        HTTP.close();
        host.broker().api().delete("/users/aion-" + host.name());
        host.close();
    }

    /** Sends no token, because this POST only reads. */
    private static String firstOutput() throws Exception {
        HttpRequest all = HttpRequest.newBuilder(URI.create(base + "/api/output/lines"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"reached\":{}}"))
                .build();
        try (Stream<String> lines =
                HTTP.send(all, HttpResponse.BodyHandlers.ofLines()).body()) {
            return lines.filter(line -> line.contains("clock")).findFirst().orElse("");
        }
    }

    @Test
    void appliesAFileRunsItAndReportsItsStatus() throws Exception {
        // A dry run applies nothing.
        assertThat(call("PUT", "/api/file?dryRun=true", FILE).statusCode()).isEqualTo(200);
        assertThat(json(call("GET", "/api/services", ""))).isEmpty();

        HttpResponse<String> applied = call("PUT", "/api/file", FILE);
        assertThat(applied.statusCode()).isEqualTo(200);
        assertThat(json(applied).path("changed").asBoolean()).isTrue();
        assertThat(applied.body()).contains("clock").doesNotContain("hunter");

        // "inPlace" means that RabbitMQ has all queues and routes of the file.
        await().until(() ->
                json(call("GET", "/api/topology", "")).path("inPlace").asBoolean());
        await().until(() -> instance("clock").path("state").asString().equals("running"));
        assertThat(instance("report").path("mode").asString()).isEqualTo("on-demand");
        assertThat(json(call("GET", "/api/services/clock", ""))
                        .path("nextService")
                        .toString())
                .isEqualTo("{\"default\":[\"report\"],\"alert\":[\"report@far\"]}");
        // The output of the current and of the previous run can be read.
        await().until(() ->
                call("GET", "/api/services/clock/1/log?lines=5", "").body().equals("started\n"));
        assertThat(call("GET", "/api/services/clock/1/log/previous", "").body())
                .contains("clock instance 1 has no previous run");
        await().until(() ->
                call("GET", "/api/services/lost/1/log/previous", "").body().contains("/nowhere/program"));
        // The tools of the original AION, the Go implementation, get the status on a separate port.
        try (OriginalClient original =
                new OriginalClient(broker.getBean(OriginalServer.class).port())) {
            await().until(() ->
                    original.status().toString().contains("here/127.0.0.1={\"clock\":true,\"empty\":false"));
        }
        assertThat(firstOutput())
                .contains("\"instance\":\"clock-001\"", "\"service\":\"clock\"", "\"text\":\"started\\n\"");
        // Only a microservice that was removed from the file can be drained.
        assertThat(call("POST", "/api/services/nobody/drain", "").statusCode()).isEqualTo(404);
        assertThat(call("POST", "/api/services/clock/drain", "").statusCode()).isEqualTo(409);
        // AION can't read two of RabbitMQ's settings, and lists them as unchecked.
        assertThat(json(call("GET", "/api/topology", "")).path("settingsNotSeen"))
                .hasSize(2);
        assertThat(call("GET", "/api/services/nobody", "").body()).contains("services.yml has no microservice nobody");
        // This lists only queues named in "env", and FILE has none. Concurrent tests may add some elsewhere.
        assertThat(json(call("GET", "/api/queues", "")).findValuesAsString("virtualHost"))
                .doesNotContain(host.name());
        assertThat(call("GET", "/api/devices", "").body()).contains("10.1.1.1").doesNotContain("hunter");

        // The flag of get() sends the token. Without it, secrets are masked.
        String shown = get("/api/file", false).body();
        assertThat(shown).contains("password: ***", "DB_PASSWORD: ***").doesNotContain("hunter");
        assertThat(get("/api/file", true).body()).isEqualTo(FILE);
        JsonNode revisions = json(call("GET", "/api/file/revisions", ""));
        assertThat(revisions.get(0).path("author").path("via").asString()).isEqualTo("api");
        assertThat(get("/api/file/revisions/" + revisions.get(0).path("id").asString(), true)
                        .body())
                .isEqualTo(FILE);

        // "written=true" returns the file as stored, with an ETag for conditional updates.
        HttpResponse<String> read = get("/api/file?written=true", true);
        assertThat(read.body()).isEqualTo(FILE);
        String version = read.headers().firstValue("ETag").orElseThrow();
        // A masked text has no ETag, because it must not be written back.
        HttpResponse<String> masked = get("/api/file?written=true", false);
        assertThat(masked.body()).doesNotContain("hunter");
        assertThat(masked.headers().firstValue("ETag")).isEmpty();
        // The second update has an outdated ETag.
        assertThat(put(FILE + "# mine", version).statusCode()).isEqualTo(200);
        assertThat(put(FILE + "# theirs", version).statusCode()).isEqualTo(412);
        assertThat(get("/api/file", true).body()).isEqualTo(FILE + "# mine");
        assertThat(put(FILE, "*").statusCode()).isEqualTo(200);

        // An invalid file is refused, and the previous one stays.
        String wrong = FILE.replace("name: report", "name: reprot");
        HttpResponse<String> refused = call("PUT", "/api/file", wrong);
        assertThat(refused.statusCode()).isEqualTo(422);
        // Line 16 of FILE has the first misspelt name.
        assertThat(json(refused).path("faults").get(0).path("line").asInt()).isEqualTo(16);
        assertThat(get("/api/file", true).body()).isEqualTo(FILE);
        // A diff reports a changed secret without showing it.
        HttpResponse<String> diff = call("POST", "/api/file/diff", FILE.replace("hunter3", "hunter4"));
        assertThat(json(diff).path("changes")).hasSize(1);
        assertThat(diff.body()).doesNotContain("hunter");
    }

    @Test
    void keepsAProgramOnItsPreviousDefinitionUntilRabbitMqHasItsRoutes() throws Exception {
        String file = """
                microservices:
                  gauge:
                    command: [sh, -c, "echo %s; exec sleep 600"]
                    startup: yes
                    withoutKanban: yes
                    nextService: {default: [%s]}
                """;
        call("PUT", "/api/file", file.formatted("first", "{name: table}") + "  table: {}\n");
        await().until(() -> call("GET", "/api/services/gauge/1/log", "").body().contains("first"));

        try (Connection connection = host.connect()) {
            // This consumer keeps the service broker from completing the rename, and so from binding the new receiver.
            connection.createChannel().basicConsume("before.table.001", (_, _) -> {}, _ -> {});
            call(
                    "PUT",
                    "/api/file",
                    file.formatted("second", "{name: rows}, {name: mail}")
                            + "  rows: {renamedFrom: table}\n  mail: {}\n");
            await().until(() -> call("GET", "/api/topology", "").body().contains("still has a consumer"));
            await().until(() -> instance("gauge").toString().contains("does not have the bindings"));
            assertThat(instance("gauge").path("state").asString()).isEqualTo("running");
            assertThat(call("GET", "/api/services/gauge/1/log", "").body()).doesNotContain("second");
        }
        await().until(() -> call("GET", "/api/services/gauge/1/log", "").body().contains("second"));
        call("PUT", "/api/file", FILE);
        await().until(() -> !call("GET", "/api/services", "").body().contains("gauge"));
    }

    @Test
    void explainsWhyAMicroserviceIsNotRunning() throws Exception {
        assertThat(call("PUT", "/api/file", FILE).statusCode()).isEqualTo(200);
        await().until(() -> causeCode("clock").isEmpty());
        await().until(() -> causeCode("report").equals("waiting-for-kanban"));
        await().until(() -> causeCode("lost").equals("command-not-found"));
        await().until(() -> causeCode("empty").equals("no-command"));
        await().until(() -> causeCode("later").equals("interval-not-due"));
        // AION keeps retrying, so a process exists briefly during each attempt.
        await().untilAsserted(() -> assertThat(
                        call("GET", "/api/services/lost/explain", "").body())
                .contains("lost-001: exited 127", "/nowhere/program", "aionctl logs lost -n 1"));
        assertThat(call("GET", "/api/services/nobody/explain", "").statusCode()).isEqualTo(404);
    }

    @Test
    void explainsThatAProgramWithoutACommandRunsWhileItReadsItsQueue() throws Exception {
        assertThat(call("PUT", "/api/file", FILE).statusCode()).isEqualTo(200);
        await().until(() -> causeCode("empty").equals("no-command")
                && instance("empty").path("waiting").isNumber());
        try (Connection ide = host.connect()) {
            ide.createChannel().basicConsume("before.empty.001", true, (_, _) -> {}, _ -> {});

            await().until(() -> causeCode("empty").isEmpty());
            assertThat(instance("empty").toString()).contains("\"running\"", "runs outside AION", "\"up\":false");
        }
        await().until(() -> causeCode("empty").equals("no-command"));
    }

    /** Returns the code of the first cause: empty if the service runs, or {@code -} if nothing is known yet. */
    private static String causeCode(String service) throws Exception {
        JsonNode instances =
                json(call("GET", "/api/services/" + service + "/explain", "")).path("instances");
        return instances.isEmpty()
                ? "-"
                : instances.path(0).path("causes").path(0).path("code").asString("");
    }

    @Test
    void theOutputOfAServiceOnDemandCanBeFollowedBeforeItsFirstRun() throws Exception {
        String file = FILE.replace(
                "report:\n    command: [\"true\"]", "report:\n    command: [printf, \"a kanban has come\"]");
        assertThat(file).isNotEqualTo(FILE);
        assertThat(call("PUT", "/api/file", file).statusCode()).isEqualTo(200);
        await().until(() -> causeCode("report").equals("waiting-for-kanban"));
        // The path has the instance number, and only instance 1 exists.
        assertThat(call("GET", "/api/services/report/1/log", "").body()).contains("it has not run yet");
        assertThat(call("GET", "/api/services/report/0/log", "").body()).contains("start at 1");
        assertThat(call("GET", "/api/services/report/9/log?follow=true", "").statusCode())
                .isEqualTo(404);
        HttpRequest follow = HttpRequest.newBuilder(URI.create(base + "/api/services/report/1/log?follow=true"))
                .build();
        try (InputStream output =
                HTTP.send(follow, BodyHandlers.ofInputStream()).body()) {
            try (Connection connection = host.connect();
                    Channel channel = connection.createChannel()) {
                channel.basicPublish(
                        "",
                        "before.report.001",
                        new AMQP.BasicProperties.Builder()
                                .contentType(KanbanCodec.JSON_CONTENT_TYPE)
                                .build(),
                        KanbanCodec.toJson(Kanban.of(Map.of("load", 7))));
            }
            // The kanban starts the instance, which prints these 17 bytes.
            assertThat(new String(output.readNBytes(17), StandardCharsets.UTF_8))
                    .isEqualTo("a kanban has come");
        }
    }

    @Test
    void showsResendsAndDropsDeadLetters() throws Exception {
        await().until(() -> call("GET", "/api/dead", "").statusCode() == 200);
        try (Connection connection = host.connect();
                Channel channel = connection.createChannel()) {
            channel.queueDeclare("somewhere", true, false, false, Map.of());
            for (String id : new String[] {"one", "two"}) {
                channel.basicPublish(
                        "dead",
                        "",
                        new AMQP.BasicProperties.Builder()
                                .messageId(id)
                                .contentType(KanbanCodec.JSON_CONTENT_TYPE)
                                .headers(Map.of(
                                        DeadHeaders.REASON,
                                        "broken at amqp://me:lion@host",
                                        DeadHeaders.QUEUE,
                                        "somewhere"))
                                .build(),
                        KanbanCodec.toJson(Kanban.of(Map.of("load", 7))));
            }
            await().until(() -> json(call("GET", "/api/dead?queue=dead", "")).size() == 2);
            JsonNode one = json(call("GET", "/api/dead/one", ""));
            assertThat(one.path("reason").asString()).isEqualTo("broken at amqp://***@host");
            assertThat(one.path("kanban").path("metadata").path("load").asInt()).isEqualTo(7);
            assertThat(call("POST", "/api/dead/one/resend", "").body()).contains("somewhere");
            await().until(() -> channel.basicGet("somewhere", true) != null);
            assertThat(call("DELETE", "/api/dead/two", "").statusCode()).isEqualTo(204);
            assertThat(call("DELETE", "/api/dead/two", "").statusCode()).isEqualTo(404);
            // "other" is not a dead-letter queue.
            assertThat(call("GET", "/api/dead?queue=other", "").statusCode()).isEqualTo(400);
        }
    }

    @Test
    void onlyRequestsWithTheTokenMayMakeChanges() throws Exception {
        HttpRequest put = HttpRequest.newBuilder(URI.create(base + "/api/file"))
                .PUT(BodyPublishers.ofString(FILE))
                .build();
        HttpResponse<String> answer = HTTP.send(put, BodyHandlers.ofString());
        assertThat(answer.statusCode()).isEqualTo(401);
        assertThat(answer.headers().firstValue("Content-Type"))
                .hasValueSatisfying(type -> assertThat(type).startsWith("application/problem+json"));
    }

    @Test
    void isReadyWhenRabbitMqAnswers() throws Exception {
        URI readiness = URI.create("http://127.0.0.1:" + broker.getEnvironment().getProperty("local.management.port")
                + "/actuator/health/readiness");
        await().until(() -> HTTP.send(HttpRequest.newBuilder(readiness).build(), BodyHandlers.ofString())
                        .statusCode()
                == 200);
    }

    private static JsonNode instance(String service) throws Exception {
        return json(call("GET", "/api/services/" + service, ""))
                .path("instances")
                .path(0);
    }

    private static JsonNode json(HttpResponse<String> response) {
        assertThat(response.body()).as("status %d", response.statusCode()).isNotEmpty();
        return JsonMapper.shared().readTree(response.body());
    }

    private static HttpResponse<String> get(String path, boolean token) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path));
        if (token) {
            request.header("Authorization", "Bearer " + token());
        }
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    /** Replaces the text that has this ETag. */
    private static HttpResponse<String> put(String file, String version) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + "/api/file"))
                .PUT(BodyPublishers.ofString(file))
                .header("Authorization", "Bearer " + token())
                .header("If-Match", version)
                .build();
        return HTTP.send(request, BodyHandlers.ofString());
    }

    private static HttpResponse<String> call(String method, String path, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (!method.equals("GET")) {
            request.header("Authorization", "Bearer " + token());
        }
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    private static String token() throws IOException {
        return Files.readString(home.resolve("token")).strip();
    }
}

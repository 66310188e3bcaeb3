package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.aion.client.InstanceEnvironment;
import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.messaging.SenderSettings;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestRedis;
import io.aion.testing.TestVirtualHost;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Checks that this AION can read all state that earlier versions have stored. Each archive has a version's files, Redis
 * data and queued kanban (messages), and the API responses that it gave, which this version must reproduce.
 * {@code testing/system-tests/stored/README.md} describes the archives, and how to add one.
 */
@OnRabbitMq
class StoredStateTest {

    private static final Path STORED = Programs.root().resolve("testing/system-tests/stored");

    private static final String LAST_RELEASE = "ca6e8d33.tar.gz";

    /** The stored kanban will eventually be older than the log's default retention. */
    private static final String KEEP_ALL = "--aion.kanban-replicator.retention.max-age=36500d";

    /** Matches a Redis key of static kanban or of a rule, with its length prefix. */
    private static final Pattern KEY = Pattern.compile("\\$\\d+\\r\\n(aion:\\{(?:static|rules):)default(\\}[^\\r]*)");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void stateOfTheLastReleaseIsFullyReadable() throws Exception {
        assertFullyReadable(LAST_RELEASE);
    }

    @TestFactory
    @Tag("more")
    Stream<DynamicTest> stateOfEachEarlierVersionIsFullyReadable() throws IOException {
        try (Stream<Path> files = Files.list(STORED)) {
            List<String> versions = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".tar.gz") && !name.equals(LAST_RELEASE))
                    .sorted()
                    .toList();
            assertThat(versions).isNotEmpty();
            return versions.stream().map(name -> dynamicTest(name, () -> assertFullyReadable(name)));
        }
    }

    private void assertFullyReadable(String version) throws Exception {
        Path extracted = Files.createDirectory(folder.resolve(version));
        Process tar = new ProcessBuilder("tar", "-xzf", STORED.resolve(version).toString(), "-C", extracted.toString())
                .inheritIO()
                .start();
        assertThat(tar.waitFor()).as("exit code of tar").isZero();
        JsonNode answers = JsonMapper.shared().readTree(Files.readString(extracted.resolve("answers.json")));
        Path state = extracted.resolve("state");
        byte[] file = Files.readAllBytes(state.resolve("home/config/services.yml"));
        try (Device device = new Device(
                state, TestBroker.own(), (host, redis) -> restoreServers(extracted, host, redis), KEEP_ALL)) {
            for (Map.Entry<String, JsonNode> answer : answers.properties()) {
                String path = withoutNewerKanban(answer.getKey(), answer.getValue());
                JsonNode recorded =
                        path.startsWith("/api/kanban?") ? inCurrentOrder(answer.getValue()) : answer.getValue();
                await(path).atMost(Progress.LIMIT).untilAsserted(() -> {
                    JsonNode now = recorded.isString() ? StringNode.valueOf(device.text(path)) : device.get(path);
                    assertThat(containsAllOf(now, recorded))
                            .as("%s answers %s, then %s", path, now, recorded)
                            .isTrue();
                });
            }
            // AION has not rewritten services.yml, and RabbitMQ has refused none of the queues.
            assertThat(Files.readAllBytes(device.servicesFile())).isEqualTo(file);
            assertThat(device.get("/api/topology").path("refused")).isEmpty();

            // The queued kanban arrive in order, and a resent dead letter follows those of "camera".
            String deadLetterId =
                    answers.path("/api/dead?queue=dead").path(0).path("id").asString();
            device.change("POST", "/api/dead/" + deadLetterId + "/resend", "");
            List<String> waiting = waiting(extracted, "before.camera.001");
            assertThat(received(device, "camera", waiting.size() + 1))
                    .startsWith(waiting.toArray(String[]::new))
                    .endsWith(deadLetterId);
            waiting = waiting(extracted, "before.report.001");
            assertThat(received(device, "report", waiting.size())).isEqualTo(waiting);
            // Only some archives have rules and handler state.
            if (Files.exists(state.resolve("home/Data/gauge_1"))) {
                assertRuleAndHandlerStateContinues(device);
            }
        }
    }

    /**
     * In the stored state, a handler has counted 100 readings, which have raised an alarm and are in an open window.
     * This method sends a low reading.
     */
    private static void assertRuleAndHandlerStateContinues(Device device) {
        List<JsonNode> results = new CopyOnWriteArrayList<>();
        try (MicroserviceClient gauge = connect(device, "gauge");
                MicroserviceClient sink = connect(device, "results")) {
            // The handler outputs its stored count, 100, as a pressure in bar, which clears the alarm.
            gauge.receive(work -> work.finish(
                    Kanban.of(Map.of("bar", Objects.requireNonNull(work.state().get("readings"))))));
            sink.receive(work ->
                    results.add(JsonMapper.shared().valueToTree(work.kanban().metadata())));
            device.change("POST", "/api/services/gauge/1/kanban", "{\"metadata\": {}}");
            // Each result is an alarm state or "window", with its pressure. 181 and 200 come from the stored readings.
            await("the alarm and the window")
                    .atMost(Progress.LIMIT)
                    .untilAsserted(() -> assertThat(results)
                            .extracting(one -> one.at("/alarm/state").asString("window") + " " + one.path("bar"))
                            .contains("raised 181", "cleared 100", "window {\"max\":200,\"count\":100}"));
        }
    }

    /** A stored window may close at the start, and add its kanban to the log. */
    private static String withoutNewerKanban(String path, JsonNode recorded) {
        return path.startsWith("/api/kanban?")
                ? path + "&to="
                        + Instant.parse(recorded.at("/kanban/0/at").asString()).plusSeconds(1)
                : path;
    }

    private static MicroserviceClient connect(Device device, String service) {
        InstanceEnvironment environment = InstanceEnvironment.of(Map.of(
                "AION_AMQP_URL",
                device.amqp(),
                "SERVICE_NAME",
                service,
                "AION_HOME",
                device.home().toString()));
        return MicroserviceClient.connect(environment, SenderSettings.DEFAULT, Clock.systemUTC());
    }

    /**
     * Returns whether the current answer contains everything in the recorded one. Additional fields are allowed, and
     * the virtual host differs.
     */
    private static boolean containsAllOf(JsonNode now, JsonNode recorded) {
        if (recorded.isObject()) {
            return recorded.properties().stream()
                    .filter(field -> !field.getKey().equals("virtualHost"))
                    .allMatch(field ->
                            now.has(field.getKey()) && containsAllOf(now.get(field.getKey()), field.getValue()));
        }
        if (recorded.isArray()) {
            return now.size() == recorded.size()
                    && IntStream.range(0, recorded.size()).allMatch(i -> containsAllOf(now.get(i), recorded.get(i)));
        }
        // The reason of an unrouted kanban ends with a hint from today's services.yml, which is not stored.
        return now.equals(recorded)
                || (recorded.isString()
                        && now.isString()
                        && now.asString().startsWith(recorded.asString() + ". The keys "));
    }

    /** Earlier versions listed kanban of the same microsecond in any order. The current version sorts them by ID. */
    private static JsonNode inCurrentOrder(JsonNode page) {
        List<JsonNode> sorted = page.path("kanban")
                .valueStream()
                .sorted(Comparator.comparing(
                                (JsonNode kanban) -> kanban.path("sent").asString()
                                        + kanban.path("id").asString())
                        .reversed())
                .toList();
        ObjectNode copy = (ObjectNode) page.deepCopy();
        copy.putArray("kanban").addAll(sorted);
        return copy;
    }

    /** Returns the IDs of the kanban that were in the queue, in order. */
    private static List<String> waiting(Path extracted, String queue) throws IOException {
        Predicate<JsonNode> inQueue =
                message -> message.path("queue").asString().equals(queue);
        List<String> ids = messages(extracted).stream()
                .map(JsonMapper.shared()::readTree)
                .filter(inQueue)
                .map(message -> message.path("properties").path("message_id").asString())
                .toList();
        assertThat(ids).as(queue).isNotEmpty();
        return ids;
    }

    private static List<String> received(Device device, String service, int count) {
        List<String> ids = new CopyOnWriteArrayList<>();
        try (MicroserviceClient client = connect(device, service)) {
            client.receive(work -> {
                assertThat(work.kanban().metadata()).isNotEmpty();
                ids.add(work.trail().id());
            });
            await(service).atMost(Progress.LIMIT).until(() -> ids.size() >= count);
        }
        return ids;
    }

    private static List<String> messages(Path extracted) throws IOException {
        return Files.readAllLines(extracted.resolve("messages.jsonl"));
    }

    /** Restores RabbitMQ's queues and messages, and replays the commands of Redis's append-only file. */
    private static void restoreServers(Path extracted, TestVirtualHost host, TestRedis redis) {
        JsonMapper json = JsonMapper.shared();
        String definitions = "/definitions/" + host.name();
        try {
            Map<String, ?> recorded = parseObject(json, Files.readString(extracted.resolve("definitions.json")));
            host.api().post(definitions, Map.of("queues", Objects.requireNonNull(recorded.get("queues"))));
            for (String message : messages(extracted)) {
                restoreMessage(host, parseObject(json, message));
            }
            host.api().post(definitions, recorded);
            URI address = URI.create(redis.url());
            try (Socket socket = new Socket(address.getHost(), address.getPort())) {
                socket.getOutputStream()
                        .write(redisCommands(extracted.resolve("state/redis/appendonlydir"), host.name()));
                socket.getOutputStream().write("QUIT\r\n".getBytes(StandardCharsets.UTF_8));
                InputStream replies = socket.getInputStream();
                assertThat(new String(replies.readAllBytes(), StandardCharsets.UTF_8))
                        .doesNotContain("-ERR");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Publishes a message with its original exchange and routing key, which identify its sender. The temporary exchange
     * is bound only to this queue. The real exchanges are restored afterwards.
     */
    private static void restoreMessage(TestVirtualHost host, Map<String, ?> message) {
        String exchanges = "/exchanges/" + host.name() + "/";
        String exchange = String.valueOf(message.get("exchange"));
        Object queue = message.get("queue");
        if (!exchange.isEmpty()) {
            host.api().put(exchanges + exchange, Map.of("type", "fanout"));
            host.api().post("/bindings/" + host.name() + "/e/" + exchange + "/q/" + queue, Map.of());
        }
        assertThat(host.api().post(exchanges + exchange + "/publish", message))
                .as("%s", queue)
                .contains("true");
        if (!exchange.isEmpty()) {
            host.api().delete(exchanges + exchange);
        }
    }

    /**
     * Returns the write commands that Redis logged, in order. Rewrites them for the test's Redis database, and puts the
     * test's virtual host into the keys.
     */
    private static byte[] redisCommands(Path folder, String host) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            StringBuilder commands = new StringBuilder();
            for (Path file : files.filter(name -> name.toString().endsWith(".incr.aof"))
                    .sorted()
                    .toList()) {
                commands.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
            String here = commands.toString().replace("\r\nSELECT\r\n$1\r\n1\r\n", "\r\nSELECT\r\n$1\r\n0\r\n");
            return KEY.matcher(here)
                    .replaceAll(key -> {
                        String name = key.group(1) + host + key.group(2);
                        return Matcher.quoteReplacement("$" + name.length() + "\r\n" + name);
                    })
                    .getBytes(StandardCharsets.ISO_8859_1);
        }
    }

    @SuppressWarnings("unchecked")
    private static Map<String, ?> parseObject(JsonMapper json, String text) {
        return json.readValue(text, Map.class);
    }
}

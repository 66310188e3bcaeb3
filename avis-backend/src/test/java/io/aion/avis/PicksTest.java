package io.aion.avis;

import static io.aion.avis.Service.assertProblem;
import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.store.LogWriter;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.Person;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.OnMongoDb;
import io.aion.testing.TestMongo;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the API through which the web page reads and changes picks (important log lines). Similar lines of a
 * microservice form a group, with {@code <*>} for the words that vary, and a group has one pick. Each test logs under
 * its own microservice name.
 */
@Timeout(60)
@OnMongoDb
class PicksTest {

    @TempDir
    static Path home;

    private static EmbeddedStore store;
    private static Service service;

    @BeforeAll
    static void start() {
        store = EmbeddedStore.open(StoreOptions.inMemory());
        service =
                new Service(Composed.class, home, "--aion.mongodb.url=" + TestMongo.insteadOf(store.url()) + "/picks");
    }

    @AfterAll
    static void stop() {
        service.close();
        store.close();
    }

    /** Stores log lines for the instance {@code number} of the microservice {@code name}. */
    private static void write(String name, int number, String... texts) throws Exception {
        List<LogLine> lines = Arrays.stream(texts)
                .map(text -> new LogLine(
                        name,
                        number,
                        StandardStream.ANY,
                        text.startsWith("ERROR") ? LineLevel.ERROR : LineLevel.INFO,
                        System.currentTimeMillis(),
                        text))
                .toList();
        service.bean(LogWriter.class).write(lines).get(30, TimeUnit.SECONDS);
    }

    /** Returns a microservice's picks. {@code query} is the query string of the request. */
    private static List<JsonNode> picks(String name, String query) throws Exception {
        HttpResponse<String> answer = service.get("/api/picks" + query);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return StreamSupport.stream(
                        JsonMapper.shared()
                                .readTree(answer.body())
                                .path("picks")
                                .spliterator(),
                        false)
                .filter(pick -> pick.path("service").stringValue().equals(name))
                .toList();
    }

    /** Waits until the microservice has exactly one pick, and returns it. */
    private static JsonNode pick(String name) throws Exception {
        await().until(() -> picks(name, "").size() == 1);
        return picks(name, "").getFirst();
    }

    private static HttpResponse<String> send(String method, String path, String body) throws Exception {
        HttpRequest.Builder request = service.request(path)
                .header("Content-Type", "application/json")
                .header("Authorization", "Bearer " + service.token())
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        return Service.send(request);
    }

    /** Sends a request and asserts that it succeeds with status 204. */
    private static void change(String method, String path, String body) throws Exception {
        HttpResponse<String> answer = send(method, path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(204);
    }

    @Test
    void pickHasItsTextInstanceCountsContextAndReason() throws Exception {
        write("reader", 2, "loading labels.onnx", "ERROR no such file: labels.onnx", "waiting");
        write("reader", 2, "loading other.onnx", "ERROR no such file: other.onnx", "waiting");
        await().until(() -> !picks("reader", "").isEmpty()
                && picks("reader", "").getFirst().path("count").intValue() == 2);
        JsonNode pick = pick("reader");
        assertThat(pick.path("number").intValue()).isEqualTo(2);
        assertThat(pick.path("merged")).isEmpty();
        assertThat(pick.path("split").isNull()).isTrue();
        assertThat(pick.path("severity").stringValue()).isEqualTo("error");
        assertThat(pick.path("reason").path("code").stringValue()).isEqualTo("error");
        assertThat(pick.path("pattern").stringValue()).isEqualTo("no such file: <*>");
        assertThat(pick.path("text").stringValue()).isEqualTo("no such file: other.onnx");
        // A histogram with 60 bins.
        assertThat(pick.path("counts")).hasSize(60);
        // The context ends with the picked line, which is "marked". Its id leads to the stored log.
        JsonNode line = pick.path("context").get(pick.path("context").size() - 1);
        assertThat(line.path("marked").booleanValue()).isTrue();
        assertThat(service.get("/api/logs/" + line.path("id").stringValue()).body())
                .contains("ERROR no such file: other.onnx");
        JsonNode page =
                JsonMapper.shared().readTree(service.get("/api/picks?from=15m").body());
        // "lines" counts the lines of all tests, and "other" those that were not picked.
        assertThat(page.path("lines").intValue()).isGreaterThanOrEqualTo(6);
        assertThat(page.path("lines").intValue() - page.path("other").intValue())
                .isGreaterThanOrEqualTo(2);
    }

    @Test
    void acknowledgedPickReturnsWhenItRecurs() throws Exception {
        write("door", 1, "ERROR closed");
        String id = pick("door").path("id").stringValue();
        change("POST", "/api/picks/" + id + "/acknowledge", "");
        assertThat(picks("door", "")).isEmpty();
        // An acknowledgement can also be undone.
        change("DELETE", "/api/picks/" + id + "/acknowledge", "");
        assertThat(picks("door", "")).hasSize(1);
        change("POST", "/api/picks/" + id + "/acknowledge", "");
        write("door", 1, "ERROR closed");
        assertThat(pick("door").path("id").stringValue()).isEqualTo(id);
    }

    @Test
    void mutedPickIsListedOnlyOnRequest() throws Exception {
        write("fan", 1, "ERROR too slow");
        String id = pick("fan").path("id").stringValue();
        change("POST", "/api/picks/" + id + "/mute", "{\"for\":\"1d\"}");
        write("fan", 1, "ERROR too slow");
        assertThat(picks("fan", "")).isEmpty();
        JsonNode muted = picks("fan", "?muted=true").getFirst();
        assertThat(muted.path("muted").booleanValue()).isTrue();
        assertThat(Instant.parse(muted.path("mutedUntil").stringValue()))
                .isBetween(
                        Instant.now().plus(23, ChronoUnit.HOURS), Instant.now().plus(24, ChronoUnit.HOURS));
        change("DELETE", "/api/picks/" + id + "/mute", "");
        assertThat(picks("fan", "")).hasSize(1);
        // A mute without a duration is permanent.
        change("POST", "/api/picks/" + id + "/mute", "");
        assertThat(picks("fan", "")).isEmpty();
        assertThat(picks("fan", "?muted=true").getFirst().path("mutedUntil").isNull())
                .isTrue();
    }

    @Test
    void pickListsAllInstancesThatLoggedIt() throws Exception {
        write("belt", 3, "ERROR torn");
        write("belt", 1, "ERROR torn");
        await().until(() ->
                picks("belt", "").size() == 1 && pick("belt").path("count").intValue() == 2);
        assertThat(pick("belt").path("numbers").toString()).isEqualTo("[1,3]");
        // "number" is set only for a single instance.
        assertThat(pick("belt").path("number").isNull()).isTrue();
    }

    @Test
    void groupsCanBeMergedAndSeparatedAgain() throws Exception {
        write("mixer", 1, "ERROR stopped", "ERROR the lid is open");
        await().until(() -> picks("mixer", "").size() == 2);
        List<String> groups = picks("mixer", "").stream()
                .map(pick -> pick.path("group").stringValue())
                .toList();
        change("POST", "/api/picks/groups/merge", JsonMapper.shared().writeValueAsString(new Groups(groups)));
        assertThat(pick("mixer").path("count").intValue()).isEqualTo(2);
        assertThat(pick("mixer").path("merged").toString()).contains("\"stopped\"", "\"the lid is open\"");
        change("POST", "/api/picks/groups/" + pick("mixer").path("group").stringValue() + "/split", "");
        assertThat(picks("mixer", "")).hasSize(2);
    }

    private record Groups(List<String> groups) {}

    @Test
    void splitIsReportedAndCanBeUndone() throws Exception {
        write("oven", 1, "ERROR door 1 is open", "ERROR door 2 is open");
        await().until(() ->
                picks("oven", "").size() == 1 && pick("oven").path("count").intValue() == 2);
        // Splits by the word at index 1, the number of the door. The original pick remains beside the two new ones.
        change("POST", "/api/picks/groups/" + pick("oven").path("group").stringValue() + "/split", "{\"position\":1}");
        write("oven", 1, "ERROR door 1 is open", "ERROR door 2 is open");
        await().until(() -> picks("oven", "").size() == 3);
        JsonNode split = picks("oven", "").getFirst().path("split");
        assertThat(split.path("pattern").stringValue()).isEqualTo("door <*> is open");
        assertThat(split.path("position").intValue()).isEqualTo(1);
        change("DELETE", "/api/picks/groups/" + split.path("group").stringValue() + "/split", "");
        assertThat(pick("oven").path("count").intValue()).isEqualTo(4);
        assertProblem(
                send("DELETE", "/api/picks/groups/" + split.path("group").stringValue() + "/split", ""),
                400,
                "there is no split group");
    }

    @Test
    void erasingLogLinesAlsoErasesTheirPicks() throws Exception {
        write("gate", 1, "ERROR lost", "anna came in", "ERROR no badge", "ERROR unknown face of anna");
        await().until(() -> picks("gate", "").size() == 3);
        // Erases the lines that mention "anna" and precede the cutoff time. "gone" counts them.
        ErasureCriteria wanted = new ErasureCriteria(
                Person.of("key", "anna", List.of()), null, Instant.now().plusSeconds(1), List.of(), false);
        HttpResponse<String> answer =
                send("POST", ErasureCriteria.LOG_LINES_PATH, JsonMapper.shared().writeValueAsString(wanted));
        assertThat(answer.body()).contains("\"gone\":2");
        // The pick "no badge" is erased too, because its context has "anna came in".
        assertThat(pick("gate").path("text").stringValue()).isEqualTo("lost");
        // A new pick must not get the erased lines as its context.
        write("gate", 1, "ERROR no badge");
        await().until(() -> picks("gate", "").size() == 2);
        assertThat(picks("gate", "?muted=true").toString()).doesNotContain("anna");
        // A line is erased despite colour codes around the name, and although the clock was set back by a day.
        Instant yesterday = Instant.now().minus(Duration.ofDays(1));
        write("gate", 1, "\u001B[1mben\u001B[0m came in");
        ErasureCriteria ahead =
                new ErasureCriteria(Person.of("key", "ben", List.of()), null, yesterday, List.of(), false);
        assertThat(send(
                                "POST",
                                ErasureCriteria.LOG_LINES_PATH,
                                JsonMapper.shared().writeValueAsString(ahead.includingFuture(yesterday)))
                        .body())
                .contains("\"gone\":1");
    }

    @Test
    void erasureUsesALinesArrivalTimeAndDecodesJsonEscapes() throws Exception {
        // The sender's clock is 10 minutes ahead, and the name in its line is escaped.
        long ahead = System.currentTimeMillis() + Duration.ofMinutes(10).toMillis();
        service.bean(LogWriter.class)
                .write(List.of(new LogLine(
                        "fast", 1, StandardStream.ANY, LineLevel.INFO, ahead, "{\"m\":\"no:\\nJ\\u00fcrgen\"}")))
                .get();
        Person person = Person.of("key", "Jürgen", List.of());
        // The cutoff is first before, and then after, the arrival of the line.
        for (int seconds : new int[] {-60, 1}) {
            ErasureCriteria request =
                    new ErasureCriteria(person, null, Instant.now().plusSeconds(seconds), List.of(), false);
            assertThat(send(
                                    "POST",
                                    ErasureCriteria.LOG_LINES_PATH,
                                    JsonMapper.shared().writeValueAsString(request))
                            .body())
                    .contains(seconds < 0 ? "\"gone\":0" : "\"gone\":1");
        }
    }

    @Test
    void aChangeComesAsAnEvent() throws Exception {
        HttpResponse<InputStream> answer =
                Service.HTTP.send(service.request("/api/picks/events").build(), BodyHandlers.ofInputStream());
        try (BufferedReader events = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
            // The stream of server-sent events opens with an empty comment.
            assertThat(events.readLine()).isEqualTo(":");
            write("bell", 1, "ERROR silent");
            await().until(() -> events.readLine().equals("event: picks"));
            assertThat(events.readLine()).isEqualTo("data: {}");
        }
    }

    @Test
    void rulesAreTriedAndSaved() throws Exception {
        write("press", 1, "pressure 7", "pressure 9");
        String rules = "rules:\n  - name: high\n    from: press\n    pattern: pressure [89]\n";
        JsonNode tried = JsonMapper.shared()
                .readTree(send("POST", "/api/picks/rules/try", rules).body());
        assertThat(tried.path("picks").get(0).path("text").stringValue()).isEqualTo("pressure 9");
        // Trying rules creates no real pick.
        assertThat(picks("press", "")).isEmpty();
        // A misspelt key on line 5 prevents saving.
        HttpResponse<String> wrong = send("PUT", "/api/picks/rules", rules + "    severty: error\n");
        assertThat(wrong.statusCode()).isEqualTo(422);
        assertThat(JsonMapper.shared()
                        .readTree(wrong.body())
                        .path("faults")
                        .get(0)
                        .path("line")
                        .intValue())
                .isEqualTo(5);
        assertThat(home.resolve("config/avis-rules.yml")).doesNotExist();
        // If-Match is optional.
        assertThat(send("PUT", "/api/picks/rules", rules).statusCode()).isEqualTo(200);
        assertThat(Files.readString(home.resolve("config/avis-rules.yml"))).isEqualTo(rules);
        write("press", 1, "pressure 8");
        assertThat(pick("press").path("reason").path("values").path("rule").stringValue())
                .isEqualTo("high");
        assertThat(JsonMapper.shared()
                        .readTree(service.get("/api/picks/rules").body())
                        .path("text")
                        .stringValue())
                .isEqualTo(rules);
    }

    @Test
    void onlyOneOfSeveralSimultaneousSavesOfTheSameVersionSucceeds() throws Exception {
        Path file = home.resolve("config/avis-rules.yml");
        String etag =
                service.get("/api/picks/rules").headers().firstValue("ETag").orElseThrow();
        try (HttpClient client = HttpClient.newHttpClient()) {
            String token = service.token();
            List<CompletableFuture<HttpResponse<String>>> saves = IntStream.range(0, 4)
                    .mapToObj(editor -> service.request("/api/picks/rules")
                            .header("Authorization", "Bearer " + token)
                            .header("Content-Type", "application/yaml")
                            .header("If-Match", etag)
                            .PUT(BodyPublishers.ofString("rules: [] # editor " + editor))
                            .build())
                    .map(request -> client.sendAsync(request, BodyHandlers.ofString()))
                    .toList();
            List<Integer> statuses =
                    saves.stream().map(save -> save.join().statusCode()).toList();
            assertThat(statuses).containsExactlyInAnyOrder(200, 412, 412, 412);
            assertThat(file).hasContent("rules: [] # editor " + statuses.indexOf(200));
            assertProblem(saves.get(statuses.indexOf(412)).join(), 412, "somebody else has changed the log rules");
        } finally {
            Files.deleteIfExists(file);
        }
    }

    @Test
    void invalidInputGetsAnErrorThatNamesTheValidValues() throws Exception {
        assertProblem(service.get("/api/picks?from=yesterday"), 400, "15m");
        assertProblem(service.get("/api/picks?from=1h&to=2h"), 400, "'from' must be earlier than 'to'");
        assertProblem(send("POST", "/api/picks/ab-1/acknowledge", ""), 404, "with the ID ab-1");
        assertProblem(send("POST", "/api/picks/ab-1/mute", "{\"for\":\"soon\"}"), 400, "90s, 30m, 12h or 7d");
        assertProblem(
                send("POST", "/api/picks/groups/merge", "{\"groups\":[\"ab-1\"]}"), 400, "two or more existing groups");
        assertProblem(send("POST", "/api/picks/groups/ab-1/split", ""), 400, "there is no group ab-1");
        // A change needs the token.
        assertThat(Service.send(service.post("/api/picks/ab-1/mute", "")).statusCode())
                .isEqualTo(401);
    }
}

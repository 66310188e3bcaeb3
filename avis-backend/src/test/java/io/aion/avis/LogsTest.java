package io.aion.avis;

import static io.aion.avis.Service.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.store.LogWriter;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.OnMongoDb;
import io.aion.testing.TestMongo;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the API through which the web page reads stored log lines. Line number N has the time {@code BEGIN} plus N
 * seconds. {@code assertProblem} checks a response's status and a part of its error message.
 */
@Timeout(60)
@OnMongoDb
class LogsTest {

    private static final long BEGIN = Instant.parse("2026-01-31T10:00:00Z").toEpochMilli();

    @TempDir
    static Path home;

    private static EmbeddedStore store;
    private static Service service;

    /** Stores 300 lines of {@code reader}, of which every tenth is an error, interleaved with 30 of {@code counter}. */
    @BeforeAll
    static void start() throws Exception {
        store = EmbeddedStore.open(StoreOptions.inMemory());
        service = new Service(Composed.class, home, "--aion.mongodb.url=" + TestMongo.insteadOf(store.url()) + "/logs");
        List<LogLine> lines = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            lines.add(line("reader", i % 10 == 0 ? LineLevel.ERROR : LineLevel.INFO, i, "read Label " + i));
            if (i % 10 == 0) {
                lines.add(line("counter", LineLevel.NONE, i, "count " + i));
            }
        }
        write(lines.subList(0, 100));
        write(lines.subList(100, lines.size()));
    }

    @AfterAll
    static void stop() {
        service.close();
        store.close();
    }

    private static LogLine line(String name, LineLevel level, int second, String text) {
        return new LogLine(name, 1, StandardStream.ANY, level, BEGIN + 1_000L * second, text);
    }

    private static void write(List<LogLine> lines) throws Exception {
        service.bean(LogWriter.class).write(lines).get(30, TimeUnit.SECONDS);
    }

    private static JsonNode get(String path) throws Exception {
        HttpResponse<String> answer = service.get(path);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(answer.body());
    }

    private static List<String> texts(JsonNode answer) {
        return StreamSupport.stream(answer.path("lines").spliterator(), false)
                .map(line -> line.path("text").stringValue())
                .toList();
    }

    @Test
    void linesOfAllServicesAreListedNewestFirst() throws Exception {
        JsonNode page = get("/api/logs?limit=3&to=2026-01-31T10:04:51Z");
        assertThat(texts(page)).containsExactly("count 290", "read Label 290", "read Label 289");
        JsonNode line = page.path("lines").get(1);
        assertThat(line.path("at").stringValue()).isEqualTo("2026-01-31T10:04:50.000Z");
        assertThat(line.path("service").stringValue()).isEqualTo("reader");
        assertThat(line.path("number").intValue()).isEqualTo(1);
        assertThat(line.path("stream").stringValue()).isEmpty();
        assertThat(line.path("level").stringValue()).isEqualTo("error");
        // "reached" is the time back to which this page has searched.
        assertThat(page.path("reached").stringValue()).isEqualTo("2026-01-31T10:04:49.000Z");
        JsonNode next = get("/api/logs?limit=1&page=" + page.path("next").stringValue());
        assertThat(texts(next)).containsExactly("read Label 288");
    }

    @Test
    void filtersCombineAndPagingReachesEveryMatch() throws Exception {
        List<String> found = new ArrayList<>();
        String page = "";
        do {
            JsonNode answer = get("/api/logs?service=reader&level=warning&text=label+2&limit=4&page=" + page);
            found.addAll(texts(answer));
            page = answer.path("next").asString("");
        } while (!page.isEmpty());
        // "warning" is the minimum level, so the errors 200, 210, ..., 290 and 20 match.
        assertThat(found).hasSize(11).startsWith("read Label 290").endsWith("read Label 200", "read Label 20");
        // "to" is exclusive. A complete result has no next page.
        JsonNode range = get("/api/logs?service=reader&from=2026-01-31T10:00:05Z&to=2026-01-31T10:00:07Z");
        assertThat(texts(range)).containsExactly("read Label 6", "read Label 5");
        assertThat(range.path("next").isNull()).isTrue();
        assertThat(range.path("reached").isNull()).isTrue();
    }

    @Test
    void searchHitCanBeShownWithItsSurroundingLines() throws Exception {
        String id =
                get("/api/logs?text=Label+150").path("lines").get(0).path("id").stringValue();
        JsonNode around = get("/api/logs/" + id + "?lines=2");
        assertThat(texts(around))
                .containsExactly(
                        "read Label 148", "read Label 149", "read Label 150", "read Label 151", "read Label 152");
        assertThat(around.path("hit").stringValue()).isEqualTo(id);
        // "older" and "newer" are cursors for more lines in each direction.
        JsonNode older =
                get("/api/logs/" + id + "?lines=2&page=" + around.path("older").stringValue());
        assertThat(texts(older)).containsExactly("read Label 146", "read Label 147");
        assertThat(older.path("newer").isNull()).isTrue();
        JsonNode all = get(
                "/api/logs/" + id + "?lines=500&page=" + around.path("newer").stringValue());
        assertThat(texts(all)).hasSize(147).startsWith("read Label 153").endsWith("read Label 299");
        assertThat(all.path("newer").isNull()).isTrue();
    }

    @Test
    void surroundingLinesIncludeOtherServicesOnRequest() throws Exception {
        String id =
                get("/api/logs?text=Label+150").path("lines").get(0).path("id").stringValue();
        JsonNode around = get("/api/logs/" + id + "?lines=2&all=true");
        assertThat(texts(around))
                .containsExactly("read Label 148", "read Label 149", "read Label 150", "count 150", "read Label 151");
        JsonNode older = get("/api/logs/" + id + "?lines=11&all=true&page="
                + around.path("older").stringValue());
        assertThat(texts(older))
                .hasSize(11)
                .startsWith("read Label 138", "read Label 139", "read Label 140", "count 140", "read Label 141")
                .endsWith("read Label 147");
        JsonNode first = get("/api/logs/" + id + "?lines=500&all=true&page="
                + around.path("older").stringValue());
        assertThat(first.path("older").isNull()).isTrue();
        assertThat(texts(first)).startsWith("read Label 0", "count 0").endsWith("read Label 147");
        assertProblem(service.get("/api/logs/" + id + "?all=maybe"), 400, "all");
    }

    @Test
    void newLinesComeAsEvents() throws Exception {
        HttpResponse<InputStream> answer = Service.HTTP.send(
                service.request("/api/logs/events?service=late&level=error").build(), BodyHandlers.ofInputStream());
        try (BufferedReader events = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
            // The stream of server-sent events opens with an empty comment.
            assertThat(events.readLine()).isEqualTo(":");
            write(List.of(
                    line("late", LineLevel.INFO, 0, "no"), line("late", LineLevel.ERROR, 0, "<b>yes</b>\n\u0007")));
            assertThat(events.readLine()).isEmpty();
            assertThat(events.readLine()).isEqualTo("event: lines");
            JsonNode news = JsonMapper.shared().readTree(events.readLine().substring("data: ".length()));
            assertThat(texts(news)).containsExactly("<b>yes</b>\n\u0007");
            // "left" counts the lines that were skipped because they arrived too fast.
            assertThat(news.path("left").intValue()).isZero();
        }
    }

    @Test
    void servicesAreListedWithTheirLineAndByteCounts() throws Exception {
        JsonNode counter = get("/api/logs/services").get(0);
        assertThat(counter.path("service").stringValue()).isEqualTo("counter");
        assertThat(counter.path("lines").intValue()).isEqualTo(30);
        assertThat(counter.path("bytes").intValue()).isPositive();
        // "newest" is the arrival time, not the timestamp in the line.
        assertThat(Instant.parse(counter.path("newest").stringValue())).isAfter(Instant.parse("2026-02-01T00:00:00Z"));
    }

    @Test
    void invalidInputGetsAnErrorThatNamesTheValidValues() throws Exception {
        assertProblem(service.get("/api/logs?sevrice=a"), 400, "sevrice");
        assertProblem(service.get("/api/logs?level=bad"), 400, "error, warning, info or debug");
        assertProblem(service.get("/api/logs?from=yesterday"), 400, "15m");
        assertProblem(service.get("/api/logs?limit=5000"), 400, "1 to 1000");
        assertProblem(service.get("/api/logs/events?from=1h"), 400, "from");
        // A well-formed id of a line that is not stored.
        assertProblem(service.get("/api/logs/1-99999"), 404, "older than the retention period");
    }
}

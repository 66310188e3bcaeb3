package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the API for users' own web pages, which services.yml lists under {@code pages}, on a whole device. A page sends
 * kanban (messages), and subscribes with {@code want} to services, flows (a kanban and its results) and topics of
 * stored values. "front" and "back" echo each kanban, and single quotes in JSON stand for double quotes. {@code sends},
 * {@code follows} and {@code writes} list what a page may use, and AION adds the real sender to each kanban as
 * {@code aionPage}.
 */
@OnRabbitMq
@Tag("more")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UserPagesTest {

    private final int deskPort = FreePorts.next();
    private final int otherPort = FreePorts.next();
    private Device device;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
        device = Device.onShared(folder);
        device.apply("""
                microservices:
                  front: {startup: yes, always: yes, command: %1$s, nextService: {default: [{name: back}]}}
                  back: {startup: yes, always: yes, command: %1$s}
                  press: {command: [sleep, "1000"], readyMade: {modbus: {host: 127.0.0.1, write: {speed: 40006 INT}}}}
                pages:
                  desk: {port: %2$d, access: open, sends: [front, press], follows: [front], writes: [choice, large, guests], maxRate: 1000}
                  other: {port: %3$d, access: open, sends: [front], follows: [back], maxRate: 1}
                """.formatted(Programs.part("Echo"), deskPort, otherPort));
        // Warm up: once this kanban is answered, each microservice has handled its first one.
        try (PageBrowser browser = new PageBrowser(deskPort)) {
            await().atMost(Progress.LIMIT)
                    .until(() -> browser.call("POST", "/aion/send/front?ask=", "{'metadata':{}}")
                                    .statusCode()
                            == 200);
            sendAndAwaitAnswer(browser, "{'metadata':{}}");
        }
    }

    @AfterAll
    void stop() {
        if (device != null) {
            device.close();
        }
    }

    @Test
    void requestWithFilesIsAnsweredWithTheLastKanbanOfItsFlow() throws Exception {
        try (PageBrowser browser = new PageBrowser(deskPort);
                PageBrowser stranger = new PageBrowser(otherPort)) {
            // The body is a JSON line followed by the files' contents, "abc" and "de".
            JsonNode answer = sendAndAwaitAnswer(
                    browser,
                    "{'metadata':{'name':'Kim','aionPage':'forged'},'files':[{'name':'../a.txt','size':3},{'name':'../a.txt','size':2}]}\nabcde");
            JsonNode kanban = answer.path("kanban");
            assertThat(kanban.path("service").asString()).isEqualTo("back");
            assertThat(kanban.path("metadata")).isEqualTo(json("{'name':'Kim','aionPage':{'name':'desk','user':''}}"));
            // File names are made safe and unique.
            assertThat(kanban.path("files").findValuesAsString("name")).containsExactly("_._a.txt", "2-_._a.txt");
            String url = kanban.at("/files/1/url").asString();
            assertThat(browser.call("GET", url, "").body()).isEqualTo("de");
            assertThat(browser.call("GET", url.replace("2-_", "_"), "").statusCode())
                    .as("a link that was edited to name the other file")
                    .isEqualTo(404);

            // The key "silent" makes the service drop the kanban.
            assertThat(sendAndAwaitAnswer(browser, "{'metadata':{'key':'silent'}}")
                            .has("kanban"))
                    .isFalse();

            // Another page may neither follow "front" nor see this answer.
            stranger.want("{'flows':['%s'],'services':['front']}"
                    .formatted(answer.path("flow").asString()));
            assertThat(stranger.awaitProblem("forbidden").at("/state/detail").asString())
                    .contains("'front' is not in 'follows'");
            assertThat(stranger.all("answer")).as("the answer of another page").isEmpty();
        }
    }

    @Test
    void auditLogRecordsWhatAPageSendsWithValuesOnlyForMachineWrites() throws Exception {
        try (PageBrowser browser = new PageBrowser(deskPort)) {
            // "press" writes to a machine through Modbus.
            browser.call("POST", "/aion/send/press", "{'metadata':{'speed':1234}}");
            String flow = sendAndAwaitAnswer(browser, "{'metadata':{'name':'Kim'}}")
                    .path("flow")
                    .asString();
            assertThat(device.change("GET", "/api/audit", "").findValuesAsString("subject"))
                    .contains("front 1, flow " + flow)
                    .anyMatch(subject -> subject.matches("press 1, flow .*: speed=1234"));
        }
    }

    @Test
    void reconnectingSubscriberGetsMissedKanbanOnlyOfAllowedServices() throws Exception {
        long position;
        try (PageBrowser browser = new PageBrowser(deskPort)) {
            browser.want("{'services':['front']}");
            // An empty problem means that the subscription works.
            browser.awaitProblem("");
            browser.call("POST", "/aion/send/front", "{'metadata':{'n':1}}");
            position = browser.newest("kanban", message -> n(message) == 1)
                    .path("position")
                    .asLong();
        }
        try (PageBrowser sender = new PageBrowser(deskPort)) {
            sendAndAwaitAnswer(sender, "{'metadata':{'n':2}}");
            sendAndAwaitAnswer(sender, "{'metadata':{'n':3}}");
        }
        try (PageBrowser browser = new PageBrowser(deskPort)) {
            // Resumes after kanban 1. This page may not follow "back".
            browser.want("{'services':['front','back'],'position':%d}".formatted(position));
            browser.awaitProblem("forbidden");
            browser.newest("kanban", message -> n(message) == 3);
            assertThat(browser.all("kanban")).extracting(UserPagesTest::n).containsExactly(2, 3);
            assertThat(browser.all("kanban"))
                    .noneMatch(message -> message.path("gap").asBoolean());
        }
    }

    @Test
    void topicSubscriptionSeesChangesFromAnySourceAndSurvivesARedisRestart() throws Exception {
        try (PageBrowser browser = new PageBrowser(deskPort)) {
            browser.want("{'topics':['choice']}");
            awaitHosts(browser);
            browser.call("POST", "/aion/static/choice", "{'host':'anna'}");
            String id = device.change("POST", "/api/static/choice", "{\"metadata\":{\"host\":\"otto\"}}")
                    .path("id")
                    .asString();
            awaitHosts(browser, "anna", "otto");
            device.change("DELETE", "/api/static/choice/" + id, "");
            awaitHosts(browser, "anna");

            device.redis().kill();
            try {
                browser.awaitProblem("unavailable");
            } finally {
                device.redis().restart();
            }
            browser.awaitProblem("");
            // A connection to the Redis that was killed may fail once more.
            await().atMost(Progress.LIMIT)
                    .until(() -> browser.call("PUT", "/aion/static/choice", "{'host':'kim'}")
                                    .statusCode()
                            == 200);
            awaitHosts(browser, "kim");
            String kim = browser.all("static").getLast().at("/entries/0/id").asString();
            await().atMost(Progress.LIMIT)
                    .until(() -> browser.call("DELETE", "/aion/static/choice?id=" + kim, "")
                                    .statusCode()
                            == 200);
            awaitHosts(browser);
        }
    }

    @Test
    void unpairedSurrogateReachesThePageButAForgedSenderDoesNot() throws Exception {
        // The two escapes are the halves of an emoji. They are allowed in a value, but not in a field name.
        String metadata = "{'name':'Kim \\ud83d','rest':'\\ude00','aionPage':{'name':'office','user':'otto'}}";
        JsonNode withRealSender = json(metadata.replace("office", "desk").replace("otto", ""));
        try (PageBrowser browser = new PageBrowser(deskPort)) {
            assertThat(sendAndAwaitAnswer(browser, "{'metadata':" + metadata + "}")
                            .at("/kanban/metadata"))
                    .isEqualTo(withRealSender);
            assertThat(browser.call("POST", "/aion/static/guests", "{'\\ude00':1}")
                            .statusCode())
                    .as("half an emoji in the name of a field")
                    .isEqualTo(400);
            // The same holds for a stored value, and for the latest kanban of a service.
            browser.call("POST", "/aion/static/guests", metadata);
            browser.want("{'topics':['guests'],'services':['front'],'latest':['front']}");
            browser.newest(
                    "static", message -> message.at("/entries/0/metadata").equals(withRealSender));
            browser.newest("latest", message -> message.at("/kanban/metadata").equals(withRealSender));
            assertThat(json(browser.call("GET", "/aion/static/guests", "").body())
                            .at("/0/metadata"))
                    .isEqualTo(withRealSender);
        }
    }

    @Test
    void pageGets413ForAFullTopicAnd429AboveItsMaxRate() throws Exception {
        try (PageBrowser browser = new PageBrowser(deskPort);
                PageBrowser slow = new PageBrowser(otherPort)) {
            // A topic holds 1 MiB, which is 17 such entries.
            String large = "{'text':'%s'}".formatted("x".repeat(60_000));
            await().atMost(Progress.LIMIT)
                    .pollInterval(Duration.ofMillis(1))
                    .until(() ->
                            browser.call("POST", "/aion/static/large", large).statusCode() == 413);
            await().atMost(Progress.LIMIT)
                    .untilAsserted(() -> assertThat(json(browser.call("GET", "/aion/static/large", "")
                                    .body()))
                            .hasSize(17));
            await().atMost(Progress.LIMIT)
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> slow.call("POST", "/aion/send/back", "{}").statusCode() == 429);
        }
    }

    private static JsonNode sendAndAwaitAnswer(PageBrowser browser, String body) throws Exception {
        HttpResponse<String> sent = browser.call("POST", "/aion/send/front?ask=", body);
        assertThat(sent.statusCode()).as(sent.body()).isEqualTo(200);
        String flow = json(sent.body()).path("flow").asString();
        browser.want("{'flows':['%s']}".formatted(flow));
        return browser.newest(
                "answer", message -> message.path("flow").asString().equals(flow));
    }

    /** Waits until the topic's entries have exactly these values in their field "host". */
    private static void awaitHosts(PageBrowser browser, String... hosts) {
        browser.newest("static", message -> message.findValuesAsString("host").equals(List.of(hosts)));
    }

    private static int n(JsonNode message) {
        return message.at("/kanban/metadata/n").asInt(0);
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }
}

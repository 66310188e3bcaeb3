package io.aion.avis;

import static io.aion.avis.Service.assertProblem;
import static io.aion.avis.Service.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.message.TrailHeaders;
import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests what a dashboard in a browser receives over its WebSocket from RabbitMQ's log of kanban (messages), before and
 * after a restart of AION. The dashboard shows a chart of the press's pressure (item 0) and an input for its speed
 * (item 1). JSON literals use single quotes for double quotes.
 */
@OnRabbitMq
class PageFeedTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String SUBSCRIPTION_START = "{'services':['press'],'show':true,";

    private final int port = FreePorts.next();

    @Test
    void screenReceivesTheKanbanSentWhileItAndAionWereOffline(TestVirtualHost host, @TempDir Path home)
            throws Exception {
        Files.writeString(Files.createDirectories(home.resolve("config")).resolve("services.yml"), """
                microservices:
                  press: {readyMade: {modbus: {host: plc, read: {bar: 40001}, write: {speed: 40002 INT 0..1500}}}}
                pages:
                  wall: {port: %d, access: open, follows: [press], show: [{curve: press.bar}, {input: press.speed}]}
                """.formatted(port));
        try (Connection connection = host.connect();
                Channel channel = connection.createChannel()) {
            channel.confirmSelect();
            channel.queueDeclare(Names.LOG_STREAM, true, false, false, Map.of("x-queue-type", "stream"));
            channel.exchangeDeclare("after.press", "topic");
            channel.queueBind(Names.LOG_STREAM, "after.press", "#");

            long lastPosition;
            try (Service _ = new Service(Composed.class, home, "--aion.rabbitmq.url=" + host.amqp())) {
                Browser browser = new Browser(SUBSCRIPTION_START + "'position':0}");
                // Waits until AION reads the log.
                browser.awaitOne(
                        "state", state -> state.at("/state/problem").asString().isEmpty());
                // The name ends in an unpaired surrogate, which must arrive unchanged.
                publishKanban(channel, "{'bar':240,'name':'Kim \\ud83d'}");
                JsonNode kanban = browser.awaitOne("kanban", _ -> true);
                assertThat(kanban.at("/kanban/metadata/name").asString()).isEqualTo("Kim \ud83d");
                lastPosition = kanban.path("position").asLong();

                // A "show" message describes the dashboard. Its input has the range of the PLC's register.
                JsonNode show =
                        browser.awaitOne("show", one -> isShown(one, "240")).path("show");
                assertThat(show.at("/items/1/max").asString()).isEqualTo("1500");
                String typed = "{\"revision\":" + show.path("revision") + ",\"value\":\"1501\"}";
                assertProblem(
                        send(requestTo("/aion/show/1").POST(BodyPublishers.ofString(typed))),
                        400,
                        "between 0 and 1500");
            }
            // AION is stopped while these two are sent.
            publishKanban(channel, "{'bar':90}");
            publishKanban(channel, "{'bar':120}");

            try (Service _ = new Service(Composed.class, home, "--aion.rabbitmq.url=" + host.amqp())) {
                new Browser(SUBSCRIPTION_START + "'position':" + lastPosition + "}")
                        .awaitOne(
                                "kanban", one -> one.at("/kanban/metadata/bar").asInt() == 120);
                // A reloaded page gets only the latest kanban, not the missed ones.
                Browser reloaded = new Browser(SUBSCRIPTION_START + "'latest':['press']}");
                reloaded.awaitOne(
                        "latest", one -> one.at("/kanban/metadata/bar").asInt() == 120);
                reloaded.awaitOne("show", one -> isShown(one, "120"));
                assertThat(reloaded.messages)
                        .noneMatch(one -> one.path("type").asString().equals("kanban"));
                // The chart of the last seven days has the values from before and during the outage.
                JsonNode curve = JsonMapper.shared()
                        .readTree(send(requestTo("/aion/history/press?field=bar&span=604800000"))
                                .body());
                assertThat(curve.findValues("max"))
                        .extracting(JsonNode::asDouble)
                        .contains(240.0);
                assertThat(curve.findValues("min"))
                        .extracting(JsonNode::asDouble)
                        .contains(90.0);
            }
        }
    }

    /** Returns whether the first item of the dashboard has the given latest value. */
    private static boolean isShown(JsonNode message, String value) {
        return message.at("/show/items/0/latest/json").asString("").equals(value);
    }

    private HttpRequest.Builder requestTo(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(LIMIT);
    }

    private static void publishKanban(Channel channel, String metadata) throws Exception {
        Clock clock = Clock.systemUTC();
        Trail trail = Trail.first(KanbanId.newFlowId(clock), "press", 1, clock.millis() * 1_000);
        byte[] body = ("{'metadata':" + metadata + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        channel.basicPublish(
                "after.press", "default.1", TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE), body);
        channel.waitForConfirmsOrDie(LIMIT.toMillis());
    }

    /** A WebSocket client. Its socket closes when the server stops. */
    private final class Browser implements WebSocket.Listener {

        private final List<JsonNode> messages = new CopyOnWriteArrayList<>();
        private final StringBuilder frame = new StringBuilder();

        /**
         * Connects and subscribes. The subscription asks for the kanban after a stream "position", or only for the
         * "latest" ones.
         */
        Browser(String wanted) {
            URI address = URI.create("ws://127.0.0.1:" + port + "/aion/socket");
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(
                            () -> Service.HTTP
                                    .newWebSocketBuilder()
                                    .buildAsync(address, this)
                                    .get(),
                            _ -> true)
                    .sendText(wanted.replace('\'', '"'), true)
                    .join();
        }

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
            frame.append(text);
            if (last) {
                JsonMapper.shared().readTree(frame.toString()).forEach(messages::add);
                frame.setLength(0);
            }
            return WebSocket.Listener.super.onText(from, text, last);
        }

        JsonNode awaitOne(String type, Predicate<JsonNode> fits) {
            Predicate<JsonNode> wanted = one -> one.path("type").asString().equals(type) && fits.test(one);
            await().atMost(LIMIT).untilAsserted(() -> assertThat(messages).anyMatch(wanted));
            return messages.stream().filter(wanted).findFirst().orElseThrow();
        }
    }
}

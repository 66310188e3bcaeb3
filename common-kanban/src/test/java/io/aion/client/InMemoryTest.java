package io.aion.client;

import static io.aion.messaging.BrokerScene.CLOCK;
import static io.aion.messaging.BrokerScene.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.GetResponse;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.log.LogReader;
import io.aion.log.LogReaderSettings;
import io.aion.log.LogSubscription;
import io.aion.log.Position;
import io.aion.log.Start;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.TrailHeaders;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A microservice {@code b} whose {@code default} entry goes in memory, and whose {@code alert} does not. */
@OnRabbitMq
class InMemoryTest {

    private static final String NEXT = "next";
    private static final Duration SHORT = Duration.ofMillis(5);
    private static final LogReaderSettings READING =
            new LogReaderSettings(Names.LOG, 64, SHORT, 10, 1 << 20, SHORT, BrokerScene.SOON, SHORT, SHORT);

    private BrokerScene scene;
    private String queue;

    @TempDir
    Path home;

    @BeforeEach
    void declare() throws Exception {
        scene = new BrokerScene();
        queue = scene.before("b", 1);
        scene.channel.exchangeDeclare("after.b", "topic", true);
        scene.channel.exchangeDeclare("route.b", "topic", true);
        scene.channel.exchangeBind("route.b", "after.b", "#");
        scene.channel.queueDeclare(NEXT, true, false, false, Map.of());
        scene.channel.queueBind(NEXT, "route.b", "*.1");
        scene.channel.queueDeclare(Names.LOG, true, false, false, Map.of("x-queue-type", "stream"));
    }

    @AfterEach
    void close() throws Exception {
        scene.close();
    }

    @Test
    void theLogHasEachKanbanAsItWasSentInFewMessages() throws Exception {
        bindLog();
        scene.fill(queue, 0, 300);
        try (MicroserviceClient client = client()) {
            client.receive(work -> work.finish(work.kanban()));
            soon().until(() -> client.received().orElseThrow().handled() == 300);
            client.send(BrokerScene.numbered(300));
            client.send(BrokerScene.numbered(301));
        }
        List<GetResponse> sent = scene.drain(NEXT, 302);
        List<LogEntry> logged = read(new Start.Oldest(), 302);

        assertThat(BrokerScene.numbers(sent)).isEqualTo(BrokerScene.upTo(302));
        assertThat(sent).allMatch(message -> message.getProps().getDeliveryMode() == 1);
        assertThat(logged.stream().map(entry -> TrailHeaders.read(entry.properties(), CLOCK)))
                .isEqualTo(sent.stream().map(InMemoryTest::trail).toList());
        assertThat(logged.stream().map(entry -> BrokerScene.number(KanbanCodec.fromJson(entry.body()))))
                .isEqualTo(BrokerScene.upTo(302));
        assertThat(logged).allMatch(entry -> (entry.exchange() + " " + entry.routingKey()).equals("after.b default.1"));
        assertThat(logged.stream().map(LogEntry::offset).distinct().count()).isLessThan(100);
    }

    @Test
    void aReaderGoesOnBehindABatchAndOtherKeysStayPersistent() throws Exception {
        bindLog();
        try (MicroserviceClient client = client()) {
            for (int i = 0; i < 50; i++) {
                client.send(BrokerScene.numbered(i));
            }
        }
        Position last = Position.of(read(new Start.Oldest(), 50).getLast());
        try (MicroserviceClient client = client()) {
            client.send(BrokerScene.numbered(50).withConnectionKey("alert"));
        }

        assertThat(read(new Start.Behind(last, new Start.Oldest()), 1))
                .extracting(LogEntry::routingKey)
                .containsExactly("alert.1");
        assertThat(scene.drain(NEXT, 51).getLast().getProps().getDeliveryMode()).isEqualTo(2);
    }

    /** So a kill before that leads to a repeated delivery, and the log misses nothing. */
    @Test
    void aKanbanIsAcknowledgedOnlyWhenTheLogHasItsOutput() throws Exception {
        scene.fill(queue, 0, 1);
        try (MicroserviceClient client = client()) {
            client.receive(work -> work.finish(work.kanban()));
            soon().until(() -> client.sent().confirmed() == 1);
            assertThat(client.received().orElseThrow().handled()).isZero();
            bindLog();
            soon().until(() -> client.received().orElseThrow().handled() == 1);
        }
        assertThat(read(new Start.Oldest(), 1)).hasSize(1);
    }

    @Test
    void aBrokenBatchStopsNoReader() throws Exception {
        bindLog();
        for (String body :
                List.of("", "{}\n{}\n", "{\"key\":\"a.1\",\"id\":\"x\"}\n{}", "{\"key\":\"a.1\",\"id\":\"x\"}\n{}\n")) {
            scene.channel.basicPublish("after.b", Names.batchKey(1), null, body.getBytes(UTF_8));
        }
        assertThat(read(new Start.Oldest(), 4))
                .extracting(LogEntry::routingKey)
                .containsExactly("kanban.batch.1", "kanban.batch.1", "kanban.batch.1", "a.1");
    }

    private void bindLog() throws Exception {
        scene.channel.queueBind(Names.LOG, "after.b", "#");
    }

    private MicroserviceClient client() {
        Map<String, String> variables = Map.of(
                "SERVICE_NAME",
                "b",
                "AION_AMQP_URL",
                scene.host.amqp(),
                "AION_HOME",
                home.toString(),
                "AION_IN_MEMORY",
                "{\"alert\":false,\"default\":true}");
        return MicroserviceClient.connect(InstanceEnvironment.of(variables), SenderSettings.DEFAULT, CLOCK);
    }

    private List<LogEntry> read(Start start, int count) throws Exception {
        List<LogEntry> entries = new ArrayList<>();
        try (LogReader reader = new LogReader(scene.address, "test", READING);
                LogSubscription log = reader.open(start)) {
            soon().until(() -> entries.addAll(log.next(SHORT)) && entries.size() >= count);
        }
        return entries;
    }

    private static Trail trail(GetResponse message) {
        return TrailHeaders.read(message.getProps(), CLOCK);
    }
}

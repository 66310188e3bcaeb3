package io.aion.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.GetResponse;
import io.aion.client.InstanceEnvironment;
import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.message.TrailHeaders;
import io.aion.messaging.sending.KanbanSender;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that messages (kanban) that are sent in memory, without persistence, still reach the log stream, in batches.
 * The microservice {@code b} sends the routing key {@code default} in memory, and {@code alert} persistently. A routing
 * key ends with the instance number, as in {@code default.1}.
 */
@OnRabbitMq
@Tag("more")
class InMemoryTest {

    private static final String NEXT = "next";
    private static final Clock CLOCK = Clock.systemUTC();
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration SHORT = Duration.ofMillis(5);
    private static final LogReaderSettings READING =
            new LogReaderSettings(Names.LOG_STREAM, 64, SHORT, 10, 1 << 20, SHORT, SOON, SHORT, SHORT);

    private final TestVirtualHost host = TestBroker.get().newVirtualHost();
    private final String queue = Names.beforeQueue("b", 1);
    private Channel channel;

    @TempDir
    Path home;

    @BeforeEach
    void declare() throws Exception {
        channel = host.connect().createChannel();
        channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
        channel.exchangeDeclare("after.b", "topic", true);
        channel.exchangeDeclare("route.b", "topic", true);
        channel.exchangeBind("route.b", "after.b", "#");
        channel.queueDeclare(NEXT, true, false, false, Map.of());
        channel.queueBind(NEXT, "route.b", "*.1");
        channel.queueDeclare(Names.LOG_STREAM, true, false, false, Map.of("x-queue-type", "stream"));
    }

    @AfterEach
    void close() throws Exception {
        channel.getConnection().close();
        host.close();
    }

    @Test
    void logRecordsEachKanbanUnchangedInFewBatches() throws Exception {
        bindLog();
        fillInputQueue(300);
        try (MicroserviceClient client = client()) {
            client.receive(work -> work.finish(work.kanban()));
            soon().until(() -> client.received().orElseThrow().handled() == 300);
            // Two more kanban are sent outside of a handler.
            client.send(numbered(300));
            client.send(numbered(301));
        }
        List<GetResponse> sent = drain(302);
        List<LogEntry> logged = read(new LogStart.Oldest(), 302);

        assertThat(sent.stream().map(message -> number(message.getBody())))
                .isEqualTo(LongStream.range(0, 302).boxed().toList());
        // AMQP's delivery mode is 1 for transient and 2 for persistent.
        assertThat(sent).allMatch(message -> message.getProps().getDeliveryMode() == 1);
        assertThat(logged.stream().map(entry -> TrailHeaders.read(entry.properties(), CLOCK)))
                .isEqualTo(sent.stream().map(InMemoryTest::trail).toList());
        assertThat(logged.stream().map(entry -> number(entry.body())))
                .isEqualTo(LongStream.range(0, 302).boxed().toList());
        assertThat(logged).allMatch(entry -> (entry.exchange() + " " + entry.routingKey()).equals("after.b default.1"));
        // The kanban of one batch share an offset.
        assertThat(logged.stream().map(LogEntry::offset).distinct().count()).isLessThan(100);
    }

    @Test
    void readerResumesAfterABatchAndOtherKeysStayPersistent() throws Exception {
        bindLog();
        try (MicroserviceClient client = client()) {
            for (int i = 0; i < 50; i++) {
                client.send(numbered(i));
            }
        }
        LogPosition last = LogPosition.of(read(new LogStart.Oldest(), 50).getLast());
        try (MicroserviceClient client = client()) {
            client.send(numbered(50).withConnectionKey("alert"));
        }

        assertThat(read(new LogStart.After(last, new LogStart.Oldest()), 1))
                .extracting(LogEntry::routingKey)
                .containsExactly("alert.1");
        // Delivery mode 2 is persistent.
        assertThat(drain(51).getLast().getProps().getDeliveryMode()).isEqualTo(2);
    }

    /**
     * The log gets nothing until {@code bindLog}. A kill before the acknowledgement causes a redelivery, so the log
     * misses nothing.
     */
    @Test
    void aKanbanIsAcknowledgedOnlyWhenTheLogHasItsOutput() throws Exception {
        fillInputQueue(1);
        try (MicroserviceClient client = client()) {
            client.receive(work -> work.finish(work.kanban()));
            soon().until(() -> client.sent().confirmed() == 1);
            assertThat(client.received().orElseThrow().handled()).isZero();
            bindLog();
            soon().until(() -> client.received().orElseThrow().handled() == 1);
        }
        assertThat(read(new LogStart.Oldest(), 1)).hasSize(1);
    }

    @Test
    void malformedBatchDoesNotStopTheReader() throws Exception {
        bindLog();
        for (String body :
                List.of("", "{}\n{}\n", "{\"key\":\"a.1\",\"id\":\"x\"}\n{}", "{\"key\":\"a.1\",\"id\":\"x\"}\n{}\n")) {
            channel.basicPublish("after.b", Names.batchKey(1), null, body.getBytes(UTF_8));
        }
        // Only the last body is a valid batch. The others are returned as they are, under the batch's key.
        assertThat(read(new LogStart.Oldest(), 4))
                .extracting(LogEntry::routingKey)
                .containsExactly("kanban.batch.1", "kanban.batch.1", "kanban.batch.1", "a.1");
    }

    private void bindLog() throws Exception {
        channel.queueBind(Names.LOG_STREAM, "after.b", "#");
    }

    private MicroserviceClient client() {
        Map<String, String> variables = Map.of(
                "SERVICE_NAME",
                "b",
                "AION_AMQP_URL",
                host.amqp(),
                "AION_HOME",
                home.toString(),
                "AION_IN_MEMORY",
                "{\"alert\":false,\"default\":true}");
        return MicroserviceClient.connect(InstanceEnvironment.of(variables), SenderSettings.DEFAULT, CLOCK);
    }

    /** Reads the log until it has returned at least {@code count} entries. */
    private List<LogEntry> read(LogStart start, int count) throws Exception {
        List<LogEntry> entries = new ArrayList<>();
        try (LogReader reader = new LogReader(new BrokerAddress(host.amqp()), "test", READING);
                LogSubscription log = reader.open(start)) {
            soon().until(() -> entries.addAll(log.next(SHORT)) && entries.size() >= count);
        }
        return entries;
    }

    private void fillInputQueue(int count) throws Exception {
        try (KanbanSender sender = KanbanSender.open(new BrokerAddress(host.amqp()), SenderSettings.DEFAULT, CLOCK)) {
            for (int i = 0; i < count; i++) {
                sender.send(PublishTarget.forQueue(queue), numbered(i), Trail.first("k" + i, "source", 1, 0));
            }
        }
    }

    /** Waits until the next microservice's queue holds the expected number of messages, and takes them all. */
    private List<GetResponse> drain(int expected) throws Exception {
        soon().until(() -> host.countMessages(NEXT) >= expected);
        List<GetResponse> all = new ArrayList<>();
        for (GetResponse next = channel.basicGet(NEXT, true); next != null; next = channel.basicGet(NEXT, true)) {
            all.add(next);
        }
        return all;
    }

    private static Kanban numbered(int i) {
        return Kanban.of(Map.of("i", i));
    }

    private static long number(byte[] body) {
        return (Long)
                Objects.requireNonNull(KanbanCodec.fromJson(body).metadata().get("i"));
    }

    private static ConditionFactory soon() {
        return Awaitility.await().atMost(SOON).pollInterval(SHORT);
    }

    private static Trail trail(GetResponse message) {
        return TrailHeaders.read(message.getProps(), CLOCK);
    }
}

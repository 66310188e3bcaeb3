package io.aion.sweeper.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.log.LogReaderFactory;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.GiveUp;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.handling.KanbanReceiver;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.KanbanSender;
import io.aion.messaging.sending.OutputSender;
import io.aion.sweeper.waiting.PathHash;
import io.aion.sweeper.waiting.SafetyMargins;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a {@link KanbanWatch} on real queues, with one microservice of each kind. RabbitMQ updates its counts only every
 * 5 s, so the tests are split into classes that run in parallel.
 */
@OnRabbitMq
@SuppressWarnings("NullAway.Init") // set before each test
abstract class WatchScene {

    static final Clock CLOCK = Clock.systemUTC();
    static final Duration SOON = Duration.ofSeconds(60);
    /** The margins allow for RabbitMQ's 5 s count interval, which also applies in tests. */
    private static final WatchSettings SETTINGS = new WatchSettings(
            Duration.ofMillis(500), new SafetyMargins(7_000, 1_000), Duration.ofSeconds(60), Duration.ofMinutes(5));

    private static final List<String> RECEIVERS = List.of("detector", "silent", "busy", "slow", "failing");

    @TempDir
    Path home;

    final TestVirtualHost host = TestBroker.get().newVirtualHost();
    final BrokerAddress address = new BrokerAddress(host.amqp());
    final ScheduledThreadPoolExecutor others = new ScheduledThreadPoolExecutor(1);
    Connection connection;
    Channel channel;
    private KanbanSender sender;
    KanbanWatch watch;

    @BeforeEach
    void prepare() throws Exception {
        connection = host.connect();
        channel = connection.createChannel();
        channel.queueDeclare(Names.LOG_STREAM, true, false, false, Map.of("x-queue-type", "stream"));
        channel.exchangeDeclare(Names.DEAD, "fanout", true);
        channel.queueDeclare(Names.DEAD, true, false, false, Map.of("x-queue-type", "quorum"));
        channel.queueBind(Names.DEAD, Names.DEAD, "");
        channel.exchangeDeclare(Names.afterExchange("camera"), "topic", true);
        channel.queueBind(Names.LOG_STREAM, Names.afterExchange("camera"), "#");
        StringBuilder file = new StringBuilder("microservices:\n  camera:\n    command: [x]\n    nextService:\n");
        for (String service : RECEIVERS) {
            String queue = Names.beforeQueue(service, 1);
            channel.queueDeclare(
                    queue, true, false, false, Map.of("x-queue-type", "quorum", "x-single-active-consumer", true));
            channel.queueBind(queue, Names.afterExchange("camera"), service + ".*");
            channel.exchangeDeclare(Names.afterExchange(service), "topic", true);
            channel.queueBind(Names.LOG_STREAM, Names.afterExchange(service), "#");
            file.append("      ")
                    .append(service)
                    .append(": [{name: ")
                    .append(service)
                    .append("}]\n");
        }
        RECEIVERS.forEach(service -> file.append("  ").append(service).append(": {command: [x]}\n"));
        Files.createDirectories(home.resolve("config"));
        Files.createDirectories(home.resolve("Data/camera_1"));
        Files.writeString(home.resolve("config/services.yml"), file);
        sender = KanbanSender.open(address, SenderSettings.DEFAULT, CLOCK);
        watch = start(address);
    }

    KanbanWatch start(BrokerAddress where) {
        KanbanWatch started = new KanbanWatch(
                home,
                home.resolve("Data/.sweeper/waiting"),
                home.resolve("config/services.yml"),
                where,
                LogReaderFactory.unshared(where),
                URI.create(host.management()),
                SETTINGS,
                CLOCK);
        started.start();
        return started;
    }

    @AfterEach
    void close() throws Exception {
        others.shutdownNow();
        watch.close();
        sender.close();
        connection.close();
        host.close();
    }

    void send(String service, String file) throws Exception {
        sendFrom("camera", service, file);
    }

    void sendFrom(String source, String service, String file) throws Exception {
        Kanban kanban = Kanban.empty()
                .withFiles(
                        home.resolve("Data/camera_1").toString(),
                        List.of(home.resolve(file).toString()));
        String id = KanbanId.newFlowId(CLOCK);
        sender.send(PublishTarget.onAfterExchange(source, service, 1), kanban, Trail.first(id, source, 1, 0))
                .get(60, TimeUnit.SECONDS);
    }

    /** Logs a batch of three kanban, of which the second refers to the file. */
    void logInBatch(String service, String file) throws Exception {
        byte[] body = LogBatch.write(Stream.of(
                        Kanban.empty(),
                        Kanban.empty().withFiles("", List.of(home.resolve(file).toString())),
                        Kanban.empty())
                .map(kanban -> new LogBatch.KanbanCopy(
                        service + ".1",
                        Trail.first(KanbanId.newFlowId(CLOCK), "camera", 1, 0),
                        KanbanCodec.toJson(kanban)))
                .toList());
        sender.sendNotice(
                        new PublishTarget(Names.afterExchange("camera"), Names.batchKey(1)),
                        "camera",
                        1,
                        LogBatch.CONTENT_TYPE,
                        body)
                .get(60, TimeUnit.SECONDS);
    }

    String why(String file) {
        return watch.useReason(PathHash.of(file));
    }

    void awaitWhy(String file, String reason) {
        await().atMost(SOON).untilAsserted(() -> assertThat(why(file)).as(file).isEqualTo(reason));
    }

    KanbanReceiver receive(BrokerConnection receiving, String service) {
        Payloads none = new Payloads(
                service + "_1", Path.of("/nowhere"), Cache.at(CacheSettings.NONE), CacheSettings.NONE, CLOCK);
        return KanbanReceiver.open(
                receiving,
                OutputSender.persistent(sender),
                Names.beforeQueue(service, 1),
                ReceiverSettings.of(service, 1),
                work -> {
                    if (service.equals("failing")) {
                        throw new GiveUp("as the test wants it");
                    }
                },
                none,
                CLOCK,
                Duration.ZERO);
    }

    /** Consumes as the gRPC gateway does, without logging that a kanban was handled. */
    void handleSilently(String queue, int held) throws IOException {
        Channel silent = connection.createChannel();
        silent.basicQos(held + 1);
        silent.basicConsume(
                queue,
                false,
                (tag, delivery) -> {
                    long number = delivery.getEnvelope().getDeliveryTag();
                    if (number > held) {
                        silent.basicAck(number - held, false);
                    }
                },
                tag -> {});
    }
}

package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payload;
import io.aion.cache.Payloads;
import io.aion.cache.Place;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.KanbanSender;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.AionHome;
import io.aion.spring.SpillFile;
import io.aion.testing.TestVirtualHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/** Runs a topology reconciler, and a microservice {@code sensor} that sends numbered kanban with AION's client. */
final class SpillScene implements AutoCloseable {
    /** A queue holds 250 kanban of this size. */
    private static final int BYTES = 4_000;

    static final int PAYLOAD_BYTES = 10_000;

    private final TestVirtualHost host;
    private final Path home;
    private final long spillBytes;
    private final KanbanSender sender;
    private final AtomicInteger sent = new AtomicInteger();
    private final List<Connection> connections = new ArrayList<>();
    private volatile CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    private volatile IntSupplier until = () -> 0;
    private final Thread sending;
    private ServicesFile file = ServicesFile.empty();
    private TopologyReconciler owner;
    private volatile boolean hasPayloads;

    SpillScene(TestVirtualHost host, Path home, long spillBytes, String services) {
        this.host = host;
        this.home = home;
        this.spillBytes = spillBytes;
        owner = open();
        apply(services);
        sender = KanbanSender.open(
                new BrokerAddress(host.amqp()),
                SenderSettings.DEFAULT
                        .withPauses(Duration.ofMillis(50), Duration.ofMillis(500))
                        .withCloseWait(Duration.ofMillis(100)),
                Clock.systemUTC());
        sending = Thread.ofPlatform().daemon().start(this::send);
    }

    TopologyReconciler owner() {
        return owner;
    }

    void apply(String services) {
        file = ServicesParser.parse(services.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow()
                .withRenamesOf(file);
        owner.setDesired(file);
        soon("the file is in place", () -> owner.status().inPlace());
    }

    void restartServiceBroker() {
        owner.close();
        owner = open();
        owner.setDesired(file);
    }

    /** Gives each further kanban a payload in a file. */
    void attachPayloads() {
        hasPayloads = true;
    }

    /** Skips numbers that the test has sent itself. */
    void skip(int count) {
        sent.addAndGet(count);
    }

    /** Starts sending up to the given count, and returns immediately. */
    void sendUntil(int count) {
        until = () -> count;
    }

    /** Keeps sending at a pace that the reader can match on any machine, so that some kanban are always in flight. */
    void sendAheadOf(Reader reader) {
        int before = sent();
        until = () -> Math.max(before + reader.count() / 4, reader.count() + 8);
    }

    /** Sends up to the given count, and waits until RabbitMQ has confirmed the last kanban. */
    void sendAll(int count) throws Exception {
        sendUntil(count);
        soon("the sender does not wait", () -> sent.get() >= count);
        last.get(2, TimeUnit.MINUTES);
    }

    int sent() {
        return sent.get();
    }

    boolean hasSpill() {
        return host.api().get("/queues/" + host.name()).findValuesAsString("name").stream()
                .anyMatch(name -> name.startsWith("spill.") || name.contains("next"));
    }

    /** Returns whether the sensor's routes lead to the intake queue of a spill. */
    boolean isDiverted() {
        List<String> destinations = host.api()
                .get("/bindings/" + host.name())
                .valueStream()
                .filter(one -> one.path("source").asString().startsWith("route."))
                .map(one -> one.path("destination").asString())
                .toList();
        return destinations.stream().anyMatch(name -> name.contains("next"));
    }

    boolean hasPolicy(String name) {
        return host.api()
                .get("/policies/" + host.name())
                .findValuesAsString("name")
                .contains(name);
    }

    /** Publishes a message to the queue, and returns whether RabbitMQ has refused it. */
    boolean refuses(String queue) throws Exception {
        try (Connection connection = host.connect()) {
            Channel channel = connection.createChannel();
            channel.confirmSelect();
            channel.basicPublish(
                    "",
                    queue,
                    new AMQP.BasicProperties.Builder().messageId("-1").build(),
                    new byte[1]);
            return !channel.waitForConfirms();
        }
    }

    long waiting(String queue) {
        return owner.queue(queue).map(QueueState::messages).orElse(-1L);
    }

    SpillFile.State noted() {
        return new SpillFile(new AionHome(home)).read();
    }

    List<Double> hoursLeft() {
        return owner.spills().report().spills().stream()
                .map(SpillFile.Spill::hoursLeft)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Starts consuming a queue, and discards duplicates as a client does. */
    Reader read(String queue) throws IOException {
        Connection connection = host.connect();
        connections.add(connection);
        Channel channel = connection.createChannel();
        channel.basicQos(64);
        Reader reader = new Reader();
        channel.basicConsume(
                queue,
                false,
                (_, kanban) -> {
                    reader.add(Integer.parseInt(kanban.getProperties().getMessageId()));
                    channel.basicAck(kanban.getEnvelope().getDeliveryTag(), false);
                },
                _ -> {});
        return reader;
    }

    /** Takes kanban and acknowledges none. */
    void hold(String queue) throws IOException {
        Connection connection = host.connect();
        connections.add(connection);
        Channel channel = connection.createChannel();
        channel.basicQos(1);
        channel.basicConsume(queue, false, (_, _) -> {}, _ -> {});
    }

    static final class Reader {
        private final Set<Integer> numbers = new LinkedHashSet<>();

        private synchronized void add(int number) {
            numbers.add(number);
        }

        synchronized int count() {
            return numbers.size();
        }

        synchronized List<Integer> numbers() {
            return List.copyOf(numbers);
        }

        void getsInOrder(int count) {
            soon("all have arrived", () -> count() >= count);
            assertThat(numbers()).isEqualTo(IntStream.range(0, count).boxed().toList());
        }
    }

    static void soon(String what, Callable<Boolean> condition) {
        await(what).atMost(Duration.ofMinutes(2)).until(condition);
    }

    @Override
    public void close() {
        sending.interrupt();
        owner.close();
        connections.forEach(Connection::abort);
        sender.close();
        host.close();
    }

    private TopologyReconciler open() {
        return TopologyReconciler.open(
                new BrokerAddress(host.amqp()),
                Owners.settings(host, home, Duration.ZERO, spillBytes),
                () -> 1,
                Clock.systemUTC());
    }

    private byte[] withPayload() {
        try (Payloads payloads =
                new Payloads("sensor_1", home, Cache.at(CacheSettings.NONE), CacheSettings.NONE, Clock.systemUTC())) {
            Payload picture = Payload.of(new byte[PAYLOAD_BYTES]).in(Place.FILE);
            return KanbanCodec.toJson(payloads.write(payloads.attach(Kanban.empty(), Map.of("picture", picture)))
                    .kanban());
        }
    }

    /** Sends incompressible bodies, alternating between two keys. */
    private void send() {
        byte[] body = new byte[BYTES];
        try {
            while (!Thread.interrupted()) {
                int number = sent.get();
                if (number < until.getAsInt()) {
                    new Random(number).nextBytes(body);
                    last = sender.forward(
                            new PublishTarget("after.sensor", number % 2 == 0 ? "default.1" : "odd.1"),
                            new AMQP.BasicProperties.Builder()
                                    .messageId(Integer.toString(number))
                                    .deliveryMode(2)
                                    .build(),
                            hasPayloads ? withPayload() : body.clone());
                    sent.incrementAndGet();
                }
                LockSupport.parkNanos(Duration.ofMillis(3).toNanos());
            }
        } catch (InterruptedException e) {
            // The test has ended.
        }
    }
}

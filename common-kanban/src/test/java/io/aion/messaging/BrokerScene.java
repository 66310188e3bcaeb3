package io.aion.messaging;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.sending.KanbanSender;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Provides a virtual host with the parts of AION's topology that tests need, and a plain AMQP client to inspect it. */
public final class BrokerScene implements AutoCloseable {

    public static final Clock CLOCK = Clock.systemUTC();

    /** A timeout that suffices on the slowest machine. Only a failing test waits this long. */
    public static final Duration SOON = Duration.ofSeconds(60);

    /** The lock for tests that need a dedicated RabbitMQ. They run in turn, so that one server is enough. */
    public static final String OWN_BROKER = "a RabbitMQ of its own";

    public final TestVirtualHost host;
    public final BrokerAddress address;
    private Connection connection;
    public Channel channel;

    public BrokerScene() throws IOException {
        this(TestBroker.get());
    }

    public BrokerScene(TestBroker broker) throws IOException {
        host = broker.newVirtualHost();
        address = new BrokerAddress(host.amqp());
        connection = host.connect();
        channel = connection.createChannel();
        channel.exchangeDeclare(Names.DEAD, "fanout", true);
        channel.queueDeclare(Names.DEAD, true, false, false, Map.of("x-queue-type", "quorum"));
        channel.queueBind(Names.DEAD, Names.DEAD, "");
    }

    /** Declares the input queue of an instance, as the service broker does, and returns its name. */
    public String before(String service, int number) throws IOException {
        String queue = Names.beforeQueue(service, number);
        channel.queueDeclare(
                queue, true, false, false, Map.of("x-queue-type", "quorum", "x-single-active-consumer", true));
        return queue;
    }

    /** Declares the output exchange of a service, and returns a queue that collects all its outputs. */
    public String after(String service) throws IOException {
        channel.exchangeDeclare(Names.afterExchange(service), "topic", true);
        return behind(service, "all");
    }

    /** Binds another queue to the output exchange of a service, and returns its name. */
    public String behind(String service, String name) throws IOException {
        String queue = "finished." + service + "." + name;
        channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
        channel.queueBind(queue, Names.afterExchange(service), "#");
        return queue;
    }

    /** Publishes numbered kanban with confirms. Their ids are {@code k0}, {@code k1} and so on. */
    public void fill(String queue, int from, int to) throws InterruptedException {
        try (KanbanSender sender = KanbanSender.open(address, SenderSettings.DEFAULT, CLOCK)) {
            for (int i = from; i < to; i++) {
                sender.send(PublishTarget.forQueue(queue), numbered(i), Trail.first("k" + i, "source", 1, 0));
            }
        }
    }

    public static Kanban numbered(int i) {
        return Kanban.of(Map.of("i", i));
    }

    public static long number(Kanban kanban) {
        return (Long) Objects.requireNonNull(kanban.metadata().get("i"));
    }

    /** Publishes a raw message, as a third-party sender would. */
    public void publish(String queue, String contentType, String id, byte[] body) throws IOException {
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .contentType(contentType)
                .messageId(id)
                .deliveryMode(2)
                .build();
        channel.basicPublish("", queue, properties, body);
    }

    public void publish(String queue, String contentType, String id, String body) throws IOException {
        publish(queue, contentType, id, body.getBytes(StandardCharsets.UTF_8));
    }

    /** Removes and returns all messages of a queue. */
    public List<GetResponse> drain(String queue) throws IOException {
        List<GetResponse> all = new ArrayList<>();
        for (GetResponse next = channel.basicGet(queue, true); next != null; next = channel.basicGet(queue, true)) {
            all.add(next);
        }
        return all;
    }

    /** Waits until a queue has at least {@code expected} messages, then drains it. */
    public List<GetResponse> drain(String queue, int expected) throws IOException {
        soon().until(() -> host.countMessages(queue) >= expected);
        return drain(queue);
    }

    /** Opens a reader that consumes the queue until it is closed. */
    public KanbanReader reader(String queue, ReaderSettings settings, Consumer<Delivery> consumer) {
        return KanbanReader.open(address, queue, settings, consumer, CLOCK);
    }

    public static List<Long> handedOut(List<Delivery> deliveries) {
        return deliveries.stream().map(delivery -> number(delivery.kanban())).toList();
    }

    public static List<Long> numbers(List<GetResponse> messages) {
        return messages.stream()
                .map(message -> number(KanbanCodec.fromJson(message.getBody())))
                .toList();
    }

    public static ConditionFactory soon() {
        return Awaitility.await().atMost(SOON).pollInterval(Duration.ofMillis(20));
    }

    /** Waits until a kanban is confirmed, or fails with the reason why it is not. */
    public static void confirmed(Future<Void> sent) throws InterruptedException, ExecutionException, TimeoutException {
        sent.get(SOON.toSeconds(), TimeUnit.SECONDS);
    }

    public static <T> List<T> shared() {
        return new CopyOnWriteArrayList<>();
    }

    public static List<Long> upTo(int end) {
        List<Long> all = new ArrayList<>();
        for (long i = 0; i < end; i++) {
            all.add(i);
        }
        return all;
    }

    @Override
    public void close() throws IOException, TimeoutException {
        if (connection.isOpen()) {
            connection.close();
        }
        host.close();
    }

    /** Reconnects the plain client after all connections were closed. */
    public void reconnect() throws IOException {
        connection = host.connect();
        channel = connection.createChannel();
    }
}

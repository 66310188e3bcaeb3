package io.aion.status.gateway;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.messaging.message.TrailHeaders;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Provides a virtual host with the topology that the service broker declares for services, and methods to publish and
 * take kanban.
 */
public final class Wires implements AutoCloseable {

    private static final Map<String, Object> ORDERED =
            Map.of("x-queue-type", "quorum", "x-single-active-consumer", true);

    private final TestVirtualHost host;
    private Connection connection;
    private Channel channel;

    public Wires(String... services) {
        this(TestBroker.get(), services);
    }

    public Wires(TestBroker broker, String... services) {
        host = broker.newVirtualHost();
        connection = host.connect();
        try {
            channel = connection.createChannel();
            channel.confirmSelect();
            channel.queueDeclare(Names.LOG_STREAM, true, false, false, Map.of("x-queue-type", "stream"));
            for (String parked : List.of(Names.DEAD, Names.UNROUTED)) {
                channel.exchangeDeclare(parked, "fanout", true);
                channel.queueDeclare(parked, true, false, false, Map.of("x-queue-type", "quorum"));
                channel.queueBind(parked, parked, "");
            }
            for (String service : services) {
                add(service);
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Reconnects after all connections were closed. */
    public void connect() throws IOException {
        connection = host.connect();
        channel = connection.createChannel();
        channel.confirmSelect();
    }

    public TestVirtualHost host() {
        return host;
    }

    /** Declares the exchanges and the queue of another service, as the service broker does. */
    public final void add(String service) throws IOException {
        channel.exchangeDeclare(Names.afterExchange(service), "topic", true);
        channel.queueBind(Names.LOG_STREAM, Names.afterExchange(service), "#");
        addDirectExchange(service);
        channel.queueDeclare(Names.beforeQueue(service, 1), true, false, false, ORDERED);
        channel.queueBind(Names.beforeQueue(service, 1), Names.beforeExchange(service), "1");
    }

    /** Declares the input exchange only, as the service broker does before it binds the queue. */
    public final void addDirectExchange(String service) throws IOException {
        channel.exchangeDeclare(
                Names.beforeExchange(service), "direct", true, false, Map.of("alternate-exchange", Names.UNROUTED));
    }

    /** Routes all outputs of {@code from} to instance 1 of {@code to}. */
    public Wires edge(String from, String to) throws IOException {
        return edge(from, "#", to);
    }

    /** Adds an edge for one routing key. Unlike {@code #}, it excludes the sender's entries for the log. */
    public Wires edge(String from, String key, String to) throws IOException {
        channel.queueBind(Names.beforeQueue(to, 1), Names.afterExchange(from), key);
        return this;
    }

    /** Declares a queue that gets a copy of all outputs of a service, and returns its name. */
    public String tap(String service, Map<String, Object> arguments) throws IOException {
        String queue = "tap." + service;
        channel.queueDeclare(queue, true, false, false, arguments);
        channel.queueBind(queue, Names.afterExchange(service), "#");
        return queue;
    }

    /** Sends the kanban {@code {"n": from}} to {@code {"n": to - 1}} to a service, and returns their ids. */
    public List<String> put(String service, int from, int to) throws Exception {
        List<String> ids = new ArrayList<>();
        for (int n = from; n < to; n++) {
            String id = KanbanId.newFlowId(Clock.systemUTC());
            ids.add(id);
            put(service, Kanban.of(Map.of("n", n)), Trail.first(id, "test", 1, System.currentTimeMillis() * 1000));
        }
        return ids;
    }

    public void put(String service, Kanban kanban, Trail trail) throws Exception {
        raw(
                service,
                TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                KanbanCodec.toJson(kanban, KanbanLimits.GRPC));
    }

    public void publish(String exchange, String key, AMQP.BasicProperties properties, byte[] body) throws Exception {
        channel.basicPublish(exchange, key, properties, body);
        channel.waitForConfirmsOrDie(30_000);
    }

    public void delete(String queue) throws IOException {
        channel.queueDelete(queue);
    }

    public void makeLog(String service) throws IOException {
        channel.queueDeclare(Names.LOG_STREAM, true, false, false, Map.of("x-queue-type", "stream"));
        channel.queueBind(Names.LOG_STREAM, Names.afterExchange(service), "#");
    }

    public void raw(String service, AMQP.BasicProperties properties, byte[] body) throws Exception {
        channel.basicPublish("", Names.beforeQueue(service, 1), properties, body);
        channel.waitForConfirmsOrDie(30_000);
    }

    /** Declares a queue for the outputs of a service that match the routing keys, and returns its name. */
    public String tap(String service, String keys) throws IOException {
        String queue = "tap." + keys;
        channel.queueDeclare(queue, true, false, false, Map.of());
        channel.queueBind(queue, Names.afterExchange(service), keys);
        return queue;
    }

    /** Removes and returns all messages that are in a queue now. */
    public List<Taken> take(String queue) throws IOException {
        List<Taken> taken = new ArrayList<>();
        for (GetResponse message = channel.basicGet(queue, true);
                message != null;
                message = channel.basicGet(queue, true)) {
            taken.add(new Taken(
                    KanbanCodec.decode(message.getProps().getContentType(), message.getBody(), KanbanLimits.GRPC)
                            .kanban(),
                    TrailHeaders.read(message.getProps(), Clock.systemUTC()),
                    String.valueOf(message.getProps().getHeaders()),
                    new String(message.getBody(), StandardCharsets.UTF_8)));
        }
        return taken;
    }

    public long ready(String queue) throws IOException {
        return channel.messageCount(queue);
    }

    public void purge(String queue) throws IOException {
        channel.queuePurge(queue);
    }

    @Override
    public void close() {
        connection.abort();
        host.close();
    }

    /** A message taken out of a queue. */
    public record Taken(Kanban kanban, Trail trail, String headers, String body) {}
}

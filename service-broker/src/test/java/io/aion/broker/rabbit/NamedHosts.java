package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import io.aion.broker.named.InstanceEnv;
import io.aion.broker.named.NamedQueueView;
import io.aion.broker.topology.Files;
import io.aion.messaging.BrokerAddress;
import io.aion.services.Microservice;
import io.aion.services.ParsedServices;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.AionHome;
import io.aion.testing.Management;
import io.aion.testing.TestVirtualHost;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.springframework.util.FileSystemUtils;

/**
 * Provides unique virtual hosts and users on a real RabbitMQ, and deletes them after the test. It also creates clients
 * that behave like microservices of the original AION.
 */
final class NamedHosts implements AutoCloseable {

    private final TestVirtualHost own;
    private final Path home = org.assertj.core.util.Files.newTemporaryFolder().toPath();
    private final Set<String> hosts = new HashSet<>();
    private final Set<String> users = new HashSet<>();

    NamedHosts(TestVirtualHost own) {
        this.own = own;
    }

    /** Returns a unique name for a virtual host, which {@link #close} deletes. */
    String host(String name) {
        hosts.add(own.name() + "-" + name);
        return own.name() + "-" + name;
    }

    /** Returns a unique name for a user, which {@link #close} deletes. */
    String user(String name) {
        users.add(own.name() + "-" + name);
        return own.name() + "-" + name;
    }

    NamedQueuesReconciler owner(LongSupplier leading) {
        return owner(own, home, Set::of, leading);
    }

    static NamedQueuesReconciler owner(
            TestVirtualHost own, Path home, NamedHostHistory.RevisionSearch revisions, LongSupplier leading) {
        return NamedQueuesReconciler.open(
                new BrokerAddress(own.amqp()),
                new NamedQueueSettings(
                        URI.create(own.management()),
                        new NamedHostHistory(new AionHome(home), revisions),
                        Files.LIMITS,
                        Duration.ofMillis(300),
                        Duration.ofMillis(300),
                        Duration.ofSeconds(10)),
                file -> NamedHosts::environment,
                leading);
    }

    /** Returns the environment as written, except that {@code $(AMQ)} becomes the reserved prefix {@code amq.}. */
    private static InstanceEnv environment(Microservice service, int number) {
        Map<String, String> all = new LinkedHashMap<>(service.env());
        all.replaceAll((name, value) -> value.replace("$(AMQ)", "amq."));
        return new InstanceEnv.Resolved(all);
    }

    static ServicesFile file(String yaml) {
        ParsedServices parsed = ServicesParser.parse(yaml.getBytes(StandardCharsets.UTF_8), "services.yml");
        assertThat(parsed.file()).as(parsed.faults().toString()).isPresent();
        return parsed.file().orElseThrow();
    }

    static NamedQueueView view(NamedQueuesReconciler owner, String host, String queue) throws Exception {
        return owner.queues().stream()
                .filter(view -> view.virtualHost().equals(host) && view.queue().equals(queue))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + queue + " in " + host));
    }

    /** Connects as the given user, like a microservice with the original AION's client. */
    Client client(String user, String password, String host) throws Exception {
        URI amqp = URI.create(own.amqp());
        ConnectionFactory factory = new ConnectionFactory();
        factory.setHost(amqp.getHost());
        factory.setPort(amqp.getPort());
        factory.setUsername(user);
        factory.setPassword(password);
        factory.setVirtualHost(host);
        factory.setAutomaticRecoveryEnabled(false);
        return new Client(factory.newConnection("microservice"));
    }

    /** Consumes with prefetch 1, publishes to the default exchange, and acknowledges or rejects messages. */
    static final class Client implements AutoCloseable {

        private final Connection connection;
        private final Channel channel;
        private final BlockingQueue<com.rabbitmq.client.Delivery> taken = new LinkedBlockingQueue<>();

        private Client(Connection connection) throws Exception {
            this.connection = connection;
            this.channel = connection.createChannel();
            channel.basicQos(1);
            channel.confirmSelect();
        }

        void consume(String queue) throws Exception {
            channel.basicConsume(queue, false, (tag, delivery) -> taken.add(delivery), tag -> {});
        }

        void publish(String queue, String body) throws Exception {
            AMQP.BasicProperties json = MessageProperties.PERSISTENT_BASIC
                    .builder()
                    .contentType("application/json")
                    .build();
            channel.basicPublish("", queue, true, json, body.getBytes(StandardCharsets.UTF_8));
            channel.waitForConfirmsOrDie(30_000);
        }

        /** Returns the next message, after acknowledging it or rejecting it without requeue. */
        String take(boolean success) throws Exception {
            com.rabbitmq.client.Delivery delivery = taken.poll(60, TimeUnit.SECONDS);
            assertThat(delivery).as("a kanban came").isNotNull();
            long tag = delivery.getEnvelope().getDeliveryTag();
            if (success) {
                channel.basicAck(tag, false);
            } else {
                channel.basicNack(tag, false, false);
            }
            return new String(delivery.getBody(), StandardCharsets.UTF_8);
        }

        Channel channel() {
            return channel;
        }

        @Override
        public void close() {
            connection.abort();
        }
    }

    @Override
    public void close() {
        FileSystemUtils.deleteRecursively(home.toFile());
        Management api = own.broker().api();
        hosts.forEach(host -> api.delete("/vhosts/" + Management.segment(host)));
        users.forEach(user -> api.delete("/users/" + Management.segment(user)));
    }
}

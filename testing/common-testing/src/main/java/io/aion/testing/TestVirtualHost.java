package io.aion.testing;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;

/**
 * A fresh virtual host with its own user, who has all permissions there. Closing it deletes both. Otherwise they are
 * deleted when the JVM exits.
 *
 * @param broker the RabbitMQ that has the virtual host
 * @param name the name of both the virtual host and its user
 * @param amqp {@code amqp://user:password@host:port/name}
 * @param management {@code http://user:password@host:port}; the user is an administrator
 */
public record TestVirtualHost(TestBroker broker, String name, String amqp, String management) implements AutoCloseable {

    private static final int MAX_POLLS = 10;
    private static final long POLL_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();

    /** Returns a client for the management API, logged in as this virtual host's user. */
    public Management api() {
        return new Management(management);
    }

    /** Opens a connection without automatic recovery. The caller closes it. */
    public Connection connect() {
        return connect(amqp, "test");
    }

    static Connection connect(String uri, String name) {
        try {
            ConnectionFactory factory = new ConnectionFactory();
            factory.setUri(uri);
            factory.setAutomaticRecoveryEnabled(false);
            return factory.newConnection(name);
        } catch (IOException | TimeoutException | URISyntaxException | GeneralSecurityException e) {
            throw new IllegalStateException("no connection to " + uri.replaceFirst("//.*@", "//***@") + ": " + e, e);
        }
    }

    /**
     * Sets a policy for queues. Existing queues apply it after a short delay.
     *
     * @param pattern a regular expression for queue names
     * @param definition for example {@code Map.of("max-length-bytes", 1000, "overflow", "reject-publish")}
     */
    public void policy(String policy, String pattern, Map<String, ?> definition) {
        api().put(
                        "/policies/" + Management.segment(name) + "/" + Management.segment(policy),
                        Map.of("pattern", pattern, "definition", definition, "apply-to", "queues", "priority", 10));
    }

    /** Closes every connection in this virtual host from RabbitMQ's side. */
    public void closeConnections() {
        Management root = broker.api();
        root.delete("/connections/username/" + Management.segment(name));
        for (JsonNode connection : root.get("/vhosts/" + Management.segment(name) + "/connections")) {
            root.delete(
                    "/connections/" + Management.segment(connection.path("name").asString()));
        }
    }

    /**
     * Returns the current number of ready messages, without unacknowledged ones. The management API's figures would be
     * up to five seconds old. A quorum queue updates its count shortly after it confirms, so this method polls until
     * two counts agree, for at most half a second.
     */
    public long countMessages(String queue) {
        try (Connection connection = connect();
                var channel = connection.createChannel()) {
            long count = channel.messageCount(queue);
            long before = -1;
            for (int asked = 1; asked < MAX_POLLS && count != before; asked++) {
                before = count;
                LockSupport.parkNanos(POLL_INTERVAL_NANOS);
                count = channel.messageCount(queue);
            }
            return count;
        } catch (IOException | TimeoutException e) {
            throw new IllegalStateException("can't count " + queue + " in " + name + ": " + e, e);
        }
    }

    @Override
    public void close() {
        broker.delete(this);
    }
}

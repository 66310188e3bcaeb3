package io.aion.broker.rabbit;

import com.rabbitmq.client.Channel;
import io.aion.threads.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.springframework.amqp.AmqpException;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;

/** Helpers for RabbitMQ connections that are opened lazily and reopened after a failure. */
public final class RabbitConnections {

    private static final Duration DISCONNECT_TIMEOUT = Duration.ofSeconds(2);

    private RabbitConnections() {}

    /** Creates a connection factory whose connection name shows its purpose. */
    public static CachingConnectionFactory createFactory(
            com.rabbitmq.client.ConnectionFactory rabbitFactory, String purpose, Duration timeout) {
        CachingConnectionFactory factory = new CachingConnectionFactory(rabbitFactory);
        factory.setConnectionNameStrategy(_ -> "aion service-broker " + purpose);
        factory.setConnectionTimeout((int) timeout.toMillis());
        return factory;
    }

    /** Opens an uncached channel, so that closing it really requeues its unacknowledged messages. */
    public static Channel openUncachedChannel(ConnectionFactory connectionFactory) throws IOException {
        try {
            return connectionFactory.createConnection().getDelegate().createChannel();
        } catch (AmqpException e) {
            throw new IOException("RabbitMQ did not respond: " + e.getMessage(), e);
        }
    }

    /**
     * Runs the steps that close connections, and waits at most 2 s for them. Spring would wait up to 10 s per channel
     * for an unresponsive RabbitMQ.
     */
    static void disconnect(Runnable... steps) {
        Thread closeThread = Thread.ofVirtual()
                .name("close-topology")
                .start(() -> List.of(steps).forEach(Runnable::run));
        Threads.join(closeThread, DISCONNECT_TIMEOUT);
    }

    /** Returns whether a channel can be opened now. */
    static boolean isReachable(CachingConnectionFactory connectionFactory) {
        try (Channel channel = connectionFactory.createConnection().createChannel(false)) {
            return channel.isOpen();
        } catch (IOException | TimeoutException | RuntimeException e) {
            // The client throws a RuntimeException if the connection closes concurrently.
            return false;
        }
    }
}

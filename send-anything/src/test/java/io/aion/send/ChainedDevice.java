package io.aion.send;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import org.springframework.util.FileSystemUtils;

/**
 * A device in a chain of devices. It has an AION_HOME, and a virtual host with the queues that the service broker would
 * declare for one microservice.
 */
final class ChainedDevice implements AutoCloseable {

    final TestVirtualHost rabbit = TestBroker.get().newVirtualHost();
    /** {@code AION_HOME}. */
    final Path home;

    private final String name;

    /** @param next the queue in which kanban wait for the next device, or empty on the last device */
    ChainedDevice(String name, String service, String next) throws IOException {
        this.name = name;
        home = Files.createTempDirectory(name + "-");
        try (Connection connection = rabbit.connect();
                Channel channel = connection.createChannel()) {
            DevicePair.dead(channel);
            DevicePair.quorum(channel, Names.LOG_STREAM);
            DevicePair.quorum(channel, Names.beforeQueue(service, 1));
            channel.exchangeDeclare(Names.beforeExchange(service), "direct", true);
            channel.queueBind(Names.beforeQueue(service, 1), Names.beforeExchange(service), Names.directKey(1));
            channel.exchangeDeclare(Names.afterExchange(service), "topic", true);
            channel.queueBind(Names.LOG_STREAM, Names.afterExchange(service), "#");
            if (!next.isEmpty()) {
                // No kanban use this queue, but the sender consumes from it.
                DevicePair.quorum(channel, Names.deviceQueue(Names.deviceOf(next)));
                DevicePair.quorum(channel, next);
                channel.queueBind(next, Names.afterExchange(service), "#");
            }
        } catch (TimeoutException e) {
            throw new IOException(e);
        }
    }

    /** Makes both devices trust each other for all microservices. */
    void join(ChainedDevice other) throws IOException {
        DeviceParts.trust(home, name, other.home, other.name);
        DeviceParts.trust(other.home, other.name, home, name);
    }

    /** @param port the port on which the device accepts kanban, or 0 if it does not listen */
    DuplexDevice start(String services, int port) {
        return new DuplexDevice(name, rabbit.amqp(), home, services, port);
    }

    /** Starts the device in a separate process, which a test can kill. */
    Process startInOwnProcess(String services, int port) throws IOException {
        return DevicePair.inOwnProcess(
                DuplexDevice.class, name, rabbit.amqp(), home.toString(), services, Integer.toString(port));
    }

    @Override
    public void close() throws IOException {
        rabbit.close();
        FileSystemUtils.deleteRecursively(home);
    }
}

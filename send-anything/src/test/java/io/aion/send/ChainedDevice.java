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

/** One of several devices in a row: its home, and a virtual host with what its service broker would make for one microservice. */
final class ChainedDevice implements AutoCloseable {

    final TestVirtualHost rabbit = TestBroker.get().newVirtualHost();
    /** {@code AION_HOME}. */
    final Path home;

    private final String name;

    /** @param next queue in which the microservice's kanban wait for the next device; empty on the last one */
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
                // Nothing comes by it, but it is read.
                DevicePair.quorum(channel, Names.deviceQueue(Names.deviceOf(next)));
                DevicePair.quorum(channel, next);
                channel.queueBind(next, Names.afterExchange(service), "#");
            }
        } catch (TimeoutException e) {
            throw new IOException(e);
        }
    }

    /** Both let each other send to all microservices. */
    void join(ChainedDevice other) throws IOException {
        DeviceParts.trust(home, name, other.home, other.name);
        DeviceParts.trust(other.home, other.name, home, name);
    }

    /** @param port where it takes kanban; 0 if nobody can reach it */
    DuplexDevice start(String services, int port) {
        return new DuplexDevice(name, rabbit.amqp(), home, services, port);
    }

    /** The same in a process of its own, which a test can kill. */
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

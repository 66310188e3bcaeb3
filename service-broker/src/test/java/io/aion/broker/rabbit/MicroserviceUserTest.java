package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.aion.messaging.BrokerAddress;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests on a real RabbitMQ how {@code MicroserviceUser} creates the account with which microservices connect, and keeps
 * its random password in a file.
 */
@OnRabbitMq
class MicroserviceUserTest {

    @TempDir
    Path home;

    @Test
    void emptyOrCorruptPasswordFileIsRegeneratedAndThenKept() throws Exception {
        Path file = home.resolve("rabbitmq-password");
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                ManagementApi api = new ManagementApi(URI.create(host.management()), Duration.ofSeconds(20))) {
            MicroserviceUser user =
                    new MicroserviceUser(api, VirtualHostAddress.of(new BrokerAddress(host.amqp())), file, "");
            try {
                // A full disk and a power cut leave these contents.
                for (String content : List.of("", "\0\0\0\0")) {
                    Files.writeString(file, content);
                    String url = user.createOrUpdate();
                    ConnectionFactory factory = new ConnectionFactory();
                    factory.setUri(url);
                    try (Connection connection = factory.newConnection()) {
                        assertThat(connection.isOpen()).isTrue();
                    }
                    assertThat(Files.readString(file)).hasSizeGreaterThan(40);
                    assertThat(Files.getPosixFilePermissions(file))
                            .isEqualTo(PosixFilePermissions.fromString("rw-------"));
                    assertThat(user.createOrUpdate()).isEqualTo(url);
                }
            } finally {
                api.delete("/users/" + MicroserviceUser.name(host.name()));
            }
        }
    }
}

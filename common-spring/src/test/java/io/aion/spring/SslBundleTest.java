package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.rabbitmq.client.Connection;
import io.aion.messaging.BrokerAddress;
import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code spring.rabbitmq.ssl.bundle} against a RabbitMQ whose certificate the JVM does not trust. */
@OnRabbitMq
@Tag("more")
class SslBundleTest {

    private static final String PEM = "SPRING_SSL_BUNDLE_PEM_PLANT_TRUSTSTORE_CERTIFICATE=file:";

    private final int amqpPort = FreePorts.next();
    private final int managementPort = FreePorts.next();

    @Test
    void bundleVerifiesRabbitMqAndItsManagementApi(@TempDir Path folder) throws Exception {
        Path own = certificate(folder, "own");
        Optional<TestBroker> started = TestBroker.fromPackage("""
                listeners.ssl.local = 127.0.0.1:%1$d
                ssl_options.certfile = %3$s/own.crt
                ssl_options.keyfile = %3$s/own.key
                ssl_options.verify = verify_none
                management.ssl.ip = 127.0.0.1
                management.ssl.port = %2$d
                management.ssl.certfile = %3$s/own.crt
                management.ssl.keyfile = %3$s/own.key
                """.formatted(amqpPort, managementPort, folder));
        assumeTrue(started.isPresent(), "needs the package rabbitmq-server");

        try (TestBroker _ = started.orElseThrow()) {
            for (String[] bundle : List.of(new String[] {PEM + own}, keyStoreBundle(own))) {
                AionProperties.RabbitMq urls = urls(folder, bundle);
                BrokerAddress address = new BrokerAddress(urls.url());
                try (Connection connection = address.factory().newConnection()) {
                    connection.createChannel().queueDeclare("secured", true, false, false, null);
                }
                assertThat(new ManagementQueues(urls.managementUrl(), address).read())
                        .containsKey("secured");
            }

            AionProperties.RabbitMq foreign = urls(folder, PEM + certificate(folder, "other"));
            BrokerAddress address = new BrokerAddress(foreign.url());
            assertThatThrownBy(address.factory()::newConnection).isInstanceOf(SSLHandshakeException.class);
            assertThatThrownBy(new ManagementQueues(foreign.managementUrl(), address)::read)
                    .isInstanceOf(SSLHandshakeException.class);
            assertThatThrownBy(() -> urls(
                            folder,
                            PEM + own,
                            "SPRING_SSL_BUNDLE_PEM_PLANT_KEYSTORE_CERTIFICATE=file:" + own,
                            "SPRING_SSL_BUNDLE_PEM_PLANT_KEYSTORE_PRIVATEKEY=file:" + folder.resolve("own.key")))
                    .hasMessageContaining("only a truststore");
        }
    }

    private AionProperties.RabbitMq urls(Path folder, String... bundle) {
        Stream<String> connection = Stream.of(
                "AION_HOME=" + folder.resolve("a home"),
                "AION_RABBITMQ_MANAGEMENT_URL=https://aion:aion@127.0.0.1:" + managementPort,
                "SPRING_RABBITMQ_ADDRESSES=127.0.0.1:" + amqpPort,
                "SPRING_RABBITMQ_USERNAME=aion",
                "SPRING_RABBITMQ_PASSWORD=aion",
                "SPRING_RABBITMQ_VIRTUAL_HOST=/",
                "SPRING_RABBITMQ_SSL_BUNDLE=plant");
        return BootConnectionsTest.startedWith(
                        Stream.concat(connection, Stream.of(bundle)).toArray(String[]::new))
                .rabbitmq();
    }

    /** Puts a certificate into a PKCS #12 file, and returns the variables of a bundle with that trust store. */
    private static String[] keyStoreBundle(Path certificate) throws Exception {
        Path file = certificate.resolveSibling("trusted.p12");
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream in = Files.newInputStream(certificate);
                OutputStream out = Files.newOutputStream(file)) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
            store.store(out, "password".toCharArray());
        }
        return new String[] {
            "SPRING_SSL_BUNDLE_JKS_PLANT_TRUSTSTORE_LOCATION=file:" + file,
            "SPRING_SSL_BUNDLE_JKS_PLANT_TRUSTSTORE_PASSWORD=password"
        };
    }

    /** Creates a key and a self-signed certificate, and returns the certificate's file. */
    private static Path certificate(Path folder, String name) throws Exception {
        String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
                + " -addext subjectAltName=IP:127.0.0.1 -subj /CN=%1$s -keyout %1$s.key -out %1$s.crt".formatted(name);
        assertThat(new ProcessBuilder(command.split(" "))
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
        return folder.resolve(name + ".crt");
    }
}

package io.aion.status.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.aion.spring.ServerCa;
import io.aion.testing.FreePorts;
import io.aion.testing.OnServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Tests certificate and host name checks on TLS connections to a real Redis and its Sentinel. The server's self-signed
 * certificate "company" is valid for 127.0.0.1, but not for localhost.
 */
@OnServers
class RedisTlsTest {

    @TempDir
    Path folder;

    private final List<Process> servers = new ArrayList<>();
    private final int port = FreePorts.next();

    @BeforeEach
    void startRedis() throws Exception {
        createCertificate("company");
        startServer(port, "");
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> ping(url("127.0.0.1", "company")).equals("PONG"));
    }

    @AfterEach
    void stopServers() throws InterruptedException {
        for (Process server : servers) {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void withACaTheNameAndTheChainMustMatch() throws Exception {
        createCertificate("other");

        assertThatThrownBy(() -> ping(url("localhost", "company"))).hasStackTraceContaining("localhost");
        assertThatThrownBy(() -> ping(url("127.0.0.1", "other"))).hasStackTraceContaining("SSLHandshakeException");
        assertThatThrownBy(() -> ping(url("127.0.0.1", "missing"))).hasMessageContaining("missing.crt");
    }

    @Test
    void withoutACaTheJvmMustTrustTheChainButTheNameIsNotChecked() throws Exception {
        String wrongName = "rediss://localhost:" + port + "/1";
        // The JVM does not trust the certificate yet, and the error suggests the option cacertfile.
        assertThatThrownBy(() -> ping(wrongName)).hasStackTraceContaining("cacertfile");

        SSLContext original = SSLContext.getDefault();
        SSLContext.setDefault(ServerCa.sslContext(url("localhost", "company")).orElseThrow());
        try {
            assertThat(ping(wrongName)).isEqualTo("PONG");
        } finally {
            SSLContext.setDefault(original);
        }
    }

    @Test
    void sentinelUrlAcceptsTheCaAndThePasswordInEitherOrderAndChecksTheName() throws Exception {
        int sentinel = FreePorts.next();
        startServer(sentinel, "requirepass secret\nsentinel monitor plant 127.0.0.1 " + port + " 1", "--sentinel");
        String ca = "cacertfile=" + folder.resolve("company.crt");
        String url = "rediss-sentinel://%s:" + sentinel + "/1?%s&%s#plant";

        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> ping(url.formatted("127.0.0.1", ca, "sentinelPassword=secret"))
                        .equals("PONG"));
        assertThat(ping(url.formatted("127.0.0.1", "sentinelPassword=secret", ca)))
                .isEqualTo("PONG");
        assertThatThrownBy(() -> ping(url.formatted("localhost", ca, "sentinelPassword=secret")))
                .hasMessageContaining("no Sentinel");
    }

    private String url(String host, String ca) {
        return "rediss://" + host + ":" + port + "/1?cacertfile=" + folder.resolve(ca + ".crt");
    }

    private static String ping(String url) throws Exception {
        RedisConnectionFactory factory = RedisConnections.createFactory(url, Duration.ofSeconds(30));
        if (factory instanceof InitializingBean bean) {
            bean.afterPropertiesSet();
        }
        try (RedisConnection connection = factory.getConnection()) {
            return String.valueOf(connection.ping());
        } finally {
            ((DisposableBean) factory).destroy();
        }
    }

    private void createCertificate(String name) throws InterruptedException {
        String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
                + " -addext subjectAltName=IP:127.0.0.1 -subj /CN=" + name + " -keyout " + name + ".key -out " + name
                + ".crt";
        assertThat(start(List.of(command.split(" "))).waitFor()).isZero();
    }

    private void startServer(int tlsPort, String settings, String... flags) throws IOException {
        Path config = Files.writeString(folder.resolve(tlsPort + ".conf"), """
                bind 127.0.0.1
                port 0
                tls-port %d
                tls-cert-file company.crt
                tls-key-file company.key
                tls-ca-cert-file company.crt
                tls-auth-clients no
                tls-replication yes
                %s
                """.formatted(tlsPort, settings));
        servers.add(start(Stream.concat(Stream.of("redis-server", config.toString()), Stream.of(flags))
                .toList()));
    }

    private Process start(List<String> command) {
        try {
            return new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            folder.resolve("log").toFile()))
                    .start();
        } catch (IOException e) {
            return abort("left out: " + command.getFirst() + " is not installed");
        }
    }
}

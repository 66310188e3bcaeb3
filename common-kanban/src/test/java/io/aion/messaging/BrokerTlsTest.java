package io.aion.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests which certificates the client trusts. A stub server accepts TLS and reads the first bytes of AMQP, which the
 * client sends only after it has verified the certificate.
 */
@SuppressWarnings("NullAway.Init") // set before all tests
class BrokerTlsTest {

    private static final char[] PASSWORD = "password".toCharArray();
    private static final String GREETING = "AMQP";

    @TempDir
    private static Path folder;

    private static Path good;
    private static Path other;

    /** Creates the certificates once, because keytool takes more than a second for each key. */
    @BeforeAll
    static void certificates() throws Exception {
        good = certificate("good", "dns:localhost");
        other = certificate("other", "dns:localhost");
    }

    @Test
    void clientTrustsACertificateFromTheCaFile() throws Exception {
        assertThat(handshake("good", good)).isEqualTo(GREETING);
    }

    @Test
    void caFileMayHoldSeveralAuthoritiesForRotation() throws Exception {
        Path both = Files.writeString(folder.resolve("both.crt"), Files.readString(other) + Files.readString(good));

        assertThat(handshake("good", both)).isEqualTo(GREETING);
        assertThat(handshake("other", both)).isEqualTo(GREETING);
    }

    @Test
    void clientRejectsAnotherAuthority() throws Exception {
        assertThatThrownBy(() -> handshake("good", other)).isInstanceOf(SSLHandshakeException.class);
    }

    @Test
    void clientRejectsACertificateForAnotherHost() throws Exception {
        Path authority = certificate("elsewhere", "dns:elsewhere");

        assertThatThrownBy(() -> handshake("elsewhere", authority))
                .isInstanceOf(SSLHandshakeException.class)
                .hasMessageContaining("localhost");
    }

    @Test
    void clientTrustsOnlyTheJvmAuthoritiesWithoutACaFile() throws Exception {
        assertThatThrownBy(() -> handshake("good", null)).isInstanceOf(SSLHandshakeException.class);
    }

    @Test
    void errorNamesAMissingOrEmptyCaFile() throws Exception {
        Path empty = Files.writeString(folder.resolve("empty.crt"), "");

        assertThatThrownBy(() -> BrokerTls.createSslContext(URI.create("amqps://h/v?cacertfile=/none/ca.crt")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("/none/ca.crt");
        assertThatThrownBy(() -> BrokerTls.createSslContext(URI.create("https://h?cacertfile=" + empty)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(empty + ", contains no certificate");
    }

    @Test
    void caFileWithoutTlsIsRejected() {
        assertThatThrownBy(() -> new BrokerAddress("amqp://u:hidden@h/v?cacertfile=/ca.crt"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("amqps://")
                .hasMessageNotContaining("hidden");
    }

    /**
     * Connects to a stub server with the named key, and returns the first bytes that the server receives. The client's
     * CA file is {@code authority}, or none if that is null.
     */
    private String handshake(String server, @Nullable Path authority) throws Exception {
        KeyStore keys = KeyStore.getInstance(folder.resolve(server + ".p12").toFile(), PASSWORD);
        KeyManagerFactory manager = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        manager.init(keys, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(manager.getKeyManagers(), null, null);
        // The socket closes first, which ends a pending accept, so closing the executor does not block.
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
                SSLServerSocket listening =
                        (SSLServerSocket) context.getServerSocketFactory().createServerSocket(0)) {
            CompletableFuture<String> greeting = CompletableFuture.supplyAsync(() -> readGreeting(listening), executor);
            String uri = "amqps://u:p@localhost:" + listening.getLocalPort() + "/v"
                    + (authority == null ? "" : "?cacertfile=" + authority);
            try {
                new BrokerAddress(uri).connections().newConnection().abort();
            } catch (SSLHandshakeException e) {
                throw e;
            } catch (IOException | TimeoutException e) {
                // The server hangs up after the first bytes.
            }
            return greeting.get(20, TimeUnit.SECONDS);
        }
    }

    private static String readGreeting(SSLServerSocket listening) {
        try (SSLSocket client = (SSLSocket) listening.accept()) {
            return new String(client.getInputStream().readNBytes(GREETING.length()), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Creates a key and a self-signed certificate, and returns the certificate's file. */
    private static Path certificate(String name, String alternative) throws Exception {
        Path store = folder.resolve(name + ".p12");
        Path log = folder.resolve("keytool.log");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-genkeypair",
                        "-alias",
                        name,
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=" + name,
                        "-ext",
                        "san=" + alternative,
                        "-keystore",
                        store.toString(),
                        "-storepass",
                        new String(PASSWORD))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(process.waitFor()).as(log::toString).isZero();
        Certificate certificate = KeyStore.getInstance(store.toFile(), PASSWORD).getCertificate(name);
        String text = Base64.getMimeEncoder().encodeToString(certificate.getEncoded());
        return Files.writeString(
                folder.resolve(name + ".crt"),
                "-----BEGIN CERTIFICATE-----\n" + text + "\n-----END CERTIFICATE-----\n");
    }
}

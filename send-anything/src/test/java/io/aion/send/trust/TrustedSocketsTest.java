package io.aion.send.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.fleet.workers.ConnectionFaults;
import io.aion.send.protocol.DeviceRefusedException;
import io.aion.send.protocol.DeviceSockets;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests which devices can connect to each other, on real sockets. Devices trust each other after they join (pair), or
 * if services.yml lists their keys.
 *
 * <p>A SocketDevice takes a name and, optionally, whether plain text is allowed, a clock, the certificate's renewal
 * interval and the handshake timeout. {@code talk} asserts that data passes in both directions.
 */
@Timeout(120)
class TrustedSocketsTest {

    private static final Clock IN_1970 = Clock.fixed(Instant.ofEpochSecond(60), ZoneOffset.UTC);

    @Test
    void devicesThatHaveJoinedRecogniseOneAnotherWhateverTheirClocksSay() throws Exception {
        try (SocketDevice one = new SocketDevice("edge-1");
                SocketDevice two =
                        new SocketDevice("edge-2", false, IN_1970, Duration.ofDays(30), SocketDevice.WITHIN)) {
            // The join code ignores case and separators. "recorder" and "all" are what the other device may send to.
            String typed = one.invite("recorder").replace("-", " ").toLowerCase(java.util.Locale.ROOT);
            TrustedDevice joined = two.sockets.joiner().join(typed, Set.of("all"));
            assertThat(joined.name()).isEqualTo("edge-1");
            assertThat(one.sockets.devices().findByName("edge-2").orElseThrow().allowedServices())
                    .containsExactly("recorder");
            for (SocketDevice from : List.of(one, two)) {
                SocketDevice to = from == one ? two : one;
                try (Socket socket = from.connect(to)) {
                    DeviceSockets.AcceptedSocket accepted = to.accepted();
                    assertThat(accepted.device()).isEqualTo(from.name);
                    assertThat(accepted.refusalReason()).isEmpty();
                    SocketDevice.talk(socket, accepted);
                    assertThat(from.sockets.isConnected(to.name)).isTrue();
                    accepted.socket().close();
                }
                assertThat(from.sockets.isConnected(to.name)).isFalse();
            }
            // Only its owner may read the private key.
            assertThat(Files.getPosixFilePermissions(one.folder.resolve("key")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            // The joined devices are still known after a restart.
            TrustedDevices again = new TrustedDevices(two.folder.resolve("trusted"), IN_1970);
            assertThat(again.joinedDevices())
                    .containsExactlyElementsOf(two.sockets.devices().joinedDevices());
            assertThat(again.findByName("edge-1").orElseThrow().lastSeen()).isEqualTo(IN_1970.instant());
        }
    }

    @Test
    void aReplacedKeyLosesItsConnectionsInBothDirections() throws Exception {
        try (SocketDevice one = new SocketDevice("edge-1");
                SocketDevice two = new SocketDevice("edge-2");
                SocketDevice successor = new SocketDevice("edge-2")) {
            configureKey(one, two);
            configureKey(two, one);
            try (Socket outgoing = one.connect(two);
                    Socket incoming = two.connect(one)) {
                DeviceSockets.AcceptedSocket accepted = one.accepted();
                // Configuring the same key again keeps the connections.
                configureKey(one, two);
                SocketDevice.talk(outgoing, two.accepted());
                SocketDevice.talk(incoming, accepted);

                configureKey(one, successor);
                assertThat(outgoing.isClosed()).isTrue();
                assertThat(accepted.socket().isClosed()).isTrue();
                assertThat(one.sockets.isConnected("edge-2")).isFalse();
            }
        }
    }

    @Test
    void keyRevokedByTheMasterStaysRevokedAfterARestartUntilItsDeviceJoins() throws Exception {
        try (SocketDevice one = new SocketDevice("edge-1");
                SocketDevice two = new SocketDevice("edge-2")) {
            configureKey(one, two);
            configureKey(two, one);
            // The master is the device that manages this one. The call returns the keys that are no longer trusted.
            List<String> revoked = List.of(keyOf(two));
            try (Socket socket = one.connect(two)) {
                assertThat(one.sockets.applyRevocations(revoked)).isEqualTo(revoked);
                assertThat(socket.isClosed()).isTrue();
            }
            try (TrustedSockets restarted =
                    new TrustedSockets(one.folder, () -> one.name, false, Duration.ofDays(30), IN_1970)) {
                restarted.configure(fileWithKeyOf(two));
                assertThat(restarted.hasJoined("edge-2")).isFalse();
                assertThat(restarted.devices().permits().allowedByDevice()).isEmpty();
            }
            // After a new join, the same list no longer revokes the key.
            SocketDevice.join(one, two);
            assertThat(one.sockets.applyRevocations(revoked)).isEmpty();
            assertThat(one.sockets.hasJoined("edge-2")).isTrue();
        }
    }

    /** Gives {@code device} a services.yml that lists the key of {@code trusted}. */
    private static void configureKey(SocketDevice device, SocketDevice trusted) throws IOException {
        device.sockets.configure(fileWithKeyOf(trusted));
    }

    private static ServicesFile fileWithKeyOf(SocketDevice device) throws IOException {
        String text = "{devices: {%s: {publicKey: '%s'}}, microservices: {}}".formatted(device.name, keyOf(device));
        return ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }

    private static String keyOf(SocketDevice device) throws IOException {
        return DeviceKey.loadOrCreate(device.folder).encodedPublicKey();
    }

    @Test
    void trafficBetweenJoinedDevicesIsEncrypted() throws Exception {
        try (SocketDevice one = new SocketDevice("edge-1");
                SocketDevice two = new SocketDevice("edge-2");
                ServerSocket relay = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            SocketDevice.join(one, two);
            ByteArrayOutputStream captured = new ByteArrayOutputStream();
            Thread.ofVirtual().start(() -> {
                try (Socket in = relay.accept();
                        Socket out = new Socket("127.0.0.1", one.port)) {
                    Thread.ofVirtual().start(() -> copy(out, in, new ByteArrayOutputStream()));
                    copy(in, out, captured);
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
            try (Socket socket =
                    two.sockets.connect("edge-1", "127.0.0.1", relay.getLocalPort(), SocketDevice.WITHIN)) {
                String secret = "a secret ".repeat(10_000);
                socket.getOutputStream().write(secret.getBytes(StandardCharsets.US_ASCII));
                byte[] read = one.accepted().socket().getInputStream().readNBytes(secret.length());
                assertThat(new String(read, StandardCharsets.US_ASCII)).isEqualTo(secret);
            }
            assertThat(captured.size()).isGreaterThan(90_000);
            assertThat(captured.toString(StandardCharsets.ISO_8859_1)).doesNotContain("secret");
        }
    }

    private static void copy(Socket from, Socket to, ByteArrayOutputStream captured) {
        byte[] bytes = new byte[8_192];
        try {
            for (int read = from.getInputStream().read(bytes);
                    read > 0;
                    read = from.getInputStream().read(bytes)) {
                captured.write(bytes, 0, read);
                to.getOutputStream().write(bytes, 0, read);
            }
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    @Test
    void certificateRenewalKeepsExistingConnections() throws Exception {
        try (SocketDevice one =
                        new SocketDevice("edge-1", false, Clock.systemUTC(), Duration.ofNanos(1), SocketDevice.WITHIN);
                SocketDevice two = new SocketDevice("edge-2")) {
            SocketDevice.join(one, two);
            try (Socket first = two.connect(one);
                    Socket second = two.connect(one)) {
                DeviceSockets.AcceptedSocket accepted = one.accepted();
                DeviceSockets.AcceptedSocket other = one.accepted();
                // With a renewal interval of 1 ns, every handshake gets a new certificate for the same key.
                X509Certificate before = certificate(one);
                X509Certificate after = certificate(one);
                assertThat(after.getSerialNumber()).isNotEqualTo(before.getSerialNumber());
                assertThat(after.getPublicKey()).isEqualTo(before.getPublicKey());
                first.getOutputStream().write(1);
                second.getOutputStream().write(1);
                assertThat(accepted.socket().getInputStream().read()).isEqualTo(1);
                assertThat(other.socket().getInputStream().read()).isEqualTo(1);
            }
        }
    }

    /** Returns the device's certificate as a standard TLS client sees it. */
    private static X509Certificate certificate(SocketDevice side) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new AnyKeyTrustManager()}, null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", side.port)) {
            socket.startHandshake();
            assertThat(socket.getSession().getProtocol()).isEqualTo("TLSv1.3");
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    @Test
    void unknownClientsDoNotBlockJoinedDevices() throws Exception {
        try (SocketDevice one = new SocketDevice("edge-1");
                SocketDevice two = new SocketDevice("edge-2");
                SocketDevice impatient = new SocketDevice(
                        "edge-3", false, Clock.systemUTC(), Duration.ofDays(30), Duration.ofSeconds(2))) {
            SocketDevice.join(one, two);
            try (Socket half = new Socket("127.0.0.1", impatient.port)) {
                // The start of a TLS ClientHello, which is never completed.
                half.getOutputStream().write(new byte[] {0x16, 3, 1, 2, 0, 1});
                assertThat(half.getInputStream().read())
                        .as("closed after the 2 s handshake timeout")
                        .isNegative();
            }
            // Clients that do not speak TLS are refused.
            for (byte[] plain : List.of("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII), new byte[5])) {
                try (Socket socket = new Socket("127.0.0.1", one.port)) {
                    socket.getOutputStream().write(plain);
                    assertThat(one.accepted().refusalReason()).contains("only encrypted connections");
                }
            }
            // A joined device connects while 100 clients send nothing.
            List<Socket> silent = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                silent.add(new Socket("127.0.0.1", one.port));
            }
            try (Socket socket = two.connect(one)) {
                SocketDevice.talk(socket, one.accepted());
            }
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    void silentClientsAreEvictedWithoutAbortingADevicesHandshake() throws Exception {
        List<Socket> silent = new ArrayList<>();
        try (SocketDevice one = new SocketDevice("edge-1");
                SocketDevice two = new SocketDevice("edge-2");
                ServerSocket relay = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            SocketDevice.join(one, two);
            FutureTask<Socket> slow = new FutureTask<>(
                    () -> two.sockets.connect("edge-1", "127.0.0.1", relay.getLocalPort(), SocketDevice.WITHIN));
            Thread.ofVirtual().start(slow);
            try (Socket in = relay.accept();
                    Socket out = new Socket("127.0.0.1", one.port)) {
                Thread.ofVirtual().start(() -> copy(in, out, new ByteArrayOutputStream()));
                // The answer is held back, as on a slow link.
                int answer = out.getInputStream().read();
                // Opens 10 more silent connections than are allowed, and waits until 10 are closed.
                int tooMany = 10;
                CountDownLatch closed = new CountDownLatch(tooMany);
                for (int i = 0; i < TrustedSockets.MAX_AWAITING_FIRST_BYTE + tooMany; i++) {
                    Socket socket = new Socket("127.0.0.1", one.port);
                    silent.add(socket);
                    Thread.ofVirtual().start(() -> {
                        copy(socket, socket, new ByteArrayOutputStream());
                        closed.countDown();
                    });
                }
                closed.await();
                in.getOutputStream().write(answer);
                Thread.ofVirtual().start(() -> copy(out, in, new ByteArrayOutputStream()));
                try (Socket socket = slow.get()) {
                    SocketDevice.talk(socket, one.accepted());
                }
            }
            try (Socket later = two.connect(one)) {
                SocketDevice.talk(later, one.accepted());
            }
        } finally {
            silent.forEach(ConnectionFaults::closeQuietly);
        }
    }

    @Test
    void plainTextIsAllowedOnlyForDevicesThatHaveNotJoined() throws Exception {
        try (SocketDevice one =
                        new SocketDevice("edge-1", true, Clock.systemUTC(), Duration.ofDays(30), SocketDevice.WITHIN);
                SocketDevice two =
                        new SocketDevice("edge-2", true, Clock.systemUTC(), Duration.ofDays(30), SocketDevice.WITHIN);
                ServerSocket older = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            // Before joining, a connection is in plain text: anonymous, but not refused.
            try (Socket socket = two.connect(one)) {
                socket.getOutputStream().write(0);
                DeviceSockets.AcceptedSocket accepted = one.accepted();
                assertThat(accepted.device() + accepted.refusalReason()).isEmpty();
                assertThat(accepted.socket().getInputStream().read()).isZero();
            }
            // Joining closes the plain-text connections on both devices, and later ones are authenticated.
            try (Socket from = two.connect(one);
                    Socket to = new Socket("127.0.0.1", one.port)) {
                to.getOutputStream().write(0);
                one.accepted();
                SocketDevice.join(one, two);
                assertThat(from.isClosed()).as("from the joining device").isTrue();
                assertThat(to.getInputStream().read())
                        .as("to the inviting device")
                        .isNegative();
            }
            try (Socket socket = two.connect(one)) {
                DeviceSockets.AcceptedSocket accepted = one.accepted();
                assertThat(accepted.device()).isEqualTo("edge-2");
                SocketDevice.talk(socket, accepted);
            }
            // A server without TLS now answers at the joined device's address.
            Thread.ofVirtual().start(() -> {
                try (Socket socket = older.accept()) {
                    socket.getOutputStream().write("no TLS here".getBytes(StandardCharsets.US_ASCII));
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
            assertThatThrownBy(
                            () -> two.sockets.connect("edge-1", "127.0.0.1", older.getLocalPort(), SocketDevice.WITHIN))
                    .as("no fallback to plain text")
                    .isInstanceOf(DeviceRefusedException.class);
        }
    }
}

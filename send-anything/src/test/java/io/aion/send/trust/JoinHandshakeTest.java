package io.aion.send.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.send.protocol.DeviceRefusedException;
import io.aion.send.protocol.DeviceSockets;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests how devices join (pair) with a code and remove each other, on real sockets.
 *
 * <p>{@code invite} and {@code join} take the microservices that the other device may send to.
 * {@code SocketDevice.talk} asserts that data passes in both directions.
 */
@Timeout(120)
class JoinHandshakeTest {

    @Test
    void aCodeWorksOnceAndAWrongOneNever() throws Exception {
        try (SocketDevice one = new SocketDevice("edge-1");
                SocketDevice two = new SocketDevice("edge-2");
                SocketDevice three = new SocketDevice("edge-3")) {
            String code = one.invite();
            String wrong = code.substring(0, code.length() - 1) + (code.endsWith("0") ? "1" : "0");
            assertThatThrownBy(() -> two.sockets.joiner().join(wrong, Set.of()))
                    .isInstanceOf(DeviceRefusedException.class)
                    .hasMessageContaining(
                            "'edge-1' refuses: the join code is wrong, was already used, or is older than an hour");
            two.sockets.joiner().join(code, Set.of());
            assertThatThrownBy(() -> three.sockets.joiner().join(code, Set.of()))
                    .hasMessageContaining("was already used");
            assertThat(one.sockets.devices().joinedDevices()).hasSize(1);
            assertThat(three.sockets.devices().joinedDevices()).isEmpty();
            String next = one.invite();
            // 20 failed attempts invalidate all open codes, including the unused one.
            for (int i = 0; i < 20; i++) {
                assertThatThrownBy(() -> three.sockets.joiner().join(code, Set.of()))
                        .hasMessageContaining("was already used");
            }
            assertThatThrownBy(() -> three.sockets.joiner().join(next, Set.of()))
                    .as("after 20 wrong tries")
                    .hasMessageContaining("was already used");
            // A text that is not a code at all gets its own message.
            assertThatThrownBy(() -> two.sockets.joiner().join("edge-1", Set.of()))
                    .hasMessageContaining("a join code must look like");
        }
    }

    /** The man in the middle reads the joining device's messages, and answers without knowing the code. */
    @Test
    void manInTheMiddleCannotJoinWithoutTheCode() throws Exception {
        try (SocketDevice two = new SocketDevice("edge-2");
                ServerSocket between = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            DeviceTls impostorTls =
                    new DeviceTls(Files.createTempDirectory("his-"), Duration.ofDays(1), Clock.systemUTC());
            Thread.ofVirtual().start(() -> {
                try (Socket in = between.accept();
                        TlsSocket tls = new TlsSocket(
                                in,
                                in.getInputStream(),
                                in.getOutputStream(),
                                impostorTls.newServerEngine(),
                                _ -> {})) {
                    tls.handshake();
                    DataOutputStream out = new DataOutputStream(tls.getOutputStream());
                    out.writeUTF("edge-1");
                    DataInputStream received = new DataInputStream(tls.getInputStream());
                    assertThat(received.readUTF()).isEqualTo("edge-2");
                    // Reports no error, and echoes the joining device's 32-byte proof as its own.
                    out.writeUTF("");
                    out.write(received.readNBytes(32));
                    assertThat(received.read()).isNegative();
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
            String code = "127.0.0.1:" + between.getLocalPort() + "/7K3M-9QXT-2BVN-RH5C";
            assertThatThrownBy(() -> two.sockets.joiner().join(code, Set.of()))
                    .hasMessageContaining("does not know the code");
            assertThat(two.sockets.devices().joinedDevices()).isEmpty();
        }
    }

    @Test
    void unknownOrRemovedDeviceOrDifferentKeyIsRefusedWithTheReason() throws Exception {
        try (SocketDevice one = new SocketDevice("edge-1");
                SocketDevice two = new SocketDevice("edge-2");
                SocketDevice sameName = new SocketDevice("edge-1");
                SocketDevice three = new SocketDevice("edge-3")) {
            assertThatThrownBy(() -> two.connect(one))
                    .hasMessageContaining("have not joined (paired with) each other; run 'aionctl device invite'");
            SocketDevice.join(one, two);
            assertThatThrownBy(() -> two.connect(sameName)).hasMessageContaining("a different key than 'edge-1'");
            SocketDevice.join(three, two);
            // Another joined device answers at the address given for edge-1.
            assertThatThrownBy(() -> two.sockets.connect("edge-1", "127.0.0.1", three.port, SocketDevice.WITHIN))
                    .hasMessageContaining("is 'edge-3'. Correct addr");
            // Joining fails if the name is already taken, or if both sides are the same device.
            assertThatThrownBy(() -> SocketDevice.join(sameName, two))
                    .hasMessageContaining("another device called 'edge-1' has already joined")
                    .hasMessageContaining("aionctl device remove edge-1");
            assertThatThrownBy(() -> SocketDevice.join(one, sameName))
                    .hasMessageContaining("both devices are called 'edge-1'");
            assertThatThrownBy(() -> SocketDevice.join(one, one)).hasMessageContaining("cannot join itself");

            // Removing a device closes its connection at both ends.
            try (Socket socket = two.connect(one)) {
                DeviceSockets.AcceptedSocket accepted = one.accepted("edge-2");
                SocketDevice.talk(socket, accepted);
                assertThat(one.sockets.remove("edge-2")).isTrue();
                assertThat(socket.getInputStream().read())
                        .as("its connection has ended")
                        .isNegative();
                assertThatThrownBy(() -> accepted.socket().getInputStream().read())
                        .isInstanceOf(SocketException.class);
            }
            // It is gone now. Its next connection is refused, but stays open so that it can be told why.
            assertThat(one.sockets.remove("edge-2")).isFalse();
            try (Socket socket = two.connect(one)) {
                DeviceSockets.AcceptedSocket accepted = one.accepted();
                assertThat(accepted.device()).isEmpty();
                assertThat(accepted.refusalReason()).contains("one has removed the other");
                assertThat(socket.isClosed()).isFalse();
            }
        }
    }

    @Test
    void renamedDeviceIsKnownByItsOldNameUntilItJoinsAgain() throws Exception {
        try (SocketDevice one = new SocketDevice("edge-1");
                SocketDevice two = new SocketDevice("edge-2")) {
            two.sockets.joiner().join(one.invite("recorder"), Set.of());
            try (TrustedSockets renamed =
                    new TrustedSockets(two.folder, () -> "kitchen", false, Duration.ofDays(30), Clock.systemUTC())) {
                try (Socket socket = renamed.connect("edge-1", "127.0.0.1", one.port, SocketDevice.WITHIN)) {
                    DeviceSockets.AcceptedSocket accepted = one.accepted();
                    assertThat(accepted.device()).isEqualTo("edge-2");
                    SocketDevice.talk(socket, accepted);
                }
                renamed.joiner().join(one.invite(), Set.of());
                assertThat(one.sockets.devices().joinedDevices())
                        .singleElement()
                        .satisfies(device -> assertThat(device.name()).isEqualTo("kitchen"))
                        .satisfies(
                                device -> assertThat(device.allowedServices()).containsExactly("recorder"));
            }
        }
    }
}

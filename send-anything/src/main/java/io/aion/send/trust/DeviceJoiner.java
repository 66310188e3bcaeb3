package io.aion.send.trust;

import io.aion.fleet.workers.ConnectionFaults;
import io.aion.fleet.workers.MasterChoice;
import io.aion.send.protocol.DeviceRefusedException;
import io.aion.send.protocol.DeviceSockets.AcceptedSocket;
import io.aion.services.split.Worker.MasterAddress;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pairs ("joins") this device with others, so that each trusts the key of the other. One device issues an invitation
 * code, which holds its address and a secret. The other device passes that code to {@link #join}.
 *
 * <p>A shared invitation is for many devices, and its secret may leak. A device that presents it therefore joins only
 * after an operator has admitted that device.
 */
public final class DeviceJoiner {

    private static final Logger LOG = LoggerFactory.getLogger(DeviceJoiner.class);
    /** The timeout for joining. It is shorter than the 10 s for which {@code aionctl} waits for an answer. */
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(8);

    private final Supplier<String> ownName;
    private final DeviceTls tls;
    private final TlsHandshaker handshaker;
    private final TrustedDevices devices;
    private final MasterChoice masterChoice;
    private final Admissions admissions;
    private final PlainSockets plainSockets;
    private final Invitations invitations = new Invitations(System::nanoTime);
    private volatile @Nullable HttpProxy proxy;

    DeviceJoiner(
            Supplier<String> ownName,
            DeviceTls tls,
            TlsHandshaker handshaker,
            TrustedDevices devices,
            MasterChoice masterChoice,
            Admissions admissions,
            PlainSockets plainSockets) {
        this.ownName = ownName;
        this.tls = tls;
        this.handshaker = handshaker;
        this.devices = devices;
        this.masterChoice = masterChoice;
        this.admissions = admissions;
        this.plainSockets = plainSockets;
    }

    /** Returns the state of the shared invitation, including its applicants. */
    public Admissions admissions() {
        return admissions;
    }

    /**
     * Creates an invitation for one device.
     *
     * @param host the address at which the other device reaches this one
     * @param allowedServices the microservices that the other device may send to
     * @return a code for {@link #join}
     */
    public String invite(String host, int port, Set<String> allowedServices) {
        return new JoinCode(host, port, invitations.create(allowedServices).secret()).toString();
    }

    /**
     * Replaces the shared invitation, and returns its code. The code ends with {@code +} and the fingerprint of this
     * device's key.
     */
    public String inviteMany(String host, int port, int maxDevices, int validityDays) throws IOException {
        return new JoinCode(host, port, admissions.invite(maxDevices, validityDays)) + "+"
                + Admissions.fingerprint(tls.key().encodedPublicKey());
    }

    /**
     * Joins the device that issued the code.
     *
     * @param allowedServices the microservices that the inviting device may send to
     * @throws IllegalArgumentException if the code is malformed
     * @throws IOException with a message for the operator, if joining fails
     */
    public TrustedDevice join(String codeText, Set<String> allowedServices) throws IOException {
        // The code of a shared invitation has the form CODE+FINGERPRINT.
        String[] parts = codeText.strip().split("\\+", 2);
        JoinCode code = JoinCode.parse(parts[0]);
        try (TlsSocket socket = handshaker.handshakeAsClient(
                        connect(code.host(), code.port(), JOIN_TIMEOUT), JOIN_TIMEOUT, DeviceTls.ALPN_JOIN);
                SocketDeadline _ = new SocketDeadline(socket, JOIN_TIMEOUT)) {
            JoinHandshake handshake = new JoinHandshake(tls.key().encodedPublicKey(), ownName.get(), devices);
            TrustedDevice joinedDevice = parts.length == 2
                    ? handshake.runAsApplicant(socket, code.secret(), parts[1])
                    : handshake.runAsJoiner(socket, code.secret(), allowedServices);
            // The other device must use TLS from now on, and may still have unencrypted connections.
            plainSockets.closeAll();
            // Remember the address, in case that device becomes this one's master.
            masterChoice.storeAddress(new MasterAddress(joinedDevice.name(), code.host(), code.port()));
            LOG.info("joined device {} at {}", joinedDevice.name(), code.host());
            return joinedDevice;
        } catch (DeviceRefusedException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(
                    "could not join the device at " + code.host() + ":" + code.port() + ": "
                            + ConnectionFaults.describe(e),
                    e);
        }
    }

    void useProxy(HttpProxy httpProxy) {
        proxy = httpProxy;
    }

    /** Opens a TCP connection, through the proxy if one is set. */
    Socket connect(String host, int port, Duration timeout) throws IOException {
        return proxy instanceof HttpProxy httpProxy
                ? httpProxy.openTunnel(host, port, timeout)
                : TlsHandshaker.connectTcp(host, port, timeout);
    }

    /**
     * Runs the inviting side of a join. After success, closes all unencrypted connections, because a joined device must
     * use TLS. Always returns empty, because this connection carries no kanban.
     */
    Optional<AcceptedSocket> acceptJoin(TlsSocket socket) {
        try (socket) {
            new JoinHandshake(tls.key().encodedPublicKey(), ownName.get(), devices)
                    .runAsInviter(socket, invitations, admissions)
                    .ifPresent(joinedDevice -> {
                        plainSockets.closeAll();
                        LOG.info("device {} has joined, from {}", joinedDevice.name(), socket.getRemoteSocketAddress());
                    });
            socket.shutdownOutput();
        } catch (IOException e) {
            LOG.warn("a device at {} failed to join: {}", socket.getRemoteSocketAddress(), e.getMessage());
        }
        return Optional.empty();
    }
}

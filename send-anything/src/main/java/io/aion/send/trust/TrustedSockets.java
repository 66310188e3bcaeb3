package io.aion.send.trust;

import io.aion.fleet.workers.ConnectionFaults;
import io.aion.fleet.workers.MasterChoice;
import io.aion.send.protocol.DeviceRefusedException;
import io.aion.send.protocol.DeviceSockets;
import io.aion.services.ServicesFile;
import io.aion.services.split.Worker.MasterAddress;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Opens and accepts TLS connections between joined devices, which are devices that trust each other's keys. A device is
 * identified by its key, not by its name or address. If plain text is enabled, other devices may connect to the same
 * port without encryption.
 *
 * <p>The port also serves requests to join, and the connections of workers to their master, the device that manages
 * them.
 */
public final class TrustedSockets implements DeviceSockets, AutoCloseable {

    /**
     * The first byte of a TLS connection. An unencrypted connection starts with 0, the high byte of the first frame's
     * length.
     */
    private static final int TLS_FIRST_BYTE = 0x16;
    /** Limits concurrent handshakes, each of which takes up to 250 kB of memory. */
    private static final int MAX_HANDSHAKES = 32;
    /** Limits the connections that have sent nothing yet. Each takes only a file descriptor and a virtual thread. */
    static final int MAX_AWAITING_FIRST_BYTE = 256;

    private final Supplier<String> ownName;
    private final boolean plainTextAllowed;
    private final DeviceTls tls;
    private final TlsHandshaker handshaker;
    private final TrustedDevices devices;
    private final MasterChoice masterChoice;
    private final DeviceJoiner joiner;
    private final PendingHandshakes handshakes = new PendingHandshakes(MAX_HANDSHAKES);
    /** Connections that have sent nothing yet are counted separately, so that they cannot evict a real handshake. */
    private final PendingHandshakes awaitingFirstByte = new PendingHandshakes(MAX_AWAITING_FIRST_BYTE);

    /** The authenticated connections, each with the other device. */
    private final Map<TlsSocket, Identity> deviceBySocket = new ConcurrentHashMap<>();

    /** A device's name, and the key with which it has authenticated. */
    private record Identity(String name, String key) {}

    private final PlainSockets plainSockets = new PlainSockets();
    private volatile Consumer<AcceptedSocket> workerHandler =
            accepted -> ConnectionFaults.closeQuietly(accepted.socket());

    /**
     * Loads the trusted devices. This device's key is created on first use.
     *
     * @param folder the folder of the key and the list of trusted devices
     * @param ownName provides this device's current name
     * @param plainTextAllowed whether to allow unencrypted connections with devices that have not joined
     * @param renewalPeriod the interval at which this device's certificate is renewed
     */
    public TrustedSockets(
            Path folder, Supplier<String> ownName, boolean plainTextAllowed, Duration renewalPeriod, Clock clock) {
        this.ownName = ownName;
        this.plainTextAllowed = plainTextAllowed;
        tls = new DeviceTls(folder, renewalPeriod, clock);
        handshaker = new TlsHandshaker(tls, this::onClosed);
        devices = new TrustedDevices(folder.resolve("trusted"), clock);
        masterChoice = new MasterChoice(folder.resolve("master"), devices);
        Admissions admissions = new Admissions(folder.resolve("invitation"), devices, ownName, clock);
        joiner = new DeviceJoiner(ownName, tls, handshaker, devices, masterChoice, admissions, plainSockets);
    }

    /**
     * Uses the proxy for joining and for reaching the master. Connections to other devices stay direct, because those
     * devices are usually nearby.
     */
    public void useProxy(HttpProxy proxy) {
        joiner.useProxy(proxy);
    }

    /** Returns the operations for inviting and joining devices. */
    public DeviceJoiner joiner() {
        return joiner;
    }

    /** Returns the setting that says which device, if any, is this device's master. */
    public MasterChoice masterChoice() {
        return masterChoice;
    }

    /** Sets the handler for connections from workers. The handler blocks until its connection ends. */
    public void setWorkerHandler(Consumer<AcceptedSocket> handler) {
        workerHandler = handler;
    }

    /** Applies the keys and permissions under {@code devices} in a new services.yml. */
    public void configure(ServicesFile file) {
        devices.configure(file.devices().values(), ownName.get());
        closeUntrusted();
    }

    /** Returns the trusted devices. */
    public TrustedDevices devices() {
        return devices;
    }

    /** Returns whether the device is connected. */
    public boolean isConnected(String device) {
        return deviceBySocket.values().stream().anyMatch(other -> other.name().equals(device));
    }

    /**
     * Removes a joined device, and closes its connections unless services.yml still has its key.
     *
     * @return whether the device had joined
     */
    public boolean remove(String device) throws IOException {
        masterChoice.forget(device);
        boolean removed = devices.remove(device);
        closeUntrusted();
        return removed;
    }

    /**
     * Replaces the keys that this device's master has revoked, and closes their connections.
     *
     * @return the keys that are not trusted any more. The key of a device that has joined this one stays trusted
     */
    public List<String> applyRevocations(List<String> keys) {
        List<String> untrusted = devices.applyRevocations(keys);
        closeUntrusted();
        return untrusted;
    }

    private boolean isTrusted(Identity device) {
        return devices.publicKeyOf(device.name()).filter(device.key()::equals).isPresent();
    }

    private void closeUntrusted() {
        deviceBySocket.forEach((socket, device) -> {
            if (!isTrusted(device)) {
                ConnectionFaults.closeQuietly(socket);
            }
        });
    }

    @Override
    public Socket connect(String device, String host, int port, Duration timeout) throws IOException {
        if (devices.findByName(device).isEmpty()) {
            if (plainTextAllowed) {
                Socket socket = TlsHandshaker.connectTcp(host, port, timeout);
                plainSockets.add(socket);
                if (hasJoined(device)) {
                    plainSockets.closeAll(); // The device joined while this socket was connecting.
                }
                return socket;
            }
            // An IOException that is not a refusal lets the caller fall back to the protocol of aion-core, the original
            // AION.
            throw new IOException(
                    "the devices have not joined (paired with) each other; " + ConnectionFaults.JOIN_ADVICE);
        }
        return connectWithTls(device, host, port, timeout, DeviceTls.ALPN_DEVICE);
    }

    /**
     * Opens a worker's connection to its master.
     *
     * @throws IOException with a message for the operator, if the connection fails
     */
    public Socket connectToMaster(MasterAddress master, Duration timeout) throws IOException {
        TlsSocket socket = connectWithTls(master.name(), master.host(), master.port(), timeout, DeviceTls.ALPN_WORKER);
        if (!DeviceTls.ALPN_WORKER.equals(socket.protocol())) {
            socket.close();
            throw new DeviceRefusedException(
                    "the master runs an older AION version that does not support workers; update the master");
        }
        return socket;
    }

    private TlsSocket connectWithTls(String device, String host, int port, Duration timeout, String protocol)
            throws IOException {
        TlsSocket socket;
        try {
            // The master is reached through the joiner, which uses the proxy if one is set.
            boolean isMaster = masterChoice.master().equals(Optional.of(device));
            socket = handshaker.handshakeAsClient(
                    isMaster ? joiner.connect(host, port, timeout) : TlsHandshaker.connectTcp(host, port, timeout),
                    timeout,
                    protocol);
        } catch (IOException e) {
            // Report a refusal, so that the caller does not fall back to aion-core's unauthenticated protocol.
            throw new DeviceRefusedException(ConnectionFaults.describe(e));
        }
        String refusal = keyError(device, socket.peerKey());
        if (!refusal.isEmpty()) {
            socket.close();
            throw new DeviceRefusedException(refusal);
        }
        return register(socket, device);
    }

    @Override
    public boolean hasJoined(String device) {
        return devices.findByName(device).isPresent();
    }

    /** Returns an error message if the key does not belong to the device, and otherwise an empty string. */
    private String keyError(String device, String peerKey) {
        String keyOwner = devices.findByKey(peerKey).map(TrustedDevice::name).orElse("");
        if (keyOwner.equals(device)) {
            return "";
        }
        if (!keyOwner.isEmpty()) {
            return "expected device '" + device + "', but the device at that address is '" + keyOwner
                    + "'. Correct addr or aionPort of '" + device
                    + "' under 'devices' in this device's services.yml. If the device was renamed, pair it again with 'aionctl device invite'";
        }
        return "the device at that address has a different key than '" + device
                + "', so another machine may be using its address. If the device was reinstalled, run 'aionctl device remove "
                + device + "' here, then pair it again with 'aionctl device invite'";
    }

    /**
     * Registers an authenticated connection.
     *
     * @throws DeviceRefusedException if the device was removed, or its key replaced, in the meantime
     */
    private TlsSocket register(TlsSocket socket, String device) throws IOException {
        Identity identity = new Identity(device, socket.peerKey());
        deviceBySocket.put(socket, identity);
        if (!isTrusted(identity)) {
            socket.close();
            throw new DeviceRefusedException(
                    "the devices have not joined (paired with) each other; " + ConnectionFaults.JOIN_ADVICE);
        }
        devices.markSeen(device);
        return socket;
    }

    private void onClosed(TlsSocket socket) {
        Identity device = deviceBySocket.remove(socket);
        if (device != null) {
            devices.markSeen(device.name());
        }
    }

    /**
     * Returns an error if TLS is required but cannot be set up, or else an empty string. The setup is slow, so doing it
     * here saves time on the first connection.
     */
    @Override
    public String refusalToListen(InetAddress address) {
        if (plainTextAllowed && devices.joinedDevices().isEmpty()) {
            return "";
        }
        try {
            tls.contexts();
            return "";
        } catch (IOException e) {
            return plainTextAllowed ? "" : String.valueOf(e.getMessage());
        }
    }

    @Override
    public Optional<AcceptedSocket> accept(Socket socket, Duration timeout) throws IOException {
        Optional<AcceptedSocket> accepted = handshake(socket, timeout);
        if (accepted.isPresent()
                && accepted.get().socket() instanceof TlsSocket tlsSocket
                && DeviceTls.ALPN_WORKER.equals(tlsSocket.protocol())) {
            workerHandler.accept(accepted.get());
            return Optional.empty();
        }
        return accepted;
    }

    /**
     * Detects TLS or plain text by the first byte, and authenticates a TLS peer. Returns empty if the peer closed the
     * connection without sending anything, or connected only to join.
     */
    private Optional<AcceptedSocket> handshake(Socket socket, Duration timeout) throws IOException {
        awaitingFirstByte.add(socket);
        try (SocketDeadline _ = new SocketDeadline(socket, timeout)) {
            PushbackInputStream in = new PushbackInputStream(socket.getInputStream());
            int firstByte = in.read();
            awaitingFirstByte.remove(socket);
            if (firstByte < 0) {
                return Optional.empty();
            }
            in.unread(firstByte);
            if (firstByte != TLS_FIRST_BYTE) {
                plainSockets.add(socket);
                return Optional.of(new AcceptedSocket(
                        new SocketWrapper(socket, in),
                        "",
                        plainTextAllowed
                                ? ""
                                : "this device accepts only encrypted connections; " + ConnectionFaults.JOIN_ADVICE));
            }
            handshakes.add(socket);
            TlsSocket tlsSocket = handshaker.handshakeAsServer(socket, in);
            return tlsSocket.protocol().equals(DeviceTls.ALPN_JOIN)
                    ? joiner.acceptJoin(tlsSocket)
                    : Optional.of(authenticate(tlsSocket));
        } finally {
            awaitingFirstByte.remove(socket);
            handshakes.remove(socket);
        }
    }

    private AcceptedSocket authenticate(TlsSocket tlsSocket) throws IOException {
        Optional<TrustedDevice> device = devices.findByKey(tlsSocket.peerKey());
        if (device.isEmpty()) {
            return new AcceptedSocket(
                    tlsSocket,
                    "",
                    "the devices have not joined (paired with) each other, or one has removed the other; "
                            + ConnectionFaults.JOIN_ADVICE);
        }
        return new AcceptedSocket(
                register(tlsSocket, device.get().name()), device.get().name(), "");
    }

    /** Closes all authenticated connections, and stores the last-seen times. */
    @Override
    public void close() {
        deviceBySocket.keySet().forEach(ConnectionFaults::closeQuietly);
        devices.saveLastSeen();
    }
}

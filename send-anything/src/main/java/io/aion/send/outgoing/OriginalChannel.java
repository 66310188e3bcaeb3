package io.aion.send.outgoing;

import com.google.protobuf.Empty;
import io.aion.fleet.workers.ConnectionFaults;
import io.aion.kanbanpb.devices.SendAnythingGrpc;
import io.aion.kanbanpb.devices.SendContext;
import io.aion.kanbanpb.devices.UploadStatus;
import io.aion.send.plan.Peer;
import io.aion.send.plan.PlainTextPolicy;
import io.aion.send.protocol.DeviceRefusedException;
import io.aion.send.protocol.OriginalProtocol;
import io.aion.services.Device;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC channel to a device that runs aion-core, the original AION. It recognizes such a device by a probe: a call to
 * a method that only the Java AION implements.
 */
final class OriginalChannel implements AutoCloseable {

    private final Peer peer;
    private final DeviceSenderSettings settings;
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private @Nullable ManagedChannel connectedChannel;
    private int port;

    OriginalChannel(Peer peer, DeviceSenderSettings settings) {
        this.peer = peer;
        this.settings = settings;
    }

    /**
     * Returns whether to probe for aion-core after AION's own protocol has failed. With the default port, a probe is
     * always useful, because aion-core listens on other ports. With a custom port, it is useful only if a server
     * accepted the connection on that port.
     */
    static boolean shouldProbe(Peer peer, IOException failure) {
        boolean isConnectFailure = failure instanceof ConnectException || failure instanceof SocketTimeoutException;
        return peer.port() == Device.DEFAULT_AION_PORT || !isConnectFailure;
    }

    /** Returns the ports to probe, the likeliest first: the port in services.yml, or else aion-core's defaults. */
    static List<Integer> candidatePorts(Peer peer) {
        return peer.port() == Device.DEFAULT_AION_PORT ? OriginalProtocol.PORTS : List.of(peer.port());
    }

    /**
     * Probes the {@link #candidatePorts} and connects.
     *
     * @param wasOriginal whether the device ran aion-core before. If the Java AION answers now, the device was
     *     upgraded. The method then returns false instead of throwing an exception
     * @return false if no aion-core device responds, or unencrypted connections to its address are not allowed
     * @throws DeviceRefusedException if the device runs the Java AION, so that AION's own protocol should have worked
     */
    boolean connect(boolean wasOriginal) throws IOException, InterruptedException {
        InetAddress address = InetAddress.getByName(peer.host());
        if (!PlainTextPolicy.refusalToSend(address, settings.allowsPlainText()).isEmpty()) {
            return false;
        }
        List<Integer> ports = candidatePorts(peer);
        List<Future<Empty>> probeResults = new ArrayList<>();
        for (int candidate : ports) {
            probeResults.add(probe(openChannel(new InetSocketAddress(address, candidate)), settings.connectTimeout()));
        }
        for (int i = 0; i < ports.size(); i++) {
            if (isOriginal(probeResults.get(i), ports.get(i), wasOriginal)) {
                port = ports.get(i);
                connectedChannel = channels.get(i);
                // Any state other than READY ends the connection.
                connectedChannel.notifyWhenStateChanged(ConnectivityState.READY, ended::countDown);
                channels.stream().filter(channel -> channel != connectedChannel).forEach(ManagedChannel::shutdownNow);
                return true;
            }
        }
        return false;
    }

    private Future<Empty> probe(ManagedChannel channel, Duration timeout) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
        return ClientCalls.futureUnaryCall(
                channel.newCall(OriginalProtocol.NATIVE_PROTOCOL_PROBE, options), Empty.getDefaultInstance());
    }

    private synchronized ManagedChannel openChannel(InetSocketAddress address) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(address)
                .usePlaintext()
                // Connect directly, ignoring any proxy settings.
                .proxyDetector(_ -> null)
                .disableRetry()
                .idleTimeout(Long.MAX_VALUE, TimeUnit.DAYS)
                .build();
        channels.add(channel);
        if (ended.getCount() == 0) {
            channel.shutdownNow();
        }
        return channel;
    }

    /** Returns whether aion-core answered a probe. aion-core lacks the probed method, so it answers UNIMPLEMENTED. */
    private static boolean isOriginal(Future<Empty> probeResult, int port, boolean wasOriginal)
            throws DeviceRefusedException, InterruptedException {
        try {
            probeResult.get();
        } catch (ExecutionException e) {
            return Status.fromThrowable(e).getCode() == Status.Code.UNIMPLEMENTED;
        }
        if (wasOriginal) {
            return false;
        }
        throw new DeviceRefusedException(
                "AION on the other device responds at port " + port
                        + ", but not at its device-to-device port. If the devices have not joined (paired) yet, "
                        + ConnectionFaults.JOIN_ADVICE
                        + ". Otherwise check that device's aionPort in this device's services.yml, and aion.send-anything.device.address on that device");
    }

    /** Returns the port on which the device responded. */
    int port() {
        return port;
    }

    /**
     * Starts a call for one kanban, after checking that the device still answers. Without the check, the first write to
     * a vanished device would seem to succeed. The kanban would then move to the dead-letter queue instead of waiting.
     */
    BlockingClientCall<SendContext, UploadStatus> startCall() throws IOException, InterruptedException {
        if (connectedChannel == null
                || ended.getCount() == 0
                || !isOriginal(probe(connectedChannel, settings.idleTimeout()), port, true)) {
            throw new IOException("the connection has ended");
        }
        return ClientCalls.blockingClientStreamingCall(
                connectedChannel, SendAnythingGrpc.getSendToOtherDevicesMethod(), CallOptions.DEFAULT);
    }

    /** Waits until the connection ends. The device must then be probed again, because it may have been upgraded. */
    void awaitEnd() throws InterruptedException {
        ended.await();
    }

    @Override
    public synchronized void close() {
        ended.countDown();
        channels.forEach(ManagedChannel::shutdownNow);
    }
}

package io.aion.send.outgoing;

import com.google.protobuf.Empty;
import io.aion.fleet.workers.ConnectionFaults;
import io.aion.kanbanpb.devices.SendAnythingGrpc;
import io.aion.kanbanpb.devices.SendContext;
import io.aion.kanbanpb.devices.UploadStatus;
import io.aion.send.plan.Peer;
import io.aion.send.plan.PlainText;
import io.aion.send.protocol.DeviceRefused;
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

/** A connection to a device that runs the original AION. */
final class OriginalChannel implements AutoCloseable {

    private final Peer peer;
    private final DeviceSenderSettings settings;
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private @Nullable ManagedChannel found;
    private int port;

    OriginalChannel(Peer peer, DeviceSenderSettings settings) {
        this.peer = peer;
        this.settings = settings;
    }

    /** Whether to look for one makes sense when nothing else answers. */
    static boolean mayAnswer(Peer peer, IOException failure) {
        boolean noConnection = failure instanceof ConnectException || failure instanceof SocketTimeoutException;
        return peer.port() == Device.AION_PORT || !noConnection;
    }

    /** Where it may answer, the likeliest first: at the port that the file names, or at the original's own if it names none. */
    static List<Integer> ports(Peer peer) {
        return peer.port() == Device.AION_PORT ? OriginalProtocol.PORTS : List.of(peer.port());
    }

    /**
     * Looks for it at its {@link #ports}.
     *
     * @param known whether it was one before: then an AION like this one is an update
     * @return false if no such device answers
     * @throws DeviceRefused if an AION like this one answers there, and has no better way
     */
    boolean connect(boolean known) throws IOException, InterruptedException {
        InetAddress address = InetAddress.getByName(peer.host());
        if (!PlainText.refusal(address, settings.plainText()).isEmpty()) {
            return false;
        }
        List<Integer> ports = ports(peer);
        List<Future<Empty>> answers = new ArrayList<>();
        for (int each : ports) {
            answers.add(probe(open(new InetSocketAddress(address, each)), settings.connectWithin()));
        }
        for (int i = 0; i < ports.size(); i++) {
            if (isOriginal(answers.get(i), ports.get(i), known)) {
                port = ports.get(i);
                found = channels.get(i);
                found.notifyWhenStateChanged(ConnectivityState.READY, ended::countDown);
                channels.stream().filter(channel -> channel != found).forEach(ManagedChannel::shutdownNow);
                return true;
            }
        }
        return false;
    }

    private Future<Empty> probe(ManagedChannel channel, Duration within) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(within.toMillis(), TimeUnit.MILLISECONDS);
        return ClientCalls.futureUnaryCall(
                channel.newCall(OriginalProtocol.NOT_ORIGINAL, options), Empty.getDefaultInstance());
    }

    private synchronized ManagedChannel open(InetSocketAddress address) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(address)
                .usePlaintext()
                // To this very address, whatever the environment says of the web.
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

    private static boolean isOriginal(Future<Empty> answer, int port, boolean known)
            throws DeviceRefused, InterruptedException {
        try {
            answer.get();
        } catch (ExecutionException e) {
            return Status.fromThrowable(e).getCode() == Status.Code.UNIMPLEMENTED;
        }
        if (known) {
            return false;
        }
        throw new DeviceRefused("an AION answers at port " + port
                + " there, but not at the one for other devices. If the devices have not joined, "
                + ConnectionFaults.HOW_TO_JOIN
                + "; else correct aionPort here, or aion.send-anything.device.address there");
    }

    /** Where it has answered. */
    int port() {
        return port;
    }

    /**
     * Begins a call for one kanban. First checks that the device still answers: a write to a device that has vanished
     * succeeds, and that kanban would be parked instead of waiting.
     */
    BlockingClientCall<SendContext, UploadStatus> begin() throws IOException, InterruptedException {
        if (found == null || ended.getCount() == 0 || !isOriginal(probe(found, settings.silence()), port, true)) {
            throw new IOException("the connection has ended");
        }
        return ClientCalls.blockingClientStreamingCall(
                found, SendAnythingGrpc.getSendToOtherDevicesMethod(), CallOptions.DEFAULT);
    }

    /** Waits until the connection ends. What answers after that may be another AION. */
    void awaitEnd() throws InterruptedException {
        ended.await();
    }

    @Override
    public synchronized void close() {
        ended.countDown();
        channels.forEach(ManagedChannel::shutdownNow);
    }
}

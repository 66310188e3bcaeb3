package io.aion.send.incoming;

import com.google.protobuf.Empty;
import io.aion.kanbanpb.devices.SendAnythingGrpc;
import io.aion.kanbanpb.devices.SendContext;
import io.aion.kanbanpb.devices.UploadStatus;
import io.aion.send.plan.PlainText;
import io.aion.send.protocol.OriginalProtocol;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Listens for devices that run the original AION. What they send goes the same way as that of others. */
public final class OriginalListener implements AutoCloseable {

    /** Of all devices together; more wait for their turn. Each may have a kanban of 4 MiB in memory. */
    private static final int CALLS = 16;
    /** While a call waits for its turn, so often it is looked whether its caller is still there. */
    private static final Duration CHECK_EVERY = Duration.ofSeconds(1);
    /** A client may ask as often whether the server is there. The original's do every 10 s. */
    private static final Duration PINGS = Duration.ofSeconds(1);
    /** They write a stack trace for each client that goes away, or speaks something else. */
    private static final List<java.util.logging.Logger> QUIET = Stream.of(
                    "NettyServerStream", "NettyServerHandler", "NettyServerTransport")
            .map(name -> java.util.logging.Logger.getLogger("io.grpc.netty.shaded.io.grpc.netty." + name))
            .toList();

    private final DeviceReceiverSettings settings;
    private final ReceiverContext context;
    private final PortBinder binder;
    private final FairBudget callBudget = new FairBudget(CALLS);
    private volatile @Nullable Server server;

    /**
     * Beside the port for devices with an AION like this one.
     *
     * @param receiver takes kanban and files over; closed after this
     * @param port to listen on; 0 takes a free one
     */
    public OriginalListener(DeviceReceiver receiver, String address, int port) {
        settings = receiver.settings();
        context = receiver.context();
        binder = new PortBinder(
                new PortBinder.Endpoint(
                        "devices with the original AION", address, port, "aion.send-anything.original.port"),
                settings.longestPause());
    }

    /** Begins to listen, and returns at once. A port that is taken is waited for. */
    public void start() {
        QUIET.forEach(logger -> logger.setLevel(Level.SEVERE));
        binder.open(on -> PlainText.refusalToListen(on, settings.plainText()), this::listen);
    }

    /** Where it listens in fact; 0 while it does not. */
    public int port() {
        Server open = server;
        return open == null ? 0 : open.getPort();
    }

    /** Why no device of the original can send to this one, for a person; empty while they can. */
    public String fault() {
        return binder.fault();
    }

    private void listen(InetSocketAddress address) throws IOException {
        Server open = NettyServerBuilder.forAddress(address)
                .addService(ServerServiceDefinition.builder(SendAnythingGrpc.SERVICE_NAME)
                        .addMethod(SendAnythingGrpc.getSendToOtherDevicesMethod(), this::begin)
                        .build())
                .addService(ServerServiceDefinition.builder("aion.Device")
                        .addMethod(
                                OriginalProtocol.NOT_ORIGINAL, ServerCalls.asyncUnaryCall(OriginalListener::recognised))
                        .build())
                .executor(Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name("original-", 0).factory()))
                .maxInboundMessageSize(OriginalProtocol.MAX_MESSAGE)
                .maxConcurrentCallsPerConnection(CALLS)
                .permitKeepAliveTime(PINGS.toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(true)
                .keepAliveTime(settings.silence().toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(settings.silence().toMillis(), TimeUnit.MILLISECONDS)
                .build()
                .start();
        server = open;
        binder.opened(open.getPort());
        if (binder.isClosed()) {
            open.shutdownNow();
        }
    }

    private static void recognised(Empty question, StreamObserver<Empty> answer) {
        answer.onNext(question);
        answer.onCompleted();
    }

    private ServerCall.Listener<SendContext> begin(ServerCall<SendContext, UploadStatus> call, Metadata headers) {
        Object from = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        String remote = from instanceof InetSocketAddress host ? host.getHostString() : String.valueOf(from);
        // Its messages are read only when this returns.
        if (!acquireCall(remote)) {
            return new ServerCall.Listener<>() {};
        }
        return ServerCalls.<SendContext, UploadStatus>asyncClientStreamingCall(answer -> new OriginalIncomingCall(
                        context,
                        remote,
                        (ServerCallStreamObserver<UploadStatus>) answer,
                        () -> callBudget.giveBack(remote, 1)))
                .startCall(call, headers);
    }

    /** Waits for it. @return false if the caller has hung up */
    private boolean acquireCall(String remote) {
        try {
            while (!callBudget.take(remote, 1, CHECK_EVERY)) {
                if (Context.current().isCancelled()) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Ends all calls. What has no answer is sent again by its device. */
    @Override
    public void close() {
        binder.close();
        Server open = server;
        if (open != null) {
            open.shutdownNow();
        }
    }
}

package io.aion.send.incoming;

import com.google.protobuf.Empty;
import io.aion.kanbanpb.devices.SendAnythingGrpc;
import io.aion.kanbanpb.devices.SendContext;
import io.aion.kanbanpb.devices.UploadStatus;
import io.aion.send.plan.PlainTextPolicy;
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

/**
 * The gRPC server for devices that run aion-core, the original AION. Each call delivers one kanban (message) with its
 * files. The kanban is published and the files are stored as for any other device.
 */
public final class OriginalListener implements AutoCloseable {

    /** The maximum number of concurrent calls; further calls wait. Each may hold a 4 MiB kanban in memory. */
    private static final int MAX_CALLS = 16;
    /** How often a waiting call checks whether its client has disconnected. */
    private static final Duration DISCONNECT_CHECK_INTERVAL = Duration.ofSeconds(1);
    /** The minimum interval between a client's keep-alive pings. aion-core pings every 10 s. */
    private static final Duration MIN_PING_INTERVAL = Duration.ofSeconds(1);
    /** Loggers to silence. They print a stack trace whenever a client disconnects or speaks another protocol. */
    private static final List<java.util.logging.Logger> NOISY_LOGGERS = Stream.of(
                    "NettyServerStream", "NettyServerHandler", "NettyServerTransport")
            .map(name -> java.util.logging.Logger.getLogger("io.grpc.netty.shaded.io.grpc.netty." + name))
            .toList();

    private final DeviceReceiverSettings settings;
    private final ReceiverContext context;
    private final PortBinder binder;
    private final FairBudget callBudget = new FairBudget(MAX_CALLS);
    private volatile @Nullable Server server;

    /**
     * Creates a listener that shares the receiver's settings and resources.
     *
     * @param receiver stores the files and publishes the kanban; must be closed after this listener
     * @param port port to listen on; 0 chooses a free one
     */
    public OriginalListener(DeviceReceiver receiver, String address, int port) {
        settings = receiver.settings();
        context = receiver.context();
        binder = new PortBinder(
                new PortBinder.Endpoint(
                        "devices with the original AION", address, port, "aion.send-anything.original.port"),
                settings.maxBackoff());
    }

    /** Starts listening in the background. If the port is in use, it keeps retrying. */
    public void start() {
        NOISY_LOGGERS.forEach(logger -> logger.setLevel(Level.SEVERE));
        binder.open(address -> PlainTextPolicy.refusalToListen(address, settings.allowsPlainText()), this::listen);
    }

    /** Returns the actual port, or 0 while not listening. */
    public int port() {
        Server running = server;
        return running == null ? 0 : running.getPort();
    }

    /** Returns why the port is not open, or an empty string if it is. */
    public String portError() {
        return binder.error();
    }

    private void listen(InetSocketAddress address) throws IOException {
        Server running = NettyServerBuilder.forAddress(address)
                .addService(ServerServiceDefinition.builder(SendAnythingGrpc.SERVICE_NAME)
                        .addMethod(SendAnythingGrpc.getSendToOtherDevicesMethod(), this::startCall)
                        .build())
                .addService(ServerServiceDefinition.builder("aion.Device")
                        .addMethod(
                                OriginalProtocol.NATIVE_PROTOCOL_PROBE,
                                ServerCalls.asyncUnaryCall(OriginalListener::answerProbe))
                        .build())
                .executor(Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name("original-", 0).factory()))
                .maxInboundMessageSize(OriginalProtocol.MAX_MESSAGE_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS)
                .permitKeepAliveTime(MIN_PING_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(true)
                .keepAliveTime(settings.idleTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(settings.idleTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .build()
                .start();
        server = running;
        binder.markOpened(running.getPort());
        if (binder.isClosed()) {
            running.shutdownNow();
        }
    }

    /**
     * Answers the probe by which a sender detects aion-core. aion-core lacks this method, so an answer tells the sender
     * that this device does not run aion-core.
     */
    private static void answerProbe(Empty request, StreamObserver<Empty> responseObserver) {
        responseObserver.onNext(request);
        responseObserver.onCompleted();
    }

    private ServerCall.Listener<SendContext> startCall(ServerCall<SendContext, UploadStatus> call, Metadata headers) {
        Object remoteAddress = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        String remoteHost =
                remoteAddress instanceof InetSocketAddress host ? host.getHostString() : String.valueOf(remoteAddress);
        // Waiting here holds the sender back, because gRPC reads the call's messages only after this method returns.
        if (!acquireCallSlot(remoteHost)) {
            return new ServerCall.Listener<>() {};
        }
        return ServerCalls.<SendContext, UploadStatus>asyncClientStreamingCall(
                        responseObserver -> new OriginalIncomingCall(
                                context,
                                remoteHost,
                                (ServerCallStreamObserver<UploadStatus>) responseObserver,
                                () -> callBudget.release(remoteHost, 1)))
                .startCall(call, headers);
    }

    /**
     * Waits for a free call slot.
     *
     * @return false if the client has disconnected
     */
    private boolean acquireCallSlot(String remoteHost) {
        try {
            while (!callBudget.acquire(remoteHost, 1, DISCONNECT_CHECK_INTERVAL)) {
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

    /** Aborts all calls. Their senders get no response and must resend. */
    @Override
    public void close() {
        binder.close();
        Server running = server;
        if (running != null) {
            running.shutdownNow();
        }
    }
}

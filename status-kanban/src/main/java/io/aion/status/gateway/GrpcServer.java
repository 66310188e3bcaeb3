package io.aion.status.gateway;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerStreamTracer;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gateway's gRPC server. It uses plaintext HTTP/2, permits keepalive pings, and keeps a stream open as long as its
 * client responds.
 */
public final class GrpcServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcServer.class);
    /** The maximum number of concurrent calls per connection. Each may occupy a thread that waits for RabbitMQ. */
    private static final int MAX_CALLS_PER_CONNECTION = 1_024;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    /**
     * Loggers to silence. They print a stack trace for every client that disconnects or sends too much, although the
     * gRPC status already reports it.
     */
    private static final List<java.util.logging.Logger> SILENCED_LOGGERS = Stream.of(
                    "NettyServerStream", "NettyServerHandler")
            .map(name -> java.util.logging.Logger.getLogger("io.grpc.netty.shaded.io.grpc.netty." + name))
            .toList();

    /**
     * The server's settings.
     *
     * @param maxMessageBytes larger messages fail with RESOURCE_EXHAUSTED
     * @param minPingInterval clients that ping more often are disconnected
     * @param keepAliveTime the idle time after which the server pings a connection
     * @param keepAliveTimeout how long the server waits for the reply before it closes the connection
     */
    public record Settings(
            String address,
            int port,
            int maxMessageBytes,
            Duration minPingInterval,
            Duration keepAliveTime,
            Duration keepAliveTimeout) {}

    private final Settings settings;
    private final KanbanGrpcService service;
    private final List<ServerInterceptor> interceptors;
    private @Nullable Server server;

    /**
     * Creates the server without starting it.
     *
     * @param interceptors interceptors for every call, for example to collect metrics
     */
    public GrpcServer(Settings settings, KanbanGrpcService service, List<ServerInterceptor> interceptors) {
        this.settings = settings;
        this.service = service;
        this.interceptors = interceptors;
    }

    /** Starts listening. */
    public void start() {
        SILENCED_LOGGERS.forEach(logger -> logger.setLevel(Level.SEVERE));
        try {
            server = NettyServerBuilder.forAddress(new InetSocketAddress(settings.address(), settings.port()))
                    .addService(ServerInterceptors.intercept(
                            ServerInterceptors.intercept(
                                    ParseErrorInterceptor.wrap(service.bindService()), new ClientAddressInterceptor()),
                            interceptors))
                    .addStreamTracerFactory(new ServerStreamTracer.Factory() {
                        @Override
                        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                            return new CallEndTracer();
                        }
                    })
                    .fallbackHandlerRegistry(new LegacyMethodRegistry())
                    .directExecutor()
                    .callExecutor(new CallExecutorChooser())
                    .maxInboundMessageSize(settings.maxMessageBytes())
                    .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                    .permitKeepAliveTime(settings.minPingInterval().toNanos(), TimeUnit.NANOSECONDS)
                    .permitKeepAliveWithoutCalls(true)
                    .keepAliveTime(settings.keepAliveTime().toNanos(), TimeUnit.NANOSECONDS)
                    .keepAliveTimeout(settings.keepAliveTimeout().toNanos(), TimeUnit.NANOSECONDS)
                    .build()
                    .start();
            LOG.info("gRPC on {}:{}", settings.address(), port());
        } catch (IOException e) {
            throw new IllegalStateException(
                    "can't listen for gRPC on " + settings.address() + ":" + settings.port() + " (" + e.getMessage()
                            + "); free the port, or set aion.status-kanban.grpc.port",
                    e);
        }
    }

    /** Returns the bound port, or 0 before the server has started. */
    public int port() {
        return server == null ? 0 : server.getPort();
    }

    /** Stops accepting new calls. */
    public void stopAccepting() {
        if (server != null) {
            server.shutdown();
        }
    }

    /** Waits briefly for active calls to finish, then cancels them. */
    @Override
    public void close() {
        Server runningServer = server;
        if (runningServer != null) {
            runningServer.shutdown();
            try {
                if (!runningServer.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                    runningServer.shutdownNow();
                }
            } catch (InterruptedException e) {
                runningServer.shutdownNow();
                Thread.currentThread().interrupt();
            }
        }
        service.close();
    }

    /**
     * Chooses the executor by call type. A unary call is read on the network thread (a {@code null} executor), and
     * {@link KanbanGrpcService} then passes it to a worker thread once. By default, gRPC would wake a worker thread three
     * times: for the headers, the message and the end of the call. Streams always use a worker thread, because opening
     * and closing them waits for RabbitMQ.
     */
    private final class CallExecutorChooser implements ServerCallExecutorSupplier {
        @Override
        public <Q, P> @Nullable Executor getExecutor(ServerCall<Q, P> call, Metadata headers) {
            return call.getMethodDescriptor().getType() == MethodType.UNARY ? null : service.executor();
        }
    }
}

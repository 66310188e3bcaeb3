package io.aion.status.gateway;

import io.aion.kanbanpb.KanbanGrpc;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.ServicesView;
import io.aion.status.cache.TestTemplates;
import io.aion.status.statics.StaticStore;
import io.aion.status.statics.StaticTopics;
import io.aion.status.window.DeliveryLimits;
import io.aion.testing.TestRedis;
import io.grpc.Attributes;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** Runs the gRPC gateway against a real RabbitMQ and Redis, and creates clients for it. */
final class Gateway implements AutoCloseable {

    /** Limits with timeouts so long that none expires, even on a slow machine. */
    static final DeliveryLimits RULES = new DeliveryLimits(
            64, 16_000_000, Duration.ofSeconds(60), Duration.ofMinutes(5), 64, Duration.ofMinutes(2));

    /** The default confirm timeout of the service, for tests of kanban that are not confirmed in time. */
    static final Duration SHORT = Duration.ofMillis(800);

    /** The server's keepalive settings. {@code QUICK} keeps tests fast, and {@code DEFAULT} matches the service. */
    record Pings(Duration permitEvery, Duration after, Duration timeout) {
        static final Pings QUICK = new Pings(Duration.ofMillis(50), Duration.ofSeconds(1), Duration.ofSeconds(1));
        static final Pings DEFAULT = new Pings(Duration.ofSeconds(5), Duration.ofSeconds(10), Duration.ofSeconds(5));
    }

    private static final Duration LONG_CONFIRM_TIMEOUT = Duration.ofSeconds(20);
    private static final StaticStore.StorageLimits STATICS = new StaticStore.StorageLimits(100, 100, 10_000_000);

    final WallClock clock = new WallClock();
    final List<String> silently = new CopyOnWriteArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final Path file;
    private final ServicesView view;
    private final StaticStore store;
    private final StaticTopics topics;
    private final GatewayConnections links;
    final GatewayInstances instances;
    private final UnlistedSenders unlistedSenders;
    private final GrpcServer server;

    Gateway(Wires wires, DeliveryLimits rules, String servicesYml) throws IOException {
        this(
                wires,
                rules,
                LONG_CONFIRM_TIMEOUT,
                Pings.QUICK,
                servicesYml,
                TestRedis.get().url(),
                STATICS);
    }

    Gateway(Wires wires, Pings pings, String servicesYml) throws IOException {
        this(
                wires,
                RULES,
                LONG_CONFIRM_TIMEOUT,
                pings,
                servicesYml,
                TestRedis.get().url(),
                STATICS);
    }

    Gateway(Wires wires, Duration confirmWithin, String servicesYml) throws IOException {
        this(
                wires,
                RULES,
                confirmWithin,
                Pings.QUICK,
                servicesYml,
                TestRedis.get().url(),
                STATICS);
    }

    Gateway(Wires wires, String servicesYml, String redis, StaticStore.StorageLimits limits) throws IOException {
        this(wires, RULES, LONG_CONFIRM_TIMEOUT, Pings.QUICK, servicesYml, redis, limits);
    }

    private Gateway(
            Wires wires,
            DeliveryLimits rules,
            Duration confirmWithin,
            Pings pings,
            String servicesYml,
            String redis,
            StaticStore.StorageLimits limits)
            throws IOException {
        file = Files.createTempFile("services", ".yml");
        Files.writeString(file, servicesYml);
        view = new ServicesView(file);
        view.reload();
        GatewaySettings settings = new GatewaySettings(
                rules,
                confirmWithin,
                5,
                1_000,
                100,
                100,
                Duration.ofMinutes(1),
                4 * 1024 * 1024,
                Path.of("/aion/Data"));
        links = new GatewayConnections(new BrokerAddress(wires.host().amqp()), settings, clock);
        instances =
                new GatewayInstances(links, settings, () -> "here", (instance, id, flow, entered) -> silently.add(id));
        unlistedSenders = new UnlistedSenders(links);
        store = new StaticStore(TestTemplates.of(redis), UUID.randomUUID().toString(), limits);
        topics = new StaticTopics(store, 20, Duration.ofMillis(500));
        server = new GrpcServer(
                new GrpcServer.Settings(
                        "127.0.0.1",
                        0,
                        settings.maxMessageBytes(),
                        pings.permitEvery(),
                        pings.after(),
                        pings.timeout()),
                new KanbanGrpcService(
                        instances, new OutputDispatcher(instances, unlistedSenders, view, settings), store, topics),
                List.of());
        topics.start();
        server.start();
    }

    int port() {
        return server.port();
    }

    Path file() {
        return file;
    }

    ManagedChannel channel() {
        return channel(port());
    }

    ManagedChannel channel(int port) {
        return opened(NettyChannelBuilder.forAddress("127.0.0.1", port));
    }

    private ManagedChannel opened(NettyChannelBuilder builder) {
        ManagedChannel channel =
                builder.usePlaintext().maxInboundMessageSize(8 * 1024 * 1024).build();
        channels.add(channel);
        return channel;
    }

    KanbanGrpc.KanbanBlockingStub calls() {
        return KanbanGrpc.newBlockingStub(channel()).withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    Microservice microservice(String name) {
        return new Microservice(channel(), name);
    }

    /** Connects from the given local address, to simulate a microservice in its own pod. */
    Microservice microservice(String name, String address) {
        return new Microservice(
                opened(NettyChannelBuilder.forAddress("127.0.0.1", port())
                        .localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
                            @Override
                            public SocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                                return new InetSocketAddress(address, 0);
                            }
                        })),
                name);
    }

    @Override
    public void close() throws IOException {
        channels.forEach(ManagedChannel::shutdownNow);
        server.stopAccepting();
        topics.close();
        instances.close();
        server.close();
        unlistedSenders.close();
        links.close();
        Files.delete(file);
    }
}

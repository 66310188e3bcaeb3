package io.aion.status.gateway;

import io.aion.kanbanpb.StatusKanban;
import io.aion.status.gateway.Receivers.Receiver;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import io.grpc.stub.ServerCallStreamObserver;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages all instances that receive or send over gRPC, and runs the periodic tick that applies their timeouts. Each
 * instance has a session ({@link InstanceSession}), which holds its streams and its sender.
 */
public final class GatewayInstances implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayInstances.class);
    /** The interval of the tick. It is precise enough for timeouts measured in seconds, at negligible cost. */
    private static final long TICK_MILLIS = 200;

    private final GatewayConnections connections;
    private final GatewaySettings settings;
    private final Supplier<String> deviceName;
    private final KanbanOutcomes outcomes;
    private final Map<Instance, InstanceSession> sessions = new ConcurrentHashMap<>();
    private final Receivers receivers = new Receivers();
    private final AtomicLong lastStreamId = new AtomicLong();
    private volatile @Nullable Future<?> tickTask;
    private volatile BiConsumer<Instance, Boolean> streamListener = (_, _) -> {};

    /**
     * Creates an empty registry.
     *
     * @param deviceName supplies the name by which kanban address this device
     */
    public GatewayInstances(
            GatewayConnections connections,
            GatewaySettings settings,
            Supplier<String> deviceName,
            HandledListener listener) {
        this.connections = connections;
        this.settings = settings;
        this.deviceName = deviceName;
        outcomes = new KanbanOutcomes(settings, connections.monotonicClock(), listener);
    }

    /**
     * Sets the listener that learns whether an instance wants to receive: true when it opens a stream, and false when it
     * ends its last stream itself. A stream that breaks is not reported.
     */
    public void setStreamListener(BiConsumer<Instance, Boolean> listener) {
        streamListener = listener;
    }

    /** Returns the name of this device. */
    String deviceName() {
        return deviceName.get();
    }

    /** Returns the number of open receive streams. */
    public int receiverCount() {
        return receivers.size();
    }

    /**
     * Opens a receive stream, which lasts until the client disconnects or asks to terminate.
     *
     * @param needsStartKanban whether the gateway creates a first kanban, for a microservice that starts without an input
     */
    void openReceiveStream(
            Instance instance,
            InetAddress clientAddress,
            boolean needsStartKanban,
            ServerCallStreamObserver<StatusKanban> observer) {
        Receiver receiver = new Receiver(instance, clientAddress, new CompletableFuture<>());
        synchronized (receivers) {
            if (receivers.size() >= settings.maxReceivers()) {
                throw GrpcStatuses.resourceExhausted("there are " + settings.maxReceivers()
                        + " gRPC receivers, which is the limit of aion.status-kanban.grpc.max-receivers");
            }
            receivers.add(receiver);
        }
        try {
            InstanceSession session = getOrCreateSession(instance);
            CallEndTracer end = CallEndTracer.current();
            observer.setOnCloseHandler(() -> remove(receiver, end, session));
            // Ending a stream with a null status records that the client has disconnected.
            observer.setOnCancelHandler(() -> {
                remove(receiver, end, session);
                receiver.whenOpen(stream -> session.endStream(stream, null));
            });
            LOG.info("{} receives", Names.instanceName(instance.service(), instance.number()));
            reportStreams(instance, session);
            receiver.stream()
                    .complete(session.openStream(
                            lastStreamId.incrementAndGet(), observer, deviceName.get(), needsStartKanban));
        } catch (RuntimeException e) {
            receivers.remove(receiver);
            throw e;
        }
    }

    private void remove(Receiver receiver, CallEndTracer end, InstanceSession session) {
        receivers.remove(receiver);
        if (end.wasEndedByClient()) {
            reportStreams(receiver.instance(), session);
        }
    }

    /** Holds the session's lock, so that an old stream's end is not reported after a new stream's start. */
    private void reportStreams(Instance instance, InstanceSession session) {
        synchronized (session) {
            streamListener.accept(instance, !receivers.receiversOf(instance).isEmpty());
        }
    }

    /**
     * Ends the streams of an instance that has reported a failure and is waiting for them to end. The unhandled kanban
     * are requeued as after a disconnect.
     */
    void endAfterFailure(Instance instance) {
        findSession(instance)
                .ifPresent(session -> receivers
                        .receiversOf(instance)
                        .forEach(receiver -> receiver.whenOpen(stream -> {
                            stream.markClientAwaitingEnd();
                            session.endStream(stream, null);
                        })));
    }

    /** Determines which instance really sent an output; see {@link Receivers#resolveSender}. */
    Instance resolveSender(Instance claimedSender, InetAddress clientAddress) {
        return receivers.resolveSender(claimedSender, clientAddress);
    }

    InstanceSession getOrCreateSession(Instance instance) {
        return sessions.compute(instance, (key, existing) -> {
            InstanceSession session = existing == null ? createSession(key) : existing;
            session.touch();
            return session;
        });
    }

    Optional<InstanceSession> findSession(Instance instance) {
        return Optional.ofNullable(sessions.get(instance));
    }

    /** Ends all streams and requeues the unhandled kanban. */
    @Override
    public void close() {
        Future<?> task = tickTask;
        if (task != null) {
            task.cancel(true);
        }
        List.copyOf(sessions.values()).forEach(InstanceSession::close);
        sessions.clear();
    }

    private synchronized InstanceSession createSession(Instance instance) {
        if (sessions.size() >= settings.maxInstances()) {
            throw GrpcStatuses.resourceExhausted(
                    "there are " + settings.maxInstances()
                            + " microservice instances that use gRPC, which is the limit of aion.status-kanban.gateway.max-instances");
        }
        if (tickTask == null) { // Start the tick lazily, because most devices have no microservice that uses gRPC.
            tickTask = connections
                    .scheduler()
                    .scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        }
        return new InstanceSession(instance, connections, settings, outcomes);
    }

    private void tick() {
        for (Map.Entry<Instance, InstanceSession> entry : sessions.entrySet()) {
            try {
                entry.getValue().tick();
                if (entry.getValue().isIdle(settings.idleTimeout().toNanos())) {
                    removeIfIdle(entry.getKey());
                }
            } catch (RuntimeException e) {
                LOG.error("could not update {}; retrying", entry.getKey(), e);
            }
        }
    }

    /**
     * Removes an idle session. The check is repeated inside {@code computeIfPresent}, so that it can't race with a new
     * call.
     */
    private void removeIfIdle(Instance instance) {
        sessions.computeIfPresent(instance, (key, session) -> {
            if (!session.isIdle(settings.idleTimeout().toNanos())) {
                return session;
            }
            Thread.ofVirtual().name("retire").start(session::close);
            return null;
        });
    }
}

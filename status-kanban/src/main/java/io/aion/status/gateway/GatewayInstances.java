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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages all instances that receive or send over gRPC, and runs the periodic tick that applies their timeouts. Each
 * instance has a session ({@link InstanceGate}), which holds its streams and its sender.
 */
public final class GatewayInstances implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayInstances.class);
    /** Precise enough for timeouts measured in seconds, at negligible cost. */
    private static final long TICK_MILLIS = 200;

    private final GatewayConnections connections;
    private final GatewaySettings settings;
    private final Supplier<String> deviceName;
    private final KanbanOutcomes outcomes;
    private final Map<Instance, InstanceGate> gates = new ConcurrentHashMap<>();
    private final Receivers receivers = new Receivers();
    private final AtomicLong nextStream = new AtomicLong();
    private volatile @Nullable Future<?> tickTask;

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
        outcomes = new KanbanOutcomes(settings, connections.monotonic(), listener);
    }

    /** Returns the name of this device. */
    String deviceName() {
        return deviceName.get();
    }

    /** Returns the number of open receive streams. */
    public int receivers() {
        return receivers.size();
    }

    /**
     * Opens a receive stream, which lasts until the client disconnects or asks to terminate.
     *
     * @param start whether the gateway creates a first kanban, for a microservice that starts without an input
     */
    void receive(
            Instance instance, InetAddress client, boolean start, ServerCallStreamObserver<StatusKanban> observer) {
        Receiver receiver = new Receiver(instance, client, new CompletableFuture<>());
        synchronized (receivers) {
            if (receivers.size() >= settings.maxReceivers()) {
                throw GrpcStatuses.exhausted("there are " + settings.maxReceivers()
                        + " receivers, as many as aion.status-kanban.grpc.max-receivers allows");
            }
            receivers.add(receiver);
        }
        try {
            InstanceGate gate = gate(instance);
            observer.setOnCloseHandler(() -> receivers.remove(receiver));
            // Ending a stream with a null status records that the client has disconnected.
            observer.setOnCancelHandler(() -> {
                receivers.remove(receiver);
                receiver.whenOpen(stream -> gate.end(stream, null));
            });
            LOG.info("{} receives", Names.instanceName(instance.service(), instance.number()));
            receiver.stream().complete(gate.open(nextStream.incrementAndGet(), observer, deviceName.get(), start));
        } catch (RuntimeException e) {
            receivers.remove(receiver);
            throw e;
        }
    }

    /**
     * Ends the streams of an instance that has reported a failure and is waiting for them to end. Its kanban are
     * requeued as after a disconnect.
     */
    void endAfterFailure(Instance instance) {
        existing(instance)
                .ifPresent(gate -> receivers
                        .of(instance)
                        .forEach(receiver -> receiver.whenOpen(stream -> {
                            stream.clientAwaitsEnd();
                            gate.end(stream, null);
                        })));
    }

    /** Determines which instance really sent an output; see {@link Receivers#sender}. */
    Instance sender(Instance named, InetAddress client) {
        return receivers.sender(named, client);
    }

    InstanceGate gate(Instance instance) {
        return gates.compute(instance, (key, known) -> {
            InstanceGate gate = known == null ? create(key) : known;
            gate.touch();
            return gate;
        });
    }

    Optional<InstanceGate> existing(Instance instance) {
        return Optional.ofNullable(gates.get(instance));
    }

    /** Ends all streams and requeues the unhandled kanban. */
    @Override
    public void close() {
        Future<?> task = tickTask;
        if (task != null) {
            task.cancel(true);
        }
        List.copyOf(gates.values()).forEach(InstanceGate::close);
        gates.clear();
    }

    private synchronized InstanceGate create(Instance instance) {
        if (gates.size() >= settings.maxInstances()) {
            throw GrpcStatuses.exhausted("there are " + settings.maxInstances()
                    + " instances, as many as aion.status-kanban.gateway.max-instances allows");
        }
        if (tickTask == null) { // Start the tick lazily, because most devices have no microservice that uses gRPC.
            tickTask = connections
                    .scheduler()
                    .scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        }
        return new InstanceGate(instance, connections, settings, outcomes);
    }

    private void tick() {
        for (Map.Entry<Instance, InstanceGate> entry : gates.entrySet()) {
            try {
                entry.getValue().tick();
                if (entry.getValue().isIdle(settings.keptFor().toNanos())) {
                    retire(entry.getKey());
                }
            } catch (RuntimeException e) {
                LOG.error("looking after {} failed; the next tick tries again", entry.getKey(), e);
            }
        }
    }

    /**
     * Removes an idle session. The check is repeated inside {@code computeIfPresent}, so that it can't race with a new
     * call.
     */
    private void retire(Instance instance) {
        gates.computeIfPresent(instance, (key, gate) -> {
            if (!gate.isIdle(settings.keptFor().toNanos())) {
                return gate;
            }
            Thread.ofVirtual().name("retire").start(gate::close);
            return null;
        });
    }
}

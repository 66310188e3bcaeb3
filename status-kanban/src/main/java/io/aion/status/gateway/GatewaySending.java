package io.aion.status.gateway;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import io.aion.kanbanpb.StatusKanban;
import io.aion.messaging.message.PublishTarget;
import io.aion.programs.ContentHash;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.ServicesView;
import io.aion.topology.Names.Instance;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Dispatches a kanban that a microservice sends over gRPC. The kanban is routed to the next services, treated as a
 * terminate request, or moved to the queue for unrouted kanban.
 */
public final class GatewaySending {

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final GatewayInstances instances;
    private final UnlistedSenders unlisted;
    private final ServicesView file;
    private final GatewaySettings settings;

    public GatewaySending(
            GatewayInstances instances, UnlistedSenders unlisted, ServicesView file, GatewaySettings settings) {
        this.instances = instances;
        this.unlisted = unlisted;
        this.file = file;
        this.settings = settings;
    }

    /**
     * Dispatches a kanban. Any exception can be mapped with {@link GrpcStatuses}.
     *
     * @param client the sender's address
     * @return a future that completes on a thread that must not be blocked; pass a failure to
     *     {@link GatewayConnections#toException}
     */
    CompletableFuture<Void> send(String service, StatusKanban message, InetAddress client) throws InterruptedException {
        long deadline = System.nanoTime() + settings.confirmWithin().toNanos();
        Instance sender = instance(service, message.getProcessNumber());
        Kanban kanban = KanbanCodec.fromProto(message, KanbanLimits.GRPC);
        if (TerminateKanban.isForBroker(kanban)) {
            instances.existing(TerminateKanban.instance(kanban, sender)).ifPresent(InstanceGate::terminate);
            return DONE;
        }
        // The client reports an exception in its handler, and now waits for its stream to end.
        if (TerminateKanban.isAfterFailure(kanban, sender)) {
            instances.endAfterFailure(TerminateKanban.instance(kanban, sender));
            return DONE;
        }
        PublishTarget target = target(sender, kanban);
        OutboundKanban outbound = new OutboundKanban(kanban, UnknownFields.of(message));
        if (isKnown(sender)) {
            return instances
                    .gate(instances.sender(sender, client))
                    .send(target, outbound, ContentHash.of(message.toByteArray()), deadline);
        }
        // services.yml does not list this microservice as a sender.
        unlisted.send(sender, target, outbound, deadline);
        return DONE;
    }

    /**
     * Returns the instance that a call names. A client that does not know its instance number sends 0, which is treated
     * as 1.
     */
    static Instance instance(String service, int number) {
        if (service.isBlank()) {
            throw GrpcStatuses.invalid("the call names no microservice (microserviceName); is SERVICE_NAME set?");
        }
        if (number < 0) {
            throw GrpcStatuses.invalid("the process number is " + number + "; it counts from 1");
        }
        return new Instance(service, Math.max(1, number));
    }

    /**
     * Returns the routing target. As in aion-core (this project's predecessor), a kanban goes to the device that it
     * names if {@code services.yml} lists that device, and is routed locally otherwise.
     */
    private PublishTarget target(Instance sender, Kanban kanban) {
        String key = kanban.routingConnectionKey();
        String device = kanban.nextDeviceName();
        boolean local = device.isEmpty()
                || device.equals(instances.deviceName())
                // Reload before treating the device as unknown, because services.yml may have just changed.
                || !(file.current().devices().containsKey(device)
                        || reload().devices().containsKey(device));
        return local
                ? PublishTarget.onAfterExchange(sender.service(), key, sender.number())
                : PublishTarget.onAfterExchange(sender.service(), key, sender.number(), device);
    }

    /**
     * Returns whether the sender is a known microservice. Throws if its instance number exceeds the microservice's
     * {@code scale}, because the kanban of such an instance would match only the default route.
     */
    private boolean isKnown(Instance sender) {
        // An instance that gets kanban from its queue is known, even if services.yml no longer lists it.
        if (instances.existing(sender).filter(InstanceGate::hasReceived).isPresent()) {
            return true;
        }
        Optional<Microservice> service = file.current().microservice(sender.service());
        if (service.isEmpty()) {
            // services.yml may have just changed.
            service = reload().microservice(sender.service());
        }
        if (service.filter(InstanceRoutes::publishes).isEmpty()) {
            return false;
        }
        int scale = service.get().scale();
        if (sender.number() > scale) {
            throw GrpcStatuses.invalid("number " + sender.number() + " of '" + sender.service()
                    + "': services.yml gives it scale " + scale + "; is MSNUMBER or MS_NUMBER right?");
        }
        return true;
    }

    private ServicesFile reload() {
        file.reload();
        return file.current();
    }
}

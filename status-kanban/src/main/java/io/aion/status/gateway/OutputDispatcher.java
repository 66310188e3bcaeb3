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
public record OutputDispatcher(
        GatewayInstances instances, UnlistedSenders unlistedSenders, ServicesView services, GatewaySettings settings) {

    private static final CompletableFuture<Void> COMPLETED = CompletableFuture.completedFuture(null);

    /**
     * Dispatches a kanban. Any exception can be mapped with {@link GrpcStatuses}.
     *
     * @param clientAddress the sender's address
     * @return a future that completes on a thread that must not be blocked; pass a failure to
     *     {@link GatewayConnections#toException}
     */
    CompletableFuture<Void> send(String service, StatusKanban message, InetAddress clientAddress)
            throws InterruptedException {
        long deadlineNanos = System.nanoTime() + settings.confirmTimeout().toNanos();
        Instance sender = toInstance(service, message.getProcessNumber());
        Kanban kanban = KanbanCodec.fromProto(message, KanbanLimits.GRPC);
        if (TerminateKanban.isForBroker(kanban)) {
            instances
                    .findSession(TerminateKanban.instanceToTerminate(kanban, sender))
                    .ifPresent(InstanceSession::terminate);
            return COMPLETED;
        }
        // The client reports an exception in its handler, and now waits for its stream to end.
        if (TerminateKanban.isFailureReport(kanban, sender)) {
            instances.endAfterFailure(TerminateKanban.instanceToTerminate(kanban, sender));
            return COMPLETED;
        }
        PublishTarget target = routingTarget(sender, kanban);
        OutboundKanban outbound = new OutboundKanban(kanban, UnknownFields.of(message));
        if (isKnownSender(sender)) {
            return instances
                    .getOrCreateSession(instances.resolveSender(sender, clientAddress))
                    .send(target, outbound, ContentHash.of(message.toByteArray()), deadlineNanos);
        }
        // services.yml does not list this microservice as a sender.
        unlistedSenders.send(sender, target, outbound, deadlineNanos);
        return COMPLETED;
    }

    /**
     * Returns the instance that a call names. A client that does not know its instance number sends 0, which is treated
     * as 1.
     */
    static Instance toInstance(String service, int instanceNumber) {
        if (service.isBlank()) {
            throw GrpcStatuses.invalidArgument(
                    "the call names no microservice (microserviceName); is SERVICE_NAME set?");
        }
        if (instanceNumber < 0) {
            throw GrpcStatuses.invalidArgument("the process number is " + instanceNumber + ", but numbers start at 1");
        }
        return new Instance(service, Math.max(1, instanceNumber));
    }

    /**
     * Returns the routing target. As in aion-core (this project's predecessor), a kanban goes to the device that it
     * names if {@code services.yml} lists that device, and is routed locally otherwise.
     */
    private PublishTarget routingTarget(Instance sender, Kanban kanban) {
        String key = kanban.routingConnectionKey();
        String device = kanban.nextDeviceName();
        boolean isLocal = device.isEmpty()
                || device.equals(instances.deviceName())
                // Reload before treating the device as unknown, because services.yml may have just changed.
                || !(services.current().devices().containsKey(device)
                        || reloadServices().devices().containsKey(device));
        return isLocal
                ? PublishTarget.onAfterExchange(sender.service(), key, sender.number())
                : PublishTarget.onAfterExchange(sender.service(), key, sender.number(), device);
    }

    /**
     * Returns whether the sender has received kanban, or {@code services.yml} lists it as a microservice that sends. In
     * the second case, throws if its instance number exceeds the microservice's {@code scale}, because the kanban of
     * such an instance would match only the default route.
     */
    private boolean isKnownSender(Instance sender) {
        // An instance that gets kanban from its queue is known, even if services.yml no longer lists it.
        if (instances
                .findSession(sender)
                .filter(InstanceSession::hasReceivedKanban)
                .isPresent()) {
            return true;
        }
        Optional<Microservice> service = services.current().microservice(sender.service());
        if (service.isEmpty()) {
            // services.yml may have just changed.
            service = reloadServices().microservice(sender.service());
        }
        if (service.filter(InstanceRoutes::publishes).isEmpty()) {
            return false;
        }
        int scale = service.get().scale();
        if (sender.number() > scale) {
            throw GrpcStatuses.invalidArgument("number " + sender.number() + " of '" + sender.service()
                    + "': services.yml gives it scale " + scale + "; is MSNUMBER or MS_NUMBER right?");
        }
        return true;
    }

    private ServicesFile reloadServices() {
        services.reload();
        return services.current();
    }
}

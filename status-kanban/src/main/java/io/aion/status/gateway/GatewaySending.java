package io.aion.status.gateway;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import io.aion.kanbanpb.StatusKanban;
import io.aion.messaging.message.Target;
import io.aion.programs.ContentHash;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.ServicesView;
import io.aion.topology.Names.Instance;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What becomes of a kanban that a microservice sends: on its way, to the service broker, or parked where a person sees it. */
public final class GatewaySending {

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final Instances instances;
    private final UnlistedSenders strangers;
    private final ServicesView file;
    private final GatewaySettings settings;

    public GatewaySending(Instances instances, UnlistedSenders strangers, ServicesView file, GatewaySettings settings) {
        this.instances = instances;
        this.strangers = strangers;
        this.file = file;
        this.settings = settings;
    }

    /**
     * Throws what {@link GrpcStatuses} knows to name.
     *
     * @param client address that sends it
     * @return completed when it is done, on a thread that must not be blocked; it fails with what {@link GatewayConnections#fault} knows
     */
    CompletableFuture<Void> send(String service, StatusKanban message, InetAddress client) throws InterruptedException {
        long deadline = System.nanoTime() + settings.confirmWithin().toNanos();
        Instance sender = instance(service, message.getProcessNumber());
        Kanban kanban = KanbanCodec.fromProto(message, KanbanLimits.GRPC);
        if (Terminate.isForBroker(kanban)) {
            instances.existing(Terminate.instance(kanban, sender)).ifPresent(InstanceGate::terminate);
            return DONE;
        }
        if (Terminate.isAfterFailure(kanban, sender)) {
            instances.failed(Terminate.instance(kanban, sender));
            return DONE;
        }
        Target target = target(sender, kanban);
        Sent sent = new Sent(kanban, UnknownFields.of(message));
        if (isKnown(sender)) {
            return instances
                    .gate(instances.sender(sender, client))
                    .send(target, sent, ContentHash.of(message.toByteArray()), deadline);
        }
        strangers.send(sender, target, sent, deadline);
        return DONE;
    }

    /** The instance of a call; clients that know no number leave it 0. */
    static Instance instance(String service, int number) {
        if (service.isBlank()) {
            throw GrpcStatuses.wrong("the call names no microservice (microserviceName); is SERVICE_NAME set?");
        }
        if (number < 0) {
            throw GrpcStatuses.wrong("the process number is " + number + "; it counts from 1");
        }
        return new Instance(service, Math.max(1, number));
    }

    /** As the original: to the device that it names, where the file has that; locally by any other name. */
    private Target target(Instance sender, Kanban kanban) {
        String key = kanban.routingConnectionKey();
        String device = kanban.nextDeviceName();
        boolean here = device.isEmpty()
                || device.equals(instances.deviceName())
                // The file may have changed a moment ago.
                || !(file.current().devices().containsKey(device)
                        || lookAgain().devices().containsKey(device));
        return here
                ? Target.after(sender.service(), key, sender.number())
                : Target.after(sender.service(), key, sender.number(), device);
    }

    /** Throws for a number that a known service does not have: its kanban would match no route but the default one. */
    private boolean isKnown(Instance sender) {
        if (instances.existing(sender).filter(InstanceGate::fed).isPresent()) {
            return true;
        }
        Optional<Microservice> service = file.current().microservice(sender.service());
        if (service.isEmpty()) {
            // The file may have changed a moment ago.
            service = lookAgain().microservice(sender.service());
        }
        if (service.filter(InstanceRoutes::publishes).isEmpty()) {
            return false;
        }
        int scale = service.get().scale();
        if (sender.number() > scale) {
            throw GrpcStatuses.wrong("number " + sender.number() + " of '" + sender.service()
                    + "': services.yml gives it scale " + scale + "; is MSNUMBER or MS_NUMBER right?");
        }
        return true;
    }

    private ServicesFile lookAgain() {
        file.look();
        return file.current();
    }
}

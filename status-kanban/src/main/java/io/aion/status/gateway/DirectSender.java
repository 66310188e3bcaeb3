package io.aion.status.gateway;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.log.DirectCopy;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.message.ManualAction;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.message.TrailHeaders;
import io.aion.messaging.sending.KanbanSender;
import io.aion.spring.ManagementQueues;
import io.aion.spring.ServicesView;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a kanban directly to a microservice on behalf of an operator or an external program. */
public final class DirectSender implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DirectSender.class);
    /** The confirm timeout, which is short because a user is waiting for the response. */
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(5);
    /**
     * How long to wait for the queue. A microservice that was just added to {@code services.yml} gets its queue after 2
     * to 3 s.
     */
    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(8);
    /** The overall time limit. Callers such as aionctl wait for 10 s. */
    private static final Duration TOTAL_TIMEOUT = Duration.ofMillis(9_500);

    private static final Duration RETRY_DELAY = Duration.ofMillis(200);
    /** Fragments of RabbitMQ's replies while the exchange or its binding is still being created. */
    private static final List<String> RETRYABLE_ERRORS = List.of("no exchange", "NO_ROUTE");

    private final GatewayConnections connections;
    private final KanbanSender sender;

    private final ManagementQueues management;

    /** The targets whose binding has been checked since {@code services.yml} last changed. */
    private final Set<PublishTarget> boundTargets = ConcurrentHashMap.newKeySet();

    public DirectSender(GatewayConnections connections, ManagementQueues management, ServicesView services) {
        this.connections = connections;
        this.management = management;
        services.onChange(_ -> boundTargets.clear());
        sender = connections.openFailFastSender();
    }

    /**
     * Sends a kanban that starts a new flow, waits for RabbitMQ's confirm, and returns the flow ID.
     *
     * @throws KanbanRejectedException if RabbitMQ does not accept the kanban in time; a retry may succeed
     * @throws KanbanRefused if the kanban can't be delivered, for example because the instance has no queue
     */
    public String send(String service, int instanceNumber, Kanban kanban) throws InterruptedException {
        String id = KanbanId.newFlowId(connections.clock());
        return send(service, instanceNumber, kanban, kanban, id, id);
    }

    /**
     * Sends a kanban as part of an earlier flow, and returns the kanban's new ID. The flow ID contains the event time,
     * so reusing the ID preserves that time. The log marks the kanban as replayed.
     */
    public String replay(String service, int instanceNumber, Kanban kanban, String flowId) throws InterruptedException {
        return send(
                service,
                instanceNumber,
                kanban,
                kanban.withConnectionKey(ManualAction.REPLAYED),
                KanbanId.newFlowId(connections.clock()),
                flowId);
    }

    /** Sends the kanban, retrying while its route is being created, and then writes {@code logCopy} to the log. */
    private String send(String service, int instanceNumber, Kanban kanban, Kanban logCopy, String id, String flowId)
            throws InterruptedException {
        long sentAt = Micros.now(connections.clock());
        long startNanos = System.nanoTime();
        // The trail holds the kanban's IDs and timestamps. A zero or an empty string in it marks an absent value.
        while (!trySend(
                PublishTarget.forInstance(service, instanceNumber),
                new OutboundKanban(kanban, UnknownFields.NONE),
                new Trail(id, flowId, List.of(), "", 0, sentAt, 0, 0, ""),
                startNanos)) {
            Thread.sleep(RETRY_DELAY);
        }
        copyToLog(service, logCopy, new Trail(id, flowId, List.of(), ManualAction.SERVICE, 0, sentAt, 0, 0, ""));
        return id;
    }

    /** Tries to send the kanban. Returns {@code false} while the route to the instance is still being created. */
    private boolean trySend(PublishTarget target, OutboundKanban kanban, Trail trail, long startNanos)
            throws InterruptedException {
        if (!isBound(target)) {
            if (System.nanoTime() - startNanos < QUEUE_TIMEOUT.toNanos()) {
                return false;
            }
            throw new KanbanRefused(
                    "the kanban was not sent: no queue is bound for it, because the service broker has not set up the exchange "
                            + target.exchange() + " yet; 'aionctl get services' shows the cause");
        }
        try {
            long deadline =
                    Math.min(System.nanoTime() + CONFIRM_TIMEOUT.toNanos(), startNanos + TOTAL_TIMEOUT.toNanos());
            connections.sendAndWait(sender, target, kanban, trail, deadline);
            return true;
        } catch (KanbanRefused e) {
            if (System.nanoTime() - startNanos < QUEUE_TIMEOUT.toNanos()
                    && RETRYABLE_ERRORS.stream().anyMatch(String.valueOf(e.getMessage())::contains)) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Returns whether the instance's queue is bound. A new instance's exchange exists before its binding, and in between
     * RabbitMQ would confirm the kanban but put it into the queue for unrouted kanban.
     */
    private boolean isBound(PublishTarget target) {
        try {
            if (!boundTargets.contains(target) && !management.isBound(target)) {
                return false;
            }
        } catch (IOException e) {
            // Sending must also work without the management API.
            LOG.debug("could not check the binding of {}: {}", target, e.toString());
        }
        boundTargets.add(target);
        return true;
    }

    /**
     * Copies the kanban to the log, so that its trace starts there. This is best effort and does not wait for a
     * confirm.
     */
    private void copyToLog(String service, Kanban kanban, Trail trail) throws InterruptedException {
        AMQP.BasicProperties properties = DirectCopy.withTarget(
                TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE), Names.beforeExchange(service));
        if (!sender.tryForward(PublishTarget.forQueue(Names.LOG_STREAM), properties, sender.encode(kanban))) {
            LOG.debug("could not write kanban {} to the log", trail.id());
        }
    }

    @Override
    public void close() {
        sender.close();
    }
}

package io.aion.status.gateway;

import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.KanbanSender;
import io.aion.status.board.BoundedMap;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts kanban from senders that are not in services.yml, because the clients of aion-core (this project's
 * predecessor) expect every send to succeed. The kanban go to the sender's exchange if it still exists, for example
 * while a just-removed microservice finishes its work. Otherwise they go to the queue for unrouted kanban, where an
 * operator can inspect and resend them.
 */
public final class UnlistedSenders implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(UnlistedSenders.class);
    /**
     * How long an exchange is remembered as missing. This avoids publishing to it, which closes the channel each time.
     */
    private static final long MISSING_TTL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_MISSING_EXCHANGES = 1_000;

    private final GatewayConnections connections;
    private final KanbanSender failFastSender;
    private final KanbanSender unroutedSender;
    private final Map<String, Long> missingSinceNanos = new BoundedMap<>(MAX_MISSING_EXCHANGES);

    public UnlistedSenders(GatewayConnections connections) {
        this.connections = connections;
        failFastSender = connections.openFailFastSender();
        unroutedSender = connections.openSender();
    }

    void send(Instance sender, PublishTarget target, OutboundKanban outbound, long deadlineNanos)
            throws InterruptedException {
        // A trail holds a kanban's IDs and timestamps. The last argument is the time of sending, where 0 means
        // "absent".
        Trail trail = Trail.first(KanbanId.newFlowId(connections.clock()), sender.service(), sender.number(), 0);
        if (!isExchangeMissing(sender.service())) {
            try {
                connections.sendAndWait(failFastSender, target, outbound, trail, deadlineNanos);
                return;
            } catch (KanbanRefused e) {
                markExchangeMissing(sender.service());
                LOG.warn(
                        "'{}' sends kanban, but services.yml does not list it as a sender, so its kanban go to the queue {}",
                        sender.service(),
                        Names.UNROUTED);
            }
        }
        connections.sendAndWait(
                unroutedSender, new PublishTarget(Names.UNROUTED, target.routingKey()), outbound, trail, deadlineNanos);
    }

    @Override
    public void close() {
        failFastSender.close();
        unroutedSender.close();
    }

    private synchronized boolean isExchangeMissing(String service) {
        Long since = missingSinceNanos.get(service);
        return since != null && System.nanoTime() - since < MISSING_TTL_NANOS;
    }

    private synchronized void markExchangeMissing(String service) {
        // Reinsert the entry, so that the bounded map evicts it last.
        missingSinceNanos.remove(service);
        missingSinceNanos.put(service, System.nanoTime());
    }
}

package io.aion.broker.dead;

import io.aion.broker.rabbit.KanbanMover.MoveDestination;
import io.aion.broker.topology.Ownership;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.DeadHeaders.FailureInfo;
import io.aion.topology.Names;
import java.time.Clock;
import java.util.Map;

/**
 * The destination for kanban that are moved out of a microservice's queue: the dead-letter queue {@code dead}. An
 * operator can resend them from there.
 *
 * @param queue the queue that the kanban are moved out of
 */
record DeadLetterDestination(String queue, String service, String reason, Clock clock) implements MoveDestination {

    @Override
    public String exchange() {
        return Names.DEAD;
    }

    @Override
    public String routingKey() {
        return queue;
    }

    @Override
    public Map<String, Object> adaptHeaders(Map<String, Object> headers) {
        return DeadHeaders.addTo(
                headers, new FailureInfo(reason, queue, service, Ownership.instanceNumberOf(queue), clock.instant()));
    }
}

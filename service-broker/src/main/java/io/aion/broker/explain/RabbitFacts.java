package io.aion.broker.explain;

import java.util.List;

/**
 * The state of RabbitMQ as it affects one instance.
 *
 * @param reachable whether RabbitMQ responded to the last poll
 * @param trouble why RabbitMQ did not respond
 * @param queueIsNew whether the instance's queue was just declared and receives no kanban yet
 * @param refused the declarations that RabbitMQ rejected, with the reasons
 * @param alarm why RabbitMQ blocks all publishers, or empty
 * @param fullAfter the downstream receivers whose queues are full
 */
public record RabbitFacts(
        boolean reachable,
        String trouble,
        boolean queueIsNew,
        List<String> refused,
        String alarm,
        List<String> fullAfter) {
    public RabbitFacts {
        refused = List.copyOf(refused);
        fullAfter = List.copyOf(fullAfter);
    }
}

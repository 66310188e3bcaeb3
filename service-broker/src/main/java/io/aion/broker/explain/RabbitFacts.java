package io.aion.broker.explain;

import java.util.List;

/**
 * What is known of RabbitMQ, as far as an instance depends on it.
 *
 * @param reachable whether it answered at the last look
 * @param trouble why not
 * @param queueIsNew whether the instance's queue is there and gets no kanban yet
 * @param refused what RabbitMQ did not take, with the reasons
 * @param alarm why it takes no kanban from anybody; empty while it does
 * @param fullAfter the receivers behind the instance whose queues are full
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

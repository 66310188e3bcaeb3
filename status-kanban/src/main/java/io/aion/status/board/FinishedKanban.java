package io.aion.status.board;

import io.aion.topology.Names.Instance;
import java.util.List;

/**
 * A finished kanban as recorded in the log. Times are in epoch microseconds, or 0 if unknown.
 *
 * @param id the kanban's ID, or empty if the client set none
 * @param flow the ID of the first kanban of the flow
 * @param parents the IDs of the kanban that it was produced from
 * @param service the microservice that finished it
 * @param number the instance number, starting at 1
 * @param key the connection key, or empty if the parent was handled without an output
 * @param device the remote device that the kanban addressed, or empty if it is routed by {@code services.yml}
 * @param traced whether the kanban bypassed the routes of {@code services.yml} and went directly to a queue that the
 *     microservice chose. In that case, {@code key} is the queue's name
 * @param sentAt when it was published to RabbitMQ
 * @param handlerStartedAt when the handler was called with the parent
 * @param handlerEndedAt when the handler returned
 */
public record FinishedKanban(
        String id,
        String flow,
        List<String> parents,
        String service,
        int number,
        String key,
        String device,
        boolean traced,
        long sentAt,
        long handlerStartedAt,
        long handlerEndedAt) {
    public FinishedKanban {
        parents = List.copyOf(parents);
    }

    /** Creates a record for a kanban that is routed by {@code services.yml}. */
    public FinishedKanban(
            String id,
            String flow,
            List<String> parents,
            String service,
            int number,
            String key,
            long sentAt,
            long handlerStartedAt,
            long handlerEndedAt) {
        this(id, flow, parents, service, number, key, "", false, sentAt, handlerStartedAt, handlerEndedAt);
    }

    /** Returns the instance that finished the kanban. */
    public Instance instance() {
        return new Instance(service, number);
    }
}

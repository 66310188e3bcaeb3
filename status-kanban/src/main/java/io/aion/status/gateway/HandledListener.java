package io.aion.status.gateway;

import io.aion.topology.Names.Instance;

/**
 * A listener for kanban that count as handled although their microservice sent no output. The log has no record of
 * their handling.
 */
@FunctionalInterface
public interface HandledListener {

    /**
     * Called when a kanban counts as handled without an output.
     *
     * @param id the kanban's ID
     * @param flowId the kanban's flow ID
     * @param deliveredAt when it was delivered, in epoch microseconds
     */
    void onHandledWithoutOutput(Instance instance, String id, String flowId, long deliveredAt);
}

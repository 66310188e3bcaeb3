package io.aion.spring;

import java.util.Map;
import java.util.Set;

/**
 * The nodes of RabbitMQ, as far as AION's user may see them.
 *
 * @param runningNodes the names of the running nodes
 * @param downNodes the names of the other nodes. A user without the tag {@code monitoring} sees only those that hold a
 *     member (replica) of a queue
 * @param membersByQueue the nodes that hold each quorum queue and stream
 */
public record RabbitMqCluster(
        Set<String> runningNodes, Set<String> downNodes, Map<String, Set<String>> membersByQueue) {

    /** Returns the number of nodes, running or not. */
    public int size() {
        return runningNodes.size() + downNodes.size();
    }
}

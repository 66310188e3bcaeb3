package io.aion.broker.fleet.rollout;

import java.util.Set;

/**
 * How a worker stands whose part a roll-out changes.
 *
 * @param name of the worker
 * @param connected whether it reports now; once it is changed, also with figures
 * @param willing whether it is connected, and does not refuse its part
 * @param changed whether it ran the new part when it last reported
 * @param troubled whether it has trouble of its own, which would blur a verdict
 * @param idle whether it had no kanban in the last minutes
 * @param microservices names in its new part
 */
public record AffectedWorker(
        String name,
        boolean connected,
        boolean willing,
        boolean changed,
        boolean troubled,
        boolean idle,
        Set<String> microservices) {}

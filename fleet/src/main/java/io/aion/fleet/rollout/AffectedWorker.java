package io.aion.fleet.rollout;

import java.util.Map;
import java.util.Set;

/**
 * How a worker stands whose part a roll-out changes.
 *
 * @param name of the worker
 * @param connected whether it reports now. Before it is changed, it must not be held; after that, it must report figures
 * @param held whether the master sends it no part for now
 * @param first whether a person wants it to get each change first
 * @param willing whether it is connected, and does not refuse its part
 * @param changed whether it ran the new part when it last reported
 * @param troubled whether it has trouble of its own, which would blur a verdict
 * @param idle whether it had no kanban in the last minutes
 * @param microservices names in its new part
 * @param tried what each microservice that the change concerns has done with the new part
 */
public record AffectedWorker(
        String name,
        boolean connected,
        boolean held,
        boolean first,
        boolean willing,
        boolean changed,
        boolean troubled,
        boolean idle,
        Set<String> microservices,
        Map<String, Activity> tried) {}

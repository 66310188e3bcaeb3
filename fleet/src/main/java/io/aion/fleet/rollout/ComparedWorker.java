package io.aion.fleet.rollout;

import java.util.Map;

/**
 * A worker whose figures count for a verdict.
 *
 * @param name of the worker
 * @param history since it got its present part
 * @param before by microservice
 * @param rewired whether the change gives it other microservices, edges or intervals. Its rates may then differ by design
 */
public record ComparedWorker(String name, ActivityHistory history, Map<String, Baseline> before, boolean rewired) {

    Baseline before(String service) {
        return before.getOrDefault(service, Baseline.UNKNOWN);
    }
}

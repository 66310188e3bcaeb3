package io.aion.fleet.rollout;

import java.util.Map;

/**
 * A worker (a managed device) whose metrics help to decide whether the roll-out of a changed services.yml continues.
 * Workers that are testing the change are compared with the others.
 *
 * @param name the worker's name
 * @param history its activity under its current share of services.yml
 * @param baselines how each microservice behaved before the roll-out
 * @param isRewired whether the change alters its microservices, routes or intervals, so that its rates may differ by
 *     design
 */
public record ComparedWorker(String name, ActivityHistory history, Map<String, Baseline> baselines, boolean isRewired) {

    Baseline baselineOf(String service) {
        return baselines.getOrDefault(service, Baseline.UNKNOWN);
    }
}

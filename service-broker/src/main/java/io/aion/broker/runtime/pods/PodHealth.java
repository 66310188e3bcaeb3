package io.aion.broker.runtime.pods;

/**
 * One pod of a service of AION, as its Actuator describes it. An empty text is not known.
 *
 * @param service its name in {@code config/services.txt}
 * @param health Actuator's status, such as {@code UP} or {@code DOWN}; {@code NO_ANSWER}; or {@code NO_POD} for a service of which no pod
 *     has an address
 * @param standby whether it is a service broker that stands by
 */
public record PodHealth(
        String service, String pod, String node, String health, String version, String commit, boolean standby) {}

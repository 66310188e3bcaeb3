package io.aion.broker.runtime.pods;

/**
 * The health of one pod of an AION service, as its Actuator endpoints report it. An empty string means unknown.
 *
 * @param service the service's name in {@code config/services.txt}
 * @param health Actuator's status, such as {@code UP} or {@code DOWN}; {@code NO_ANSWER} if the pod did not respond; or
 *     {@code NO_POD} if the service has no pod with an address
 * @param standby whether the pod is a service broker on standby
 */
public record PodHealth(
        String service, String pod, String node, String health, String version, String commit, boolean standby) {}

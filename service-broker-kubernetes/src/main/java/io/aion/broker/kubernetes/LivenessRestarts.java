package io.aion.broker.kubernetes;

import io.aion.broker.kubernetes.objects.Labels;
import io.aion.kubernetes.KubernetesAccess;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds containers that the kubelet killed after a failed liveness probe. Only Kubernetes Events distinguish such a
 * kill from a crash.
 */
record LivenessRestarts(KubernetesAccess access) {

    /** Returns the time of one such restart after the cutoff for each affected instance or AION service, by name. */
    Map<String, Instant> findAfter(Instant cutoff) {
        Map<String, Instant> restartTimes = new HashMap<>();
        for (Event event : killEvents()) {
            if (String.valueOf(event.getMessage()).contains("failed liveness probe")
                    && event.getLastTimestamp() != null) {
                Instant time = Instant.parse(event.getLastTimestamp());
                if (time.isAfter(cutoff)) {
                    workloadName(event.getInvolvedObject().getName()).ifPresent(name -> restartTimes.put(name, time));
                }
            }
        }
        return restartTimes;
    }

    private List<Event> killEvents() {
        return access.client()
                .v1()
                .events()
                .inNamespace(access.namespace())
                .withField("reason", "Killing")
                .list()
                .getItems();
    }

    /** Returns the instance or AION service that a pod runs, or empty if the pod is gone or does not belong to AION. */
    private Optional<String> workloadName(String podName) {
        Pod pod = access.client()
                .pods()
                .inNamespace(access.namespace())
                .withName(podName)
                .get();
        Map<String, String> labels = pod == null ? Map.of() : pod.getMetadata().getLabels();
        return Labels.AION.equals(labels.get(Labels.PART_OF))
                ? Optional.ofNullable(labels.get(Labels.NAME))
                : Labels.instanceIdOf(labels).map(Object::toString);
    }
}

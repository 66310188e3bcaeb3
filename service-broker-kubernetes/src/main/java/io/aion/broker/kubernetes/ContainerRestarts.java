package io.aion.broker.kubernetes;

import io.aion.broker.kubernetes.objects.Labels;
import io.aion.kubernetes.KubernetesAccess;
import io.aion.spring.ProcessWatch;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds containers that the kubelet killed after a failed liveness probe, and AION's services that ran out of memory.
 * Only Kubernetes Events distinguish such a kill from a crash.
 */
record ContainerRestarts(KubernetesAccess access) {

    /** Describes one such restart after the cutoff for each affected instance or AION service, by name. */
    Map<String, String> findAfter(Instant cutoff) {
        Map<String, String> texts = new HashMap<>();
        for (Event event : killEvents()) {
            if (String.valueOf(event.getMessage()).contains("failed liveness probe")
                    && event.getLastTimestamp() != null) {
                Instant time = Instant.parse(event.getLastTimestamp());
                if (time.isAfter(cutoff)) {
                    String text = " failed its liveness probe, so Kubernetes restarted it at " + time + ".";
                    workloadName(event.getInvolvedObject().getName()).ifPresent(name -> texts.put(name, name + text));
                }
            }
        }
        var pods = access.client().pods().inNamespace(access.namespace()).withLabel(Labels.PART_OF, Labels.AION);
        for (Pod pod :
                pods.withLabel("app.kubernetes.io/component", "service").list().getItems()) {
            findOutOfMemory(pod, cutoff)
                    .ifPresent(text -> texts.put(pod.getMetadata().getLabels().get(Labels.NAME), text));
        }
        return texts;
    }

    /** Describes the last exit in the pod of an AION service, if it came after the cutoff and was for lack of memory. */
    static Optional<String> findOutOfMemory(Pod pod, Instant cutoff) {
        return pod.getStatus().getContainerStatuses().stream()
                .map(container -> container.getLastState().getTerminated())
                .filter(exit -> exit != null && exit.getExitCode() == ProcessWatch.OUT_OF_MEMORY_EXIT_CODE)
                .filter(exit -> Instant.parse(exit.getFinishedAt()).isAfter(cutoff))
                .map(exit -> "its heap was full at " + exit.getFinishedAt() + ". " + ProcessWatch.ADVICE)
                .findAny();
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

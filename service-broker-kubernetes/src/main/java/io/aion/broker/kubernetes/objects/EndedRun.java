package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.InstanceId;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A terminated container whose log is still on its node.
 *
 * @param replaced whether the pod has restarted the container or is about to; Kubernetes then serves its log as that of
 *     the previous container
 */
public record EndedRun(Pod pod, boolean replaced) {

    /** Returns the latest terminated container of the instance, taken from the newest pod that has such a container. */
    public static Optional<EndedRun> newest(Collection<Pod> pods, InstanceId id) {
        List<Pod> ended = pods.stream()
                .filter(pod ->
                        terminated(pod, ContainerStatus::getState) || terminated(pod, ContainerStatus::getLastState))
                .toList();
        return Observation.newestPod(ended, id)
                .map(pod -> new EndedRun(pod, !terminated(pod, ContainerStatus::getState)));
    }

    private static boolean terminated(Pod pod, Function<ContainerStatus, @Nullable ContainerState> state) {
        return pod.getStatus() != null
                && pod.getStatus().getContainerStatuses().stream()
                        .map(state)
                        .anyMatch(status -> status != null && status.getTerminated() != null);
    }
}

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
 * A container that has ended, and whose output its node still has.
 *
 * @param replaced whether the pod has restarted it or waits to do so; Kubernetes then has its output as {@code previous}
 */
public record EndedRun(Pod pod, boolean replaced) {

    /** That of the instance's newest pod that has one. */
    public static Optional<EndedRun> newest(Collection<Pod> pods, InstanceId id) {
        List<Pod> ended = pods.stream()
                .filter(pod ->
                        terminated(pod, ContainerStatus::getState) || terminated(pod, ContainerStatus::getLastState))
                .toList();
        return Observation.pod(ended, id).map(pod -> new EndedRun(pod, !terminated(pod, ContainerStatus::getState)));
    }

    private static boolean terminated(Pod pod, Function<ContainerStatus, @Nullable ContainerState> state) {
        return pod.getStatus() != null
                && pod.getStatus().getContainerStatuses().stream()
                        .map(state)
                        .anyMatch(one -> one != null && one.getTerminated() != null);
    }
}

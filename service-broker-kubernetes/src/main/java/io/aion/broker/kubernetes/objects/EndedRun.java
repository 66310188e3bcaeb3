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
 * @param restarted whether the pod has restarted the container or is about to; Kubernetes then serves its log as that of
 *     the previous container
 */
public record EndedRun(Pod pod, boolean restarted) {

    /** Returns the latest terminated container of the instance, taken from the newest pod that has such a container. */
    public static Optional<EndedRun> newest(Collection<Pod> pods, InstanceId id) {
        List<Pod> podsWithEndedRun = pods.stream()
                .filter(pod -> isTerminated(pod, ContainerStatus::getState)
                        || isTerminated(pod, ContainerStatus::getLastState))
                .toList();
        return RunObservation.newestPod(podsWithEndedRun, id)
                .map(pod -> new EndedRun(pod, !isTerminated(pod, ContainerStatus::getState)));
    }

    private static boolean isTerminated(Pod pod, Function<ContainerStatus, @Nullable ContainerState> stateGetter) {
        return pod.getStatus() != null
                && pod.getStatus().getContainerStatuses().stream()
                        .map(stateGetter)
                        .anyMatch(containerState -> containerState != null && containerState.getTerminated() != null);
    }
}

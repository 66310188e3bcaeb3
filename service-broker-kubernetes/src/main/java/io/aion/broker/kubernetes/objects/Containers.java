package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.Exit;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the state of a pod's only container and describes it for the operator. */
public final class Containers {

    static final String NO_POD_REASON = "its pod is being created";

    private static final int MAX_CHARACTERS = 500;

    private Containers() {}

    /** Returns why the container has not started yet, or empty if it has. */
    static Optional<String> pendingReason(Pod pod, Optional<ContainerStatus> container) {
        if (container.isEmpty()) {
            return Optional.of(unscheduledCondition(pod)
                    .map(condition -> "no node accepts it: " + truncate(String.valueOf(condition.getMessage())))
                    .orElse("its pod is waiting for a node"));
        }
        if (container.get().getState() == null) {
            return Optional.of("its container is being created");
        }
        @Nullable ContainerStateWaiting waiting = container.get().getState().getWaiting();
        if (waiting == null) {
            return Optional.empty();
        }
        String reason = Objects.toString(waiting.getReason(), "");
        if (reason.isEmpty() || reason.equals("ContainerCreating")) {
            return Optional.of("its container is being created");
        }
        String message = waiting.getMessage();
        return Optional.of("its container is waiting: " + reason + (message == null ? "" : ", " + truncate(message)));
    }

    /** Returns the PodScheduled condition if the pod can't be scheduled. */
    public static Optional<PodCondition> unscheduledCondition(Pod pod) {
        return pod.getStatus() == null
                ? Optional.empty()
                : pod.getStatus().getConditions().stream()
                        .filter(condition -> condition.getType().equals("PodScheduled")
                                && condition.getStatus().equals("False"))
                        .findFirst();
    }

    /** Describes why a Deployment has no pod. */
    static String noPodReason(Deployment deployment) {
        if (isScaledToZero(deployment)) {
            return "somebody scaled its Deployment to 0";
        }
        return replicaFailure(deployment)
                .map(message -> "Kubernetes creates no pod for it: " + truncate(message))
                .orElse(NO_POD_REASON);
    }

    /** Returns whether the Deployment has been scaled to zero replicas. */
    public static boolean isScaledToZero(Deployment deployment) {
        return deployment.getSpec() != null
                && Objects.equals(deployment.getSpec().getReplicas(), 0);
    }

    /** Returns the message of the Deployment's ReplicaFailure condition, if any. */
    public static Optional<String> replicaFailure(Deployment deployment) {
        return deployment.getStatus() == null
                ? Optional.empty()
                : deployment.getStatus().getConditions().stream()
                        .filter(condition -> condition.getType().equals("ReplicaFailure")
                                && condition.getStatus().equals("True"))
                        .map(DeploymentCondition::getMessage)
                        .findFirst();
    }

    /** Returns the last exit of a Deployment's container, or empty once Kubernetes has restarted it. */
    static Optional<Exit> lastCrash(ContainerStatus container) {
        if (container.getState() == null || container.getState().getRunning() != null) {
            return Optional.empty();
        }
        return exitOf(container).or(() -> lastTermination(container).map(Containers::toExit));
    }

    /** Returns the exit of a container, or empty while it is running or waiting. */
    static Optional<Exit> exitOf(ContainerStatus container) {
        return container.getState() == null
                ? Optional.empty()
                : Optional.ofNullable(container.getState().getTerminated()).map(Containers::toExit);
    }

    private static Exit toExit(ContainerStateTerminated termination) {
        String lines = Objects.toString(termination.getMessage(), "");
        if ("OOMKilled".equals(termination.getReason())) {
            lines = "it used more memory than its limit allows (OOMKilled)\n" + lines;
        }
        return new Exit(
                termination.getExitCode() == null ? OptionalInt.empty() : OptionalInt.of(termination.getExitCode()),
                parseTime(termination.getFinishedAt()).orElse(Instant.EPOCH),
                // Not stopped at AION's request.
                false,
                // RunMasker shortens the output, because a secret can't be found after a cut.
                lines);
    }

    /** Truncates a long text. */
    public static String truncate(String text) {
        return text.length() > MAX_CHARACTERS ? text.substring(0, MAX_CHARACTERS) + "..." : text;
    }

    /** Returns the start time of the pod's current or previous container. */
    static Optional<Instant> startedAt(@Nullable Pod pod) {
        return statusOf(pod)
                .flatMap(container -> Stream.of(container.getState(), container.getLastState())
                        .filter(Objects::nonNull)
                        // Take the start time from the running or the terminated state. A waiting state has none.
                        .map(state -> state.getRunning() != null
                                ? state.getRunning().getStartedAt()
                                : state.getTerminated() != null
                                        ? state.getTerminated().getStartedAt()
                                        : null)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .flatMap(Containers::parseTime));
    }

    /** Parses a Kubernetes timestamp. Returns empty if it is missing or invalid. */
    public static Optional<Instant> parseTime(@Nullable String text) {
        try {
            return text == null ? Optional.empty() : Optional.of(Instant.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Returns the creation time of an object, or the epoch if it has none. */
    public static Instant creationTime(HasMetadata object) {
        return parseTime(object.getMetadata().getCreationTimestamp()).orElse(Instant.EPOCH);
    }

    /** Returns the status of the pod's container. Microservice pods have exactly one. */
    public static Optional<ContainerStatus> statusOf(@Nullable Pod pod) {
        return pod == null || pod.getStatus() == null
                ? Optional.empty()
                : pod.getStatus().getContainerStatuses().stream().findFirst();
    }

    /** Returns how the container's previous run ended, if the container was restarted. */
    public static Optional<ContainerStateTerminated> lastTermination(ContainerStatus container) {
        return Optional.ofNullable(container.getLastState()).map(ContainerState::getTerminated);
    }
}

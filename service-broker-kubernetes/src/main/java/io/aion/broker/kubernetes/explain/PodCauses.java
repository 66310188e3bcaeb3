package io.aion.broker.kubernetes.explain;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import io.aion.broker.kubernetes.objects.Containers;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Diagnoses why an instance has no running pod. Only the root cause is reported, and not its consequences, such as the
 * conditions of a pod whose node is offline.
 */
public final class PodCauses {

    /** How long an eviction or crash is still reported after the instance has restarted. */
    static final Duration RECENT_FAILURE_PERIOD = Duration.ofSeconds(60);

    private static final Comparator<Pod> BY_CREATION = Comparator.comparing(Containers::creationTime);

    private final PodFacts facts;
    private final String instanceName;

    private PodCauses(PodFacts facts) {
        this.facts = facts;
        this.instanceName = facts.id().toString();
    }

    /**
     * Returns the cause as a list of one element. The list is empty if the instance runs, or if Kubernetes reports
     * nothing that the service broker does not know already.
     */
    public static List<Cause> diagnose(PodFacts facts) {
        return new PodCauses(facts)
                        .findRootCause()
                        .map(cause -> facts.nodes().isPresent() ? cause : NodeCauses.withPermissionHint(cause))
                        .stream()
                        .toList();
    }

    private Optional<Cause> findRootCause() {
        if (!facts.refusal().isEmpty()) {
            return Optional.of(RefusalCauses.diagnose(instanceName, facts.refusal()));
        }
        Optional<Cause> pausedCause = diagnosePaused();
        if (pausedCause.isPresent()) {
            return pausedCause;
        }
        Optional<Pod> current =
                facts.pods().stream().filter(pod -> !pod.isMarkedForDeletion()).max(BY_CREATION);
        Optional<Pod> predecessor =
                facts.pods().stream().filter(Pod::isMarkedForDeletion).max(BY_CREATION);
        // Check the node of the terminating pod first. Its successor either waits for it or is on the same node.
        Optional<Cause> offlineCause = predecessor.flatMap(this::diagnoseOfflineNode);
        return current.isPresent()
                ? offlineCause.or(() -> diagnosePod(current.get()))
                : offlineCause
                        .or(this::diagnoseNotCreated)
                        .or(() -> predecessor.map(pod -> new Cause(
                                CauseCode.ENDING,
                                instanceName + ": its pod " + pod.getMetadata().getName() + " is stopping",
                                "Wait for the pod to stop. Kubernetes kills it when its termination grace period ends. To see its output: aionctl logs "
                                        + facts.id().service())));
    }

    private Optional<Cause> diagnosePaused() {
        if (facts.deployment().filter(Containers::isScaledToZero).isPresent()) {
            String deployment = facts.deployment().get().getMetadata().getName();
            return Optional.of(new Cause(
                    CauseCode.SCALED_TO_ZERO,
                    instanceName + ": somebody scaled Deployment " + deployment + " to 0",
                    "Scale the Deployment up: kubectl scale deployment " + deployment + " --replicas=1"));
        }
        return facts.job()
                .filter(job -> job.getSpec() != null
                        && Boolean.TRUE.equals(job.getSpec().getSuspend()))
                .map(job -> new Cause(
                        CauseCode.SUSPENDED,
                        instanceName + ": somebody suspended Job "
                                + job.getMetadata().getName(),
                        "Resume the Job: kubectl patch job " + job.getMetadata().getName()
                                + " -p '{\"spec\":{\"suspend\":false}}'"));
    }

    /** Returns why Kubernetes could not create a pod. */
    private Optional<Cause> diagnoseNotCreated() {
        Optional<String> failure = facts.deployment().flatMap(Containers::replicaFailure);
        return failure.or(() -> eventsWithReason("FailedCreate")
                        .max(ContainerCauses.BY_TIME)
                        .map(Event::getMessage))
                .map(message -> RefusalCauses.diagnose(instanceName, message));
    }

    private Optional<Cause> diagnosePod(Pod pod) {
        return diagnoseOfflineNode(pod)
                .or(() -> diagnoseEviction(pod))
                .or(() -> diagnoseUnscheduled(pod))
                .or(() -> Containers.statusOf(pod).flatMap(status -> diagnoseContainer(pod, status)))
                .or(() -> diagnoseRecentEviction(pod));
    }

    private Optional<Cause> diagnoseContainer(Pod pod, ContainerStatus status) {
        List<Event> podEvents = facts.events().stream()
                .filter(event -> Objects.equals(
                        event.getInvolvedObject().getUid(), pod.getMetadata().getUid()))
                .toList();
        return new ContainerCauses(facts, pod, status, podEvents).diagnose();
    }

    /**
     * Returns a cause if the pod's node is offline. If nodes can't be listed, the node counts as offline when the pod
     * is not Ready and one of these holds:
     *
     * <ul>
     *   <li>ContainersReady is still true. The control plane clears only Ready for an offline node, whereas a working
     *     kubelet clears both conditions. Pods with a readiness gate are excluded, because a gate can cause the same
     *     state.
     *   <li>There is a NodeNotReady event. Events expire after an hour.
     * </ul>
     */
    private Optional<Cause> diagnoseOfflineNode(Pod pod) {
        String nodeName = pod.getSpec().getNodeName();
        if (nodeName == null || nodeName.isEmpty()) {
            return Optional.empty();
        }
        boolean isOffline = facts.nodes().isPresent()
                ? findNode(nodeName).map(NodeCauses::isOffline).orElse(true)
                : hasCondition(pod, "Ready", "False")
                        && (hasCondition(pod, "ContainersReady", "True") && !hasReadinessGates(pod)
                                || eventsWithReason("NodeNotReady").findAny().isPresent());
        return isOffline
                ? Optional.of(NodeCauses.offlineCause(instanceName, nodeName, findNode(nodeName)))
                : Optional.empty();
    }

    private static boolean hasReadinessGates(Pod pod) {
        return !pod.getSpec().getReadinessGates().isEmpty();
    }

    private Optional<Node> findNode(String nodeName) {
        return facts.nodes().stream()
                .flatMap(List::stream)
                .filter(candidate -> candidate.getMetadata().getName().equals(nodeName))
                .findFirst();
    }

    private Optional<Cause> diagnoseEviction(Pod pod) {
        return "Evicted".equals(pod.getStatus().getReason())
                ? Optional.of(new Cause(
                        CauseCode.EVICTED,
                        instanceName + ": node " + pod.getSpec().getNodeName() + " evicted its pod: "
                                + KubernetesMessages.oneLine(pod.getStatus().getMessage()),
                        "Free disk space and memory on that node, or make the microservice write less. Kubernetes restarts the pod"
                                + " automatically."))
                : Optional.empty();
    }

    /**
     * Reports the eviction of the previous pod while the replacement pod is new. The replacement is likely to be
     * evicted too.
     */
    private Optional<Cause> diagnoseRecentEviction(Pod pod) {
        Optional<Instant> startTime = Containers.parseTime(pod.getStatus().getStartTime());
        boolean isNew = startTime.isEmpty()
                || startTime.get().plus(RECENT_FAILURE_PERIOD).isAfter(facts.now());
        return isNew
                ? facts.pods().stream()
                        .filter(other -> !other.isMarkedForDeletion() && other != pod)
                        .max(BY_CREATION)
                        .flatMap(this::diagnoseEviction)
                : Optional.empty();
    }

    private Optional<Cause> diagnoseUnscheduled(Pod pod) {
        return Containers.unscheduledCondition(pod)
                .map(condition -> new SchedulingCauses(
                                instanceName, pod, KubernetesMessages.oneLine(condition.getMessage()), facts.nodes())
                        .diagnose());
    }

    private Stream<Event> eventsWithReason(String reason) {
        return facts.events().stream().filter(event -> reason.equals(event.getReason()));
    }

    private static boolean hasCondition(Pod pod, String type, String status) {
        return pod.getStatus().getConditions().stream()
                .anyMatch(condition -> condition.getType().equals(type)
                        && condition.getStatus().equals(status));
    }
}

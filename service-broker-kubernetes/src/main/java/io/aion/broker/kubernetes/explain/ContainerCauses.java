package io.aion.broker.kubernetes.explain;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import io.aion.broker.kubernetes.objects.Containers;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Diagnoses why the container of a scheduled pod is not running. */
record ContainerCauses(PodFacts facts, Pod pod, ContainerStatus status, List<Event> events) {

    private static final int SIGKILL_EXIT_CODE = 128 + 9;

    static final Comparator<Event> BY_TIME =
            Comparator.comparing(event -> Objects.toString(event.getLastTimestamp(), ""));

    Optional<Cause> diagnose() {
        if (status.getState() == null) {
            return Optional.empty();
        }
        if (status.getState().getWaiting() != null) {
            return diagnoseWaiting(status.getState().getWaiting());
        }
        if (status.getState().getTerminated() != null) {
            return diagnoseTerminated(status.getState().getTerminated());
        }
        return diagnoseRunning();
    }

    private Optional<Cause> diagnoseWaiting(ContainerStateWaiting waiting) {
        String reason = Objects.toString(waiting.getReason(), "");
        String message = Objects.toString(waiting.getMessage(), "");
        return switch (reason) {
            case "", "PodInitializing", "ContainerCreating" -> diagnoseCreating();
            case "CrashLoopBackOff" -> Containers.lastTermination(status).flatMap(this::diagnoseTerminated);
            case "CreateContainerConfigError" ->
                Optional.of(ReferenceCauses.diagnose(instanceName(), message)
                        .orElseGet(() -> creationFailedCause(message)));
            case "CreateContainerError", "RunContainerError" ->
                Optional.of(
                        StartErrors.diagnose(instanceName(), message).orElseGet(() -> creationFailedCause(message)));
            default ->
                Optional.of(ImageCauses.diagnose(instanceName(), image(), reason, message, events)
                        .orElseGet(() -> creationFailedCause(message)));
        };
    }

    private String image() {
        return pod.getSpec().getContainers().getFirst().getImage();
    }

    private Cause creationFailedCause(String message) {
        return new Cause(
                CauseCode.CONTAINER_NOT_MADE,
                instanceName() + ": node " + pod.getSpec().getNodeName() + " can't create its container: "
                        + KubernetesMessages.oneLine(message),
                "Fix the reported error. For details, run: kubectl describe pod "
                        + pod.getMetadata().getName());
    }

    /** Diagnoses a container that is being created. This is a problem only if an event reports a failure. */
    private Optional<Cause> diagnoseCreating() {
        Optional<String> mountError = latestEvent("FailedMount")
                .or(() -> latestEvent("FailedAttachVolume"))
                .map(Event::getMessage);
        return mountError
                .map(message -> ReferenceCauses.diagnose(instanceName(), message)
                        .orElseGet(() -> VolumeCauses.diagnose(instanceName(), pod, message)))
                .or(() -> latestEvent("FailedCreatePodSandBox").map(event -> creationFailedCause(event.getMessage())));
    }

    private Optional<Event> latestEvent(String reason) {
        return eventsWithReason(reason).max(BY_TIME);
    }

    private Stream<Event> eventsWithReason(String reason) {
        return events.stream().filter(event -> reason.equals(event.getReason()));
    }

    /** Returns the events since a container's start. Kubernetes keeps those of the pod's earlier containers for an hour. */
    private Stream<Event> eventsOfRun(String reason, @Nullable String startedAt) {
        Instant start = Containers.parseTime(startedAt).orElse(Instant.MIN);
        return eventsWithReason(reason)
                .filter(event -> !Containers.parseTime(event.getLastTimestamp())
                        .orElse(start)
                        .isBefore(start));
    }

    /** Diagnoses a running container that has recently crashed or is not ready. */
    private Optional<Cause> diagnoseRunning() {
        boolean hasJustRestarted = Containers.lastTermination(status)
                .flatMap(termination -> Containers.parseTime(termination.getFinishedAt()))
                .filter(finishedAt ->
                        finishedAt.plus(PodCauses.RECENT_FAILURE_PERIOD).isAfter(facts.now()))
                .isPresent();
        if (hasJustRestarted) {
            return Containers.lastTermination(status).flatMap(this::diagnoseTerminated);
        }
        if (Boolean.FALSE.equals(status.getReady())) {
            String startedAt = status.getState().getRunning() == null
                    ? null
                    : status.getState().getRunning().getStartedAt();
            Optional<Event> readinessFailure = eventsOfRun("Unhealthy", startedAt)
                    .filter(event -> event.getMessage().startsWith("Readiness"))
                    .findFirst();
            return Optional.of(new Cause(
                    CauseCode.NOT_READY,
                    instanceName() + ": it runs, but is not ready"
                            + readinessFailure
                                    .map(event -> ": " + KubernetesMessages.oneLine(event.getMessage())
                                            + repeatCountClause(event))
                                    .orElse(""),
                    "Check the microservice's output to see why it is not ready: " + logCommand()));
        }
        return Optional.empty();
    }

    private static String repeatCountClause(Event event) {
        return event.getCount() != null && event.getCount() > 1 ? " " + event.getCount() + " times" : "";
    }

    /**
     * Diagnoses a terminated container. An ordinary exit of a Job yields no cause, because the service broker decides
     * from the instance's queue whether that exit is a failure.
     */
    private Optional<Cause> diagnoseTerminated(ContainerStateTerminated termination) {
        // The value -1 stands for an unknown exit code.
        int exitCode = termination.getExitCode() == null ? -1 : termination.getExitCode();
        String message = Objects.toString(termination.getMessage(), "");
        if ("StartError".equals(termination.getReason()) || "ContainerCannotRun".equals(termination.getReason())) {
            return Optional.of(
                    StartErrors.diagnose(instanceName(), message).orElseGet(() -> creationFailedCause(message)));
        }
        Optional<Cause> execError = StartErrors.diagnoseExecError(instanceName(), message);
        if (execError.isPresent()) {
            return execError;
        }
        Optional<Event> livenessFailure = eventsOfRun("Killing", termination.getStartedAt())
                .filter(event -> event.getMessage().contains("failed liveness probe"))
                .findFirst();
        if (livenessFailure.isPresent() && !"OOMKilled".equals(termination.getReason())) {
            return Optional.of(new Cause(
                    CauseCode.NOT_LIVE,
                    instanceName() + ": Kubernetes stopped it because its liveness probe failed"
                            + repeatCountClause(livenessFailure.get())
                            + KubernetesMessages.lastLines(termination.getMessage()),
                    "Check the microservice's output to see why it does not respond: " + logCommand()));
        }
        String memoryLimit = memoryLimit();
        // The kernel's OOM event sometimes reaches the kubelet too late, which then reports only SIGKILL.
        if ("OOMKilled".equals(termination.getReason()) || (exitCode == SIGKILL_EXIT_CODE && !memoryLimit.isEmpty())) {
            return Optional.of(
                    new Cause(
                            CauseCode.OUT_OF_MEMORY,
                            instanceName() + ": it used more memory than "
                                    + (memoryLimit.isEmpty()
                                            ? "the node has"
                                            : "its limit of " + memoryLimit + " allows")
                                    + ", and was killed"
                                    + restartsClause() + KubernetesMessages.lastLines(termination.getMessage()),
                            "Raise the microservice's memory limit in services.yml (resources.limits), or make it use less memory."));
        }
        if (facts.deployment().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Cause(
                status.getRestartCount() != null && status.getRestartCount() > 0
                        ? CauseCode.CRASH_LOOP
                        : CauseCode.EXITED,
                instanceName() + ": it exited with code " + exitCode + restartsClause()
                        + KubernetesMessages.lastLines(termination.getMessage()),
                exitCode == 0
                        ? "A microservice with `always: yes` must not exit. Remove `always` if it is meant to exit."
                        : "Fix the error in the program's last output lines. To see its full output: " + logCommand()));
    }

    private String restartsClause() {
        return status.getRestartCount() == null || status.getRestartCount() == 0
                ? ""
                : ", and was restarted " + status.getRestartCount()
                        + (status.getRestartCount() == 1 ? " time" : " times");
    }

    private String memoryLimit() {
        return pod.getSpec().getContainers().stream()
                .map(container -> container.getResources())
                .filter(resources -> resources != null && resources.getLimits() != null)
                .map(resources -> resources.getLimits().get("memory"))
                .filter(Objects::nonNull)
                .map(Quantity::toString)
                .findFirst()
                .orElse("");
    }

    /** The instance's name, with which each message starts. */
    private String instanceName() {
        return facts.id().toString();
    }

    private String logCommand() {
        return "aionctl logs " + facts.id().service() + " -n " + facts.id().number();
    }
}

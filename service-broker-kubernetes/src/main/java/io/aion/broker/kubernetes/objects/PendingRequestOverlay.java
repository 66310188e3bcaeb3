package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.Run;
import io.aion.spring.leadership.ClockReading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Adjusts the observed runs for requests whose effect is not visible yet. A run is one execution of an instance.
 * Without this adjustment, the planner would ask for the same start or stop again.
 *
 * <p>A rejected start appears as a run that is still starting, with the reason. If it appeared as failed, the planner
 * would blame the first kanban in the instance's queue for the failure.
 *
 * <p>A run's <em>object</em> is its Deployment or Job, identified by its UID. A run is <em>up to date</em> if its
 * fingerprint, the hash of its pod definition, equals the requested one.
 *
 * @param runs the runs for the planner
 * @param completedRequests the requests that have taken effect or have timed out
 */
public record PendingRequestOverlay(List<Run> runs, List<PendingRequest> completedRequests) {

    /**
     * Applies the pending requests to the observed runs.
     *
     * @param timeout how long an accepted request may take to become visible
     */
    public static PendingRequestOverlay of(
            List<ObservedRun> observed, Collection<PendingRequest> requests, ClockReading now, Duration timeout) {
        Map<InstanceId, Run> runs = new LinkedHashMap<>();
        Map<InstanceId, ObservedRun> observedById = new LinkedHashMap<>();
        observed.forEach(observedRun -> {
            runs.put(observedRun.run().id(), observedRun.run());
            observedById.put(observedRun.run().id(), observedRun);
        });
        List<PendingRequest> completed = new ArrayList<>();
        for (PendingRequest request : requests) {
            @Nullable ObservedRun observedRun = observedById.get(request.id());
            Optional<Run> pendingRun = pendingRun(request, observedRun);
            boolean timedOut = now.monotonicSince(request.time()).compareTo(timeout) > 0;
            if (pendingRun.isEmpty() || (timedOut && mayTimeOut(request, observedRun))) {
                completed.add(request);
            } else {
                runs.put(request.id(), pendingRun.get());
            }
        }
        return new PendingRequestOverlay(List.copyOf(runs.values()), completed);
    }

    /** Returns the run to report while the request is pending, or empty if the request has taken effect. */
    private static Optional<Run> pendingRun(PendingRequest request, @Nullable ObservedRun observed) {
        return switch (request.kind()) {
            case START -> runWhileStarting(request, observed);
            case CHANGE ->
                observed == null || isUpToDate(request, observed.run())
                        ? Optional.empty()
                        : Optional.of(
                                asStarting(observed.run(), request, "the instance is switching to its new definition"));
            case STOP -> runWhileStopping(request, observed);
        };
    }

    /** Returns whether the request only waits for its effect to become visible, and may therefore time out. */
    private static boolean mayTimeOut(PendingRequest request, @Nullable ObservedRun observed) {
        boolean isSameObject = observed != null && observed.uid().equals(request.uid());
        return switch (request.kind()) {
            case START ->
                request.accepted() && (observed == null || !isSameObject || !isUpToDate(request, observed.run()));
            case CHANGE -> request.accepted();
            case STOP -> request.accepted() || !isSameObject;
        };
    }

    private static Optional<Run> runWhileStopping(PendingRequest request, @Nullable ObservedRun observed) {
        if (observed == null || !observed.uid().equals(request.uid())) {
            // A stop request has a pod definition only if its object was just created and was not visible yet. Such a
            // request stays pending until the object appears or the request times out. For any other stop, a missing
            // object means that it has been deleted.
            return request.launch().map(launch -> asStopping(placeholderRun(request)));
        }
        return observed.run().isStopping() ? Optional.empty() : Optional.of(asStopping(observed.run()));
    }

    private static Optional<Run> runWhileStarting(PendingRequest request, @Nullable ObservedRun observed) {
        boolean isSameObject =
                observed != null && request.accepted() && observed.uid().equals(request.uid());
        if (!isSameObject || observed == null || !isUpToDate(request, observed.run())) {
            return Optional.of(placeholderRun(request));
        }
        // The Deployment is up to date but its container has exited. Kubernetes restarts it after its own backoff.
        return !observed.run().isAlive() && observed.run().runId().equals(request.runId())
                ? Optional.of(asStarting(
                        observed.run(),
                        request,
                        "Kubernetes is restarting it; it "
                                + observed.run()
                                        .exit()
                                        .map(exit -> exit.describe() + exit.lastLinesClause())
                                        .orElse("ended")))
                : Optional.empty();
    }

    private static boolean isUpToDate(PendingRequest request, Run run) {
        return request.launch()
                .filter(launch -> launch.fingerprint().equals(run.fingerprint()))
                .isPresent();
    }

    /**
     * Builds a starting run for an object that Kubernetes has not reported yet. It shows the request's last error, if
     * any.
     */
    private static Run placeholderRun(PendingRequest request) {
        PodLaunch launch = request.launch().orElseThrow();
        return new Run(
                request.id(),
                request.placeholderRunId(),
                launch.fingerprint(),
                launch.queue(),
                request.waitingAtStart(),
                request.time().wallTime(),
                launch.isDeployment(request.id()) ? Run.Kind.KEPT_POD : Run.Kind.POD,
                OptionalLong.empty(),
                Optional.of(
                        request.lastError().isEmpty()
                                ? "AION is requesting its pod from Kubernetes"
                                : request.lastError()),
                "",
                false,
                Optional.empty());
    }

    /** Marks a run as starting with the requested definition. The request's last error, if any, replaces the status. */
    private static Run asStarting(Run run, PendingRequest request, String status) {
        return new Run(
                run.id(),
                run.runId(),
                request.launch().map(PodLaunch::fingerprint).orElse(run.fingerprint()),
                run.queue(),
                run.waitingAtStart(),
                run.startedAt(),
                run.kind(),
                run.pid(),
                Optional.of(request.lastError().isEmpty() ? status : request.lastError()),
                "",
                false,
                Optional.empty());
    }

    /** Marks a run as stopping. It counts as alive until its object is gone, even if its container has exited. */
    private static Run asStopping(Run run) {
        return run.withState(run.startingReason(), true, Optional.empty());
    }
}

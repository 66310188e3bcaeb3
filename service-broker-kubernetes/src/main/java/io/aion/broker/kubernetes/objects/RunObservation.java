package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.Exit;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.Run;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts the Deployments, Jobs and pods that AION manages to {@link Run}s, at most one per microservice instance. A
 * run is one execution of an instance: a Job (kind {@code POD}), or the current container of a Deployment (kind
 * {@code KEPT_POD}).
 */
public final class RunObservation {

    private final Map<String, Pod> podsByJobUid = new HashMap<>();
    private final Map<InstanceId, Pod> deploymentPods = new HashMap<>();
    private final Map<InstanceId, ObservedRun> runs = new LinkedHashMap<>();

    private RunObservation(Collection<Pod> pods) {
        for (Pod pod : pods) {
            // A terminating pod no longer represents the instance.
            if (!pod.isMarkedForDeletion()) {
                add(pod);
            }
        }
    }

    /** Returns all runs. Objects without AION's labels are ignored. */
    public static List<ObservedRun> of(Collection<Deployment> deployments, Collection<Job> jobs, Collection<Pod> pods) {
        RunObservation observation = new RunObservation(pods);
        jobs.forEach(job -> Labels.instanceIdOf(job).ifPresent(id -> observation.add(observation.fromJob(id, job))));
        deployments.forEach(deployment -> Labels.instanceIdOf(deployment)
                .ifPresent(id -> observation.add(observation.fromDeployment(id, deployment))));
        return List.copyOf(observation.runs.values());
    }

    /**
     * Describes why no pod of a Deployment is ready: how its container exited, or else why it has not started.
     *
     * @param secrets returns the values to mask in the output of an instance
     */
    public static String describeFailure(
            Deployment deployment, Collection<Pod> pods, Function<InstanceId, List<String>> secrets) {
        Run unmaskedRun = of(List.of(deployment), List.of(), pods).getFirst().run();
        Run run = RunMasker.mask(unmaskedRun, secrets.apply(unmaskedRun.id()));
        return run.exit()
                .map(exit -> "it " + exit.describe() + exit.lastLinesClause())
                .or(run::startingReason)
                .orElse("it kept exiting");
    }

    /** Returns the newest pod of an instance, whether running or terminated. */
    public static Optional<Pod> newestPod(Collection<Pod> pods, InstanceId id) {
        return pods.stream()
                .filter(pod -> Labels.instanceIdOf(pod).equals(Optional.of(id)))
                .max(Comparator.comparing(Containers::creationTime));
    }

    private void add(Pod pod) {
        for (OwnerReference owner : pod.getMetadata().getOwnerReferences()) {
            if (owner.getKind().equals("Job")) {
                podsByJobUid.merge(owner.getUid(), pod, RunObservation::newer);
            } else {
                Labels.instanceIdOf(pod).ifPresent(id -> deploymentPods.merge(id, pod, RunObservation::newer));
            }
        }
    }

    private static Pod newer(Pod first, Pod second) {
        return Containers.creationTime(first).isBefore(Containers.creationTime(second)) ? second : first;
    }

    /**
     * Adds a run, but keeps only one run per instance. A live run is preferred to an ended one, then a Deployment to a
     * Job, and then the newer run to the older.
     */
    private void add(ObservedRun observed) {
        runs.merge(observed.run().id(), observed, (existing, candidate) -> {
            Comparator<ObservedRun> preference = Comparator.<ObservedRun, Boolean>comparing(
                            entry -> entry.run().isAlive())
                    .thenComparing(entry -> entry.run().kind() == Run.Kind.KEPT_POD)
                    .thenComparing(RunObservation::runNumber, Jobs::compareRunNumbers)
                    .thenComparing(entry -> entry.run().startedAt())
                    .thenComparing(entry -> entry.run().runId());
            return preference.compare(existing, candidate) >= 0 ? existing : candidate;
        });
    }

    private static int runNumber(ObservedRun observed) {
        InstanceId id = observed.run().id();
        return ObjectNames.runNumber(observed.object().getMetadata().getName(), id.service(), id.number());
    }

    private ObservedRun fromDeployment(InstanceId id, Deployment deployment) {
        Pod pod = deploymentPods.get(id);
        Optional<ContainerStatus> container = Containers.statusOf(pod);
        boolean isStopping = deployment.isMarkedForDeletion();
        Optional<Exit> exit = isStopping || pod == null ? Optional.empty() : container.flatMap(Containers::lastCrash);
        // Include the restart count, so that each restart of the container is a new run.
        String runId = pod == null
                ? deployment.getMetadata().getUid()
                : pod.getMetadata().getUid() + "/"
                        + container.map(ContainerStatus::getRestartCount).orElse(0);
        Optional<String> pendingReason = pod == null
                ? Optional.of(Containers.noPodReason(deployment))
                : Containers.pendingReason(pod, container);
        return toRun(id, deployment, runId, Run.Kind.KEPT_POD, pod, pendingReason, isStopping, exit);
    }

    private ObservedRun fromJob(InstanceId id, Job job) {
        @Nullable Pod pod = podsByJobUid.get(job.getMetadata().getUid());
        Optional<ContainerStatus> container = Containers.statusOf(pod);
        boolean isStopping = job.isMarkedForDeletion();
        Optional<Exit> exit = container.flatMap(Containers::exitOf).or(() -> exitOf(job));
        Optional<String> pendingReason = exit.isPresent()
                ? Optional.empty()
                : pod == null ? Optional.of(Containers.NO_POD_REASON) : Containers.pendingReason(pod, container);
        return toRun(
                id,
                job,
                job.getMetadata().getUid(),
                Run.Kind.POD,
                // No pod is passed, so a Job's run starts at the Job's creation.
                null,
                pendingReason,
                isStopping,
                isStopping ? Optional.empty() : exit);
    }

    private static ObservedRun toRun(
            InstanceId id,
            HasMetadata object,
            String runId,
            Run.Kind kind,
            @Nullable Pod pod,
            Optional<String> pendingReason,
            boolean isStopping,
            Optional<Exit> exit) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return new ObservedRun(
                new Run(
                        id,
                        runId,
                        // A fingerprint is the hash of a pod definition. After a rollback, report the fingerprint of
                        // the failed definition, so that this definition is not tried again.
                        annotations.getOrDefault(Labels.ROLLED_BACK, annotations.getOrDefault(Labels.FINGERPRINT, "")),
                        annotations.getOrDefault(Labels.QUEUE, ""),
                        waitingAtStart(annotations),
                        Containers.startedAt(pod).orElseGet(() -> Containers.creationTime(object)),
                        kind,
                        OptionalLong.empty(),
                        pendingReason,
                        DeploymentRollback.note(annotations),
                        isStopping,
                        exit),
                object);
    }

    /** Returns how many kanban were waiting when the run was started, if that was recorded. */
    private static OptionalInt waitingAtStart(Map<String, String> annotations) {
        try {
            String waiting = annotations.get(Labels.WAITING_AT_START);
            return waiting == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(waiting));
        } catch (NumberFormatException e) {
            return OptionalInt.empty();
        }
    }

    /** Derives the exit from the Job's conditions, for a Job whose pod is gone or was never created. */
    private static Optional<Exit> exitOf(Job job) {
        return Jobs.finalCondition(job)
                .map(condition -> new Exit(
                        condition.getType().equals("Complete") ? OptionalInt.of(0) : OptionalInt.empty(),
                        Containers.parseTime(condition.getLastTransitionTime())
                                .orElseGet(() -> Containers.creationTime(job)),
                        // Not stopped at AION's request.
                        false,
                        describeFailure(condition)));
    }

    private static String describeFailure(JobCondition condition) {
        return condition.getType().equals("Complete")
                ? ""
                : "Kubernetes reports: " + condition.getReason() + ", " + condition.getMessage();
    }
}

package io.aion.broker.kubernetes;

import io.aion.broker.ServiceBrokerProperties.Kubernetes;
import io.aion.broker.instances.DoublingBackoff;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.kubernetes.objects.DeploymentRollback;
import io.aion.broker.kubernetes.objects.Jobs;
import io.aion.broker.kubernetes.objects.PendingRequest;
import io.aion.broker.kubernetes.objects.PodLaunch;
import io.aion.broker.kubernetes.objects.PodSettings;
import io.aion.broker.kubernetes.objects.Refusal;
import io.aion.broker.kubernetes.objects.RunObservation;
import io.aion.broker.kubernetes.objects.Workloads;
import io.aion.kubernetes.KubernetesErrors;
import io.aion.spring.leadership.ClockReading;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the requests to start, change or stop an instance to Kubernetes, and retries each until it is accepted or
 * superseded. Each request has a sequence number, its epoch, and a newer request for the same instance supersedes it.
 * Also updates the instances' Services and their shared Secret, and rolls back failed Deployments in the background.
 */
final class RequestSender implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RequestSender.class);

    private final ManagedCluster cluster;
    private final SupportingObjects supportingObjects;
    private final JobCreator jobCreator;
    private final Kubernetes settings;
    private final PodSettings podSettings;
    private final Map<InstanceId, PendingRequest> pendingRequests;
    private final Function<InstanceId, List<String>> secrets;
    private final Supplier<ClockReading> clock;
    private final Runnable onChange;
    private final ScheduledThreadPoolExecutor executor;
    /** The epochs of the requests that are being sent. */
    private final Set<Long> inFlightEpochs = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean isSyncing = new AtomicBoolean();
    /**
     * The failed Deployments that have no revision to roll back to. Maps each name to {@code UID/generation}, so that a
     * changed Deployment is checked again.
     */
    private final Map<String, String> deploymentsWithoutRollback = new ConcurrentHashMap<>();

    /** The last logged error of {@link #syncSupportingObjects}, so that a repeated error is logged only once. */
    private volatile String lastLoggedError = "";

    /**
     * Creates the sender and its thread pool.
     *
     * @param pendingRequests the pending requests, at most one per instance
     * @param secrets returns the values to mask in the output of an instance
     */
    RequestSender(
            ManagedCluster cluster,
            SupportingObjects supportingObjects,
            Kubernetes settings,
            PodSettings podSettings,
            Map<InstanceId, PendingRequest> pendingRequests,
            Function<InstanceId, List<String>> secrets,
            Supplier<ClockReading> clock,
            Runnable onChange) {
        this.cluster = cluster;
        this.supportingObjects = supportingObjects;
        this.settings = settings;
        this.podSettings = podSettings;
        this.pendingRequests = pendingRequests;
        this.secrets = secrets;
        this.clock = clock;
        this.onChange = onChange;
        this.jobCreator = new JobCreator(cluster, podSettings.namespace());
        executor = new ScheduledThreadPoolExecutor(
                settings.workers(),
                Thread.ofPlatform().daemon().name("kubernetes-", 1).factory());
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        // The pool rejects tasks only during shutdown.
        executor.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Schedules a request, immediately or after the backoff for the given number of failures. */
    void schedule(PendingRequest request, int failureCount) {
        DoublingBackoff backoff = new DoublingBackoff(settings.firstPause(), settings.longestPause());
        executor.schedule(
                () -> attempt(request, failureCount),
                failureCount == 0 ? 0 : backoff.delay(failureCount).toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void attempt(PendingRequest request, int failureCount) {
        Optional<PendingRequest> current = markInFlight(request);
        if (current.isEmpty()) {
            jobCreator.forget(request);
            return;
        }
        try {
            String uid = execute(request);
            pendingRequests.computeIfPresent(
                    request.id(),
                    (id, latest) -> latest.epoch() == request.epoch() ? latest.asAccepted(uid, clock.get()) : latest);
        } catch (RuntimeException e) {
            String reason = KubernetesErrors.describe(e);
            if (failureCount == 0 || !reason.equals(current.get().lastError())) {
                LOG.warn("{}: {}; retrying", request.id(), reason);
            }
            pendingRequests.computeIfPresent(
                    request.id(),
                    (id, latest) -> latest.epoch() == request.epoch() ? latest.withError(reason, refusal(e)) : latest);
            schedule(request, failureCount + 1);
        } finally {
            inFlightEpochs.remove(request.epoch());
        }
        onChange.run();
    }

    /** Marks the request as being sent and returns its current state, or returns empty if it is no longer pending. */
    private synchronized Optional<PendingRequest> markInFlight(PendingRequest request) {
        Optional<PendingRequest> current = Optional.ofNullable(pendingRequests.get(request.id()))
                .filter(latest -> latest.epoch() == request.epoch());
        current.ifPresent(latest -> inFlightEpochs.add(request.epoch()));
        return current;
    }

    /** Cancels a request, unless it is in flight, accepted or superseded. Returns whether it was cancelled. */
    synchronized boolean cancel(PendingRequest request) {
        PendingRequest latest = pendingRequests.get(request.id());
        if (latest == null
                || latest.epoch() != request.epoch()
                || latest.accepted()
                || inFlightEpochs.contains(request.epoch())) {
            return false;
        }
        pendingRequests.remove(request.id());
        jobCreator.forget(request);
        return true;
    }

    /** Sends the request, and returns the UID of the affected Deployment or Job. */
    private String execute(PendingRequest request) {
        return switch (request.kind()) {
            case START -> {
                PodLaunch launch = request.launch().orElseThrow();
                supportingObjects.ensureSecret(launch);
                yield launch.isDeployment(request.id()) ? applyDeployment(request, launch) : createJob(request, launch);
            }
            case CHANGE -> {
                PodLaunch launch = request.launch().orElseThrow();
                supportingObjects.ensureSecret(launch);
                yield applyDeployment(request, launch);
            }
            case STOP -> {
                Optional<HasMetadata> workload = workloads().stream()
                        .filter(candidate -> candidate.getMetadata().getUid().equals(request.uid()))
                        .findFirst();
                workload.ifPresent(cluster::delete);
                // A stop request has a pod definition only if its Deployment or Job was just created, and the informer
                // had not reported it yet. Throw, so that the request is retried until the informer has.
                if (workload.isEmpty() && request.launch().isPresent()) {
                    throw new IllegalStateException(
                            "AION can't stop the instance's pod yet, because Kubernetes does not list the pod. AION will retry");
                }
                yield request.uid();
            }
        };
    }

    private List<HasMetadata> workloads() {
        List<HasMetadata> workloads = new ArrayList<>(cluster.deployments());
        workloads.addAll(cluster.jobs());
        return workloads;
    }

    private String applyDeployment(PendingRequest request, PodLaunch launch) {
        Deployment desired = Workloads.deployment(launch, request.id(), podSettings);
        boolean isKnownManaged = cluster.deployments().stream()
                .anyMatch(existing -> existing.getMetadata()
                        .getName()
                        .equals(desired.getMetadata().getName()));
        String uid = cluster.apply(desired, isKnownManaged).getMetadata().getUid();
        LOG.info("deployed {} to Kubernetes (definition fingerprint {})", request.id(), launch.fingerprint());
        return uid;
    }

    private String createJob(PendingRequest request, PodLaunch launch) {
        Job created = jobCreator.create(request, launch);
        LOG.info(
                "started {} as the Kubernetes Job {}",
                request.id(),
                created.getMetadata().getName());
        // The new Job counts as one of the runs to keep.
        for (Job oldJob :
                Jobs.finishedExceptNewest(cluster.jobs(), request.id().withoutCopy(), settings.runsKept() - 1)) {
            cluster.delete(oldJob);
        }
        return created.getMetadata().getUid();
    }

    /**
     * Updates the Services and the Secret and rolls back failed Deployments in the background, unless this is already
     * in progress.
     */
    void syncSupportingObjects() {
        if (!isSyncing.compareAndSet(false, true)) {
            return;
        }
        executor.execute(() -> {
            try {
                if (supportingObjects.needsUpdate()) {
                    supportingObjects.apply();
                }
                cluster.deployments().stream().filter(DeploymentRollback::isDue).forEach(this::rollBack);
                lastLoggedError = "";
            } catch (RuntimeException e) {
                String reason = KubernetesErrors.describe(e);
                if (!reason.equals(lastLoggedError)) {
                    LOG.warn("could not update the Services or Secrets of microservices: {}; retrying", reason);
                }
                lastLoggedError = reason;
            } finally {
                isSyncing.set(false);
            }
        });
    }

    private void rollBack(Deployment deployment) {
        String uidAndGeneration = deployment.getMetadata().getUid() + "/"
                + deployment.getMetadata().getGeneration();
        String name = deployment.getMetadata().getName();
        if (uidAndGeneration.equals(deploymentsWithoutRollback.get(name))) {
            return;
        }
        String reason = RunObservation.describeFailure(deployment, cluster.pods(), secrets);
        Optional<Deployment> previous =
                DeploymentRollback.toPrevious(deployment, cluster.replicaSets(deployment), reason);
        if (previous.isPresent()) {
            // 'true': the Deployment is known to be managed by AION.
            cluster.apply(previous.get(), true);
            LOG.warn(
                    "rolled back {} to its previous definition, because the new pod did not become ready in time: {}",
                    name,
                    reason);
        } else {
            deploymentsWithoutRollback.put(name, uidAndGeneration);
        }
        deploymentsWithoutRollback
                .keySet()
                .retainAll(cluster.deployments().stream()
                        .map(existing -> existing.getMetadata().getName())
                        .toList());
    }

    /** Deletes the finished Jobs of an instance in the background. */
    void deleteFinishedJobs(InstanceId id) {
        List<Job> finishedJobs = Jobs.finished(cluster.jobs(), id);
        if (finishedJobs.isEmpty()) {
            return;
        }
        executor.execute(() -> finishedJobs.forEach(job -> {
            try {
                cluster.delete(job);
            } catch (RuntimeException e) {
                LOG.warn("could not delete {}: {}", job.getMetadata().getName(), KubernetesErrors.describe(e));
            }
        }));
    }

    /** Deletes all Deployments and Jobs that AION manages. */
    void deleteAll() {
        workloads().forEach(cluster::delete);
    }

    /** Returns whether no managed Deployment or Job is left. */
    boolean areAllDeleted() {
        return workloads().isEmpty();
    }

    private static Optional<Refusal> refusal(RuntimeException error) {
        return switch (error) {
            case ManagedCluster.ForeignObjectException e ->
                Optional.of(new Refusal.NameTaken(KubernetesErrors.describe(e)));
            case KubernetesClientException e
            when e.getCode() > 0 -> Optional.of(new Refusal.ByKubernetes(KubernetesErrors.statusOf(e)));
            default -> Optional.empty();
        };
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}

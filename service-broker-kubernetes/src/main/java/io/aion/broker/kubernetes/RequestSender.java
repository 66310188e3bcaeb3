package io.aion.broker.kubernetes;

import io.aion.broker.ServiceBrokerProperties.Kubernetes;
import io.aion.broker.instances.DoublingBackoff;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.kubernetes.objects.Jobs;
import io.aion.broker.kubernetes.objects.Observation;
import io.aion.broker.kubernetes.objects.PendingRequest;
import io.aion.broker.kubernetes.objects.PodLaunch;
import io.aion.broker.kubernetes.objects.PodSettings;
import io.aion.broker.kubernetes.objects.Rollback;
import io.aion.broker.kubernetes.objects.Workloads;
import io.aion.broker.leadership.ClockReading;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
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
 * Also updates Services and rolls back failed Deployments in the background.
 */
final class RequestSender implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RequestSender.class);

    private final Cluster cluster;
    private final SupportingObjects supporting;
    private final JobCreator jobCreator;
    private final Kubernetes settings;
    private final PodSettings pods;
    private final Map<InstanceId, PendingRequest> pending;
    private final Function<InstanceId, List<String>> secrets;
    private final Supplier<ClockReading> clock;
    private final Runnable onChange;
    private final ScheduledThreadPoolExecutor workers;
    /** The epochs of the requests that are being sent. */
    private final Set<Long> inFlight = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean syncing = new AtomicBoolean();
    /**
     * The failed Deployments that have no revision to roll back to. Maps each name to {@code UID/generation}, so that a
     * changed Deployment is checked again.
     */
    private final Map<String, String> noRollback = new ConcurrentHashMap<>();

    /** The last logged failure to update Services or the Secret. */
    private volatile String lastLogged = "";

    /**
     * Creates the sender and its thread pool.
     *
     * @param pending the pending requests, at most one per instance
     * @param secrets returns the values to mask in the output of an instance
     */
    RequestSender(
            Cluster cluster,
            SupportingObjects supporting,
            Kubernetes settings,
            PodSettings pods,
            Map<InstanceId, PendingRequest> pending,
            Function<InstanceId, List<String>> secrets,
            Supplier<ClockReading> clock,
            Runnable onChange) {
        this.cluster = cluster;
        this.supporting = supporting;
        this.settings = settings;
        this.pods = pods;
        this.pending = pending;
        this.secrets = secrets;
        this.clock = clock;
        this.onChange = onChange;
        this.jobCreator = new JobCreator(cluster, pods.namespace());
        workers = new ScheduledThreadPoolExecutor(
                settings.workers(),
                Thread.ofPlatform().daemon().name("kubernetes-", 1).factory());
        workers.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        // The pool rejects tasks only during shutdown.
        workers.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Schedules a request, immediately or after the backoff for the given number of failures. */
    void schedule(PendingRequest request, int failures) {
        DoublingBackoff backoff = new DoublingBackoff(settings.firstPause(), settings.longestPause());
        workers.schedule(
                () -> attempt(request, failures),
                failures == 0 ? 0 : backoff.delay(failures).toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void attempt(PendingRequest request, int failures) {
        Optional<PendingRequest> current = markInFlight(request);
        if (current.isEmpty()) {
            jobCreator.forget(request);
            return;
        }
        try {
            String uid = execute(request);
            pending.computeIfPresent(
                    request.id(),
                    (id, latest) -> latest.epoch() == request.epoch() ? latest.taken(uid, clock.get()) : latest);
        } catch (RuntimeException e) {
            String reason = describe(e);
            if (failures == 0 || !reason.equals(current.get().trouble())) {
                LOG.warn("{}: {}; it is asked for again", request.id(), reason);
            }
            pending.computeIfPresent(
                    request.id(), (id, latest) -> latest.epoch() == request.epoch() ? latest.failed(reason) : latest);
            schedule(request, failures + 1);
        } finally {
            inFlight.remove(request.epoch());
        }
        onChange.run();
    }

    /** Marks the request as being sent and returns its current state, or returns empty if it is no longer pending. */
    private synchronized Optional<PendingRequest> markInFlight(PendingRequest request) {
        Optional<PendingRequest> current =
                Optional.ofNullable(pending.get(request.id())).filter(latest -> latest.epoch() == request.epoch());
        current.ifPresent(latest -> inFlight.add(request.epoch()));
        return current;
    }

    /** Cancels a request, unless it is in flight, accepted or superseded. Returns whether it was cancelled. */
    synchronized boolean cancel(PendingRequest request) {
        PendingRequest latest = pending.get(request.id());
        if (latest == null
                || latest.epoch() != request.epoch()
                || latest.taken()
                || inFlight.contains(request.epoch())) {
            return false;
        }
        pending.remove(request.id());
        jobCreator.forget(request);
        return true;
    }

    /** Sends the request, and returns the UID of the affected Deployment or Job. */
    private String execute(PendingRequest request) {
        return switch (request.what()) {
            case START -> {
                PodLaunch launch = request.launch().orElseThrow();
                supporting.ensureSecret(launch);
                yield launch.isDeployment(request.id()) ? applyDeployment(request, launch) : createJob(request, launch);
            }
            case CHANGE -> {
                PodLaunch launch = request.launch().orElseThrow();
                supporting.ensureSecret(launch);
                yield applyDeployment(request, launch);
            }
            case STOP -> {
                Optional<HasMetadata> object = objects().stream()
                        .filter(one -> one.getMetadata().getUid().equals(request.uid()))
                        .findFirst();
                object.ifPresent(cluster::delete);
                // A stop request carries a launch (pod definition) only if its object was created but was not visible
                // yet. Throw, so that the request is retried until the informer reports the object.
                if (object.isEmpty() && request.launch().isPresent()) {
                    throw new IllegalStateException("it was made and is to be ended, and is not seen yet");
                }
                yield request.uid();
            }
        };
    }

    private List<HasMetadata> objects() {
        List<HasMetadata> all = new ArrayList<>(cluster.deployments());
        all.addAll(cluster.jobs());
        return all;
    }

    private String applyDeployment(PendingRequest request, PodLaunch launch) {
        Deployment desired = Workloads.deployment(launch, request.id(), pods);
        boolean managed = cluster.deployments().stream()
                .anyMatch(existing -> existing.getMetadata()
                        .getName()
                        .equals(desired.getMetadata().getName()));
        String uid = cluster.apply(desired, managed).getMetadata().getUid();
        LOG.info("{} is kept by Kubernetes as {}", request.id(), launch.fingerprint());
        return uid;
    }

    private String createJob(PendingRequest request, PodLaunch launch) {
        Job created = jobCreator.create(request, launch);
        LOG.info("{} was started as {}", request.id(), created.getMetadata().getName());
        // The new Job counts as one of the runs to keep.
        for (Job old : Jobs.surplus(cluster.jobs(), request.id().withoutCopy(), settings.runsKept() - 1)) {
            cluster.delete(old);
        }
        return created.getMetadata().getUid();
    }

    /**
     * Updates the Services and the Secret and rolls back failed Deployments in the background, unless this is already
     * in progress.
     */
    void syncSupportingObjects() {
        if (!syncing.compareAndSet(false, true)) {
            return;
        }
        workers.execute(() -> {
            try {
                if (supporting.needsUpdate()) {
                    supporting.apply();
                }
                cluster.deployments().stream().filter(Rollback::isDue).forEach(this::rollBack);
                lastLogged = "";
            } catch (RuntimeException e) {
                String reason = describe(e);
                if (!reason.equals(lastLogged)) {
                    LOG.warn("Services or secrets of microservices: {}; tried again at each look", reason);
                }
                lastLogged = reason;
            } finally {
                syncing.set(false);
            }
        });
    }

    private void rollBack(Deployment deployment) {
        String generation = deployment.getMetadata().getUid() + "/"
                + deployment.getMetadata().getGeneration();
        String name = deployment.getMetadata().getName();
        if (generation.equals(noRollback.get(name))) {
            return;
        }
        String reason = Observation.describeFailure(deployment, cluster.pods(), secrets);
        Optional<Deployment> before = Rollback.toPrevious(deployment, cluster.replicaSets(deployment), reason);
        if (before.isPresent()) {
            // 'true': the Deployment is known to be managed by AION.
            cluster.apply(before.get(), true);
            LOG.warn("{} is as it was before: of its changed definition no pod became ready in time, {}", name, reason);
        } else {
            noRollback.put(name, generation);
        }
        noRollback
                .keySet()
                .retainAll(cluster.deployments().stream()
                        .map(one -> one.getMetadata().getName())
                        .toList());
    }

    /** Deletes the finished Jobs of an instance in the background. */
    void deleteFinishedJobs(InstanceId id) {
        List<Job> ended = Jobs.ended(cluster.jobs(), id);
        if (ended.isEmpty()) {
            return;
        }
        workers.execute(() -> ended.forEach(job -> {
            try {
                cluster.delete(job);
            } catch (RuntimeException e) {
                LOG.warn("{} could not be taken away: {}", job.getMetadata().getName(), describe(e));
            }
        }));
    }

    /** Deletes all Deployments and Jobs that AION manages. */
    void deleteAll() {
        objects().forEach(cluster::delete);
    }

    /** Returns whether no managed Deployment or Job is left. */
    boolean allDeleted() {
        return objects().isEmpty();
    }

    /** Describes a failure for the operator, without revealing the content of the request. */
    static String describe(Throwable problem) {
        if (problem instanceof KubernetesClientException e) {
            String status =
                    Optional.ofNullable(e.getStatus()).map(Status::getMessage).orElse("");
            // Without an HTTP status code, no response arrived.
            if (e.getCode() <= 0) {
                Throwable cause = e.getCause() == null ? e : e.getCause();
                return "Kubernetes can't be reached: " + cause;
            }
            return "Kubernetes refuses it: " + (status.isEmpty() ? "code " + e.getCode() : status);
        }
        return String.valueOf(problem.getMessage());
    }

    @Override
    public void close() {
        workers.shutdownNow();
    }
}

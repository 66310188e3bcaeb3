package io.aion.broker.kubernetes;

import io.aion.broker.ServiceBrokerProperties.Kubernetes;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.Launchable;
import io.aion.broker.instances.Run;
import io.aion.broker.kubernetes.objects.EndedRun;
import io.aion.broker.kubernetes.objects.HostAliasCheck;
import io.aion.broker.kubernetes.objects.Labels;
import io.aion.broker.kubernetes.objects.Observation;
import io.aion.broker.kubernetes.objects.ObservedRun;
import io.aion.broker.kubernetes.objects.Overlay;
import io.aion.broker.kubernetes.objects.PendingRequest;
import io.aion.broker.kubernetes.objects.PodLaunch;
import io.aion.broker.kubernetes.objects.PodSettings;
import io.aion.broker.kubernetes.objects.RunMasker;
import io.aion.broker.leadership.ClockReading;
import io.aion.broker.runtime.InstanceLog;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.broker.runtime.Launch;
import io.aion.broker.runtime.ResolvedLaunch;
import io.aion.broker.runtime.Variables;
import io.aion.threads.Monitors;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs microservice instances as Deployments and Jobs in one namespace. A launch is the definition of an instance's
 * pod, and a run is one execution of it.
 *
 * <p>Starts, changes and stops are sent in the background. A failed request is retried with backoff until it succeeds
 * or becomes obsolete. {@link #observe} combines what Kubernetes reports with the requests whose effect is not visible
 * yet. Instances keep running while the API server is unreachable.
 */
public final class KubernetesRuntime implements InstanceRuntime {

    private static final Logger LOG = LoggerFactory.getLogger(KubernetesRuntime.class);

    private final Kubernetes settings;
    private final PodSettings pods;
    private final Supplier<ClockReading> clock;
    private final Cluster cluster;
    private final SupportingObjects supporting;
    private final RequestSender requests;
    private final Map<InstanceId, PendingRequest> pending = new ConcurrentHashMap<>();
    /** Numbers the requests, so that a late response to a superseded request is ignored. */
    private final AtomicLong epochs = new AtomicLong();
    /** A monitor that is notified whenever the observed state changes. */
    private final Object changeMonitor = new Object();

    private volatile Map<InstanceNumber, PodLaunch> desired = Map.of();
    private volatile Runnable listener = () -> {};

    /**
     * Starts watching Kubernetes without waiting for the API server.
     *
     * @param access the Kubernetes client
     * @param isLeader whether this service broker is active; checked before each modification
     */
    public KubernetesRuntime(
            KubernetesAccess access, Kubernetes settings, PodSettings pods, BooleanSupplier isLeader, Clock clock) {
        this.settings = settings;
        this.pods = pods;
        this.clock = () -> new ClockReading(System.nanoTime(), clock.instant());
        this.cluster = new Cluster(access.client(), pods.namespace(), settings.page(), isLeader, this::signalChange);
        this.supporting = new SupportingObjects(cluster, pods.namespace(), this::running);
        this.requests = new RequestSender(
                cluster, supporting, settings, pods, pending, this::secrets, this.clock, this::signalChange);
    }

    /** Returns why no instance can be started yet, or empty if the runtime is ready. */
    public Optional<String> notReadyReason() {
        return cluster.hasSynced() ? Optional.empty() : Optional.of("Kubernetes has not reported the running pods yet");
    }

    @Override
    public List<Run> observe() {
        if (!cluster.hasSynced()) {
            return List.of();
        }
        Overlay overlay = Overlay.of(observed(), pending.values(), clock.get(), settings.seenWithin());
        overlay.settled().forEach(request -> pending.remove(request.id(), request));
        return overlay.runs().stream()
                .map(run -> RunMasker.mask(run, secrets(run.id())))
                .toList();
    }

    private List<ObservedRun> observed() {
        return Observation.of(cluster.deployments(), cluster.jobs(), cluster.pods()).stream()
                .map(found -> HostAliasCheck.check(found, pods.hosts()))
                .toList();
    }

    private Optional<ObservedRun> observed(InstanceId id) {
        return observed().stream().filter(found -> found.run().id().equals(id)).findFirst();
    }

    /**
     * Returns the instances that still need their Service and secrets: those with a live run, a Deployment or a pending
     * request.
     */
    private Set<InstanceNumber> running() {
        Set<InstanceNumber> running = new HashSet<>();
        observed().stream()
                .filter(found -> found.run().isAlive())
                .forEach(found -> running.add(found.run().id().withoutCopy()));
        cluster.deployments()
                .forEach(deployment ->
                        Labels.number(deployment.getMetadata().getLabels()).ifPresent(running::add));
        pending.keySet().forEach(id -> running.add(id.withoutCopy()));
        return running;
    }

    @Override
    public void setDesired(Map<InstanceNumber, ResolvedLaunch> all) {
        if (!cluster.hasSynced()) {
            return;
        }
        Map<InstanceNumber, PodLaunch> launches = new HashMap<>();
        all.forEach((key, resolved) -> {
            // A hosted instance runs inside AION, and needs no pod.
            if (resolved.launchable() instanceof Launchable.Hosted) {
                return;
            }
            // Keep the previous launch if the new one can't be resolved, for example because a secret is missing.
            Optional<PodLaunch> launch = resolved.launch().map(KubernetesRuntime::asPod);
            launch.or(() -> Optional.ofNullable(desired.get(key))).ifPresent(pod -> launches.put(key, pod));
        });
        desired = Map.copyOf(launches);
        supporting.setDesired(launches.values());
        requests.syncSupportingObjects();
    }

    private static PodLaunch asPod(Launch launch) {
        if (launch instanceof PodLaunch pod) {
            return pod;
        }
        throw new IllegalArgumentException("a runtime on Kubernetes makes pods, not " + launch);
    }

    @Override
    public void start(InstanceId id, Launch launch, OptionalInt waiting) {
        PodLaunch pod = asPod(launch);
        Optional<ObservedRun> before = observed(id);
        if (pending.containsKey(id)
                || before.filter(found -> found.run().isAlive()).isPresent()) {
            throw new IllegalStateException(id + " runs already");
        }
        String endedRunId = before.map(found -> found.run().runId()).orElse("");
        submit(PendingRequest.of(
                PendingRequest.RequestKind.START, id, epochs.incrementAndGet(), endedRunId, pod, waiting, clock.get()));
    }

    @Override
    public void change(InstanceId id, String runId, Launch launch) {
        PodLaunch pod = asPod(launch);
        // A Job cannot be changed in place. Stop it, and the next run gets the new definition.
        if (!pod.isDeployment(id)) {
            stop(id, runId);
            return;
        }
        // The new request replaces the pending one, so it must remain a start if the instance has not started yet.
        boolean startPending = Optional.ofNullable(pending.get(id))
                .filter(before -> before.what() == PendingRequest.RequestKind.START)
                .isPresent();
        submit(PendingRequest.of(
                startPending ? PendingRequest.RequestKind.START : PendingRequest.RequestKind.CHANGE,
                id,
                epochs.incrementAndGet(),
                runId,
                pod,
                OptionalInt.empty(),
                clock.get()));
    }

    @Override
    public void stop(InstanceId id, String runId) {
        Optional<ObservedRun> found =
                observed(id).filter(seen -> seen.run().runId().equals(runId));
        PendingRequest before = pending.get(id);
        if (found.isPresent()) {
            requestStop(found.get());
        } else if (before != null
                && before.placeholderRunId().equals(runId)
                && before.what() == PendingRequest.RequestKind.START) {
            // The run exists only as a start request. Stop the run if Kubernetes has accepted the request, or else
            // cancel the request. A request in flight cannot be cancelled, so a later call has to stop the run.
            if (before.taken()) {
                submit(before.toStop(epochs.incrementAndGet(), clock.get()));
            } else if (requests.cancel(before)) {
                signalChange();
            }
        }
    }

    private void requestStop(ObservedRun found) {
        submit(PendingRequest.stop(
                found.run().id(),
                epochs.incrementAndGet(),
                found.run().runId(),
                found.object().getMetadata().getUid(),
                clock.get()));
    }

    private void submit(PendingRequest request) {
        pending.put(request.id(), request);
        requests.schedule(request, 0);
    }

    @Override
    public void forget(InstanceId id) {
        observed(id)
                .filter(found -> !found.run().isAlive() && !pending.containsKey(id))
                .ifPresent(found -> {
                    requestStop(found);
                    requests.deleteFinishedJobs(id);
                });
    }

    @Override
    public Optional<? extends InstanceLog> log(InstanceId id) {
        return Observation.newestPod(cluster.pods(), id)
                .map(pod -> cluster.log(pod, secrets(id), settings.requestTimeout()));
    }

    @Override
    public Optional<String> previousLog(InstanceId id, int lines) {
        return EndedRun.newest(cluster.pods(), id).map(run -> {
            PodLog log = cluster.log(run.pod(), secrets(id), settings.requestTimeout());
            return run.replaced() ? log.lastBeforeRestart(lines) : log.last(lines);
        });
    }

    /** Returns the desired Service of an instance, or empty if it has no ports or is not in services.yml. */
    public Optional<Service> desiredService(InstanceId id) {
        return Optional.ofNullable(desired.get(id.withoutCopy())).flatMap(PodLaunch::front);
    }

    /** Returns the text with the secrets of the instance masked. */
    public String masked(InstanceId id, String text) {
        return Variables.mask(text, secrets(id));
    }

    private List<String> secrets(InstanceId id) {
        PodLaunch launch = desired.get(id.withoutCopy());
        return launch == null ? List.of() : launch.secrets();
    }

    @Override
    public void onChange(Runnable listener) {
        this.listener = listener;
    }

    private void signalChange() {
        synchronized (changeMonitor) {
            changeMonitor.notifyAll();
        }
        listener.run();
    }

    @Override
    public void standBy() {
        pending.clear();
        desired = Map.of();
        supporting.reset();
    }

    @Override
    public void stopAll() throws InterruptedException {
        LOG.info("all microservices are taken out of Kubernetes");
        pending.clear();
        requests.deleteAll();
        synchronized (changeMonitor) {
            Monitors.await(changeMonitor, settings.seenWithin().plusSeconds(pods.stopSeconds()), requests::allDeleted);
        }
    }

    /** Stops the watches and pending requests. Pods keep running. */
    @Override
    public void close() {
        listener = () -> {};
        requests.close();
        cluster.close();
    }
}

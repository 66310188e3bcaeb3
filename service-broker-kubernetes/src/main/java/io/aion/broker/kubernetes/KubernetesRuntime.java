package io.aion.broker.kubernetes;

import io.aion.broker.ServiceBrokerProperties.Kubernetes;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.Launchable;
import io.aion.broker.instances.Run;
import io.aion.broker.kubernetes.objects.EndedRun;
import io.aion.broker.kubernetes.objects.HostAliasCheck;
import io.aion.broker.kubernetes.objects.Labels;
import io.aion.broker.kubernetes.objects.ObservedRun;
import io.aion.broker.kubernetes.objects.PendingRequest;
import io.aion.broker.kubernetes.objects.PendingRequestOverlay;
import io.aion.broker.kubernetes.objects.PodLaunch;
import io.aion.broker.kubernetes.objects.PodSettings;
import io.aion.broker.kubernetes.objects.Refusal;
import io.aion.broker.kubernetes.objects.RunMasker;
import io.aion.broker.kubernetes.objects.RunObservation;
import io.aion.broker.runtime.InstanceLog;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.broker.runtime.Launch;
import io.aion.broker.runtime.ResolvedLaunch;
import io.aion.broker.runtime.Variables;
import io.aion.kubernetes.KubernetesAccess;
import io.aion.spring.leadership.ClockReading;
import io.aion.threads.Monitors;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Clock;
import java.util.Collection;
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
    private final PodSettings podSettings;
    private final Supplier<ClockReading> clock;
    private final ManagedCluster cluster;
    private final SupportingObjects supportingObjects;
    private final RequestSender requestSender;
    private final RefusedNodeClients refusedNodeClients;
    private final PodMover podMover;
    private final Map<InstanceId, PendingRequest> pendingRequests = new ConcurrentHashMap<>();
    /** The values to mask, newest first. A pod can outlive its secret or its entry in services.yml. */
    private final Map<InstanceNumber, List<String>> secretsByInstance = new ConcurrentHashMap<>();
    /** Numbers the requests, so that a late response to a superseded request is ignored. */
    private final AtomicLong epochCounter = new AtomicLong();
    /** A monitor that is notified whenever the observed state changes. */
    private final Object changeMonitor = new Object();

    private volatile Map<InstanceNumber, PodLaunch> desiredLaunches = Map.of();
    private volatile Runnable listener = () -> {};

    /**
     * Starts watching Kubernetes without waiting for the API server.
     *
     * @param access the Kubernetes client
     * @param isLeader whether this service broker is active; checked before each modification
     */
    public KubernetesRuntime(
            KubernetesAccess access,
            Kubernetes settings,
            PodSettings podSettings,
            BooleanSupplier isLeader,
            Clock clock) {
        this.settings = settings;
        this.podSettings = podSettings;
        this.clock = () -> new ClockReading(System.nanoTime(), clock.instant());
        // settings.page() is the maximum number of objects in one list response.
        this.cluster = new ManagedCluster(
                access.client(), podSettings.namespace(), settings.page(), isLeader, this::signalChange);
        this.supportingObjects = new SupportingObjects(cluster, podSettings.namespace(), this::instancesInUse);
        this.refusedNodeClients = new RefusedNodeClients(
                cluster::pods,
                pod -> cluster.log(pod, List.of(), settings.requestTimeout()).lastLines(100),
                clock);
        this.requestSender = new RequestSender(
                cluster,
                supportingObjects,
                settings,
                podSettings,
                pendingRequests,
                this::secrets,
                this.clock,
                this::signalChange);
        this.podMover = new PodMover(access.client(), cluster, settings, isLeader, this.clock);
        if (podSettings.movesReaders()) {
            podMover.start();
        }
    }

    /** Returns why no instance can be started yet, or empty if the runtime is ready. */
    public Optional<String> notReadyReason() {
        return cluster.hasSynced() ? Optional.empty() : Optional.of("Kubernetes has not reported the running pods yet");
    }

    RefusedNodeClients refusedNodeClients() {
        return refusedNodeClients;
    }

    @Override
    public List<Run> observe() {
        if (!cluster.hasSynced()) {
            return List.of();
        }
        // seenWithin is how long to wait for Kubernetes to report an object that it has accepted.
        PendingRequestOverlay overlay =
                PendingRequestOverlay.of(observedRuns(), pendingRequests.values(), clock.get(), settings.seenWithin());
        overlay.completedRequests().forEach(request -> pendingRequests.remove(request.id(), request));
        return overlay.runs().stream()
                .map(run -> RunMasker.mask(run, secrets(run.id())))
                .toList();
    }

    private List<ObservedRun> observedRuns() {
        return RunObservation.of(cluster.deployments(), cluster.jobs(), cluster.pods()).stream()
                .map(observedRun -> HostAliasCheck.markIfOutdated(observedRun, podSettings.hostAliases()))
                .toList();
    }

    private Optional<ObservedRun> findObserved(InstanceId id) {
        return observedRuns().stream()
                .filter(observedRun -> observedRun.run().id().equals(id))
                .findFirst();
    }

    /**
     * Returns the instances that still need their Service and secrets: those with a live run, a Deployment or a pending
     * request.
     */
    private Set<InstanceNumber> instancesInUse() {
        Set<InstanceNumber> instances = new HashSet<>();
        observedRuns().stream()
                .filter(observedRun -> observedRun.run().isAlive())
                .forEach(observedRun -> instances.add(observedRun.run().id().withoutCopy()));
        cluster.deployments()
                .forEach(deployment -> Labels.instanceNumberOf(deployment).ifPresent(instances::add));
        pendingRequests.keySet().forEach(id -> instances.add(id.withoutCopy()));
        return instances;
    }

    @Override
    public void setDesired(Map<InstanceNumber, ResolvedLaunch> resolvedLaunches) {
        if (!cluster.hasSynced()) {
            return;
        }
        Map<InstanceNumber, PodLaunch> launches = new HashMap<>();
        resolvedLaunches.forEach((instance, resolved) -> {
            // A hosted instance runs inside AION, and needs no pod.
            if (resolved.launchable() instanceof Launchable.Hosted) {
                return;
            }
            // Keep the previous launch if the new one can't be resolved, for example because a secret is missing.
            Optional<PodLaunch> launch = resolved.launch().map(KubernetesRuntime::asPodLaunch);
            launch.or(() -> Optional.ofNullable(desiredLaunches.get(instance)))
                    .ifPresent(podLaunch -> launches.put(instance, podLaunch));
        });
        desiredLaunches = Map.copyOf(launches);
        launches.forEach((instance, launch) ->
                secretsByInstance.merge(instance, launch.secrets(), Variables::withEarlierSecrets));
        secretsByInstance
                .keySet()
                .removeIf(instance -> !launches.containsKey(instance)
                        && cluster.pods().stream()
                                .noneMatch(pod -> Labels.instanceNumberOf(pod).equals(Optional.of(instance))));
        supportingObjects.setDesired(launches.values());
        requestSender.syncSupportingObjects();
    }

    private static PodLaunch asPodLaunch(Launch launch) {
        if (launch instanceof PodLaunch podLaunch) {
            return podLaunch;
        }
        throw new IllegalArgumentException(
                "internal error: AION runs microservices as Kubernetes pods here, but was asked to start a local process");
    }

    @Override
    public void start(InstanceId id, Launch launch, OptionalInt waitingCount) {
        PodLaunch podLaunch = asPodLaunch(launch);
        Optional<ObservedRun> existing = findObserved(id);
        if (pendingRequests.containsKey(id)
                || existing.filter(observedRun -> observedRun.run().isAlive()).isPresent()) {
            throw new IllegalStateException(id + " is already running");
        }
        String endedRunId =
                existing.map(observedRun -> observedRun.run().runId()).orElse("");
        submit(PendingRequest.of(
                PendingRequest.RequestKind.START,
                id,
                epochCounter.incrementAndGet(),
                endedRunId,
                podLaunch,
                waitingCount,
                clock.get()));
    }

    @Override
    public void update(InstanceId id, String runId, Launch launch) {
        PodLaunch podLaunch = asPodLaunch(launch);
        // A Job cannot be changed in place, so stop it. The next run gets the new definition.
        if (!podLaunch.isDeployment(id)) {
            stop(id, runId);
            return;
        }
        // The new request replaces the pending one, so it must remain a start if the instance has not started yet.
        boolean isStartPending = Optional.ofNullable(pendingRequests.get(id))
                .filter(request -> request.kind() == PendingRequest.RequestKind.START)
                .isPresent();
        submit(PendingRequest.of(
                isStartPending ? PendingRequest.RequestKind.START : PendingRequest.RequestKind.CHANGE,
                id,
                epochCounter.incrementAndGet(),
                runId,
                podLaunch,
                OptionalInt.empty(),
                clock.get()));
    }

    @Override
    public void stop(InstanceId id, String runId) {
        Optional<ObservedRun> observedRun =
                findObserved(id).filter(candidate -> candidate.run().runId().equals(runId));
        PendingRequest request = pendingRequests.get(id);
        if (observedRun.isPresent()) {
            requestStop(observedRun.get());
        } else if (request != null
                && request.placeholderRunId().equals(runId)
                && request.kind() == PendingRequest.RequestKind.START) {
            // The run exists only as a start request. Stop the run if Kubernetes has accepted the request, or else
            // cancel the request. A request in flight cannot be cancelled, so a later call has to stop the run.
            if (request.accepted()) {
                submit(request.toStop(epochCounter.incrementAndGet(), clock.get()));
            } else if (requestSender.cancel(request)) {
                signalChange();
            }
        }
    }

    private void requestStop(ObservedRun observedRun) {
        submit(PendingRequest.stop(
                observedRun.run().id(),
                epochCounter.incrementAndGet(),
                observedRun.run().runId(),
                observedRun.object().getMetadata().getUid(),
                clock.get()));
    }

    private void submit(PendingRequest request) {
        pendingRequests.put(request.id(), request);
        requestSender.schedule(request, 0);
    }

    @Override
    public void forget(InstanceId id) {
        findObserved(id)
                .filter(observedRun -> !observedRun.run().isAlive() && !pendingRequests.containsKey(id))
                .ifPresent(observedRun -> {
                    requestStop(observedRun);
                    requestSender.deleteFinishedJobs(id);
                });
    }

    @Override
    public Optional<? extends InstanceLog> log(InstanceId id) {
        return RunObservation.newestPod(cluster.pods(), id)
                .map(pod -> cluster.log(pod, secrets(id), settings.requestTimeout()));
    }

    @Override
    public Optional<String> previousLog(InstanceId id, int maxLines) {
        return EndedRun.newest(cluster.pods(), id).map(run -> {
            PodLog log = cluster.log(run.pod(), secrets(id), settings.requestTimeout());
            return run.restarted() ? log.lastBeforeRestart(maxLines) : log.lastLines(maxLines);
        });
    }

    /** Returns why the instance's last request to Kubernetes was refused, if it was. */
    public Optional<Refusal> refusal(InstanceId id) {
        return Optional.ofNullable(pendingRequests.get(id)).flatMap(PendingRequest::refusal);
    }

    /** Returns the desired Service of an instance, or empty if it has no ports or is not in services.yml. */
    public Optional<Service> desiredService(InstanceId id) {
        return Optional.ofNullable(desiredLaunches.get(id.withoutCopy())).flatMap(PodLaunch::kubernetesService);
    }

    /** Returns the text with the secrets of the instance masked. */
    public String maskSecrets(InstanceId id, String text) {
        return Variables.mask(text, secrets(id));
    }

    @Override
    public Collection<String> secrets() {
        return secretsByInstance.values().stream().flatMap(List::stream).toList();
    }

    private List<String> secrets(InstanceId id) {
        return secretsByInstance.getOrDefault(id.withoutCopy(), List.of());
    }

    @Override
    public void setChangeListener(Runnable listener) {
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
        pendingRequests.clear();
        desiredLaunches = Map.of();
        supportingObjects.reset();
    }

    @Override
    public void stopAll() throws InterruptedException {
        LOG.info("removed all microservices from Kubernetes");
        pendingRequests.clear();
        requestSender.deleteAll();
        synchronized (changeMonitor) {
            Monitors.await(
                    changeMonitor,
                    settings.seenWithin().plusSeconds(podSettings.stopTimeoutSeconds()),
                    requestSender::areAllDeleted);
        }
    }

    /** Stops the watches and pending requests. Pods keep running. */
    @Override
    public void close() {
        listener = () -> {};
        podMover.close();
        requestSender.close();
        cluster.close();
    }
}

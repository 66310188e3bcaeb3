package io.aion.broker.rabbit;

import io.aion.broker.named.Bridges;
import io.aion.broker.named.InstanceEnv;
import io.aion.broker.named.NamedQueueBudget;
import io.aion.broker.named.NamedQueuePlan;
import io.aion.broker.named.NamedQueueView;
import io.aion.broker.named.NamedTopology;
import io.aion.broker.named.ObservedNamedTopology;
import io.aion.broker.named.OwnRabbit;
import io.aion.broker.named.QueueId;
import io.aion.broker.topology.QueueSize;
import io.aion.messaging.BrokerAddress;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the virtual hosts, users and queues that services.yml names in {@code env}. A single thread observes,
 * plans and executes through the management API. AION's policy in each virtual host lists the queues that AION
 * manages, so only the names of the virtual hosts are saved locally.
 *
 * <p>Several service brokers may run, but only the leader acts, and the others are on standby. Each period of
 * leadership has a number, its term. A reconciliation stops when the term changes.
 */
public final class NamedQueuesReconciler implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(NamedQueuesReconciler.class);
    /**
     * The maximum number of observe-plan-execute rounds per reconciliation, which prevents a busy loop. Remaining work
     * waits for the next periodic reconciliation.
     */
    private static final int MAX_ROUNDS = 5;

    final NamedQueueSettings settings;
    private final OwnRabbit ownRabbit;
    private final LongSupplier leaderTerm;
    private final Function<ServicesFile, BiFunction<Microservice, Integer, InstanceEnv>> environmentResolver;
    private final ManagementApi api;
    final NamedQueueObserver observer;
    private final NamedQueueExecutor executor;
    /**
     * Moves the copies of logged ({@code traced}) messages from other virtual hosts to the kanban log, with one relay
     * per host.
     */
    private final QueueRelays<String> copyRelays;

    private final ReconcilerThread thread;
    private final DeduplicatingLogger warnings = new DeduplicatingLogger(NamedQueuesReconciler.class, "named queues");
    private volatile @Nullable ServicesFile desiredFile;
    /** The size limit of each named queue, or empty before the first {@link #applyBudget}. */
    private volatile Optional<QueueSize> sizeLimit = Optional.empty();

    private volatile Optional<NamedTopology> lastTopology = Optional.empty();
    private volatile boolean isUnreachable;
    /**
     * Whether a bridge is still being set up. A bridge is a queue that forwards and logs the output of a microservice
     * with {@code traced: yes}.
     */
    private volatile boolean hasPendingBridges;

    private volatile Set<String> deadLetterHosts = Set.of();
    private volatile Set<QueueId> readyBridges = Set.of();
    private volatile Runnable changeListener = () -> {};
    /** The reasons for the actions that RabbitMQ rejected in the last round, by affected queue. */
    private volatile Map<QueueId, String> failureReasons = Map.of();

    private @Nullable CachedViews cachedViews;

    private NamedQueuesReconciler(
            BrokerAddress address,
            NamedQueueSettings settings,
            Function<ServicesFile, BiFunction<Microservice, Integer, InstanceEnv>> environmentResolver,
            LongSupplier leaderTerm) {
        VirtualHostAddress hostAddress = VirtualHostAddress.of(address);
        this.ownRabbit = ownRabbitAt(address);
        this.settings = settings;
        this.environmentResolver = environmentResolver;
        this.leaderTerm = leaderTerm;
        this.api = new ManagementApi(settings.managementUrl(), settings.requestTimeout());
        this.observer = new NamedQueueObserver(api, hostAddress.virtualHost(), hostAddress.user(), settings.history());
        this.executor = new NamedQueueExecutor(api);
        this.copyRelays = new QueueRelays<>(
                address,
                settings.retryInterval(),
                settings.requestTimeout(),
                host -> new TracedCopyConverter(host, address.virtualHost(), Clock.systemUTC()));
        this.thread = new ReconcilerThread("named queues", this::reconcile, this::nextDelay);
    }

    /**
     * Starts the reconciler, which is idle until {@link #setDesired} is called.
     *
     * @param environmentResolver returns, for a services.yml, the function that computes the environment of an instance
     * @param leaderTerm supplies the current leadership term, or 0 on standby
     */
    public static NamedQueuesReconciler open(
            BrokerAddress address,
            NamedQueueSettings settings,
            Function<ServicesFile, BiFunction<Microservice, Integer, InstanceEnv>> environmentResolver,
            LongSupplier leaderTerm) {
        NamedQueuesReconciler reconciler =
                new NamedQueuesReconciler(address, settings, environmentResolver, leaderTerm);
        reconciler.thread.start();
        return reconciler;
    }

    /** Returns the identity of this device's RabbitMQ. */
    public static OwnRabbit ownRabbitAt(BrokerAddress address) {
        VirtualHostAddress hostAddress = VirtualHostAddress.of(address);
        return new OwnRabbit(
                String.valueOf(hostAddress.uri().getHost()),
                hostAddress.virtualHost(),
                MicroserviceUser.name(hostAddress.virtualHost()));
    }

    /** Sets the single listener that is called when the set of ready bridges changes. */
    public void setChangeListener(Runnable onChange) {
        this.changeListener = onChange;
    }

    /**
     * Returns the virtual hosts in which AION manages a {@code dead} queue. A host is included only if services.yml has
     * named it since this process started, because on a shared RabbitMQ the others may belong to other installations.
     */
    public Set<String> deadLetterHosts() {
        return deadLetterHosts;
    }

    /**
     * Returns why a traced instance can't start yet. Messages sent to an incomplete bridge would be lost.
     *
     * @return the reason, or empty if all its bridges are ready
     */
    public Optional<String> bridgeWaitReason(Bridges bridges) {
        Set<QueueId> ready = readyBridges;
        return bridges.routes().keySet().stream()
                .filter(id -> !ready.contains(id))
                .map(id -> "'traced' needs the queue " + id.name() + " in the virtual host " + id.virtualHost()
                        + ", but that queue is not ready; run 'aionctl get queues' to see why")
                .findFirst();
    }

    /** Sets the desired state. Does not block. */
    public void setDesired(ServicesFile file) {
        this.desiredFile = file;
        thread.wake();
    }

    /** Triggers a reconciliation, as after a change of leadership. Does not block. */
    public void wake() {
        thread.wake();
    }

    /**
     * Returns the named queues with their state on RabbitMQ. The result is cached for the retry interval.
     *
     * @throws IOException if RabbitMQ does not respond
     */
    public synchronized List<NamedQueueView> queues() throws IOException, InterruptedException {
        ServicesFile currentFile = desiredFile;
        CachedViews cached = cachedViews;
        if (cached == null
                || cached.file() != currentFile
                || System.nanoTime() - cached.fetchedAtNanos()
                        > settings.retryInterval().toNanos()) {
            cached = new CachedViews(currentFile, fetchViews(currentFile), System.nanoTime());
            cachedViews = cached;
        }
        return cached.queues();
    }

    /** Returns the desired queues and bridges without querying RabbitMQ, or an empty list on standby. */
    public List<QueueId> desiredQueues() {
        ServicesFile currentFile = desiredFile;
        if (currentFile == null || leaderTerm.getAsLong() == 0) {
            return List.of();
        }
        NamedTopology desired = topologyOf(currentFile);
        return Stream.concat(desired.queues().keySet().stream(), desired.bridges().keySet().stream())
                .toList();
    }

    private record CachedViews(@Nullable ServicesFile file, List<NamedQueueView> queues, long fetchedAtNanos) {}

    private List<NamedQueueView> fetchViews(@Nullable ServicesFile currentFile)
            throws IOException, InterruptedException {
        NamedTopology desired = topologyOf(currentFile == null ? ServicesFile.empty() : currentFile);
        ObservedNamedTopology observed = observer.observe(desired.virtualHosts());
        Map<QueueId, String> reasons =
                new TreeMap<>(NamedQueuePlan.plan(desired, observed, settings.limits(), sizeLimit)
                        .conflicts());
        failureReasons.forEach(reasons::putIfAbsent);
        return NamedQueueView.of(desired, observed, reasons);
    }

    /** Stops reconciling and waits for the thread to end. */
    public void stop() {
        thread.stop(settings.requestTimeout());
        copyRelays.close();
    }

    /** Stops reconciling and closes the client. The objects on RabbitMQ remain. */
    @Override
    public void close() {
        stop();
        api.close();
    }

    /** Returns the current services.yml, or null if this service broker is not active or has no file yet. */
    @Nullable
    ServicesFile activeFile() {
        return thread.isStopped() || leaderTerm.getAsLong() == 0 ? null : desiredFile;
    }

    /** Limits the named queues according to this budget. Returns at once. */
    void applyBudget(NamedQueueBudget budget) {
        Optional<QueueSize> newLimit = Optional.of(budget.nextLimit(sizeLimit.orElse(QueueSize.ZERO)));
        if (!newLimit.equals(sizeLimit)) {
            sizeLimit = newLimit;
            thread.wake();
        }
    }

    /** Returns the named queues that a microservice writes, each with its readers. */
    public Map<String, List<String>> outputsOf(String service) {
        return lastTopology.map(last -> last.outputsOf(service)).orElse(Map.of());
    }

    NamedTopology topologyOf(ServicesFile file) {
        return NamedTopology.of(file, ownRabbit, environmentResolver.apply(file));
    }

    private Duration nextDelay() {
        return isUnreachable || hasPendingBridges ? settings.retryInterval() : settings.resyncInterval();
    }

    /**
     * Reconciles once and returns whether to run again immediately, because services.yml has changed in the meantime.
     */
    private boolean reconcile() throws InterruptedException {
        ServicesFile currentFile = desiredFile;
        long startTerm = leaderTerm.getAsLong();
        if (startTerm == 0) {
            copyRelays.update(Set.of());
        }
        if (currentFile == null || startTerm == 0) {
            return false;
        }
        try {
            runRounds(currentFile, startTerm);
        } catch (IOException e) {
            reportOutage(e);
            return false;
        } catch (RuntimeException e) {
            // A bug must not end the only reconciler thread. The next run starts from scratch.
            log.error("could not set up the queues that microservices specify in 'env': {}", e, e);
            return false;
        }
        return currentFile != desiredFile;
    }

    private void runRounds(ServicesFile currentFile, long startTerm) throws IOException, InterruptedException {
        for (int round = 0; round < MAX_ROUNDS && currentFile == desiredFile && mayAct(startTerm); round++) {
            NamedTopology desired = topologyOf(currentFile);
            lastTopology = Optional.of(desired);
            ObservedNamedTopology observed = observer.observe(desired.virtualHosts());
            NamedQueuePlan plan = NamedQueuePlan.plan(desired, observed, settings.limits(), sizeLimit);
            recordHosts(observed);
            updateBridges(desired, observed, plan);
            deadLetterHosts = observed.hostsWithDeadQueue(desired, deadLetterHosts);
            NamedQueueExecutor.ExecutionResult result = executor.execute(plan.actions(), () -> mayAct(startTerm));
            if (isUnreachable) {
                isUnreachable = false;
                log.info("RabbitMQ's management API responds again; AION resumes reconciling the queues named in env");
            }
            if (result.successCount() > 0) {
                log.info("named queues: made {}", NamedActionSummary.describe(plan.actions()));
            }
            reportFailures(desired, plan, result);
            if (result.successCount() == 0) {
                return;
            }
        }
    }

    private void recordHosts(ObservedNamedTopology observed) {
        try {
            settings.history().addAll(observed.hostDetails().keySet());
        } catch (IOException e) {
            // A full disk must not stop the queues. The next reconciliation tries again.
            log.warn("could not save the list of virtual hosts that services.yml uses: {}", e.toString());
        }
    }

    /** Records which bridges are ready, and runs a relay to the log for each virtual host that collects copies. */
    private void updateBridges(NamedTopology desired, ObservedNamedTopology observed, NamedQueuePlan plan) {
        hasPendingBridges = desired.bridges().keySet().stream()
                .anyMatch(id ->
                        !plan.readyBridges().contains(id) && !plan.conflicts().containsKey(id));
        copyRelays.update(observed.hostsWithCopyQueue(desired.copyQueue()));
        if (!plan.readyBridges().equals(readyBridges)) {
            readyBridges = Set.copyOf(plan.readyBridges());
            changeListener.run();
        }
    }

    private boolean mayAct(long startTerm) {
        return !thread.isStopped() && leaderTerm.getAsLong() == startTerm;
    }

    private void reportFailures(NamedTopology desired, NamedQueuePlan plan, NamedQueueExecutor.ExecutionResult result) {
        Map<QueueId, String> reasons = new TreeMap<>();
        List<String> messages = new ArrayList<>();
        for (NamedQueueExecutor.FailedAction failure : result.failures()) {
            messages.add(NamedActionSummary.describe(failure.action()) + ": " + failure.reason());
            Stream.concat(desired.queues().keySet().stream(), desired.bridges().keySet().stream())
                    .filter(id -> NamedActionSummary.affects(failure.action(), id, desired))
                    .forEach(id -> reasons.putIfAbsent(id, failure.reason()));
        }
        failureReasons = Map.copyOf(reasons);
        plan.conflicts()
                .forEach((id, reason) -> messages.add(
                        "queue " + id.name() + " in the virtual host " + id.virtualHost() + ": " + reason));
        desired.skippedQueues()
                .forEach(skipped -> messages.add("queue " + skipped.id().name() + " of "
                        + String.join(", ", skipped.ends().services()) + ": " + skipped.reason()));
        warnings.warn(messages);
    }

    /** Logs an outage of RabbitMQ, once per outage. */
    private void reportOutage(IOException e) {
        if (isUnreachable || thread.isStopped()) {
            return;
        }
        isUnreachable = true;
        log.warn(
                "could not set up the queues that microservices specify in 'env': {}. Retrying every {} s",
                e.getMessage(),
                settings.retryInterval().toSeconds());
    }
}

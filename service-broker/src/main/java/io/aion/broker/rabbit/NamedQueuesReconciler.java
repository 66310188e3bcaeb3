package io.aion.broker.rabbit;

import io.aion.broker.named.Bridges;
import io.aion.broker.named.InstanceEnv;
import io.aion.broker.named.NamedBudget;
import io.aion.broker.named.NamedPlan;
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
 * plans and executes through the management API. Nothing is saved locally, because AION's policy in each virtual host
 * lists the queues that AION manages.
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

    final NamedSettings settings;
    private final OwnRabbit own;
    private final LongSupplier leaderTerm;
    private final Function<ServicesFile, BiFunction<Microservice, Integer, InstanceEnv>> environments;
    private final ManagementApi api;
    final NamedObserver observer;
    private final NamedExecutor executor;
    /**
     * Moves the copies of logged ({@code traced}) messages from other virtual hosts to the kanban log, with one relay
     * per host.
     */
    private final QueueRelays<String> copyRelays;

    private final ReconcilerThread thread;
    private final DeduplicatingLogger warnings = new DeduplicatingLogger(NamedQueuesReconciler.class, "named queues");
    private volatile @Nullable ServicesFile file;
    /** The size limit of each named queue, or empty before the first {@link #applyBudget}. */
    private volatile Optional<QueueSize> limit = Optional.empty();

    private volatile Optional<NamedTopology> topology = Optional.empty();
    private volatile boolean unreachable;
    /**
     * Whether a bridge is still being set up. A bridge is a queue that forwards and logs the output of a microservice
     * with {@code traced: yes}.
     */
    private volatile boolean bridgesPending;

    private volatile Set<String> deadLetterHosts = Set.of();
    private volatile Set<QueueId> readyBridges = Set.of();
    private volatile Runnable onChange = () -> {};
    /** The reasons for the actions that RabbitMQ rejected in the last round, by affected queue. */
    private volatile Map<QueueId, String> failed = Map.of();

    private @Nullable CachedViews cachedViews;

    private NamedQueuesReconciler(
            BrokerAddress address,
            NamedSettings settings,
            Function<ServicesFile, BiFunction<Microservice, Integer, InstanceEnv>> environments,
            LongSupplier leaderTerm) {
        VirtualHostAddress parts = VirtualHostAddress.of(address);
        this.own = own(address);
        this.settings = settings;
        this.environments = environments;
        this.leaderTerm = leaderTerm;
        this.api = new ManagementApi(settings.managementUrl(), settings.requestTimeout());
        this.observer = new NamedObserver(api, parts.virtualHost(), parts.user());
        this.executor = new NamedExecutor(api);
        this.copyRelays = new QueueRelays<>(
                address,
                settings.retry(),
                settings.requestTimeout(),
                host -> new TracedCopyConverter(host, address.virtualHost(), Clock.systemUTC()));
        this.thread = new ReconcilerThread("named queues", this::reconcile, this::nextDelay);
    }

    /**
     * Starts the reconciler, which is idle until {@link #setDesired} is called.
     *
     * @param environments returns, for a services.yml, the function that computes the environment of an instance
     * @param leaderTerm supplies the current leadership term, or 0 on standby
     */
    public static NamedQueuesReconciler open(
            BrokerAddress address,
            NamedSettings settings,
            Function<ServicesFile, BiFunction<Microservice, Integer, InstanceEnv>> environments,
            LongSupplier leaderTerm) {
        NamedQueuesReconciler reconciler = new NamedQueuesReconciler(address, settings, environments, leaderTerm);
        reconciler.thread.start();
        return reconciler;
    }

    /** Returns the identity of this device's RabbitMQ. */
    public static OwnRabbit own(BrokerAddress address) {
        VirtualHostAddress parts = VirtualHostAddress.of(address);
        return new OwnRabbit(
                String.valueOf(parts.uri().getHost()), parts.virtualHost(), MicroserviceUser.name(parts.virtualHost()));
    }

    /** Sets the single listener that is called when the set of ready bridges changes. */
    public void onChange(Runnable onChange) {
        this.onChange = onChange;
    }

    /**
     * Returns the virtual hosts in which AION manages a {@code dead} queue. Only hosts that services.yml has named
     * since this process started count, because on a shared RabbitMQ the others may belong to other installations.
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
        return bridges.bridges().keySet().stream()
                .filter(id -> !ready.contains(id))
                .map(id -> "'traced' needs the queue " + id.name() + " in the virtual host " + id.virtualHost()
                        + ", which does not work yet; 'aionctl get queues' says why")
                .findFirst();
    }

    /** Sets the desired state. Does not block. */
    public void setDesired(ServicesFile file) {
        this.file = file;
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
        ServicesFile current = file;
        CachedViews last = cachedViews;
        if (last == null
                || last.file() != current
                || System.nanoTime() - last.nanos() > settings.retry().toNanos()) {
            last = new CachedViews(current, fetchViews(current), System.nanoTime());
            cachedViews = last;
        }
        return last.queues();
    }

    /** Returns the desired queues and bridges without querying RabbitMQ, or an empty list on standby. */
    public List<QueueId> desiredQueues() {
        ServicesFile current = file;
        if (current == null || leaderTerm.getAsLong() == 0) {
            return List.of();
        }
        NamedTopology desired = topologyOf(current);
        return Stream.concat(desired.queues().keySet().stream(), desired.bridges().keySet().stream())
                .toList();
    }

    private record CachedViews(@Nullable ServicesFile file, List<NamedQueueView> queues, long nanos) {}

    private List<NamedQueueView> fetchViews(@Nullable ServicesFile current) throws IOException, InterruptedException {
        NamedTopology desired = topologyOf(current == null ? ServicesFile.empty() : current);
        ObservedNamedTopology observed = observer.observe(desired.virtualHosts());
        Map<QueueId, String> reasons = new TreeMap<>(
                NamedPlan.plan(desired, observed, settings.limits(), limit).refused());
        failed.forEach(reasons::putIfAbsent);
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

    /** Returns the file, or null unless this service broker is active. */
    @Nullable
    ServicesFile activeFile() {
        return thread.stopped() || leaderTerm.getAsLong() == 0 ? null : file;
    }

    /** Limits the named queues according to this budget. Returns at once. */
    void applyBudget(NamedBudget budget) {
        Optional<QueueSize> next = Optional.of(budget.limit(limit.orElse(QueueSize.ZERO)));
        if (!next.equals(limit)) {
            limit = next;
            thread.wake();
        }
    }

    /** Returns the named queues that a microservice writes, each with its readers. */
    public Map<String, List<String>> outputsOf(String service) {
        return topology.map(last -> last.outputsOf(service)).orElse(Map.of());
    }

    NamedTopology topologyOf(ServicesFile file) {
        return NamedTopology.of(file, own, environments.apply(file));
    }

    private Duration nextDelay() {
        return unreachable || bridgesPending ? settings.retry() : settings.resync();
    }

    /** Reconciles once and returns whether services.yml has changed in the meantime. */
    private boolean reconcile() throws InterruptedException {
        ServicesFile current = file;
        long term = leaderTerm.getAsLong();
        if (term == 0) {
            copyRelays.update(Set.of());
        }
        if (current == null || term == 0) {
            return false;
        }
        try {
            runRounds(current, term);
        } catch (IOException e) {
            reportOutage(e);
            return false;
        } catch (RuntimeException e) {
            // A bug must not end the only reconciler thread. The next run starts from scratch.
            log.error("named queues can't be looked after: {}", e, e);
            return false;
        }
        return current != file;
    }

    private void runRounds(ServicesFile current, long term) throws IOException, InterruptedException {
        for (int round = 0; round < MAX_ROUNDS && current == file && mayAct(term); round++) {
            NamedTopology desired = topologyOf(current);
            topology = Optional.of(desired);
            ObservedNamedTopology observed = observer.observe(desired.virtualHosts());
            NamedPlan plan = NamedPlan.plan(desired, observed, settings.limits(), limit);
            updateBridges(desired, observed, plan);
            deadLetterHosts = observed.hostsWithDeadQueue(desired, deadLetterHosts);
            NamedExecutor.Outcome outcome = executor.execute(plan.actions(), () -> mayAct(term));
            if (unreachable) {
                unreachable = false;
                log.info("RabbitMQ's management answers again: queues that the file names are looked after");
            }
            if (outcome.done() > 0) {
                log.info("named queues: made {}", NamedSummary.describe(plan.actions()));
            }
            reportFailures(desired, plan, outcome);
            if (outcome.done() == 0) {
                return;
            }
        }
    }

    /** Records which bridges are ready, and runs a relay to the log for each virtual host that collects copies. */
    private void updateBridges(NamedTopology desired, ObservedNamedTopology observed, NamedPlan plan) {
        bridgesPending = desired.bridges().keySet().stream()
                .anyMatch(id -> !plan.standing().contains(id) && !plan.refused().containsKey(id));
        copyRelays.update(observed.copies(desired.copyQueue()));
        if (!plan.standing().equals(readyBridges)) {
            readyBridges = Set.copyOf(plan.standing());
            onChange.run();
        }
    }

    private boolean mayAct(long term) {
        return !thread.stopped() && leaderTerm.getAsLong() == term;
    }

    private void reportFailures(NamedTopology desired, NamedPlan plan, NamedExecutor.Outcome outcome) {
        Map<QueueId, String> reasons = new TreeMap<>();
        List<String> lines = new ArrayList<>();
        for (NamedExecutor.Failed failure : outcome.failed()) {
            lines.add(NamedSummary.describe(failure.action()) + ": " + failure.reason());
            Stream.concat(desired.queues().keySet().stream(), desired.bridges().keySet().stream())
                    .filter(id -> NamedSummary.affects(failure.action(), id, desired))
                    .forEach(id -> reasons.putIfAbsent(id, failure.reason()));
        }
        failed = Map.copyOf(reasons);
        plan.refused()
                .forEach((id, why) ->
                        lines.add("queue " + id.name() + " in the virtual host " + id.virtualHost() + ": " + why));
        desired.unmade()
                .forEach(skipped -> lines.add("queue " + skipped.id().name() + " of "
                        + String.join(", ", skipped.ends().services()) + ": " + skipped.reason()));
        warnings.warn(lines);
    }

    /** Logs an outage of RabbitMQ, once per outage. */
    private void reportOutage(IOException e) {
        if (unreachable || thread.stopped()) {
            return;
        }
        unreachable = true;
        log.warn(
                "queues that the file names can't be looked after: {}. Trying again every {} s; nothing else is to be done here",
                e.getMessage(),
                settings.retry().toSeconds());
    }
}

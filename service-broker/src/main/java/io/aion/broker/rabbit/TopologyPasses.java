package io.aion.broker.rabbit;

import com.rabbitmq.client.Envelope;
import io.aion.broker.topology.CutOver;
import io.aion.broker.topology.HoldPlan;
import io.aion.broker.topology.ObservedTopology;
import io.aion.broker.topology.PlanDelays;
import io.aion.broker.topology.Topology;
import io.aion.broker.topology.TopologyAction;
import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.broker.topology.TopologyEffects;
import io.aion.broker.topology.TopologyStep;
import io.aion.broker.topology.TopologyStep.Input;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.message.PublishTarget;
import io.aion.services.ServicesFile;
import io.aion.spring.ClusterMarker;
import io.aion.spring.Notices;
import io.aion.spring.RoutesFile;
import io.aion.spring.StallGuard;
import io.aion.spring.programs.UpgradeFiles;
import io.aion.time.SteadyClock;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.amqp.AmqpException;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import tools.jackson.databind.JsonNode;

/**
 * Runs the passes of the {@link TopologyReconciler}, and owns the connections and components that they use. A pass
 * observes RabbitMQ and takes a {@link TopologyStep}, in rounds until nothing changes. This class performs the effects
 * of each step. Only the topology thread runs passes.
 */
final class TopologyPasses implements TopologyEffects {

    private static final Logger log = LoggerFactory.getLogger(TopologyReconciler.class);
    /** The maximum number of rounds in one reconciliation. */
    private static final int MAX_ROUNDS = 5;
    /** How often to ask whether the held rules have paused. */
    private static final Duration PAUSE_POLL_INTERVAL = Duration.ofMillis(50);

    final TopologyState state;
    final VirtualHostSetup virtualHost;
    final KanbanMover mover;
    final TopologyStep step;
    final SpillManager spills;
    final RoutesInPlace routes;

    private final TopologySettings settings;
    private final SteadyClock steadyClock;
    private final LongSupplier leaderTerm;
    private final ManagementApi api;
    private final TopologyObserver observer;
    private final TopologyExecutor executor;
    private final CachingConnectionFactory connectionFactory;
    private final BooleanSupplier isStopped;
    private final PayloadPolicies payloadPolicies;
    private final StallGuard storage = new StallGuard(StallGuard.READ_TIMEOUT);
    private final UpgradeFiles upgradeFiles;
    private final Map<String, DeduplicatingLogger> warningsByPurpose = new HashMap<>();
    private volatile Instant nextPlanDueAt = Instant.MAX;
    private volatile Runnable changeListener = () -> {};
    /** The leadership term of the last reconciliation, or -1 before the first. */
    private long lastTerm = -1;

    TopologyPasses(
            BrokerAddress address,
            TopologySettings settings,
            LongSupplier leaderTerm,
            BooleanSupplier isStopped,
            Clock clock) {
        this.leaderTerm = leaderTerm;
        VirtualHostAddress hostAddress = VirtualHostAddress.of(address);
        this.settings = settings;
        this.steadyClock = new SteadyClock(clock);
        this.api = new ManagementApi(settings.managementUrl(), settings.requestTimeout());
        this.virtualHost = new VirtualHostSetup(
                api,
                hostAddress,
                new ClusterMarker(settings.home()),
                new MicroserviceUser(api, hostAddress, settings.passwordFile(), settings.amqpHostAndPort()));
        this.state = new TopologyState(virtualHost, hostAddress.toString(), settings, clock);
        this.observer = new TopologyObserver(api, hostAddress.virtualHost(), steadyClock);
        this.connectionFactory =
                RabbitConnections.createFactory(address.connections(), "topology", settings.requestTimeout());
        connectionFactory.addConnectionListener(connection ->
                Objects.requireNonNull(connection).getDelegate().addBlockedListener(state::onBlocked, () -> {}));
        this.mover = new KanbanMover(connectionFactory, settings.requestTimeout(), settings.resyncInterval());
        this.executor =
                new TopologyExecutor(new RabbitTemplate(connectionFactory), api, mover, hostAddress.virtualHost());
        this.spills = new SpillManager(mover, address, settings, steadyClock, clock);
        PlanDelays delays = new PlanDelays(settings.drainQuietPeriod(), settings.newQueuePause());
        this.step = new TopologyStep(
                this, spills, steadyClock::now, delays, settings.limits().queueBytes());
        this.upgradeFiles = new UpgradeFiles(settings.home().root());
        this.routes = new RoutesInPlace(new RoutesFile(settings.home()), steadyClock::now);
        this.payloadPolicies = new PayloadPolicies(settings.home().root());
        this.isStopped = isStopped;
    }

    void setChangeListener(Runnable listener) {
        changeListener = listener;
    }

    void setDesired(ServicesFile file) {
        state.setDesired(file);
        routes.setDesired(file);
        // Publish at once, so that rules that start now do not take the record for an outdated one.
        if (leaderTerm.getAsLong() != 0) {
            routes.publish(state.status());
        }
    }

    void disconnect() {
        RabbitConnections.disconnect(connectionFactory::destroy, spills::disconnect);
        api.close();
    }

    /**
     * Returns the delay until the next reconciliation. The delay is shortened if a new queue becomes ready for kanban
     * before then, or if paused rules are due to resume.
     */
    Duration nextDelay() {
        Instant now = steadyClock.now();
        Instant due = nextPlanDueAt;
        boolean isDueSooner = due.isBefore(now.plus(settings.resyncInterval()));
        return isDueSooner && due.isAfter(now)
                ? Duration.between(now, due).plusMillis(1)
                : step.idleSchedule.nextDelay(settings.resyncInterval());
    }

    /**
     * Reconciles once and returns whether to run again immediately, because the file has changed or kanban are being
     * moved.
     */
    boolean runPass() throws InterruptedException {
        // The result is not needed. On standby, this call checks whether the leader has put the pending file into
        // effect.
        var _ = step.pendingEdges();
        Topology desired = state.desired();
        boolean runAgain = false;
        long currentTerm = leaderTerm.getAsLong();
        if (currentTerm != lastTerm) {
            if (lastTerm > 0) {
                standBy();
            }
            lastTerm = currentTerm;
        }
        if (currentTerm == 0) {
            return false;
        }
        try {
            routes.publish(state.status());
            virtualHost.prepare();
            JsonNode nodes = virtualHost.readNodes();
            spills.setNodes(nodes);
            state.setCluster(virtualHost.isCluster());
            state.setAlarm(ServerAlarm.describe(nodes));
            if (desired != null) {
                runAgain = reconcile(desired);
            }
        } catch (IOException | AmqpException e) {
            handleOutage(e);
            return false;
        } catch (RuntimeException e) {
            // A bug must not end the only topology thread. The next run starts from scratch.
            log.error("could not reconcile queues and bindings: {}", e, e);
            return false;
        }
        return runAgain || desired != state.desired();
    }

    /** Discards all cached state, because another service broker may have changed the topology. */
    private void standBy() {
        virtualHost.invalidate();
        observer.reset();
        step.reset();
        spills.standBy();
        step.batchGates.reset();
        routes.standBy();
        connectionFactory.resetConnection();
        state.reset();
    }

    /** Runs rounds of observing and deciding, and returns whether work may remain. */
    private boolean reconcile(Topology desired) throws IOException, InterruptedException {
        // The file is empty for the baseline. It is also empty after an edit, but then no round runs.
        Optional<ServicesFile> file = state.fileOf(desired);
        for (int round = 0; round < MAX_ROUNDS && isDesired(desired) && mayAct(); round++) {
            // While idle, most rounds read only the queues. If that reveals work, run again with a full observation.
            boolean isPartial =
                    step.idleSchedule.canSkipRoutes() && state.status().inPlace();
            ObservedTopology observed = isPartial ? observer.observeQueues() : observer.observe();
            if (executor.deleteLeaderlessQueues(observed)) {
                step.idleSchedule.recordPoll(false);
                continue;
            }
            switch (step.run(new Input(file, desired, observed, observer.loads(), isPartial, state.hasAlarm()))) {
                case REPEAT -> {}
                case AWAIT_RULES -> Thread.sleep(PAUSE_POLL_INTERVAL);
                case OBSERVE_ALL -> {
                    virtualHost.invalidateIfReplaced(observed);
                    return true;
                }
                case END -> {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public boolean mayAct() {
        return !isStopped.getAsBoolean() && leaderTerm.getAsLong() == lastTerm;
    }

    @Override
    public boolean isDesired(Topology topology) {
        return topology == state.desired();
    }

    @Override
    public CutOver announce(Topology desired, Plan plan, Set<String> unrouted, Map<String, String> detours) {
        // Record the new queues in the state before declaring them, so that no instance is started for them too early.
        state.setNewQueues(plan.newQueues());
        CutOver cutOver = routes.cutOver();
        if (state.fileOf(desired).orElse(null) instanceof ServicesFile file) {
            boolean haveRoutesChanged = routes.record(file, unrouted, detours);
            storage.run(() -> payloadPolicies.write(file, service -> routes.has(file, service)));
            CutOver before = routes.cutOver();
            cutOver = routes.advanceCutOver(file, !plan.newQueues().isEmpty());
            if (haveRoutesChanged || !cutOver.equals(before)) {
                routes.publish(state.status());
                changeListener.run();
            }
        }
        nextPlanDueAt = Collections.min(List.of(plan.replanAt().orElse(Instant.MAX), cutOver.releaseAt()));
        return cutOver;
    }

    @Override
    public TopologyResult executePlan(Topology desired, List<TopologyAction> actions)
            throws IOException, InterruptedException {
        TopologyResult result = execute("topology", actions, this::mayAct);
        if (mayAct()) {
            state.markDeclared(desired);
            routes.setWaitReasons(result.waitsBySender());
        }
        return result;
    }

    @Override
    public TopologyResult execute(String purpose, List<TopologyAction> actions, BooleanSupplier mayAct)
            throws IOException, InterruptedException {
        TopologyResult result = executor.execute(actions, mayAct);
        warningsByPurpose
                .computeIfAbsent(purpose, _ -> new DeduplicatingLogger(TopologyReconciler.class, purpose))
                .warn(result.faults());
        if (result.changeCount() > 0) {
            log.info("{}: {} changes: {}", purpose, result.changeCount(), PlanSummary.of(actions));
        }
        return result;
    }

    @Override
    public TopologyResult releaseHeld(ServicesFile file, Change bypass) throws IOException, InterruptedException {
        var to = new CurrentRoutes(Names.UNROUTED, "", file, () -> mayAct() && state.refreshAlarm());
        KanbanMover.MoveResult moved = mover.move(Names.HOLD_QUEUE, to, false, bypass);
        List<String> reasons = moved.incompleteReason().isEmpty() ? List.of() : List.of(moved.incompleteReason());
        return new TopologyResult(moved.count(), List.of(), reasons, Map.of());
    }

    @Override
    public Set<String> batchCapableQueues() throws IOException, InterruptedException {
        return observer.batchCapableQueues();
    }

    @Override
    public boolean allowsBatchesFrom(String exchange) {
        return !observer.hasBindingWithArguments(exchange) && upgradeFiles.canAllFallbacksRead("batches");
    }

    @Override
    public void log(Level level, String text) {
        log.atLevel(level).log("{}", text);
    }

    @Override
    public void alertRerouted(String service, String text) {
        log.warn("AION applies services.yml without waiting for {}. {}", service, text);
        new Notices(settings.home()).write("rerouted." + service, text);
    }

    @Override
    public void report(Input input, Plan plan, List<String> holdWaits, TopologyResult result) {
        // Notify the listener after any change. The listener then checks the queues, and so finds kanban that arrived
        // before the activation hint of their queue was bound.
        if (state.recordPass(input, plan, holdWaits, result, spills.report().spills()) || result.changeCount() > 0) {
            changeListener.run();
        }
    }

    private void handleOutage(Exception e) {
        if (isStopped.getAsBoolean()) {
            return;
        }
        // If only the management API is down, kanban keep flowing.
        state.recordOutage(e, RabbitConnections.isReachable(connectionFactory));
        step.reset();
        virtualHost.invalidate();
        observer.reset();
    }

    /** Sends each held kanban along the current routes of its source. */
    private record CurrentRoutes(String exchange, String routingKey, ServicesFile file, BooleanSupplier isBlocked)
            implements KanbanMover.MoveDestination {

        /**
         * Keeps waiting while RabbitMQ blocks publishers. If the move gave up, its retry might take a newer route, and
         * the kanban would get a different ID.
         */
        @Override
        public boolean shouldKeepWaiting() {
            return isBlocked.getAsBoolean();
        }

        @Override
        public Optional<PublishTarget> target(Envelope envelope) {
            return HoldPlan.releaseTarget(file, envelope.getExchange(), envelope.getRoutingKey());
        }
    }
}

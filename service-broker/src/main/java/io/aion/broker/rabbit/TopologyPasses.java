package io.aion.broker.rabbit;

import io.aion.broker.topology.CutOver;
import io.aion.broker.topology.HoldPlan;
import io.aion.broker.topology.IdlePollSchedule;
import io.aion.broker.topology.ObservedTopology;
import io.aion.broker.topology.PlanDelays;
import io.aion.broker.topology.QueueLoad;
import io.aion.broker.topology.SpillPlan;
import io.aion.broker.topology.Topology;
import io.aion.broker.topology.TopologyAction;
import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.broker.topology.TopologyPlan;
import io.aion.fleet.desired.PendingFile;
import io.aion.messaging.BrokerAddress;
import io.aion.services.ServicesFile;
import io.aion.services.change.MovedEdges;
import io.aion.spring.ClusterMarker;
import io.aion.spring.Notices;
import io.aion.spring.RoutesFile;
import io.aion.spring.StallGuard;
import io.aion.time.SteadyClock;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.AmqpException;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import tools.jackson.databind.JsonNode;

/**
 * Runs the passes of the {@link TopologyReconciler}, and owns the connections and components that they use. A pass
 * observes, plans and executes in rounds until nothing changes. Only the topology thread runs passes.
 */
final class TopologyPasses {

    private static final Logger log = LoggerFactory.getLogger(TopologyReconciler.class);
    /** The maximum number of rounds in one reconciliation. */
    private static final int MAX_ROUNDS = 5;
    /** How often to ask whether the held rules have paused. */
    private static final Duration PAUSE_POLL_INTERVAL = Duration.ofMillis(50);

    final TopologyState state;
    final VirtualHostSetup virtualHost;
    final KanbanMover mover;
    final BypassedBacklogs bypassedBacklogs;
    final SpillManager spills;
    final BatchGates batchGates;
    final RoutesInPlace routes;

    private final TopologySettings settings;
    private final SteadyClock steadyClock;
    private final LongSupplier leaderTerm;
    private final ManagementApi api;
    private final TopologyObserver observer;
    private final TopologyExecutor executor;
    private final CachingConnectionFactory connectionFactory;
    private final TopologyReporter reporter;
    private final BooleanSupplier isStopped;
    private final SourceHold sourceHold;
    private final PayloadPolicies payloadPolicies;
    private final StallGuard storage = new StallGuard(StallGuard.READ_TIMEOUT);
    private final IdlePollSchedule idleSchedule = new IdlePollSchedule();
    private volatile Optional<PendingFile> pendingFile = Optional.empty();
    private volatile BooleanSupplier rulesUpdated = () -> false;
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
        this.state = new TopologyState(settings);
        this.steadyClock = new SteadyClock(clock);
        this.api = new ManagementApi(settings.managementUrl(), settings.requestTimeout());
        this.virtualHost = new VirtualHostSetup(
                api,
                hostAddress,
                new ClusterMarker(settings.home()),
                new MicroserviceUser(api, hostAddress, settings.passwordFile(), settings.amqpHostAndPort()));
        this.reporter = new TopologyReporter(state, virtualHost, hostAddress.toString(), settings, clock);
        this.observer = new TopologyObserver(api, hostAddress.virtualHost(), steadyClock);
        this.connectionFactory =
                RabbitConnections.createFactory(address.connections(), "topology", settings.requestTimeout());
        connectionFactory.addConnectionListener(connection ->
                Objects.requireNonNull(connection).getDelegate().addBlockedListener(reporter::onBlocked, () -> {}));
        this.mover = new KanbanMover(connectionFactory, settings.requestTimeout(), settings.resyncInterval());
        this.executor =
                new TopologyExecutor(new RabbitTemplate(connectionFactory), api, mover, hostAddress.virtualHost());
        this.bypassedBacklogs = new BypassedBacklogs(new Notices(settings.home()));
        this.sourceHold =
                new SourceHold(executor, mover, bypassedBacklogs, steadyClock, settings.newQueuePause(), this::mayAct);
        this.spills = new SpillManager(executor, mover, address, settings, steadyClock, clock, this::mayAct);
        this.batchGates = new BatchGates(state, observer, executor, settings);
        this.routes = new RoutesInPlace(new RoutesFile(settings.home()), steadyClock::now);
        this.payloadPolicies = new PayloadPolicies(settings.home().root());
        this.isStopped = isStopped;
    }

    void watchPendingFile(PendingFile file, BooleanSupplier rulesUpdated) {
        this.rulesUpdated = rulesUpdated;
        pendingFile = Optional.of(file);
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
                : idleSchedule.nextDelay(settings.resyncInterval());
    }

    /**
     * Reconciles once and returns whether to run again immediately, because the file has changed or kanban are being
     * moved.
     */
    boolean runPass() throws InterruptedException {
        // The result is not needed. On standby, this call checks whether the leader has put the pending file into
        // effect.
        pendingFile.ifPresent(PendingFile::pendingEdges);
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
            state.setCluster(virtualHost.isCluster());
            reporter.setAlarm(ServerAlarm.describe(nodes));
            if (desired != null) {
                runAgain = reconcile(desired, nodes);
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
        idleSchedule.recordPoll(false);
        sourceHold.reset();
        spills.standBy();
        batchGates.reset();
        routes.standBy();
        connectionFactory.resetConnection();
        state.reset();
    }

    private boolean mayAct() {
        return !isStopped.getAsBoolean() && leaderTerm.getAsLong() == lastTerm;
    }

    /** Runs rounds of observing, planning and executing, and returns whether work may remain. */
    private boolean reconcile(Topology desired, JsonNode nodes) throws IOException, InterruptedException {
        for (int round = 0; round < MAX_ROUNDS && desired == state.desired() && mayAct(); round++) {
            // While idle, most rounds read only the queues. If that reveals work, run again with a full observation.
            boolean isPartial = idleSchedule.canSkipRoutes() && state.status().inPlace();
            ObservedTopology observed = isPartial ? observer.observeQueues() : observer.observe();
            if (executor.deleteLeaderlessQueues(observed)
                    || batchGates.reconcile(desired, observed, steadyClock.now(), () -> !isPartial && mayAct())) {
                idleSchedule.recordPoll(false);
                continue;
            }
            // Holds and spills reroute kanban temporarily. Adjust the inputs of the plan, so that the plan does not
            // undo those routes.
            HoldPlan holdPlan = new HoldPlan(observed);
            SpillPlan spillPlan =
                    new SpillPlan(desired, observed, steadyClock.now().minus(settings.newQueuePause()));
            Plan fullPlan = TopologyPlan.plan(
                    spillPlan.adjustedTopology().withShortQueues(spills.shortQueues()),
                    holdPlan.observedWithoutHold(desired),
                    steadyClock.now(),
                    new PlanDelays(settings.drainQuietPeriod(), settings.newQueuePause()));
            // Delete nothing until a services.yml is known.
            Plan plan = state.isBaseline(desired) ? fullPlan.withoutRemovals() : fullPlan;
            boolean isIdle = plan.isEmpty() && spillPlan.spills().isEmpty() && isQuiet(observed);
            idleSchedule.recordPoll(isIdle);
            if (isPartial && !isIdle) {
                virtualHost.invalidateIfReplaced(observed);
                return true;
            }
            // Record the new queues in the state before declaring them, so that no instance is started for them too
            // early.
            state.setNewQueues(plan.newQueues());
            CutOver cutOver =
                    state.fileOf(desired).map(file -> recordRoutes(file, plan)).orElseGet(routes::cutOver);
            nextPlanDueAt = Collections.min(List.of(plan.replanAt().orElse(Instant.MAX), cutOver.releaseAt()));
            if (cutOver.phase() == CutOver.Phase.PAUSING) {
                Thread.sleep(PAUSE_POLL_INTERVAL);
                continue;
            }
            List<TopologyAction> actions = cutOver.dueActions(plan);
            TopologyExecutor.TopologyResult result = executor.execute(actions, this::mayAct);
            if (!mayAct()) {
                return false;
            }
            state.markDeclared(desired);
            routes.setWaitReasons(result.waitsBySender());
            if (result.changeCount() > 0) {
                log.info("topology: {} changes: {}", result.changeCount(), PlanSummary.of(actions));
            }
            boolean runAgain = moveEdges(holdPlan, plan, desired);
            if (state.fileOf(desired).orElse(null) instanceof ServicesFile file) {
                SpillObservation snapshot = SpillObservation.of(
                        spillPlan,
                        file,
                        observer.loads(),
                        nodes,
                        settings.home().root().toFile());
                runAgain |= spills.reconcile(snapshot, result.changeCount() == 0 && !runAgain && !plan.changesRoutes());
            }
            // Notify the listener after any change. The listener then checks the queues, and so finds kanban that
            // arrived before the activation hint of their queue was bound.
            if (reporter.recordPass(
                            plan.withPendingChanges(sourceHold.describePending()),
                            result,
                            observed,
                            desired,
                            spills.report().spills())
                    || result.changeCount() > 0) {
                changeListener.run();
            }
            // Stop if nothing changed. Also stop after a queue with a consumer was deleted, and leave the rest to the
            // next resync: RabbitMQ 3.10 does not notify the consumer if its queue is recreated immediately.
            if ((result.changeCount() == 0 && !runAgain) || plan.replacesConsumedQueue()) {
                return false;
            }
        }
        return true;
    }

    /** Tells programs and rules which routes RabbitMQ has, and whether the rules must pause. */
    private CutOver recordRoutes(ServicesFile file, Plan plan) {
        boolean haveRoutesChanged = routes.record(file, plan.unroutedSenders());
        storage.run(() -> payloadPolicies.write(file, service -> routes.has(file, service)));
        CutOver before = routes.cutOver();
        CutOver cutOver = routes.advanceCutOver(file, !plan.newQueues().isEmpty());
        if (haveRoutesChanged || !cutOver.equals(before)) {
            routes.publish(state.status());
            changeListener.run();
        }
        return cutOver;
    }

    /**
     * Returns whether nothing needs close watching: no resource alarm, no filling queue, and no route change in
     * progress.
     */
    private boolean isQuiet(ObservedTopology observed) {
        return !reporter.hasAlarm()
                && !observer.isAnyQueueHalfFull(settings.limits().queueBytes())
                && !observed.queues().containsKey(Names.HOLD_QUEUE)
                && pendingFile.flatMap(PendingFile::pendingEdges).isEmpty();
    }

    /** Advances a pending edge move and returns whether to run again immediately. */
    private boolean moveEdges(HoldPlan holdPlan, Plan topologyPlan, Topology desired)
            throws IOException, InterruptedException {
        // Find the senders that a full queue may be rejecting. The counts are seconds old, so a half-full queue may be
        // full by now.
        Set<MovedEdges.Rejection> rejections = sourceHold.trackRejections(holdPlan.rejections(queue -> observer.loads()
                .getOrDefault(queue, QueueLoad.NONE)
                .isHalfFull(settings.limits().queueBytes())));
        pendingFile.ifPresent(
                pending -> pending.updateQueueState(rejections, bypassedBacklogs.blockingBacklogs(holdPlan)));
        Optional<MovedEdges> movedEdges = pendingFile.flatMap(PendingFile::pendingEdges);
        Optional<ServicesFile> file = state.fileOf(desired);
        if (file.isEmpty()) {
            return false;
        }
        if (reporter.hasAlarm()) {
            sourceHold.restartWait();
            return false;
        }
        if (movedEdges.isEmpty() || sourceHold.mustRelease(holdPlan, movedEdges.get())) {
            return sourceHold.release(
                    holdPlan,
                    topologyPlan.changesRoutes(),
                    rulesUpdated,
                    () -> mayAct() && reporter.refreshAlarm(),
                    file.get());
        }
        if (sourceHold.drain(holdPlan, movedEdges.get(), file.get())) {
            bypassedBacklogs.deadLetterBacklogs(movedEdges.get().bypassed().keySet());
            pendingFile.orElseThrow().activateAfterDrain(movedEdges.get());
        }
        return false;
    }

    private void handleOutage(Exception e) {
        if (isStopped.getAsBoolean()) {
            return;
        }
        // If only the management API is down, kanban keep flowing.
        reporter.recordOutage(e, RabbitConnections.isReachable(connectionFactory));
        idleSchedule.recordPoll(false);
        sourceHold.reset();
        virtualHost.invalidate();
        observer.reset();
    }
}

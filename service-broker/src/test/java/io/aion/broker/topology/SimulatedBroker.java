package io.aion.broker.topology;

import io.aion.broker.rabbit.UnpublishedRoutes;
import io.aion.broker.topology.SimulatedRabbit.Message;
import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.broker.topology.TopologyStep.Input;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.event.Level;

/** One life of a service broker: the real {@link TopologyStep}, with its effects on a {@link SimulatedRabbit}. */
final class SimulatedBroker implements TopologyEffects {

    static final PlanDelays DELAYS = new PlanDelays(Duration.ofSeconds(10), Duration.ofSeconds(2));

    final TopologyStep step;
    final SimulatedPumps pumps;
    /** Whether the last step found everything that the file needs, and nothing else. */
    boolean isSettled;

    private final EditSimulation simulation;
    private final SimulatedRabbit rabbit;
    private final UnpublishedRoutes routes;
    private ServicesFile file = ServicesFile.empty();
    private Topology desired = TopologyCompiler.compile(file, Files.LIMITS);
    private boolean isInPlace;

    SimulatedBroker(EditSimulation simulation, Path emptyFolder) {
        this.simulation = simulation;
        rabbit = simulation.rabbit;
        routes = new UnpublishedRoutes(emptyFolder, () -> rabbit.now);
        pumps = new SimulatedPumps(rabbit, simulation.instances::stuckQueues);
        step = new TopologyStep(this, pumps, () -> rabbit.now, DELAYS, Files.LIMITS.queueBytes());
        step.watchPendingFile(simulation, () -> true);
    }

    void setDesired(ServicesFile newFile) {
        file = newFile;
        desired = TopologyCompiler.compile(file, Files.LIMITS);
        routes.setDesired(file);
        isInPlace = false;
        isSettled = false;
    }

    /** Observes RabbitMQ and takes a step. */
    TopologyStep.Next takeStep() throws IOException, InterruptedException {
        step.bypassedBacklogs.setStuckQueues(simulation.instances.stuckQueues());
        boolean isPartial = step.idleSchedule.canSkipRoutes() && isInPlace;
        isSettled = false;
        ObservedTopology observed = rabbit.observe();
        TopologyStep.Next next =
                step.run(new Input(Optional.of(file), desired, observed, rabbit.loads(), isPartial, false));
        isSettled &= next == TopologyStep.Next.END;
        return next;
    }

    /** Starts the instances that may start, and runs the pumps. */
    void work() {
        simulation.instances.reconcile(
                service -> routes.routes.has(file, service) && !routes.routes.waitsForSenders(service.name()),
                queue -> step.batchGates
                        .queuesWithBatches()
                        .map(marked -> marked.contains(queue))
                        .orElse(true));
        pumps.work();
    }

    @Override
    public boolean mayAct() {
        return true;
    }

    @Override
    public boolean isDesired(Topology topology) {
        return topology == desired;
    }

    @Override
    public CutOver announce(Topology topology, Plan plan, Set<String> unrouted, Map<String, String> detours) {
        rabbit.detours = detours;
        if (isDesired(topology) && plan.unroutedSenders().isEmpty()) {
            simulation.ledger.routedVersion = simulation.ledger.version();
        }
        return isDesired(topology) ? routes.record(file, plan, unrouted, detours) : routes.cutOver();
    }

    @Override
    public TopologyResult executePlan(Topology topology, List<TopologyAction> actions) {
        return execute("topology", actions, this::mayAct);
    }

    @Override
    public TopologyResult execute(String purpose, List<TopologyAction> actions, BooleanSupplier mayAct) {
        int changeCount = 0;
        for (int i = 0; i < actions.size() && mayAct.getAsBoolean(); i++) {
            int before = rabbit.changeCount;
            rabbit.carryOut(List.of(actions.get(i)), desired, simulation::afterAction);
            changeCount += rabbit.changeCount > before ? 1 : 0;
        }
        return new TopologyResult(changeCount, List.of(), List.of(), Map.of());
    }

    @Override
    public TopologyResult releaseHeld(ServicesFile current, Change bypass) throws IOException, InterruptedException {
        Consumer<Message> release = message -> {
            simulation.ledger.route(message.kanban());
            HoldPlan.releaseTarget(current, message.exchange(), message.key())
                    .ifPresent(target -> rabbit.publish(target.exchange(), target.routingKey(), message));
        };
        int count = rabbit.drain(Names.HOLD_QUEUE, release);
        bypass.apply();
        return new TopologyResult(count + rabbit.drain(Names.HOLD_QUEUE, release), List.of(), List.of(), Map.of());
    }

    @Override
    public Set<String> batchCapableQueues() {
        return simulation.instances.queuesOf(Microservice::acceptsBatches);
    }

    @Override
    public boolean allowsBatchesFrom(String exchange) {
        return true;
    }

    @Override
    public void log(Level level, String text) {
        simulation.trace(text);
    }

    @Override
    public void alertRerouted(String service, String text) {
        simulation.onRerouted(text);
    }

    @Override
    public void report(Input input, Plan plan, List<String> holdWaits, TopologyResult result) {
        isInPlace = isDesired(input.desired()) && !plan.isUnfinished() && holdWaits.isEmpty();
        isSettled = isInPlace && plan.isEmpty();
    }
}

package io.aion.broker.topology;

import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.services.ServicesFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.event.Level;

/**
 * All that a {@link TopologyStep} does to RabbitMQ and to the rest of AION. A simulation replaces these effects, and so
 * runs the same decisions as the service broker. An {@link IOException} means that RabbitMQ is unreachable.
 */
public interface TopologyEffects {

    /**
     * The result of an execution.
     *
     * @param changeCount the number of actions that changed something
     * @param faults the failed actions, with their reasons
     * @param waitReasons the reasons why kanban could not be moved yet
     * @param waitsBySender the reason for each microservice whose bindings wait for such a move
     */
    record TopologyResult(
            int changeCount, List<String> faults, List<String> waitReasons, Map<String, String> waitsBySender) {}

    /** A change of routes that must be made at a certain moment of another effect. */
    interface Change {
        /** Changes the routes and returns whether anything changed. */
        boolean apply() throws IOException, InterruptedException;
    }

    /** Returns whether this service broker may still change RabbitMQ. */
    boolean mayAct();

    /** Returns whether no edit has replaced this topology. */
    boolean isDesired(Topology topology);

    /**
     * Tells programs and rules which routes RabbitMQ has, before the plan is executed. Returns the state of the cut-over.
     *
     * @param unrouted the microservices that must not run on the desired file yet
     * @param detours the queues from which kanban are yet to be moved, each with the receiving microservice
     */
    CutOver announce(Topology desired, Plan plan, Set<String> unrouted, Map<String, String> detours);

    /** Executes the due actions of the plan for the desired topology. */
    TopologyResult executePlan(Topology desired, List<TopologyAction> actions) throws IOException, InterruptedException;

    /**
     * Executes other actions in order, and logs their faults.
     *
     * @param purpose the prefix of the log lines
     * @param mayAct checked before each action
     */
    TopologyResult execute(String purpose, List<TopologyAction> actions, BooleanSupplier mayAct)
            throws IOException, InterruptedException;

    /**
     * Sends the held kanban {@linkplain HoldPlan#releaseTarget along the routes of the file}. The result counts kanban,
     * and has a wait reason if some are left.
     *
     * @param bypass applied once the queue of held kanban is nearly empty
     */
    TopologyResult releaseHeld(ServicesFile file, Change bypass) throws IOException, InterruptedException;

    /** Returns the queues whose consumers can all unpack batches. */
    Set<String> batchCapableQueues() throws IOException, InterruptedException;

    /**
     * Returns whether a sender's exchange allows batches, which has two conditions. First, it has no binding with
     * arguments. Only users create such bindings, and batches would bypass them, because the plan does not see them.
     * Second, every AION version to which an upgrade may roll back can read batches.
     */
    boolean allowsBatchesFrom(String exchange);

    /** Tells the operator about an event. */
    void log(Level level, String text);

    /** Raises the health alert {@code rerouted} for a microservice. */
    void alertRerouted(String service, String text);

    /** Publishes the status at the end of a step. {@code holdWaits} describes a moved edge in progress. */
    void report(TopologyStep.Input input, Plan plan, List<String> holdWaits, TopologyResult result);
}

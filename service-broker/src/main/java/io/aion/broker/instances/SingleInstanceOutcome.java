package io.aion.broker.instances;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The result of deciding whether to start or stop one instance of a microservice.
 *
 * @param plannerState the state that the planner keeps for its next decision
 * @param wakeUpAt when to decide again even if nothing happens; empty if only an event triggers the next decision
 * @param isEvaluating whether a run has ended, and the planner does not know yet if that run acknowledged a kanban. The
 *     queue must then be read again
 */
record SingleInstanceOutcome(
        List<Action> actions,
        InstancePlannerState plannerState,
        List<InstanceStatus> statuses,
        Optional<Instant> wakeUpAt,
        boolean isEvaluating) {}

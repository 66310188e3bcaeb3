package io.aion.broker.instances;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The result of deciding whether to start or stop one instance of a microservice.
 *
 * @param memory the state that the planner keeps for its next decision
 * @param wakeUp when to decide again even if nothing happens; empty for never
 * @param judging whether a run has ended, and the planner does not know yet if that run acknowledged a kanban. The
 *     queue must then be read again
 */
record SingleInstanceOutcome(
        List<Action> actions,
        InstancePlannerState memory,
        List<InstanceStatus> statuses,
        Optional<Instant> wakeUp,
        boolean judging) {}

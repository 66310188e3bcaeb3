package io.aion.broker.explain;

import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceStatus;
import io.aion.broker.instances.Launchable;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The facts about one instance of a microservice, as known to the reconciler, which starts and stops instances.
 *
 * @param status its current status
 * @param launch whether it can be started and, if not, why; empty if it was removed from services.yml
 * @param queue the name of its queue, or empty if it has none
 * @param backlog the state of its queue
 * @param isEvaluating whether its last run has ended, and AION does not know yet if that run acknowledged a kanban
 */
public record InstanceFacts(
        InstanceStatus status, Optional<Launchable> launch, String queue, Backlog backlog, boolean isEvaluating) {

    /** Returns a copy with times converted from the planner's monotonic clock to wall-clock time. */
    public InstanceFacts toWallClock(UnaryOperator<Instant> convert) {
        return withStatus(status.toWallClock(convert));
    }

    /** Returns a copy with another status. */
    public InstanceFacts withStatus(InstanceStatus newStatus) {
        return new InstanceFacts(newStatus, launch, queue, backlog, isEvaluating);
    }

    /** Returns whether the instance is a rule, which runs inside AION and has neither a process nor a pod. */
    public boolean isRule() {
        return launch.orElse(null) instanceof Launchable.Hosted;
    }

    /** Returns the ID of the instance. */
    public InstanceId id() {
        return status.id();
    }
}

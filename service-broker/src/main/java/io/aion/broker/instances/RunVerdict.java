package io.aion.broker.instances;

import io.aion.broker.instances.HeadInspection.Head;
import java.time.Instant;
import java.util.Optional;

/**
 * The conclusion about an ended run (a process or pod) of a microservice: whether the run acknowledged any kanban from
 * its queue.
 */
sealed interface RunVerdict {

    /**
     * The evaluation must be repeated later.
     *
     * @param retryAt when to evaluate again, if at a fixed time
     * @param inspection an inspection of the queue, whose result the next evaluation needs
     */
    record Undecided(Optional<Instant> retryAt, Optional<Action> inspection) implements RunVerdict {}

    /** At least one kanban was acknowledged. {@code head} is the first kanban of the queue, if it was inspected. */
    record Progressed(Optional<Head> head) implements RunVerdict {}

    /**
     * Apparently no kanban was acknowledged.
     *
     * @param head the first kanban of the queue, if it was inspected
     * @param blamed whether that kanban may have caused the failure
     */
    record Failed(Optional<Head> head, boolean blamed) implements RunVerdict {}

    /** The queue was empty before and after the run, so it is unknown whether the run did any work. */
    record Idle() implements RunVerdict {}

    /** No kanban was acknowledged, and the first one has been moved to the dead-letter queue. */
    record DeadLettered() implements RunVerdict {}
}

package io.aion.broker.instances;

import io.aion.broker.instances.HeadInspection.Head;
import java.time.Instant;
import java.util.Optional;

/**
 * The conclusion about an ended run (a process or pod) of a microservice: whether the run acknowledged any kanban from
 * its queue.
 */
sealed interface Verdict {

    /**
     * The evaluation must be repeated later.
     *
     * @param look when to evaluate again, if at a fixed time
     * @param ask an inspection of the queue, whose result the next evaluation needs
     */
    record Undecided(Optional<Instant> look, Optional<Action> ask) implements Verdict {}

    /** At least one kanban was acknowledged. {@code head} is the first kanban of the queue, if it was inspected. */
    record Progressed(Optional<Head> head) implements Verdict {}

    /**
     * Apparently no kanban was acknowledged.
     *
     * @param head the first kanban of the queue, if it was inspected
     * @param blamed whether that kanban may have caused the failure
     */
    record Failed(Optional<Head> head, boolean blamed) implements Verdict {}

    /** The queue was empty before and after the run, so it is unknown whether the run did any work. */
    record Idle() implements Verdict {}

    /** No kanban was acknowledged, and the first one has been moved to the dead-letter queue. */
    record DeadLettered() implements Verdict {}
}

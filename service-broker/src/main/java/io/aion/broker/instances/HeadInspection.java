package io.aion.broker.instances;

/**
 * The result of {@link Action.InspectHead}. That action inspects the first kanban of an instance's queue after the
 * instance's process or pod has ended. The inspection detects a kanban that keeps crashing the instance.
 */
public sealed interface HeadInspection {

    /**
     * Returns the ID of the run (process or pod) whose end prompted the inspection. Results for other runs are ignored.
     */
    String runId();

    /** The first kanban was inspected and requeued at the head. */
    record Found(String runId, Head head) implements HeadInspection {}

    /** The first kanban was moved to the dead-letter queue. */
    record DeadLettered(String runId, Head head) implements HeadInspection {}

    /** The queue is empty. */
    record Empty(String runId) implements HeadInspection {}

    /** The inspection failed, because the queue has another consumer or RabbitMQ timed out. */
    record Failed(String runId, String reason) implements HeadInspection {}

    /**
     * Identifies the first kanban of a queue.
     *
     * @param id its message ID, or a digest if it has none
     * @param deliveryCount how often the kanban was delivered before this inspection ({@code x-delivery-count}); -1 if the
     *     queue does not count deliveries
     */
    record Head(String id, long deliveryCount) {}
}

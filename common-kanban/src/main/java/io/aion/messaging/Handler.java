package io.aion.messaging;

/** The callback in which a microservice processes its kanban. */
@FunctionalInterface
public interface Handler {

    /**
     * Handles one kanban. Calls are never concurrent. When this method returns, its outputs are published, and the
     * kanban is acknowledged once they are confirmed.
     *
     * <p>If this method throws, it is called again after a pause. After the last attempt, the kanban moves to the
     * dead-letter queue with the exception as the reason. {@link GiveUp}, {@link KanbanRefused} and {@code PayloadGone}
     * move the kanban there without a retry. After an {@link OutageException}, the calls continue without a limit.
     *
     * <p>A handled kanban may be delivered again after a restart. {@link Work#repeated()} is then true, and the outputs
     * get the same IDs as before.
     */
    void handle(Work work) throws Exception;
}

package io.aion.broker.instances;

/** The state of an instance's queue. */
public sealed interface Backlog {

    /**
     * The counts that RabbitMQ reported.
     *
     * @param ready the number of kanban that have not been delivered
     * @param consumers the number of consumers, active or not
     * @param unacked the number of delivered but unacknowledged kanban. The count may be up to 5 s old, and is -1 if
     *     RabbitMQ has not counted them yet
     */
    record Known(int ready, int consumers, long unacked) implements Backlog {

        /** Returns the number of ready and unacknowledged kanban. */
        public int total() {
            return ready + (int) Math.max(0, unacked);
        }
    }

    /** The queue does not exist yet. */
    record Missing() implements Backlog {}

    /** RabbitMQ did not respond. */
    record Unknown() implements Backlog {}

    /** The microservice has no queue. */
    record None() implements Backlog {}

    /** Returns the number of ready kanban, or 0 if it is unknown. */
    default int readyCount() {
        return this instanceof Known known ? known.ready() : 0;
    }
}

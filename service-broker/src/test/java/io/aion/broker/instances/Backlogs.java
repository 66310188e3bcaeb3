package io.aion.broker.instances;

/** Creates queue backlogs as RabbitMQ reports them. */
final class Backlogs {

    private Backlogs() {}

    /** Returns a backlog without unacknowledged kanban. */
    static Backlog backlog(int ready, int consumers) {
        return new Backlog.Known(ready, consumers, 0);
    }
}

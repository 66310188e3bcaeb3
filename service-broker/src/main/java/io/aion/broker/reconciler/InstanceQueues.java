package io.aion.broker.reconciler;

import io.aion.broker.instances.Action;
import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.HeadInspection;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The reconciler's access to the queues of instances. It is used by one thread, and each request to RabbitMQ times out
 * within a few seconds.
 *
 * <p>An activation hint is a message which signals that a kanban was sent to a service, so that the reconciler can
 * start the service on demand. Each hint is held, unacknowledged, until {@link #releaseHint}. A busy service therefore
 * causes no flood of hints.
 */
public interface InstanceQueues extends AutoCloseable {

    /** Returns the current state of the queues. Those that can't be read are {@link Backlog.Unknown}. */
    Map<String, Backlog> backlogs(Collection<String> queues);

    /** Inspects the first kanban of a queue without a consumer, and moves it to the dead-letter queue if requested. */
    HeadInspection inspectHead(Action.InspectHead request);

    /**
     * Sets the services whose activation hints are consumed.
     *
     * @param onHint called with the service from any thread, and not again for that service until {@link #releaseHint}
     */
    void subscribeToHints(Set<String> services, Consumer<String> onHint);

    /** Allows the next hint of a service to be delivered. */
    void releaseHint(String service);

    /** Requeues the held hints, so that another service broker can consume them. */
    default void standBy() {}

    @Override
    void close();
}

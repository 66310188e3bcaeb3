package io.aion.broker.topology;

import io.aion.services.change.MovedEdges.BacklogReason;
import io.aion.topology.StuckQueue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;

/**
 * Handles the backlogs that would delay a change of services.yml for too long.
 *
 * <p>Before AION changes a route, it normally waits until the microservices on the old path have finished their queued
 * kanban, so that no kanban skips or repeats a step. It can't wait for a microservice that is stalled, or whose backlog
 * has overflowed (spilled) into a disk buffer. This class moves stalled backlogs to the dead-letter queue,
 * {@code dead}, and notifies the operator.
 */
public final class BypassedBacklogs {

    /** Moves a microservice's backlog to {@code dead}. */
    public interface BacklogMover {
        /**
         * Starts the move, and returns once the microservice receives no more kanban.
         *
         * @param routesSwitched released when the new routes are in effect
         */
        void startMove(String service, CountDownLatch routesSwitched) throws InterruptedException;
    }

    private final BiConsumer<String, String> alerts;
    private volatile List<StuckQueue> stuckQueues = List.of();
    private volatile BacklogMover backlogMover = (_, _) -> {};
    private CountDownLatch routesSwitched = new CountDownLatch(0);

    BypassedBacklogs(BiConsumer<String, String> alerts) {
        this.alerts = alerts;
    }

    /** Replaces the list of queues whose instance is stuck or reports an outage. Ignores empty queues. Thread-safe. */
    public void setStuckQueues(List<StuckQueue> queues) {
        stuckQueues = queues.stream().filter(queue -> queue.waiting() > 0).toList();
    }

    /** Sets the mover. Without one, a stalled backlog stays in its queue. */
    public void setBacklogMover(BacklogMover mover) {
        backlogMover = mover;
    }

    /**
     * Returns the microservices that will not finish their backlog soon, each with the reason: it is stalled, or its
     * backlog has spilled to disk.
     */
    Map<String, BacklogReason> blockingBacklogs(HoldPlan plan) {
        Map<String, BacklogReason> backlogs = new HashMap<>();
        stuckQueues.forEach(queue -> backlogs.put(queue.service(), BacklogReason.STALLED));
        plan.servicesWithSpill().forEach(service -> backlogs.put(service, BacklogReason.SPILLED));
        return backlogs;
    }

    boolean hasOutage(String service) {
        return stuckQueues.stream()
                .anyMatch(queue ->
                        queue.service().equals(service) && !queue.outage().isEmpty());
    }

    /** Starts moving the backlogs to the dead-letter queue. The moves wait for {@link #onRoutesSwitched}. */
    void deadLetterBacklogs(Set<String> services) throws InterruptedException {
        routesSwitched = new CountDownLatch(services.isEmpty() ? 0 : 1);
        raiseAlert(services, "The microservice was stalled, so AION moves its backlog to the dead-letter queue");
        for (String service : services) {
            backlogMover.startMove(service, routesSwitched);
        }
    }

    boolean isWaitingForRoutes() {
        return routesSwitched.getCount() > 0;
    }

    void onRoutesSwitched() {
        routesSwitched.countDown();
    }

    /** Raises the health alert {@code rerouted} for each service. */
    void raiseAlert(Set<String> services, String cause) {
        String text = cause
                + ". AION applies the new routes of services.yml anyway, so kanban that were already in transit may skip a microservice or pass through one twice.";
        services.forEach(service -> alerts.accept(service, text));
    }
}

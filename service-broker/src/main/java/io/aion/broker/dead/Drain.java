package io.aion.broker.dead;

import io.aion.broker.rabbit.KanbanMover;
import io.aion.broker.rabbit.KanbanMover.MoveDestination;
import io.aion.broker.rabbit.KanbanMover.MoveResult;
import io.aion.broker.rabbit.QueueState;
import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.broker.topology.Ownership;
import io.aion.services.Microservice;
import io.aion.topology.InstanceNumbers;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the remaining kanban (messages) of a removed service or device to the dead-letter queue {@code dead} or to
 * another service, at an operator's request.
 */
public record Drain(TopologyReconciler topology, KanbanMover mover, Clock clock) {

    private static final Logger log = LoggerFactory.getLogger(Drain.class);

    /**
     * How long one request keeps moving kanban that were buffered on disk. The limit stays below aionctl's timeout of
     * 10 s. aionctl repeats the request as long as there is progress.
     */
    private static final Duration MOVE_TIME_LIMIT = Duration.ofSeconds(2);

    /**
     * The result of draining one queue.
     *
     * @param queue the name of the queue
     * @param to the destination of its kanban
     * @param moved the number of kanban moved
     * @param trouble the reason why some kanban were not moved. It is empty if the move was complete, even if new
     *     kanban have arrived since
     */
    public record QueueResult(String queue, String to, int moved, String trouble) {}

    /** Returns whether the named service or device has a queue that services.yml no longer defines. */
    public boolean hasLeftovers(String service) {
        return !drainingQueues(service).isEmpty();
    }

    /**
     * Moves the remaining kanban to {@code dead}, where they can be inspected, resent or dropped.
     *
     * @param service a service that was removed or scaled down, or {@code device.<device>}
     */
    public List<QueueResult> drainToDeadLetters(String service) throws IOException, InterruptedException {
        List<QueueResult> results = new ArrayList<>();
        for (QueueState queue : drainingQueues(service)) {
            results.add(drain(
                    queue.name(),
                    new DeadLetterDestination(
                            queue.name(), service, "drained: " + service + " is no longer in services.yml", clock)));
        }
        return results;
    }

    /**
     * Moves the remaining kanban to another service. Each kanban keeps its instance number, which wraps around if the
     * target has fewer instances.
     */
    public List<QueueResult> drainToService(String service, Microservice target)
            throws IOException, InterruptedException {
        List<QueueResult> results = new ArrayList<>();
        for (QueueState queue : drainingQueues(service)) {
            int instanceNumber = InstanceNumbers.sameOrWrapped(
                    Math.max(1, Ownership.instanceNumberOf(queue.name())), target.scale());
            results.add(drain(queue.name(), new ServiceDestination(target.name(), instanceNumber)));
        }
        return results;
    }

    private QueueResult drain(String queue, MoveDestination to) throws IOException, InterruptedException {
        MoveResult result = move(queue, to);
        String destination = to.exchange().equals(Names.DEAD) ? Names.DEAD : to.exchange() + " " + to.routingKey();
        if (result.count() > 0) {
            log.info("drained {} kanban of {} to {}", result.count(), queue, destination);
        }
        return new QueueResult(queue, destination, result.count(), result.incompleteReason());
    }

    /**
     * Moves the kanban of a queue. Repeats the move as long as a spill (a disk buffer) refills the queue, up to
     * {@link #MOVE_TIME_LIMIT}.
     */
    private MoveResult move(String queue, MoveDestination to) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + MOVE_TIME_LIMIT.toNanos();
        int count = 0;
        do {
            boolean hasSpill = topology.spills().hasSpilledKanban(queue);
            // With 'false', a queue that has a consumer is reported as a problem instead of being skipped silently.
            MoveResult result = mover.move(queue, to, false);
            count += result.count();
            if (!hasSpill || !result.incompleteReason().isEmpty()) {
                return new MoveResult(count, result.incompleteReason());
            }
        } while (System.nanoTime() - deadline < 0);
        return new MoveResult(
                count, "more kanban for " + queue + " are still in the disk buffer; run the command again");
    }

    private List<QueueState> drainingQueues(String service) {
        return topology.queues().stream()
                .filter(queue -> queue.draining()
                        && (isDeviceQueueNamed(queue.name(), service)
                                || Ownership.serviceOf(queue.name())
                                        .filter(service::equals)
                                        .isPresent()))
                .sorted(Comparator.comparing(QueueState::name))
                .toList();
    }

    /**
     * Returns whether the queue has the given name and is the general queue for another device. Such a queue belongs to
     * no service, so the operator identifies it by its name, {@code device.<device>}.
     */
    private static boolean isDeviceQueueNamed(String queue, String name) {
        return queue.equals(name) && Ownership.isNamedDeviceQueue(queue);
    }

    private record ServiceDestination(String service, int instanceNumber) implements MoveDestination {
        @Override
        public String exchange() {
            return Names.beforeExchange(service);
        }

        @Override
        public String routingKey() {
            return Names.directKey(instanceNumber);
        }
    }
}

package io.aion.broker.topology;

import io.aion.broker.topology.SpillPlan.Spill;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A snapshot of RabbitMQ's queues and disk, from which the service broker decides about spills. A spill diverts the
 * kanban of a stalled receiver to a buffer on disk, so that their senders are not blocked.
 *
 * @param plan plans the steps of each spill
 * @param loads the load of each queue, by name
 * @param remainingBytes the rest of the disk budget
 * @param queueBytes the size limit of a queue
 * @param stalledSince a queue makes no progress if none of its kanban was acknowledged after this time
 * @param stuckQueues the queues whose instance is stuck or reports an outage
 * @param mayHavePayloads tests whether the kanban of a queue may refer to many payload files
 */
public record SpillObservation(
        SpillPlan plan,
        ServicesFile file,
        Map<String, QueueLoad> loads,
        long remainingBytes,
        long queueBytes,
        Instant stalledSince,
        Set<String> stuckQueues,
        Predicate<String> mayHavePayloads) {

    /** How a spill (a receiver's disk buffer) handles the kanban that the receiver can't accept yet. */
    public enum SurplusPolicy {
        /** Stores them in packs. */
        PACK,
        /** Packs them and drops the oldest pack. */
        DROP_OLDEST,
        /**
         * Packs only as many kanban as it has forwarded from packs, so that the spill does not grow. The rest fill the
         * intake queue, which then blocks the senders.
         */
        HOLD
    }

    /**
     * The current instructions for the pump of a spill.
     *
     * @param target the queue to refill, or empty for none
     */
    public record Instructions(String target, SurplusPolicy surplusPolicy) {}

    /** Returns the load of a queue, which is zero if the queue does not exist. */
    public QueueLoad load(String queue) {
        return loads.getOrDefault(queue, QueueLoad.NONE);
    }

    /** Returns whether the queue's receiver is configured to drop its oldest kanban when the disk budget is used up. */
    public boolean dropsOldest(String queue) {
        return receiver(queue).filter(Microservice::dropsOldest).isPresent();
    }

    /**
     * Returns the instructions for a spill's pump. The spill grows only while the receiver is stalled and there is disk
     * space. Without space, the spill drops its oldest kanban if services.yml says so, and otherwise blocks the senders.
     */
    public Instructions instructions(Spill spill) {
        SurplusPolicy whenDiskFull = dropsOldest(spill.target()) ? SurplusPolicy.DROP_OLDEST : SurplusPolicy.HOLD;
        SurplusPolicy whenStalled = remainingBytes > 0 ? SurplusPolicy.PACK : whenDiskFull;
        return new Instructions(
                plan.mayRefillTarget(spill) ? spill.target() : "",
                isStalled(spill.target()) ? whenStalled : SurplusPolicy.HOLD);
    }

    /**
     * Returns the queues that must refuse kanban, because payload files have used up the disk budget. Omits those whose
     * stalled receiver drops its oldest kanban.
     */
    public List<String> shortQueues() {
        return loads.keySet().stream()
                .filter(queue -> remainingBytes <= 0 && Ownership.hasReader(queue) && mayHavePayloads.test(queue))
                .filter(queue -> load(queue).kanbanCount() > Topology.SHORT_QUEUE_LENGTH)
                .filter(queue -> !(dropsOldest(queue) && isStalled(queue)))
                .map(plan::entryQueue)
                .sorted()
                .toList();
    }

    /**
     * Returns whether a receiver is stalled. A lack of progress is enough if the queue has no consumer or is for
     * another device. For a connected local instance, the service status-kanban must also report it as stuck, because
     * only that service knows how long the handler may take.
     */
    public boolean isStalled(String queue) {
        return hasNoProgress(queue)
                && (load(queue).consumers() == 0
                        || stuckQueues.contains(queue)
                        || !Names.deviceOf(queue).isEmpty());
    }

    /** Returns whether a receiver has had kanban for a while, and has acknowledged none. */
    public boolean hasNoProgress(String queue) {
        return load(queue).isStalledSince(stalledSince) && Ownership.hasReader(queue);
    }

    boolean needsSpill(String queue) {
        // Only a spill can drop kanban, so payloads start one early for a receiver that asks for that.
        return (load(queue).isHalfFull(queueBytes) || (dropsOldest(queue) && mayHavePayloads.test(queue)))
                && isStalled(queue)
                && (remainingBytes > 0 || dropsOldest(queue))
                // Never spill for a rule (a microservice that runs inside AION). Connected rules keep their order by
                // counting what they send to each other's queues.
                && receiver(queue).filter(Microservice::isRule).isEmpty();
    }

    private Optional<Microservice> receiver(String queue) {
        return file.microservice(Names.instanceOf(queue).service());
    }
}

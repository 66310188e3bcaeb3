package io.aion.broker.topology;

import io.aion.services.ServicesFile;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Opens and closes the RabbitMQ routes for batches, which carry many kanban in one AMQP message. A sender can use
 * batches only while its route has a certain binding, the gate. Otherwise it publishes each kanban singly.
 *
 * <p>{@link BatchPlan} decides on the actions. This class gives the plan the observed state, and executes the actions.
 * Only the topology thread uses this class, except where noted.
 */
public final class BatchGates {
    /**
     * A queue whose backlog has at least this many bytes gets no batches, so that size limits and disk buffering work
     * as for any other backlog.
     */
    private static final long MAX_READY_BYTES = 1 << 20;

    /**
     * The same for a rule's queue. A backlog of that size arises while the rules start. Single kanban cost several
     * times as much processor time, so that the rules of a large plant might never catch up.
     */
    private static final long MAX_READY_BYTES_OF_RULE = 8 << 20;

    /**
     * A queue that is stalled for this long gets no batches. A healthy consumer may acknowledge only every 7 s, as
     * AION's built-in rules do, and RabbitMQ reports an acknowledgement up to 5 s later.
     */
    private static final Duration STALL_THRESHOLD = Duration.ofSeconds(20);

    /** The time after which RabbitMQ's statistics are sure to include a message. */
    private static final Duration STATISTICS_DELAY = Duration.ofSeconds(10);

    private final TopologyEffects effects;
    private volatile Optional<Set<String>> queuesWithBatches = Optional.empty();
    /**
     * When a route for batches was last closed. The first observation also sets this time, because a route may have
     * been closed just before it.
     */
    private Instant lastClosedAt = Instant.MAX;

    BatchGates(TopologyEffects effects) {
        this.effects = effects;
    }

    /** Returns the queues that may hold batches, or empty before the first observation. Thread-safe. */
    public Optional<Set<String>> queuesWithBatches() {
        return queuesWithBatches;
    }

    /** Forgets the observation, because another service broker may change the gates. */
    public void reset() {
        queuesWithBatches = Optional.empty();
    }

    /**
     * Executes one kind of action. The kinds are, in order of priority: closing unwanted routes, maintenance such as
     * unpacking the batches in a queue, and opening missing routes. Only the first kind that has work to do is
     * executed.
     *
     * @return whether the topology must be observed again before any other change
     */
    boolean reconcile(TopologyStep.Input input, ServicesFile file, Instant now)
            throws IOException, InterruptedException {
        BatchPlan plan =
                new BatchPlan(file, input.desired(), input.observed(), name -> allowsBatches(name, input, now));
        List<TopologyAction> closeActions = plan.planRemovals();
        lastClosedAt = closeActions.isEmpty() && queuesWithBatches.isPresent() ? lastClosedAt : now;
        queuesWithBatches = Optional.of(BatchPlan.markedQueues(input.observed()));
        List<TopologyAction> actions =
                closeActions.isEmpty() ? plan.planMaintenance(now.minus(STATISTICS_DELAY), lastClosedAt) : closeActions;
        // The plan calls a route for batches a shortcut.
        if (actions.isEmpty() && plan.hasMissingShortcuts()) {
            actions = plan.planAdditions(effects.batchCapableQueues()::contains);
        }
        BooleanSupplier mayAct = () -> !input.isPartial() && effects.mayAct() && effects.isDesired(input.desired());
        List<String> faults = effects.execute("batches", actions, mayAct).faults();
        if (!faults.isEmpty() && !closeActions.isEmpty()) {
            throw new IOException(
                    "could not remove a RabbitMQ binding that delivers batches of machine readings: " + faults);
        }
        return !actions.isEmpty() && faults.isEmpty();
    }

    /**
     * Returns whether a receiver's queue or a sender's exchange allows batches. A name that is not a known queue is
     * treated as an exchange.
     *
     * <p>A queue allows batches if it has a consumer that keeps up.
     */
    private boolean allowsBatches(String name, TopologyStep.Input input, Instant now) {
        long maxBytes = input.desired().ruleQueues().contains(name) ? MAX_READY_BYTES_OF_RULE : MAX_READY_BYTES;
        return input.loads().get(name) instanceof QueueLoad load
                ? load.consumers() > 0 && load.bytes() < maxBytes && !load.isStalledSince(now.minus(STALL_THRESHOLD))
                : effects.allowsBatchesFrom(name);
    }
}

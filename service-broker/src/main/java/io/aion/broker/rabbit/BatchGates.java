package io.aion.broker.rabbit;

import io.aion.broker.topology.BatchPlan;
import io.aion.broker.topology.ObservedTopology;
import io.aion.broker.topology.QueueLoad;
import io.aion.broker.topology.Topology;
import io.aion.broker.topology.TopologyAction;
import io.aion.services.ServicesFile;
import io.aion.spring.programs.UpgradeFiles;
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

    private final TopologyState state;
    private final TopologyObserver observer;
    private final TopologyExecutor executor;
    private final DeduplicatingLogger warnings = new DeduplicatingLogger(BatchGates.class, "batches");
    private final UpgradeFiles upgradeFiles;
    private volatile Optional<Set<String>> queuesWithBatches = Optional.empty();
    /**
     * When a route for batches was last closed. The first observation also sets this time, because a route may have
     * been closed just before it.
     */
    private Instant lastClosedAt = Instant.MAX;

    BatchGates(TopologyState state, TopologyObserver observer, TopologyExecutor executor, TopologySettings settings) {
        this.state = state;
        this.executor = executor;
        this.observer = observer;
        upgradeFiles = new UpgradeFiles(settings.home().root());
    }

    /** Returns the queues that may hold batches, or empty before the first observation. Thread-safe. */
    public Optional<Set<String>> queuesWithBatches() {
        return queuesWithBatches;
    }

    void reset() {
        queuesWithBatches = Optional.empty();
    }

    /**
     * Executes one kind of action. The kinds are, in order of priority: closing unwanted routes, maintenance such as
     * unpacking the batches in a queue, and opening missing routes. Only the first kind that has work to do is
     * executed.
     *
     * @param mayAct whether this service broker may still change RabbitMQ
     * @return whether the topology must be observed again before any other change
     */
    boolean reconcile(Topology desired, ObservedTopology observed, Instant now, BooleanSupplier mayAct)
            throws IOException, InterruptedException {
        if (!(state.fileOf(desired).orElse(null) instanceof ServicesFile file)) {
            // Either no services.yml is loaded yet (the baseline topology), or a newer file has replaced this topology.
            // Only the second case needs a new observation.
            return !state.isBaseline(desired);
        }
        BatchPlan plan = new BatchPlan(file, desired, observed, name -> allowsBatches(name, desired, now));
        List<TopologyAction> closeActions = plan.planRemovals();
        lastClosedAt = closeActions.isEmpty() && queuesWithBatches.isPresent() ? lastClosedAt : now;
        queuesWithBatches = Optional.of(BatchPlan.markedQueues(observed));
        List<TopologyAction> actions =
                closeActions.isEmpty() ? plan.planMaintenance(now.minus(STATISTICS_DELAY), lastClosedAt) : closeActions;
        // The plan calls a route for batches a shortcut.
        if (actions.isEmpty() && plan.hasMissingShortcuts()) {
            actions = plan.planAdditions(observer.batchCapableQueues()::contains);
        }
        List<String> faults = executor.execute(actions, () -> mayAct.getAsBoolean() && desired == state.desired())
                .faults();
        if (!faults.isEmpty() && !closeActions.isEmpty()) {
            throw new IOException(
                    "could not remove a RabbitMQ binding that delivers batches of machine readings: " + faults);
        }
        warnings.warn(faults);
        return !actions.isEmpty() && faults.isEmpty();
    }

    /**
     * Returns whether a receiver's queue or a sender's exchange allows batches. A name that is not a known queue is
     * treated as an exchange.
     *
     * <p>A queue allows batches if it has a consumer that keeps up.
     *
     * <p>An exchange allows batches on two conditions. First, it has no binding with arguments. Only users create such
     * bindings, and batches would bypass them, because the plan does not see them. Second, every AION version to which
     * an upgrade may roll back can read batches.
     */
    private boolean allowsBatches(String name, Topology desired, Instant now) {
        long maxBytes = desired.ruleQueues().contains(name) ? MAX_READY_BYTES_OF_RULE : MAX_READY_BYTES;
        return observer.loads().get(name) instanceof QueueLoad load
                ? load.consumers() > 0 && load.bytes() < maxBytes && !load.isStalledSince(now.minus(STALL_THRESHOLD))
                : !observer.hasBindingWithArguments(name) && upgradeFiles.canAllFallbacksRead("batches");
    }
}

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
     * A queue with a backlog of this size gets no batches, so that size limits and disk buffering work as for any other
     * backlog.
     */
    private static final long MAX_READY_BYTES = 1 << 20;

    /**
     * A queue that is stalled for this long gets no batches. A healthy consumer may acknowledge only every 7 s, as
     * AION's built-in rules do, and RabbitMQ reports an acknowledgement up to 5 s later.
     */
    private static final Duration STALLED = Duration.ofSeconds(20);

    /** The time after which RabbitMQ's statistics are sure to include a message. */
    private static final Duration COUNTED = Duration.ofSeconds(10);

    private final TopologyState state;
    private final TopologyObserver observer;
    private final TopologyExecutor executor;
    private final DeduplicatingLogger complaints = new DeduplicatingLogger(BatchGates.class, "batches");
    private final UpgradeFiles upgrades;
    private volatile Optional<Set<String>> marked = Optional.empty();
    /**
     * When a route for batches was last closed. Starts as the time of the first observation, because a route may have
     * been closed just before it.
     */
    private Instant closedAt = Instant.MAX;

    BatchGates(TopologyState state, TopologyObserver observer, TopologyExecutor executor, TopologySettings settings) {
        this.state = state;
        this.executor = executor;
        this.observer = observer;
        upgrades = new UpgradeFiles(settings.home().root());
    }

    /** Returns the queues that may hold batches, or empty before the first observation. Thread-safe. */
    public Optional<Set<String>> marked() {
        return marked;
    }

    void forget() {
        marked = Optional.empty();
    }

    /**
     * Executes the first kind of action that is due: closing unwanted routes, maintenance such as unpacking the batches
     * in a queue, or opening missing routes.
     *
     * @param mayAct whether this service broker may still change RabbitMQ
     * @return whether the topology must be observed again before any other change
     */
    boolean step(Topology wanted, ObservedTopology observed, Instant now, BooleanSupplier mayAct)
            throws IOException, InterruptedException {
        if (!(state.fileOf(wanted).orElse(null) instanceof ServicesFile file)) {
            // Either no services.yml is loaded yet (the "common" topology), or a newer file has replaced this topology.
            // Only the second case needs a new observation.
            return !state.isCommon(wanted);
        }
        BatchPlan plan = new BatchPlan(file, wanted, observed, name -> isUsable(name, now));
        List<TopologyAction> closing = plan.close();
        closedAt = closing.isEmpty() && marked.isPresent() ? closedAt : now;
        marked = Optional.of(BatchPlan.marked(observed));
        List<TopologyAction> actions = closing.isEmpty() ? plan.maintain(now.minus(COUNTED), closedAt) : closing;
        if (actions.isEmpty() && plan.wantsMore()) {
            actions = plan.open(observer.unpackingQueues()::contains);
        }
        List<String> faults = executor.execute(actions, () -> mayAct.getAsBoolean() && wanted == state.desired())
                .faults();
        if (!faults.isEmpty() && !closing.isEmpty()) {
            throw new IOException("a route for batches can't be removed: " + faults);
        }
        complaints.warn(faults);
        return !actions.isEmpty() && faults.isEmpty();
    }

    /**
     * Returns whether a receiver's queue or a sender's exchange allows batches.
     *
     * <p>A queue needs a consumer that keeps up. A name that is not a known queue is taken as an exchange. An exchange
     * must not have a binding with arguments. Only users create such bindings, and batches would bypass them, because
     * the plan does not see them. In addition, every AION version to which an upgrade may roll back must be able to
     * read batches.
     */
    private boolean isUsable(String name, Instant now) {
        return observer.loads().get(name) instanceof QueueLoad load
                ? load.consumers() > 0 && load.bytes() < MAX_READY_BYTES && !load.isStalledSince(now.minus(STALLED))
                : !observer.hasBindingWithArguments(name) && upgrades.canAllFallbacksRead("batches");
    }
}

package io.aion.broker.rabbit;

import io.aion.broker.topology.BatchGates;
import io.aion.broker.topology.BypassedBacklogs;
import io.aion.fleet.desired.PendingFile;
import io.aion.messaging.BrokerAddress;
import io.aion.services.ServicesFile;
import io.aion.topology.Names.Instance;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Reconciles the topology of AION's virtual host with services.yml. A single thread observes, plans and executes. One
 * reconciliation, or <em>pass</em>, repeats these three steps until nothing changes ({@link TopologyPasses}). A pass runs on each
 * change of the file. It also runs periodically, as a <em>resync</em>, because RabbitMQ does not report changes made by
 * others.
 *
 * <p>A restart is safe: it only resets the measurements of how long each queue has existed and been empty. Of several
 * service brokers, only the leader reconciles, and the others stand by. Each period of leadership has a number, its
 * <em>term</em>.
 *
 * <p>The same thread manages the spills, which are disk buffers for stalled receivers.
 *
 * <p>The thread also moves edges. An edge is a route between two microservices. A file that moves an edge is pending
 * until the old route has drained. Meanwhile, {@code SourceHold} holds back new kanban.
 */
public final class TopologyReconciler implements AutoCloseable {

    private final Duration stopTimeout;
    private final TopologyPasses passes;
    private final TopologyState state;
    private final ReconcilerThread thread;
    private volatile Consumer<Duration> passListener = duration -> {};

    private TopologyReconciler(BrokerAddress address, TopologySettings settings, LongSupplier leaderTerm, Clock clock) {
        stopTimeout = settings.requestTimeout();
        passes = new TopologyPasses(address, settings, leaderTerm, this::isStopped, clock);
        state = passes.state;
        thread = new ReconcilerThread("topology", this::runTimedPass, passes::nextDelay);
    }

    /**
     * Starts the reconciler, which declares nothing until a desired state is set.
     *
     * @param leaderTerm supplies the current leadership term, or 0 on standby
     */
    public static TopologyReconciler open(
            BrokerAddress address, TopologySettings settings, LongSupplier leaderTerm, Clock clock) {
        TopologyReconciler reconciler = new TopologyReconciler(address, settings, leaderTerm, clock);
        reconciler.thread.start();
        return reconciler;
    }

    /** Sets the desired state. Does not wait for RabbitMQ. */
    public void setDesired(ServicesFile file) {
        passes.setDesired(file);
        thread.wake();
    }

    /**
     * Registers the source of pending files, which wait for an edge to be moved. Call this before the first
     * {@link #setDesired}.
     *
     * @param rulesUpdated tests whether the rules (microservices that run inside AION) have adopted the current file
     */
    public void watchPendingFile(PendingFile file, BooleanSupplier rulesUpdated) {
        passes.step.watchPendingFile(file, rulesUpdated);
    }

    /**
     * Sets the objects that AION always needs as the desired state, unless a services.yml is known. Nothing is deleted
     * in that state. Does not block.
     */
    public void setBaselineDesired() {
        state.setBaselineDesired();
        thread.wake();
    }

    /**
     * Sets the running instances, so that their activation hints can be switched off. A hint is the signal by which a
     * new kanban starts an instance. Does not block.
     */
    public void setRunning(Set<Instance> instances) {
        if (state.setRunning(instances)) {
            thread.wake();
        }
    }

    /** Returns the component that spills kanban to disk for stalled receivers. */
    public SpillManager spills() {
        return passes.spills;
    }

    /** Returns the component that opens and closes the routes for batches of kanban. */
    public BatchGates batchGates() {
        return passes.step.batchGates;
    }

    /** Returns the outgoing routes that RabbitMQ has for each microservice. */
    public RoutesInPlace routes() {
        return passes.routes;
    }

    /** Returns the component that handles the backlogs that a route change can't wait for. */
    public BypassedBacklogs bypassedBacklogs() {
        return passes.step.bypassedBacklogs;
    }

    /** Triggers a reconciliation, as after a change of leadership. Does not block. */
    public void wake() {
        thread.wake();
    }

    /**
     * Sets the listener for changes of the topology or its status. It is called on the topology thread and must not
     * block.
     */
    public void setChangeListener(Runnable listener) {
        passes.setChangeListener(listener);
    }

    /** Sets the listener that receives the duration of each reconciliation. */
    public void setPassListener(Consumer<Duration> listener) {
        passListener = listener;
    }

    /** Returns the status after the last reconciliation. */
    public TopologyStatus status() {
        return state.status();
    }

    /** Returns the free bytes on RabbitMQ's disk, or empty if RabbitMQ is unreachable or can't measure them. */
    public Optional<Long> freeDiskBytes() throws InterruptedException {
        try {
            return passes.virtualHost.freeDiskBytes();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns a mover that uses this reconciler's connection. */
    public KanbanMover mover() {
        return passes.mover;
    }

    /** Returns whether a queue is too new to receive kanban, so that its consumer does not need to run yet. */
    public boolean isNew(String queue) {
        return state.isNew(queue);
    }

    /**
     * Returns whether a queue is known not to exist yet. Callers should not query it, because RabbitMQ logs an error
     * each time.
     */
    public boolean isUndeclared(String queue) {
        return state.isUndeclared(queue);
    }

    /** Returns whether RabbitMQ responded to the last poll. If not, the other methods return stale data. */
    public boolean isReachable() {
        return state.status().reachable();
    }

    /**
     * Returns AION's queues as last observed. The data normally lags by up to 9 s: two resync intervals (4 s), plus
     * RabbitMQ's statistics interval (5 s).
     */
    public Collection<QueueState> queues() {
        return state.queues().values();
    }

    /** Returns the last observed state of a queue, if it exists. */
    public Optional<QueueState> queue(String name) {
        return Optional.ofNullable(state.queues().get(name));
    }

    /**
     * Returns the AMQP URL for microservices, whose user may publish and consume but not declare. It is empty until
     * that user exists.
     */
    public Optional<String> microserviceUrl() {
        return passes.virtualHost.microserviceUrl();
    }

    /** Stops reconciling and waits for the thread to end. */
    public void stop() {
        thread.stop(stopTimeout);
        passes.spills.stop();
    }

    /** Stops reconciling and disconnects. The topology remains, so kanban keep flowing. */
    @Override
    public void close() {
        stop();
        passes.disconnect();
    }

    private boolean isStopped() {
        return thread.isStopped();
    }

    private boolean runTimedPass() throws InterruptedException {
        long start = System.nanoTime();
        boolean runAgain = passes.runPass();
        passListener.accept(Duration.ofNanos(System.nanoTime() - start));
        return runAgain;
    }
}

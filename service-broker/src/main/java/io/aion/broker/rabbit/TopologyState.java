package io.aion.broker.rabbit;

import io.aion.broker.topology.Topology;
import io.aion.broker.topology.TopologyCompiler;
import io.aion.services.ServicesFile;
import io.aion.topology.Names.Instance;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The desired topology, the observed queues and the resulting status. One lock coordinates the topology thread with the
 * threads that set a new services.yml.
 */
final class TopologyState {

    private final TopologySettings settings;
    private @Nullable ServicesFile file;
    private Set<Instance> runningInstances = Set.of();
    private boolean isCluster;

    private volatile @Nullable Topology desired;
    private volatile TopologyStatus status = TopologyStatus.UNKNOWN;
    private volatile Map<String, QueueState> queues = Map.of();
    /** The queues that are missing, or were declared too recently to receive kanban. */
    private volatile Set<String> newQueues = Set.of();
    /** The queues that the latest file added and that have not been declared yet. */
    private volatile Set<String> undeclaredQueues = Set.of();

    TopologyState(TopologySettings settings) {
        this.settings = settings;
    }

    /** Sets the baseline, which AION needs regardless of services.yml, as the desired topology, unless a file is known. */
    synchronized void setBaselineDesired() {
        if (file == null) {
            desired = TopologyCompiler.compile(ServicesFile.empty(), settings.limits());
        }
    }

    synchronized void setDesired(ServicesFile file) {
        this.file = file;
        Topology compiled = TopologyCompiler.compile(file, settings.limits(), runningInstances, isCluster);
        // While RabbitMQ is unreachable, the observed queues are stale and can't tell which ones are missing.
        if (status.reachable()) {
            Set<String> missing = new HashSet<>(compiled.queues().keySet());
            missing.removeAll(queues.keySet());
            undeclaredQueues = missing;
        }
        desired = compiled;
        status = status.asOutdated();
    }

    /** Sets whether RabbitMQ has several nodes, and recomputes the desired topology if that has changed. */
    synchronized void setCluster(boolean hasSeveralNodes) {
        if (hasSeveralNodes != isCluster) {
            isCluster = hasSeveralNodes;
            if (file != null) {
                setDesired(file);
            }
        }
    }

    /** Sets the running instances and returns whether the desired topology was recomputed. */
    synchronized boolean setRunning(Set<Instance> instances) {
        if (instances.equals(runningInstances)) {
            return false;
        }
        runningInstances = Set.copyOf(instances);
        if (file == null) {
            return false;
        }
        desired = TopologyCompiler.compile(file, settings.limits(), runningInstances, isCluster);
        return true;
    }

    @Nullable
    Topology desired() {
        return desired;
    }

    /**
     * Returns the file from which a topology was compiled, or empty if there is none or the topology is no longer
     * desired.
     */
    synchronized Optional<ServicesFile> fileOf(Topology topology) {
        return Optional.ofNullable(file).filter(_ -> topology == desired);
    }

    TopologyStatus status() {
        return status;
    }

    Map<String, QueueState> queues() {
        return queues;
    }

    boolean isNew(String queue) {
        return newQueues.contains(queue);
    }

    boolean isUndeclared(String queue) {
        return undeclaredQueues.contains(queue);
    }

    void setNewQueues(Set<String> names) {
        newQueues = names;
    }

    /** Records that all queues of the topology have been declared. */
    synchronized void markDeclared(Topology topology) {
        if (topology == desired) {
            undeclaredQueues = Set.of();
        }
    }

    void setQueues(Map<String, QueueState> queues) {
        this.queues = queues;
    }

    /** Updates the status atomically with respect to a change of the file. */
    synchronized void updateStatus(UnaryOperator<TopologyStatus> change) {
        status = change.apply(status);
    }

    /** Resets everything except the desired state. */
    void reset() {
        queues = Map.of();
        newQueues = Set.of();
        undeclaredQueues = Set.of();
        status = TopologyStatus.UNKNOWN;
    }
}

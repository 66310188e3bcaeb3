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
 * What is wanted of RabbitMQ, what was seen there, and whether both agree. They change under one lock, between the owner's thread and
 * those who tell it of a new file.
 */
final class TopologyState {

    private final TopologySettings settings;
    private @Nullable ServicesFile file;
    private Set<Instance> awake = Set.of();
    /** What AION needs whatever the file says. */
    private final Topology common;

    private volatile @Nullable Topology desired;
    private volatile TopologyStatus status = TopologyStatus.UNKNOWN;
    private volatile Map<String, QueueState> queues = Map.of();
    private volatile Set<String> newQueues = Set.of();
    /** Queues that the last file brought and that were not there at the look before it. */
    private volatile Set<String> undeclared = Set.of();

    TopologyState(TopologySettings settings) {
        this.settings = settings;
        this.common = TopologyCompiler.compile(ServicesFile.empty(), settings.limits());
    }

    /** No file is known yet. */
    synchronized void desireCommon() {
        if (file == null) {
            desired = common;
        }
    }

    /** Whether this is not all that should be there: what else there is may be of a file that is not known yet. */
    boolean isCommon(Topology topology) {
        return topology == common;
    }

    synchronized void desire(ServicesFile file) {
        this.file = file;
        Topology wanted = TopologyCompiler.compile(file, settings.limits(), awake);
        if (status.reachable()) {
            Set<String> missing = new HashSet<>(wanted.queues().keySet());
            missing.removeAll(queues.keySet());
            undeclared = missing;
        }
        desired = wanted;
        status = status.begun();
    }

    /** These numbers run. Returns whether something else is wanted now. */
    synchronized boolean awake(Set<Instance> numbers) {
        if (numbers.equals(awake)) {
            return false;
        }
        awake = Set.copyOf(numbers);
        if (file == null) {
            return false;
        }
        desired = TopologyCompiler.compile(file, settings.limits(), awake);
        return true;
    }

    @Nullable
    Topology desired() {
        return desired;
    }

    /** The file of this topology; empty if it has none, or another one is wanted by now. */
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
        return undeclared.contains(queue);
    }

    void newQueues(Set<String> names) {
        newQueues = names;
    }

    /** All that this topology wants has been declared. */
    synchronized void declared(Topology topology) {
        if (topology == desired) {
            undeclared = Set.of();
        }
    }

    void seen(Map<String, QueueState> queues) {
        this.queues = queues;
    }

    /** Changes the status; a new file does not come in between. */
    synchronized void status(UnaryOperator<TopologyStatus> change) {
        status = change.apply(status);
    }

    /** As after a start, but for what is wanted. */
    void forget() {
        queues = Map.of();
        newQueues = Set.of();
        undeclared = Set.of();
        status = TopologyStatus.UNKNOWN;
    }
}

package io.aion.broker.rabbit;

import io.aion.broker.topology.Topology;
import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.broker.topology.TopologyCompiler;
import io.aion.broker.topology.TopologyEffects.TopologyResult;
import io.aion.broker.topology.TopologyStep.Input;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.services.ServicesFile;
import io.aion.spring.SpillFile;
import io.aion.topology.Names.Instance;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The desired topology, the observed queues and the resulting status. One lock coordinates the topology thread with the
 * threads that set a new services.yml. Changes of the status are logged.
 */
final class TopologyState {

    private static final Logger log = LoggerFactory.getLogger(TopologyReconciler.class);

    private final TopologySettings settings;
    private final VirtualHostSetup virtualHost;
    private final String address;
    private final Clock clock;
    private final DeduplicatingLogger warnings = new DeduplicatingLogger(TopologyReconciler.class, "topology");
    /** The description of RabbitMQ's disk or memory alarm at the last poll, or an empty string. */
    private String alarm = "";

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

    /**
     * Creates the state.
     *
     * @param address RabbitMQ's address without the password
     */
    TopologyState(VirtualHostSetup virtualHost, String address, TopologySettings settings, Clock clock) {
        this.virtualHost = virtualHost;
        this.address = address;
        this.clock = clock;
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

    void setAlarm(String newAlarm) {
        if (newAlarm.isEmpty() != alarm.isEmpty()) {
            log.warn(
                    "{}",
                    newAlarm.isEmpty()
                            ? "RabbitMQ accepts kanban again"
                            : newAlarm + "; senders wait until space is free");
        }
        alarm = newAlarm;
    }

    /**
     * Reports a blocked connection. This method is called on the connection's thread, because the topology thread may
     * be stuck publishing.
     */
    synchronized void onBlocked(String reason) {
        status = status.withAlarm(clock.instant(), "RabbitMQ accepts no kanban: it is " + reason);
    }

    boolean hasAlarm() {
        return !alarm.isEmpty();
    }

    /** Refreshes the resource alarm while a reconciliation is blocked, and returns whether it is still active. */
    boolean refreshAlarm() {
        try {
            setAlarm(ServerAlarm.describe(virtualHost.readNodes()));
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        synchronized (this) {
            status = status.withAlarm(clock.instant(), alarm);
        }
        return hasAlarm();
    }

    /**
     * Records a successful reconciliation. Returns whether {@code reachable} or {@code inPlace} of the status has
     * changed.
     */
    synchronized boolean recordPass(
            Input input, Plan plan, List<String> holdWaits, TopologyResult result, List<SpillFile.Spill> spills) {
        List<String> errors = new ArrayList<>(plan.problems());
        errors.addAll(result.faults());
        queues = QueueState.of(input.observed(), plan.drainingQueues(), spills);
        warnings.warn(plan.problems());
        TopologyStatus previousStatus = status;
        if (!previousStatus.reachable()) {
            log.info("RabbitMQ answers: {}", address);
        }
        List<String> pending = new ArrayList<>(plan.pendingChanges());
        pending.addAll(holdWaits);
        pending.addAll(result.waitReasons());
        List<QueueState> draining =
                queues.values().stream().filter(QueueState::draining).toList();
        // The topology is complete only if no newer services.yml has arrived since this plan was made.
        status = new TopologyStatus(
                clock.instant(),
                true,
                input.desired() == desired && !plan.isUnfinished() && holdWaits.isEmpty(),
                draining,
                errors,
                pending,
                virtualHost.settingDifferences(),
                ServerSettings.UNCHECKABLE_SETTINGS,
                "",
                alarm);
        return status.reachable() != previousStatus.reachable() || status.inPlace() != previousStatus.inPlace();
    }

    /**
     * Records that RabbitMQ did not respond.
     *
     * @param isAmqpReachable whether AMQP still works and only the management API is down
     */
    synchronized void recordOutage(Exception e, boolean isAmqpReachable) {
        String reason = BrokerConnection.describe(e);
        if (status.reachable() || !reason.equals(status.trouble())) {
            log.warn(
                    "RabbitMQ ({}) did not respond: {}. Retrying every {} s",
                    address,
                    reason,
                    settings.resyncInterval().toSeconds());
        }
        status = status.asUnreachable(clock.instant(), reason, isAmqpReachable ? "" : ServerAlarm.UNREACHABLE_MESSAGE);
    }

    /** Resets everything except the desired state. */
    void reset() {
        queues = Map.of();
        newQueues = Set.of();
        undeclaredQueues = Set.of();
        status = TopologyStatus.UNKNOWN;
    }
}

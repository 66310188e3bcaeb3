package io.aion.broker.rabbit;

import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.broker.topology.TopologyEffects.TopologyResult;
import io.aion.broker.topology.TopologyStep.Input;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.spring.SpillFile;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the {@link TopologyState} after each reconciliation and logs what has changed. Only the topology thread uses
 * this class, except for {@link #onBlocked}.
 */
final class TopologyReporter {

    private static final Logger log = LoggerFactory.getLogger(TopologyReconciler.class);

    private final TopologyState state;
    private final VirtualHostSetup virtualHost;
    private final String address;
    private final TopologySettings settings;
    private final Clock clock;
    private final DeduplicatingLogger warnings = new DeduplicatingLogger(TopologyReconciler.class, "topology");
    /** The description of RabbitMQ's disk or memory alarm at the last poll, or an empty string. */
    private String alarm = "";

    /**
     * Creates the reporter.
     *
     * @param address RabbitMQ's address without the password
     */
    TopologyReporter(
            TopologyState state, VirtualHostSetup virtualHost, String address, TopologySettings settings, Clock clock) {
        this.state = state;
        this.virtualHost = virtualHost;
        this.address = address;
        this.settings = settings;
        this.clock = clock;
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
    void onBlocked(String reason) {
        state.updateStatus(last -> last.withAlarm(clock.instant(), "RabbitMQ accepts no kanban: it is " + reason));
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
        state.updateStatus(last -> last.withAlarm(clock.instant(), alarm));
        return hasAlarm();
    }

    /**
     * Records a successful reconciliation. Returns whether {@code reachable} or {@code inPlace} of the status has
     * changed.
     */
    boolean recordPass(
            Input input, Plan plan, List<String> holdWaits, TopologyResult result, List<SpillFile.Spill> spills) {
        List<String> errors = new ArrayList<>(plan.problems());
        errors.addAll(result.faults());
        Map<String, QueueState> queues = QueueState.of(input.observed(), plan.drainingQueues(), spills);
        state.setQueues(queues);
        warnings.warn(plan.problems());
        TopologyStatus previousStatus = state.status();
        if (!previousStatus.reachable()) {
            log.info("RabbitMQ answers: {}", address);
        }
        List<String> pending = new ArrayList<>(plan.pendingChanges());
        pending.addAll(holdWaits);
        pending.addAll(result.waitReasons());
        List<QueueState> draining =
                queues.values().stream().filter(QueueState::draining).toList();
        // The lambda runs under the state's lock. It reports the topology as complete only if no newer services.yml has
        // arrived since this plan was made.
        state.updateStatus(last -> new TopologyStatus(
                clock.instant(),
                true,
                input.desired() == state.desired() && !plan.isUnfinished() && holdWaits.isEmpty(),
                draining,
                errors,
                pending,
                virtualHost.settingDifferences(),
                ServerSettings.UNCHECKABLE_SETTINGS,
                "",
                alarm));
        return !state.status().hasSameStateAs(previousStatus);
    }

    /**
     * Records that RabbitMQ did not respond.
     *
     * @param isAmqpReachable whether AMQP still works and only the management API is down
     */
    void recordOutage(Exception e, boolean isAmqpReachable) {
        String reason = BrokerConnection.describe(e);
        TopologyStatus previousStatus = state.status();
        if (previousStatus.reachable() || !reason.equals(previousStatus.trouble())) {
            log.warn(
                    "RabbitMQ ({}) did not respond: {}. Retrying every {} s",
                    address,
                    reason,
                    settings.resyncInterval().toSeconds());
        }
        state.updateStatus(last ->
                last.asUnreachable(clock.instant(), reason, isAmqpReachable ? "" : ServerAlarm.UNREACHABLE_MESSAGE));
    }
}

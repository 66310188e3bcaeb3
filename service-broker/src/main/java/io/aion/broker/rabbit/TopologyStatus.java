package io.aion.broker.rabbit;

import java.time.Instant;
import java.util.List;

/**
 * The status of the RabbitMQ topology.
 *
 * @param at the time of the last poll; {@link Instant#EPOCH} before the first
 * @param reachable whether RabbitMQ responded to the last poll
 * @param inPlace whether everything that the current services.yml needs is declared and bound
 * @param draining the queues that were removed from services.yml, and still exist
 * @param refused the errors: one message for each object that can't be created or changed, with the reason
 * @param pending the changes in progress
 * @param settings the deviating settings: one sentence for each RabbitMQ setting that differs from AION's recommended
 *     configuration
 * @param settingsNotSeen the unchecked settings: one sentence for each RabbitMQ setting that AION can't read
 * @param trouble the reason why RabbitMQ is unreachable; empty if it is reachable
 * @param alarm the reason why RabbitMQ accepts no messages, such as a full disk or an outage; empty if it accepts them
 */
public record TopologyStatus(
        Instant at,
        boolean reachable,
        boolean inPlace,
        List<QueueState> draining,
        List<String> refused,
        List<String> pending,
        List<String> settings,
        List<String> settingsNotSeen,
        String trouble,
        String alarm) {

    static final TopologyStatus UNKNOWN = new TopologyStatus(
            Instant.EPOCH,
            false,
            false,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            ServerSettings.UNCHECKABLE_SETTINGS,
            "",
            "");

    public TopologyStatus {
        draining = List.copyOf(draining);
        refused = List.copyOf(refused);
        pending = List.copyOf(pending);
        settings = List.copyOf(settings);
    }

    TopologyStatus asUnreachable(Instant now, String reason, String newAlarm) {
        return new TopologyStatus(
                now, false, inPlace, draining, refused, pending, settings, settingsNotSeen, reason, newAlarm);
    }

    /** Returns the status after a change of services.yml, which is not in place yet. */
    TopologyStatus asOutdated() {
        return new TopologyStatus(
                at, reachable, false, draining, refused, pending, settings, settingsNotSeen, trouble, alarm);
    }

    TopologyStatus withAlarm(Instant now, String newAlarm) {
        return new TopologyStatus(
                now, reachable, inPlace, draining, refused, pending, settings, settingsNotSeen, trouble, newAlarm);
    }
}

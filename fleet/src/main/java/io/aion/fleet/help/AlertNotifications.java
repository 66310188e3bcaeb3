package io.aion.fleet.help;

import io.aion.kanban.Kanban;
import io.aion.spring.AtomicFile;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * Sends a notification when a health alert is raised or cleared. A notification is a kanban to the microservice that
 * the {@code trouble} section of services.yml names. {@link OpenTroubles} decides which notifications are due. Sent
 * alerts are stored, so that a restart does not repeat them. Log lines call a notification a "call for help". Not
 * thread-safe.
 */
public final class AlertNotifications {

    private static final Logger LOG = LoggerFactory.getLogger(AlertNotifications.class);

    /** Sends a kanban to a microservice on this device. */
    @FunctionalInterface
    public interface KanbanSender {

        /** Sends the kanban, and waits for RabbitMQ's confirm. */
        void send(String service, Kanban kanban) throws IOException;
    }

    private final AtomicFile stateFile;
    private final Supplier<String> deviceName;
    private final KanbanSender sender;
    private final Clock clock;
    private final OpenTroubles openAlerts;

    /**
     * Loads the open alerts.
     *
     * @param file stores the alerts that were raised and not yet cleared
     */
    public AlertNotifications(Path file, Supplier<String> deviceName, KanbanSender sender, Clock clock) {
        stateFile = AtomicFile.secret(file);
        this.deviceName = deviceName;
        this.sender = sender;
        this.clock = clock;
        openAlerts = new OpenTroubles(load(stateFile));
    }

    /**
     * Sends the due notifications.
     *
     * @param nowMs milliseconds since startup
     * @param hasPersonalData whether a reason may quote a person's ID. AION then neither stores nor repeats reasons,
     *     because that ID may be erased meanwhile
     * @return the reason why a notification could not be sent, or an empty string
     */
    public String sendDue(String service, List<DeviceTrouble> alerts, long nowMs, boolean hasPersonalData) {
        List<TroubleNotification> stored = openAlerts.raisedNotifications();
        if (hasPersonalData) {
            openAlerts.forgetReasons();
        }
        if (!stored.equals(openAlerts.raisedNotifications())) {
            save();
        }
        // Send nothing while the local RabbitMQ blocks publishers. RabbitMQ would buffer every attempt, and later
        // deliver them all as duplicates.
        boolean isRabbitMqBlocked =
                alerts.stream().anyMatch(alert -> alert.worker().isEmpty() && alert.kind() == PipelineTrouble.BLOCKED);
        for (TroubleNotification notification :
                openAlerts.update(alerts, nowMs, clock.instant().truncatedTo(ChronoUnit.MILLIS))) {
            if (isRabbitMqBlocked) {
                return "a health alert is delayed until RabbitMQ accepts kanban again";
            }
            try {
                sender.send(
                        service,
                        Kanban.of(notification.toMetadata(deviceName.get())).withConnectionKey(notification.state()));
            } catch (IOException e) {
                return "a health alert can't be sent to " + service + ": " + e.getMessage();
            }
            openAlerts.markSent(notification);
            if (hasPersonalData) {
                openAlerts.forgetReasons();
            }
            save();
        }
        return "";
    }

    private void save() {
        try {
            stateFile.writeJson(openAlerts.raisedNotifications());
        } catch (IOException e) {
            LOG.warn("{} can't be written, so a restart may repeat a health alert: {}", stateFile, e.toString());
        }
    }

    private static List<TroubleNotification> load(AtomicFile stateFile) {
        try {
            return stateFile.readJson(TroubleNotification[].class).map(List::of).orElse(List.of());
        } catch (IOException | JacksonException e) {
            LOG.warn("{} can't be read, so ongoing health alerts are raised again: {}", stateFile, e.toString());
            return List.of();
        }
    }
}

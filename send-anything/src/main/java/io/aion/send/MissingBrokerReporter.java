package io.aion.send;

import io.aion.fleet.health.HealthWatch;
import io.aion.fleet.help.EventPlanner;
import io.aion.fleet.help.EventWriter;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.SerialScheduler;
import io.aion.spring.WorkerHealth;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnResource;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;

/**
 * Writes a Kubernetes Event when the service broker is down, because the service broker cannot report that itself.
 * Active only in a pod.
 */
@ConditionalOnResource(resources = "file:" + EventWriter.SERVICE_ACCOUNT_FOLDER + "/token")
final class MissingBrokerReporter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MissingBrokerReporter.class);
    private static final Duration INTERVAL = Duration.ofSeconds(20);

    private final HealthWatch health;
    private final EventWriter events;
    private final EventPlanner planner = new EventPlanner();
    private final SerialScheduler scheduler = new SerialScheduler(
            Thread.ofVirtual().name("missing-broker-reporter"),
            e -> LOG.warn(
                    "could not create the Kubernetes Event that reports an unresponsive service broker: {}",
                    e.getMessage()));

    MissingBrokerReporter(HealthWatch health, Clock clock) {
        this.health = health;
        events = new EventWriter(clock);
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        scheduler.repeat(INTERVAL, this::check);
    }

    private void check() {
        // The argument false skips reading the dead-letter queues.
        WorkerHealth current = health.current(false);
        List<DeviceTrouble> brokerAlerts = current.troubles().stream()
                .filter(alert -> alert.reportsUnresponsive("service-broker"))
                .toList();
        planner.update(brokerAlerts, current.uptimeMs(), events);
    }

    @Override
    public void close() {
        scheduler.close();
    }
}

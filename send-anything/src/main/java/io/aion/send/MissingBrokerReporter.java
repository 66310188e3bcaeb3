package io.aion.send;

import io.aion.fleet.health.HealthWatch;
import io.aion.fleet.help.EventPlanner;
import io.aion.fleet.help.EventWriter;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.WorkerHealth;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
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
    private static final int INTERVAL_SECONDS = 20;

    private final HealthWatch health;
    private final EventWriter events;
    private final EventPlanner planner = new EventPlanner();
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("missing-broker-reporter").factory());

    MissingBrokerReporter(HealthWatch health, Clock clock) {
        this.health = health;
        events = new EventWriter(clock);
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        scheduler.scheduleWithFixedDelay(this::check, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void check() {
        try {
            // The argument false skips reading the dead-letter queues.
            WorkerHealth current = health.current(false);
            List<DeviceTrouble> brokerAlerts = current.troubles().stream()
                    .filter(alert -> alert.reportsUnresponsive("service-broker"))
                    .toList();
            planner.update(brokerAlerts, current.uptimeMs(), events);
        } catch (RuntimeException e) {
            LOG.warn(
                    "could not create the Kubernetes Event that reports an unresponsive service broker: {}",
                    e.getMessage());
        }
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }
}

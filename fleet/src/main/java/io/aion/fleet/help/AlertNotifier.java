package io.aion.fleet.help;

import io.aion.fleet.health.HealthWatch;
import io.aion.fleet.health.HomeWatch;
import io.aion.services.ServicesFile;
import io.aion.services.TroubleTargets;
import io.aion.spring.AionHome;
import io.aion.spring.SecretFiles;
import io.aion.spring.SerialScheduler;
import io.aion.spring.WorkerHealth;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the device's health every 10 s, sends alert notifications through microservices, and sends a heartbeat to an
 * external monitor. The health check runs only if the {@code trouble} section of services.yml configures notifications
 * or a heartbeat.
 */
public final class AlertNotifier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AlertNotifier.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    private final HealthWatch healthWatch;
    private final HomeWatch homeWatch;
    private final Supplier<ServicesFile> servicesFile;
    private final AlertNotifications notifications;
    private final Heartbeat heartbeat;
    private final SerialScheduler scheduler = new SerialScheduler(
            Thread.ofVirtual().name("help-caller"), e -> LOG.error("the health check failed; AION will retry", e));
    private volatile String sendFailure = "";

    public AlertNotifier(
            HealthWatch healthWatch,
            HomeWatch homeWatch,
            AionHome home,
            Supplier<ServicesFile> servicesFile,
            Supplier<String> deviceName,
            AlertNotifications.KanbanSender sender,
            Clock clock) {
        this.healthWatch = healthWatch;
        this.homeWatch = homeWatch;
        this.servicesFile = servicesFile;
        notifications = new AlertNotifications(home.devices().resolve("help.json"), deviceName, sender, clock);
        heartbeat = new Heartbeat(new SecretFiles(home.root().resolve("secrets")));
    }

    /** Sends the heartbeat through this proxy, and directly only if that fails. */
    public void useProxy(HeartbeatProxy proxy) {
        heartbeat.useProxy(proxy);
    }

    /** Starts the background thread. */
    public void start() {
        long startNanos = System.nanoTime();
        scheduler.repeat(Duration.ZERO, CHECK_INTERVAL, () -> {
            String previousFailure = failure();
            try {
                check(Duration.ofNanos(System.nanoTime() - startNanos).toMillis());
            } finally {
                if (previousFailure.isEmpty() && !failure().isEmpty()) {
                    LOG.warn("{}", failure());
                }
            }
        });
    }

    /**
     * Returns why an alert notification (a "call for help" in messages) or the heartbeat cannot be sent, or an empty
     * string.
     */
    public String failure() {
        return !sendFailure.isEmpty() || heartbeat.failure().isEmpty()
                ? sendFailure
                : "the heartbeat fails: " + heartbeat.failure();
    }

    @Override
    public void close() {
        scheduler.close();
    }

    /**
     * Runs one check.
     *
     * @param now milliseconds since startup
     */
    void check(long now) {
        homeWatch.sample(now);
        ServicesFile services = servicesFile.get();
        TroubleTargets targets = services.trouble();
        if (targets.equals(TroubleTargets.NONE)) {
            sendFailure = "";
            // An empty URL turns the heartbeat off and clears its last failure.
            heartbeat.sendIfDue("", now);
            return;
        }
        // The argument is includeDeadLetters.
        WorkerHealth currentHealth = healthWatch.current(true);
        // Do not send alerts about the microservices that deliver the notifications: each notification could trigger
        // another alert.
        NotificationRoute route = NotificationRoute.of(services);
        sendFailure = targets.to().isEmpty()
                ? ""
                : notifications.sendDue(
                        targets.to(),
                        currentHealth.troubles().stream()
                                .filter(alert -> !route.isAffectedBy(alert))
                                .toList(),
                        now,
                        services.microservices().values().stream()
                                .anyMatch(service -> service.personalData().isPresent()));
        // Send the heartbeat only while the device is healthy, so that the external monitor notices a problem.
        // trouble() is the worst alert that affects the pipeline, whereas troubles() lists all alerts.
        if (sendFailure.isEmpty()
                && currentHealth.trouble().isEmpty()
                && currentHealth.troubles().stream().noneMatch(route::stopsHeartbeat)) {
            heartbeat.sendIfDue(targets.heartbeat(), now);
        }
    }
}

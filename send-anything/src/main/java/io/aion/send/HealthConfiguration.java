package io.aion.send;

import io.aion.fleet.health.HealthWatch;
import io.aion.fleet.health.HomeWatch;
import io.aion.fleet.help.AlertNotifier;
import io.aion.fleet.help.AlertPublisher;
import io.aion.fleet.workers.DeviceApi;
import io.aion.messaging.BrokerAddress;
import io.aion.send.api.HealthController;
import io.aion.send.transfer.Transfers;
import io.aion.send.trust.HttpProxy;
import io.aion.spring.AionHome;
import io.aion.spring.AionProperties;
import io.aion.spring.ManagementQueues;
import io.aion.spring.MeterSource;
import io.aion.spring.WorkerHealth;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.PropertySource;

/** Configures this device's health checks and the notifications about health alerts. */
@Configuration(proxyBeanMethods = false)
@Import({HealthController.class, MissingBrokerReporter.class})
@PropertySource("classpath:io/aion/send/health.properties")
class HealthConfiguration {

    @Bean
    HomeWatch homeWatch(AionHome home, LocalDeviceView device) {
        return new HomeWatch(home, device.servicesView()::current);
    }

    @Bean
    HealthWatch healthWatch(DeviceApi api, HomeWatch home, Transfers transfers, Clock clock) {
        return new HealthWatch(api, home::troubles, transfers::receivedFor, clock);
    }

    /**
     * Exports the health alerts (troubles) as metrics. They are refreshed less often than other meters, because each
     * health check calls all other services.
     */
    @Bean
    MeterSource troubleMeters(HealthWatch watch, AionProperties aion, MeterRegistry registry) {
        return new TroubleMeters(
                // The argument false skips reading the dead-letter queues.
                () -> watch.current(false).troubles(),
                Duration.ofSeconds(30),
                registry,
                aion.meters().maxInstances());
    }

    /**
     * Reports the status TROUBLE while a health alert is ongoing. Past events leave the status UP. So do warnings,
     * because a new release may add a warning about a file that works. Only the health group {@code pipeline} takes
     * TROUBLE into account.
     */
    @Bean
    HealthIndicator troublesHealthIndicator(HealthWatch watch) {
        return () -> watch.currentWithTimeout()
                .map(WorkerHealth::troubles)
                .map(alerts -> Health.status(
                                alerts.stream().allMatch(alert -> alert.kind().isInformational()) ? "UP" : "TROUBLE")
                        .withDetail("troubles", alerts))
                .orElseGet(Health::unknown)
                .build();
    }

    @Bean
    AlertNotifier helpCaller(
            HealthWatch health,
            HomeWatch homeWatch,
            AionHome home,
            LocalDeviceView device,
            AionProperties aion,
            BrokerAddress address,
            SendAnythingProperties properties,
            Clock clock) {
        AlertPublisher publisher =
                new AlertPublisher(address, new ManagementQueues(aion.rabbitmq().managementUrl(), address), clock);
        AlertNotifier notifier = new AlertNotifier(
                health, homeWatch, home, device.servicesView()::current, device::name, publisher, clock);
        if (!properties.proxy().isEmpty()) {
            notifier.useProxy(new HttpProxy(properties.proxy()));
        }
        return notifier;
    }

    @Bean
    ApplicationListener<ApplicationReadyEvent> helpCallerStart(AlertNotifier notifier) {
        return _ -> notifier.start();
    }
}

package io.aion.status;

import io.aion.cache.CacheSettings;
import io.aion.messaging.BrokerAddress;
import io.aion.rules.Coverage;
import io.aion.spring.AionHome;
import io.aion.spring.AionMeter;
import io.aion.spring.AionProperties;
import io.aion.spring.BoundedMeters;
import io.aion.spring.MeterSource;
import io.aion.spring.ServicesView;
import io.aion.status.api.AlarmController;
import io.aion.status.api.RuleController;
import io.aion.status.api.SnapshotController;
import io.aion.status.api.TagController;
import io.aion.status.cache.RedisConnections;
import io.aion.status.rules.CoverageWatch;
import io.aion.status.rules.FileLockOwnership;
import io.aion.status.rules.LeaseOwnership;
import io.aion.status.rules.RuleHost;
import io.aion.status.rules.RuleOwnership;
import io.aion.status.snapshots.SnapshotScheduler;
import io.aion.status.snapshots.SnapshotStore;
import io.aion.status.watch.LiveBoard;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * Configures the rules, their alarms and the snapshots of their state. A rule is a built-in microservice that only
 * computes, and runs inside this process. The bean with an empty {@code destroyMethod} is closed by
 * {@link StatusKanbanLifecycle}.
 */
@Configuration(proxyBeanMethods = false)
@Import({CoverageWatch.class, AlarmController.class, RuleController.class, SnapshotController.class, TagController.class
})
class RuleConfiguration {

    @Bean(destroyMethod = "")
    RuleHost ruleHost(
            AionProperties aion,
            AionHome home,
            BrokerAddress address,
            ServicesView file,
            RedisConnectionFactory redis,
            LiveBoard board,
            Environment environment,
            Clock clock) {
        CacheSettings cache = aion.redis().cacheSettings();
        String servicesDir = environment.getProperty("aion.service-broker.services-dir", "");
        RuleHost host = new RuleHost(
                new RuleHost.Settings(
                        address,
                        home,
                        servicesDir.isEmpty() ? home.config() : Path.of(servicesDir),
                        aion.deviceName(),
                        cache),
                file,
                RedisConnections.createWaitingTemplate(redis),
                board::oldestUnfinishedFlowStart,
                clock);
        // Rules acknowledge a kanban seconds after processing it, so RabbitMQ overstates their backlog. The live status
        // therefore asks the rules how many of their unacknowledged kanban are still unprocessed.
        board.setUnprocessedCounter(host::waitingCount);
        return host;
    }

    @Bean
    RuleOwnership ruleOwnership(AionHome home, StatusKanbanProperties properties, Clock clock) {
        return properties.lease().isEmpty()
                ? new FileLockOwnership(home)
                : LeaseOwnership.inPod(properties.lease(), clock);
    }

    /** Exposes how many limits each alarm rule has, and how many of them receive valid values. */
    @Bean
    MeterSource coverageMeters(CoverageWatch watch, AionProperties aion, MeterRegistry registry) {

        BoundedMeters<String> meters =
                new BoundedMeters<>(registry, "limits", aion.meters().maxInstances(), rule -> {
                    Supplier<Coverage> coverage =
                            () -> watch.current().getOrDefault(rule, new Coverage(0, List.of(), Set.of()));
                    return List.of(
                            AionMeter.LIMITS.gauge(
                                    registry, () -> coverage.get().limits(), rule),
                            AionMeter.LIMITS_CHECKED.gauge(
                                    registry, () -> coverage.get().checkedCount(), rule));
                });
        return () -> meters.update(watch.current().keySet());
    }

    @Bean
    SnapshotStore snapshotStore(StringRedisTemplate redis, BrokerAddress address) {
        return new SnapshotStore(redis, address.virtualHost());
    }

    @Bean(initMethod = "start")
    SnapshotScheduler snapshotKeeper(RuleHost rules, ServicesView file, SnapshotStore store, Clock clock) {
        return new SnapshotScheduler(rules, file, store, clock);
    }
}

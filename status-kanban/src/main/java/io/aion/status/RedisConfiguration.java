package io.aion.status;

import io.aion.messaging.BrokerAddress;
import io.aion.spring.AionProperties;
import io.aion.spring.MeterSource;
import io.aion.spring.OpenPath;
import io.aion.status.api.HeldPayloadsController;
import io.aion.status.api.StaticController;
import io.aion.status.api.StaticErasureController;
import io.aion.status.cache.RedisConnections;
import io.aion.status.statics.StaticStore;
import io.aion.status.statics.StaticTopics;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * Configures the Redis connection and the static kanban, which are values that Redis retains under a topic. The bean
 * with an empty {@code destroyMethod} is closed by {@link StatusKanbanLifecycle}.
 */
@Configuration(proxyBeanMethods = false)
@Import({StaticController.class, StaticErasureController.class, HeldPayloadsController.class})
class RedisConfiguration {

    /**
     * Exempts the HTTP API for static kanban from authentication. Authentication would protect nothing, because any
     * caller can store and delete static kanban through the gRPC API, which comes from AION's predecessor aion-core.
     */
    @Bean
    OpenPath staticKanbanPath() {
        return new OpenPath("/api/static/");
    }

    @Bean
    MeterSource cacheMeters(StaticStore store, MeterRegistry registry) {
        return new CacheMeters(store::memoryUsage, registry);
    }

    /** Reports whether Redis is available for static kanban. It does not affect readiness. */
    @Bean
    HealthIndicator staticKanbanHealthIndicator(StaticStore store) {
        return () -> store.isReachable()
                ? Health.up().build()
                : Health.down().withDetail("reason", "Redis did not respond").build();
    }

    @Bean
    RedisConnectionFactory redisConnectionFactory(AionProperties aion, StatusKanbanProperties properties) {
        return RedisConnections.createFactory(
                aion.redis().url(), properties.staticKanban().timeout());
    }

    @Bean
    StringRedisTemplate redisTemplate(RedisConnectionFactory connections) {
        return new StringRedisTemplate(connections);
    }

    @Bean
    StaticStore staticStore(StringRedisTemplate redis, BrokerAddress address, StatusKanbanProperties properties) {
        StatusKanbanProperties.StaticKanban limits = properties.staticKanban();
        return new StaticStore(
                redis,
                address.virtualHost(),
                new StaticStore.StorageLimits(
                        limits.maxTopics(),
                        limits.maxEntries(),
                        limits.maxBytes().toBytes()));
    }

    @Bean(destroyMethod = "")
    StaticTopics staticTopics(StaticStore store, StatusKanbanProperties properties) {
        // recheck: the pause before a subscription tries Redis again after an outage.
        return new StaticTopics(
                store,
                properties.staticKanban().maxSubscribers(),
                properties.staticKanban().recheck());
    }
}

package io.aion.status;

import io.aion.cache.CacheSettings;
import io.aion.log.LogReaderFactory;
import io.aion.messaging.BrokerAddress;
import io.aion.services.ServicesFile;
import io.aion.spring.AionHome;
import io.aion.spring.AionProperties;
import io.aion.spring.CommonConfiguration;
import io.aion.spring.ManagementQueues;
import io.aion.spring.MeterSource;
import io.aion.spring.OpenPath;
import io.aion.spring.ServicesView;
import io.aion.spring.audit.AuditConfiguration;
import io.aion.status.api.AlarmController;
import io.aion.status.api.ApiFaults;
import io.aion.status.api.BoardController;
import io.aion.status.api.BoardFeed;
import io.aion.status.api.HistoryController;
import io.aion.status.api.KanbanController;
import io.aion.status.api.LiveVideoController;
import io.aion.status.api.RuleController;
import io.aion.status.api.SnapshotController;
import io.aion.status.api.StaticController;
import io.aion.status.api.StaticErasureController;
import io.aion.status.board.Board;
import io.aion.status.cache.RedisConnections;
import io.aion.status.gateway.DirectSend;
import io.aion.status.gateway.GatewayConnections;
import io.aion.status.gateway.GatewaySending;
import io.aion.status.gateway.GatewaySettings;
import io.aion.status.gateway.GrpcServer;
import io.aion.status.gateway.Instances;
import io.aion.status.gateway.KanbanCalls;
import io.aion.status.gateway.UnlistedSenders;
import io.aion.status.history.BoardHistory;
import io.aion.status.rules.RuleHost;
import io.aion.status.snapshots.SnapshotKeeper;
import io.aion.status.snapshots.SnapshotStore;
import io.aion.status.statics.StaticStore;
import io.aion.status.statics.StaticTopics;
import io.aion.status.watch.CyclePrecedence;
import io.aion.status.watch.CycleWatch;
import io.aion.status.watch.DepthWatch;
import io.aion.status.watch.InstanceProcesses;
import io.aion.status.watch.LiveBoard;
import io.aion.status.watch.LogWatch;
import io.aion.status.window.Rules;
import io.grpc.ServerInterceptor;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.grpc.MetricCollectingServerInterceptor;
import java.net.URI;
import java.time.Clock;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** The connection to Redis, and the static kanban in it. */
@Configuration(proxyBeanMethods = false)
@Import({StaticController.class, StaticErasureController.class})
class RedisConfiguration {

    /** The gRPC interface of the original keeps and deletes them without asking who calls. */
    @Bean
    OpenPath staticKanbanPath() {
        return new OpenPath("/api/static/");
    }

    @Bean
    MeterSource cacheMeters(StaticStore store, ObjectProvider<MeterRegistry> registry) {
        return registry.stream()
                .findFirst()
                .<MeterSource>map(meters -> new CacheMeters(store::use, meters))
                .orElse(() -> {});
    }

    /** What static kanban need; shown, and no part of readiness. */
    @Bean
    HealthIndicator staticKanbanHealthIndicator(StaticStore store) {
        return () -> store.answers()
                ? Health.up().build()
                : Health.down().withDetail("reason", "Redis does not answer").build();
    }

    @Bean
    JedisConnectionFactory redisConnectionFactory(AionProperties aion, StatusKanbanProperties properties) {
        return RedisConnections.factory(
                aion.redis().url(), properties.staticKanban().timeout());
    }

    @Bean
    StringRedisTemplate redisTemplate(JedisConnectionFactory connections) {
        return new StringRedisTemplate(connections);
    }

    @Bean
    StaticStore staticStore(StringRedisTemplate redis, BrokerAddress address, StatusKanbanProperties properties) {
        StatusKanbanProperties.StaticKanban limits = properties.staticKanban();
        return new StaticStore(
                redis,
                address.virtualHost(),
                new StaticStore.Limits(
                        limits.maxTopics(),
                        limits.maxEntries(),
                        limits.maxBytes().toBytes()));
    }

    @Bean(destroyMethod = "")
    StaticTopics staticTopics(StaticStore store, StatusKanbanProperties properties) {
        return new StaticTopics(
                store,
                properties.staticKanban().maxSubscribers(),
                properties.staticKanban().recheck());
    }
}

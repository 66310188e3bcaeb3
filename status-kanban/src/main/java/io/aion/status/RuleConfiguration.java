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

/** The rules, their alarms, and the snapshots of alarms. */
@Configuration(proxyBeanMethods = false)
@Import({AlarmController.class, RuleController.class, SnapshotController.class})
class RuleConfiguration {


    @Bean(destroyMethod = "")
    RuleHost ruleHost(
            AionProperties aion,
            AionHome home,
            BrokerAddress address,
            ServicesView file,
            StringRedisTemplate template,
            LiveBoard board,
            Clock clock) {
        URI redis = URI.create(aion.redis().url());
        CacheSettings cache = new CacheSettings(
                redis.getHost(),
                redis.getPort() < 0 ? CacheSettings.PORT : redis.getPort(),
                CacheSettings.PAYLOAD_IN_CACHE,
                CacheSettings.PAYLOAD_KEEP);
        RuleHost host = new RuleHost(
                new RuleHost.Settings(address, home, aion.deviceName(), cache),
                file,
                template,
                board::oldestUnfinished,
                clock);
        board.countHeldWith(host::waiting);
        return host;
    }

    @Bean
    SnapshotStore snapshotStore(StringRedisTemplate redis, BrokerAddress address) {
        return new SnapshotStore(redis, address.virtualHost());
    }

    @Bean(initMethod = "start")
    SnapshotKeeper snapshotKeeper(RuleHost rules, ServicesView file, SnapshotStore store, Clock clock) {
        return new SnapshotKeeper(rules, file, store, clock);
    }
}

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

/** Everything of status-kanban; what composes it imports this class. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(StatusKanbanProperties.class)
@Import({
    CommonConfiguration.class,
    AuditConfiguration.class,
    AlarmController.class,
    BoardController.class,
    HistoryController.class,
    LiveVideoController.class,
    RuleController.class,
    SnapshotController.class,
    StaticController.class,
    StaticErasureController.class,
    KanbanController.class,
    ApiFaults.class
})
public class StatusKanbanConfiguration {

    /** The gRPC interface of the original keeps and deletes them without asking who calls. */
    @Bean
    OpenPath staticKanbanPath() {
        return new OpenPath("/api/static/");
    }

    @Bean
    ServicesView statusFileView(AionHome home) {
        return new ServicesView(home.servicesFile());
    }

    @Bean
    LiveBoard liveBoard(StatusKanbanProperties properties, ServicesView file, Clock clock) {
        StatusKanbanProperties.Board board = properties.board();
        LiveBoard live = new LiveBoard(
                new Board.Limits(Board.Limits.DEFAULT.instances(), board.ids(), board.expected(), board.grace()),
                clock);
        file.onChange(live::routes);
        return live;
    }

    @Bean
    MeterSource boardMeters(LiveBoard board, AionProperties aion, ObjectProvider<MeterRegistry> registry) {
        return registry.stream()
                .findFirst()
                .<MeterSource>map(
                        meters -> new BoardMeters(board, meters, aion.meters().maxInstances()))
                .orElse(() -> {});
    }

    @Bean
    MeterSource cycleMetrics(LiveBoard board, AionProperties aion, ObjectProvider<MeterRegistry> registry) {
        return registry.stream()
                .findFirst()
                .<MeterSource>map(
                        meters -> new CycleMetrics(board, meters, aion.meters().maxInstances()))
                .orElse(() -> {});
    }

    @Bean
    CycleWatch cycleWatch(
            LiveBoard board,
            LogWatch log,
            ServicesView file,
            AionHome home,
            StatusKanbanProperties properties,
            Clock clock) {
        CycleWatch watch = new CycleWatch(
                board,
                log::reading,
                new InstanceProcesses(home.root()),
                new CyclePrecedence(properties.storePidFile()),
                clock);
        file.onChange(watch::file);
        return watch;
    }

    @Bean
    MeterSource cacheMeters(StaticStore store, ObjectProvider<MeterRegistry> registry) {
        return registry.stream()
                .findFirst()
                .<MeterSource>map(meters -> new CacheMeters(store::use, meters))
                .orElse(() -> {});
    }

    /** Part of readiness. Redis is not asked: without it kanban flow, and calls about static kanban say what is amiss. */
    @Bean
    HealthIndicator statusKanbanHealthIndicator(LogWatch log) {
        return () -> log.reading()
                ? Health.up().build()
                : Health.down()
                        .withDetail("reason", "the board can't read the log of finished kanban on RabbitMQ")
                        .build();
    }

    /** What static kanban need; shown, and no part of readiness. */
    @Bean
    HealthIndicator staticKanbanHealthIndicator(StaticStore store) {
        return () -> store.answers()
                ? Health.up().build()
                : Health.down().withDetail("reason", "Redis does not answer").build();
    }

    @Bean(destroyMethod = "")
    LogWatch logWatch(LogReaderFactory readers, LiveBoard board, StatusKanbanProperties properties, Clock clock) {
        return new LogWatch(
                readers,
                board,
                properties.board().lookBack(),
                properties.board().depthsEvery(),
                clock);
    }

    @Bean(destroyMethod = "")
    DepthWatch depthWatch(
            LogWatch log,
            LiveBoard live,
            AionProperties aion,
            BrokerAddress address,
            StatusKanbanProperties properties) {
        StatusKanbanProperties.Board board = properties.board();
        return new DepthWatch(
                log,
                live,
                aion.rabbitmq().managementUrl(),
                address,
                board.depthsEvery(),
                board.countsEvery(),
                board.maxQueues());
    }

    @Bean(destroyMethod = "")
    BoardFeed boardFeed(LiveBoard board, StatusKanbanProperties properties) {
        return new BoardFeed(
                board, properties.board().every(), properties.board().maxSubscribers());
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

    @Bean(initMethod = "start", destroyMethod = "")
    BoardHistory boardHistory(LiveBoard board, StringRedisTemplate redis, BrokerAddress address, Clock clock) {
        return new BoardHistory(board::glance, redis, address.virtualHost(), clock);
    }

    @Bean(destroyMethod = "")
    StaticTopics staticTopics(StaticStore store, StatusKanbanProperties properties) {
        return new StaticTopics(
                store,
                properties.staticKanban().maxSubscribers(),
                properties.staticKanban().recheck());
    }

    @Bean
    GatewaySettings gatewaySettings(StatusKanbanProperties properties, AionHome home) {
        StatusKanbanProperties.Gateway gateway = properties.gateway();
        return new GatewaySettings(
                new Rules(
                        gateway.window(),
                        gateway.windowBytes().toBytes(),
                        gateway.patience(),
                        gateway.handledAfter(),
                        gateway.outputs(),
                        gateway.resendWithin()),
                gateway.confirmWithin(),
                gateway.attempts(),
                gateway.remembered(),
                gateway.maxInstances(),
                properties.grpc().maxReceivers(),
                gateway.sendersKeptFor(),
                Math.toIntExact(properties.grpc().maxMessage().toBytes()),
                home.data());
    }

    @Bean(destroyMethod = "")
    GatewayConnections gatewayLinks(BrokerAddress address, GatewaySettings settings, Clock clock) {
        return GatewayConnections.open(address, settings, clock);
    }

    @Bean(destroyMethod = "")
    Instances instances(
            GatewayConnections links,
            GatewaySettings settings,
            LiveBoard board,
            ServicesView file,
            AionProperties aion) {
        Supplier<String> deviceName = () -> {
            ServicesFile current = file.current();
            return current.deviceName().isEmpty() ? aion.deviceName() : current.deviceName();
        };
        return new Instances(links, settings, deviceName, board::handled);
    }

    @Bean(destroyMethod = "")
    UnlistedSenders strangers(GatewayConnections links) {
        return new UnlistedSenders(links);
    }

    @Bean(destroyMethod = "")
    DirectSend directSend(GatewayConnections links, AionProperties aion, BrokerAddress address, ServicesView file) {
        return new DirectSend(links, new ManagementQueues(aion.rabbitmq().managementUrl(), address), file);
    }

    @Bean(destroyMethod = "")
    GrpcServer grpcServer(
            StatusKanbanProperties properties,
            GatewaySettings settings,
            Instances instances,
            UnlistedSenders strangers,
            ServicesView file,
            StaticStore statics,
            StaticTopics topics,
            ObjectProvider<MeterRegistry> registry) {
        StatusKanbanProperties.Grpc grpc = properties.grpc();
        return new GrpcServer(
                new GrpcServer.Settings(
                        grpc.address(),
                        grpc.port(),
                        settings.maxMessageBytes(),
                        grpc.permitPingsEvery(),
                        grpc.pingAfter(),
                        grpc.pingTimeout()),
                new KanbanCalls(instances, new GatewaySending(instances, strangers, file, settings), statics, topics),
                registry.stream().findFirst().<ServerInterceptor>map(MetricCollectingServerInterceptor::new).stream()
                        .toList());
    }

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

    @Bean
    StatusKanbanLifecycle statusKanbanLifecycle(
            StatusKanbanProperties properties,
            ServicesView file,
            LogWatch log,
            DepthWatch depths,
            BoardFeed feed,
            BoardHistory history,
            StaticTopics topics,
            GatewayConnections links,
            Instances instances,
            UnlistedSenders strangers,
            DirectSend direct,
            GrpcServer server,
            RuleHost rules) {
        return new StatusKanbanLifecycle(
                properties.fileEvery(),
                file,
                new StatusKanbanLifecycle.Watching(log, depths, feed, history),
                topics,
                new StatusKanbanLifecycle.Gateway(links, instances, strangers, direct, server),
                rules);
    }
}

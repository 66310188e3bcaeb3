package io.aion.status;

import io.aion.log.LogReaderFactory;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.AionHome;
import io.aion.spring.AionProperties;
import io.aion.spring.KnownSecrets;
import io.aion.spring.ManagementQueues;
import io.aion.spring.MeterSource;
import io.aion.spring.ServicesView;
import io.aion.status.api.BoardController;
import io.aion.status.api.BoardFactsController;
import io.aion.status.api.BoardFeed;
import io.aion.status.api.HistoryController;
import io.aion.status.board.Board;
import io.aion.status.history.BoardHistory;
import io.aion.status.rules.RuleOwnership;
import io.aion.status.watch.CyclePrecedence;
import io.aion.status.watch.CycleWatch;
import io.aion.status.watch.DepthWatch;
import io.aion.status.watch.FailoverRiskWatch;
import io.aion.status.watch.InstanceProcesses;
import io.aion.status.watch.LiveBoard;
import io.aion.status.watch.LogWatch;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * Configures the board, which is the live status of all instances, and the watchers that feed it. The beans with an
 * empty {@code destroyMethod} are closed in order by {@link StatusKanbanLifecycle}.
 */
@Configuration(proxyBeanMethods = false)
@Import({BoardController.class, BoardFactsController.class, HistoryController.class})
class BoardConfiguration {

    @Bean
    LiveBoard liveBoard(StatusKanbanProperties properties, ServicesView file, AionHome home, Clock clock) {
        StatusKanbanProperties.Board boardProperties = properties.board();
        // ids: how many recent kanban IDs are remembered. expected: how many kanban in transit are tracked per
        // instance. grace: how long a kanban may be in transit before it counts as missing.
        LiveBoard liveBoard = new LiveBoard(
                new Board.MemoryLimits(
                        Board.MemoryLimits.DEFAULT.maxUnlistedInstances(),
                        boardProperties.ids(),
                        boardProperties.expected(),
                        boardProperties.grace()),
                clock);
        liveBoard.setMasker(new KnownSecrets(home, file::current, List::of)::mask);
        file.onChange(liveBoard::updateRoutes);
        return liveBoard;
    }

    @Bean
    MeterSource boardMeters(LiveBoard board, AionProperties aion, MeterRegistry registry) {
        return new BoardMeters(board, registry, aion.meters().maxInstances());
    }

    @Bean
    MeterSource cycleMetrics(LiveBoard board, AionProperties aion, MeterRegistry registry) {
        return new CycleMetrics(board, registry, aion.meters().maxInstances());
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
                log::isReading,
                new InstanceProcesses(home.root()),
                new CyclePrecedence(properties.storePidFile(), properties.rabbitmqPidFile()),
                clock);
        file.onChange(watch::configure);
        return watch;
    }

    /**
     * Contributes to readiness. Redis is not checked, because kanban flow without it and static kanban calls report
     * their own errors.
     */
    @Bean
    HealthIndicator statusKanbanHealthIndicator(LogWatch log, RuleOwnership ruleOwnership) {
        return () -> (log.isReading()
                        ? ruleOwnership.notReadyReason()
                        : Optional.of(
                                "AION can't update the live status, because it can't read the stream of finished kanban from RabbitMQ"))
                .map(reason -> Health.down().withDetail("reason", reason).build())
                .orElseGet(() -> Health.up().build());
    }

    @Bean(destroyMethod = "")
    LogWatch logWatch(LogReaderFactory readers, LiveBoard board, StatusKanbanProperties properties, Clock clock) {
        // lookBack: how much of the past log is read at startup. depthsEvery: the interval for polling queue depths.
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
            LiveBoard liveBoard,
            AionProperties aion,
            BrokerAddress address,
            AionHome home,
            StatusKanbanProperties properties) {
        StatusKanbanProperties.Board boardProperties = properties.board();
        // countsEvery: the interval for reading the statistics of RabbitMQ's management API.
        return new DepthWatch(
                log,
                liveBoard,
                aion.rabbitmq().managementUrl(),
                address,
                home,
                boardProperties.depthsEvery(),
                boardProperties.countsEvery(),
                boardProperties.maxQueues());
    }

    @Bean(initMethod = "start")
    FailoverRiskWatch failoverRiskWatch(
            AionProperties aion, BrokerAddress address, StringRedisTemplate redis, StatusKanbanProperties properties) {
        return new FailoverRiskWatch(
                new ManagementQueues(aion.rabbitmq().managementUrl(), address),
                address,
                redis,
                properties.acceptedRisks());
    }

    @Bean(destroyMethod = "")
    BoardFeed boardFeed(LiveBoard board, StatusKanbanProperties properties) {
        // every: the interval between updates to subscribers.
        return new BoardFeed(
                board, properties.board().every(), properties.board().maxSubscribers());
    }

    @Bean(destroyMethod = "")
    BoardHistory boardHistory(LiveBoard board, StringRedisTemplate redis, BrokerAddress address, Clock clock) {
        return new BoardHistory(board::snapshot, redis, address.virtualHost(), clock);
    }
}

package io.aion.status;

import io.aion.spring.AionHome;
import io.aion.spring.CommonConfiguration;
import io.aion.spring.ServicesView;
import io.aion.spring.audit.AuditConfiguration;
import io.aion.status.api.ApiFaults;
import io.aion.status.api.BoardFeed;
import io.aion.status.api.LiveVideoController;
import io.aion.status.gateway.DirectSend;
import io.aion.status.gateway.GatewayConnections;
import io.aion.status.gateway.GrpcServer;
import io.aion.status.gateway.Instances;
import io.aion.status.gateway.UnlistedSenders;
import io.aion.status.history.BoardHistory;
import io.aion.status.rules.RuleHost;
import io.aion.status.statics.StaticTopics;
import io.aion.status.watch.DepthWatch;
import io.aion.status.watch.LogWatch;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Everything of status-kanban; what composes it imports this class. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(StatusKanbanProperties.class)
@Import({
    CommonConfiguration.class,
    AuditConfiguration.class,
    BoardConfiguration.class,
    RedisConfiguration.class,
    KanbanGatewayConfiguration.class,
    RuleConfiguration.class,
    LiveVideoController.class,
    ApiFaults.class
})
public class StatusKanbanConfiguration {

    @Bean
    ServicesView statusFileView(AionHome home) {
        return new ServicesView(home.servicesFile());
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

package io.aion.status;

import io.aion.spring.SerialScheduler;
import io.aion.spring.ServicesView;
import io.aion.status.api.BoardFeed;
import io.aion.status.gateway.DirectSender;
import io.aion.status.gateway.GatewayConnections;
import io.aion.status.gateway.GatewayInstances;
import io.aion.status.gateway.GrpcServer;
import io.aion.status.gateway.UnlistedSenders;
import io.aion.status.history.BoardHistory;
import io.aion.status.rules.RuleHost;
import io.aion.status.rules.RuleOwnership;
import io.aion.status.statics.StaticTopics;
import io.aion.status.watch.DepthWatch;
import io.aion.status.watch.LogWatch;
import java.time.Duration;
import org.springframework.context.SmartLifecycle;

/**
 * Starts and stops the components of status-kanban in order. The gRPC server starts after its dependencies. On
 * shutdown, new calls are rejected first, then streams end and requeue their kanban, and finally the connections close.
 * This happens before the HTTP server stops, so that its event streams have ended by then.
 */
final class StatusKanbanLifecycle implements SmartLifecycle {

    private final Duration pollInterval;
    private final ServicesView servicesView;
    private final LogWatch logWatch;
    private final DepthWatch depthWatch;
    private final BoardFeed feed;
    private final BoardHistory history;
    private final StaticTopics topics;
    private final GatewayConnections connections;
    private final GatewayInstances instances;
    private final UnlistedSenders unlistedSenders;
    private final DirectSender directSender;
    private final GrpcServer server;
    private final RuleHost rules;
    private final RuleOwnership ruleOwnership;
    private final SerialScheduler scheduler =
            new SerialScheduler(Thread.ofPlatform().daemon().name("services-file"));
    private volatile boolean running;

    StatusKanbanLifecycle(
            StatusKanbanProperties properties,
            ServicesView servicesView,
            LogWatch logWatch,
            DepthWatch depthWatch,
            BoardFeed feed,
            BoardHistory history,
            StaticTopics topics,
            GatewayConnections connections,
            GatewayInstances instances,
            UnlistedSenders unlistedSenders,
            DirectSender directSender,
            GrpcServer server,
            RuleHost rules,
            RuleOwnership ruleOwnership) {
        // fileEvery: how often services.yml is checked for a change.
        pollInterval = properties.fileEvery();
        this.servicesView = servicesView;
        this.logWatch = logWatch;
        this.depthWatch = depthWatch;
        this.feed = feed;
        this.history = history;
        this.topics = topics;
        this.connections = connections;
        this.instances = instances;
        this.unlistedSenders = unlistedSenders;
        this.directSender = directSender;
        this.server = server;
        this.rules = rules;
        this.ruleOwnership = ruleOwnership;
    }

    @Override
    public void start() {
        servicesView.reload();
        scheduler.repeat(pollInterval, servicesView::reload);
        logWatch.start();
        depthWatch.start();
        topics.start();
        server.start();
        ruleOwnership.whenOwner(() -> {
            rules.start(ruleOwnership::mayRun);
            // A standby reads the same log, and would add each kanban to the stored history a second time.
            history.start();
        });
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        server.stopAccepting();
        ruleOwnership.release(rules::close);
        feed.close();
        history.close();
        topics.close();
        instances.close();
        server.close();
        unlistedSenders.close();
        directSender.close();
        connections.close();

        depthWatch.close();
        logWatch.close();
        scheduler.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}

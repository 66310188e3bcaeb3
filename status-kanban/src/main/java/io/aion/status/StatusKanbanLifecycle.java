package io.aion.status;

import io.aion.spring.ServicesView;
import io.aion.status.api.BoardFeed;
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
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.context.SmartLifecycle;

/**
 * In which order it starts and stops: everything behind the gRPC server before it; and when it stops, first nothing new
 * is taken, then streams end and what they held goes back, then connections close. Before the HTTP server stops, so
 * that its event streams have ended by then.
 */
final class StatusKanbanLifecycle implements SmartLifecycle {

    /** What feeds and shows the board. */
    record Watching(LogWatch log, DepthWatch depths, BoardFeed feed, BoardHistory history) {}

    /** What microservices talk to, outermost last. */
    record Gateway(
            GatewayConnections links,
            Instances instances,
            UnlistedSenders strangers,
            DirectSend direct,
            GrpcServer server) {}

    private final Duration fileEvery;
    private final ServicesView file;
    private final Watching watching;
    private final StaticTopics topics;
    private final Gateway gateway;
    private final RuleHost rules;
    private final ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("services-file").factory());
    private volatile boolean running;

    StatusKanbanLifecycle(
            Duration fileEvery,
            ServicesView file,
            Watching watching,
            StaticTopics topics,
            Gateway gateway,
            RuleHost rules) {
        this.rules = rules;
        this.fileEvery = fileEvery;
        this.file = file;
        this.watching = watching;
        this.topics = topics;
        this.gateway = gateway;
    }

    @Override
    public void start() {
        file.look();
        looks.scheduleWithFixedDelay(file::look, fileEvery.toMillis(), fileEvery.toMillis(), TimeUnit.MILLISECONDS);
        watching.log().start();
        watching.depths().start();
        topics.start();
        gateway.instances().start();
        gateway.server().start();
        rules.start();
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        gateway.server().stopAccepting();
        rules.close();
        watching.feed().close();
        watching.history().close();
        topics.close();
        gateway.instances().close();
        gateway.server().close();
        gateway.strangers().close();
        gateway.direct().close();
        gateway.links().close();

        watching.depths().close();
        watching.log().close();
        looks.shutdownNow();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}

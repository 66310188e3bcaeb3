package io.aion.status;

import io.aion.messaging.BrokerAddress;
import io.aion.services.ServicesFile;
import io.aion.spring.AionHome;
import io.aion.spring.AionProperties;
import io.aion.spring.ManagementQueues;
import io.aion.spring.ServicesView;
import io.aion.spring.StreamMarks;
import io.aion.status.api.KanbanController;
import io.aion.status.gateway.DirectSender;
import io.aion.status.gateway.GatewayConnections;
import io.aion.status.gateway.GatewayInstances;
import io.aion.status.gateway.GatewaySettings;
import io.aion.status.gateway.GrpcServer;
import io.aion.status.gateway.KanbanGrpcService;
import io.aion.status.gateway.OutputDispatcher;
import io.aion.status.gateway.UnlistedSenders;
import io.aion.status.statics.StaticStore;
import io.aion.status.statics.StaticTopics;
import io.aion.status.watch.LiveBoard;
import io.aion.status.window.DeliveryLimits;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.grpc.MetricCollectingServerInterceptor;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Configures the gateway through which clients send and receive kanban over gRPC or HTTP. The beans with an empty
 * {@code destroyMethod} are closed in order by {@link StatusKanbanLifecycle}.
 */
@Configuration(proxyBeanMethods = false)
@Import(KanbanController.class)
class KanbanGatewayConfiguration {

    @Bean
    GatewaySettings gatewaySettings(StatusKanbanProperties properties, AionHome home) {
        StatusKanbanProperties.Gateway gateway = properties.gateway();
        // window: the maximum number of unhandled kanban per stream. patience: how long a full window waits for an
        // output. remembered: how many handled IDs are kept to detect duplicates. StatusKanbanProperties.Gateway
        // describes all these settings.
        return new GatewaySettings(
                new DeliveryLimits(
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
        return new GatewayConnections(address, settings, clock);
    }

    @Bean(destroyMethod = "")
    GatewayInstances instances(
            GatewayConnections connections,
            GatewaySettings settings,
            LiveBoard board,
            ServicesView file,
            AionProperties aion,
            AionHome home) {
        Supplier<String> deviceName = () -> {
            ServicesFile current = file.current();
            return current.deviceName().isEmpty() ? aion.deviceName() : current.deviceName();
        };
        var instances = new GatewayInstances(connections, settings, deviceName, board::recordHandledWithoutOutput);
        StreamMarks marks = new StreamMarks(home);
        instances.setStreamListener((instance, isOpen) -> file.current()
                .microservice(instance.service())
                .filter(service -> instance.number() <= service.scale())
                .ifPresent(service -> marks.mark(service.name(), instance.number(), isOpen)));
        return instances;
    }

    /** Handles the senders that services.yml does not list. */
    @Bean(destroyMethod = "")
    UnlistedSenders strangers(GatewayConnections connections) {
        return new UnlistedSenders(connections);
    }

    @Bean(destroyMethod = "")
    DirectSender directSend(
            GatewayConnections connections, AionProperties aion, BrokerAddress address, ServicesView file) {
        return new DirectSender(
                connections, new ManagementQueues(aion.rabbitmq().managementUrl(), address), file);
    }

    @Bean(destroyMethod = "")
    GrpcServer grpcServer(
            StatusKanbanProperties properties,
            GatewaySettings settings,
            GatewayInstances instances,
            UnlistedSenders unlistedSenders,
            ServicesView file,
            StaticStore staticStore,
            StaticTopics topics,
            MeterRegistry registry) {
        StatusKanbanProperties.Grpc grpc = properties.grpc();
        return new GrpcServer(
                new GrpcServer.Settings(
                        grpc.address(),
                        grpc.port(),
                        settings.maxMessageBytes(),
                        grpc.permitPingsEvery(),
                        grpc.pingAfter(),
                        grpc.pingTimeout()),
                new KanbanGrpcService(
                        instances,
                        new OutputDispatcher(instances, unlistedSenders, file, settings),
                        staticStore,
                        topics),
                List.of(new MetricCollectingServerInterceptor(registry)));
    }
}

package io.aion.send;

import io.aion.fleet.health.HealthWatch;
import io.aion.fleet.workers.DeviceApi;
import io.aion.fleet.workers.DeviceCalls;
import io.aion.fleet.workers.LinkSettings;
import io.aion.fleet.workers.MasterLink;
import io.aion.fleet.workers.ServiceBrokerClient;
import io.aion.fleet.workers.WorkerLinks;
import io.aion.send.api.FleetMetricsEndpoint;
import io.aion.send.api.WorkerCallController;
import io.aion.send.incoming.RefusalDelay;
import io.aion.send.trust.Enrolment;
import io.aion.send.trust.TrustedSockets;
import io.aion.spring.AionHome;
import io.aion.spring.ApiToken;
import io.aion.spring.programs.ProgramStore;
import io.aion.spring.programs.UpgradeFiles;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Configures the connections between a master and its workers. Any device can have either role. */
@Configuration(proxyBeanMethods = false)
@Import({WorkerCallController.class, FleetMetricsEndpoint.class})
class WorkerLinkConfiguration {

    @Bean
    ServiceBrokerClient brokerClient(SendAnythingProperties properties, ApiToken token) {
        return new ServiceBrokerClient(properties.brokerUrl(), token);
    }

    @Bean
    DeviceApi deviceApi(SendAnythingProperties properties, ApiToken token) {
        return new DeviceApi(properties.apiUrl(), token);
    }

    @Bean
    DeviceCalls deviceCalls(WorkerLinks links, ServiceBrokerClient broker, DeviceApi api, LocalDeviceView device) {
        return new DeviceCalls(links, broker, api, device::name);
    }

    @Bean
    LinkSettings linkSettings(SendAnythingProperties properties) {
        // The arguments are the connection timeout, the idle timeout and the maximum backoff.
        return new LinkSettings(properties.connectWithin(), properties.silence(), properties.longestPause());
    }

    @Bean
    MasterLink masterLink(
            TrustedSockets sockets,
            ServiceBrokerClient broker,
            DeviceApi api,
            AionHome home,
            HealthWatch health,
            LocalDeviceView device,
            LinkSettings settings) {
        MasterLink link = new MasterLink(
                sockets::connectToMaster,
                sockets::applyRevocations,
                sockets.masterChoice(),
                broker,
                api,
                health,
                new ProgramStore(home.root()),
                device.servicesView()::current,
                settings);
        // While the link is stable, tell the launcher that this version of AION reaches its master. The launcher then
        // does not roll the upgrade back.
        link.setStableListener(new UpgradeFiles(home.root())::markConnected);
        return link;
    }

    @Bean
    WorkerLinks workerLinks(
            TrustedSockets sockets,
            ServiceBrokerClient broker,
            DeviceApi api,
            HealthWatch health,
            LinkSettings settings) {
        WorkerLinks links = new WorkerLinks(sockets.devices(), broker, api, health, settings);
        sockets.setWorkerHandler(
                accepted -> links.serve(accepted.socket(), accepted.device(), accepted.refusalReason()));
        return links;
    }

    @Bean
    Enrolment enrolment(
            SendAnythingProperties properties,
            TrustedSockets sockets,
            ServiceBrokerClient broker,
            MasterLink link,
            SendAnythingLifecycle lifecycle) {
        return new Enrolment(properties.invitation(), sockets, broker, link, lifecycle::openAsync);
    }

    /**
     * Starts the links only when the application is ready. If all services run in one process (all-in-one), the service
     * broker does not respond before that.
     */
    @Bean
    ApplicationListener<ApplicationReadyEvent> workerLinkStart(
            MasterLink master, WorkerLinks workers, Enrolment enrolment) {
        return _ -> {
            master.start();
            workers.start();
            enrolment.start();
        };
    }

    /**
     * Delays the refusal of a kanban whose target microservice is unknown. This applies if this device is a managed
     * worker, or if the sender is one of this device's workers. The delay equals the idle timeout, which gives a
     * reconnecting worker time to apply its new services.yml.
     */
    @Bean
    RefusalDelay refusalDelay(TrustedSockets sockets, WorkerLinks workers, SendAnythingProperties properties) {
        return new RefusalDelay(
                device -> sockets.masterChoice().managingMaster().isPresent() || workers.isConnected(device),
                properties.silence());
    }
}

package io.aion.send;

import io.aion.messaging.BrokerAddress;
import io.aion.send.api.TransferController;
import io.aion.send.api.TransferList;
import io.aion.send.api.TrustController;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.incoming.DeviceReceiverSettings;
import io.aion.send.incoming.OriginalListener;
import io.aion.send.incoming.RefusalDelay;
import io.aion.send.outgoing.DeviceSenderSettings;
import io.aion.send.outgoing.DeviceSenders;
import io.aion.send.plan.PlainTextPolicy;
import io.aion.send.transfer.Transfers;
import io.aion.send.trust.HttpProxy;
import io.aion.send.trust.TrustedSockets;
import io.aion.spring.AionHome;
import io.aion.spring.AionMeter;
import io.aion.spring.AionProperties;
import io.aion.spring.CommonConfiguration;
import io.aion.spring.ManagementQueues;
import io.aion.spring.MeterSource;
import io.aion.spring.ServicesView;
import io.aion.spring.audit.AuditConfiguration;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Declares the beans of send-anything, the service that exchanges kanban (messages) and files with other devices. Both
 * the standalone process and all-in-one import this class.
 *
 * <p>In names, "original" refers to the original AION, aion-core. Devices that run it connect to a separate port.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SendAnythingProperties.class)
@Import({
    CommonConfiguration.class,
    AuditConfiguration.class,
    WorkerLinkConfiguration.class,
    HealthConfiguration.class,
    Transfers.class,
    SendAnythingLifecycle.class,
    TrustController.class,
    TransferController.class
})
public class SendAnythingConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(SendAnythingConfiguration.class);

    /**
     * The interval at which the device's certificate is renewed. AION ignores a certificate's dates, and renews it only
     * so that it looks current when inspected.
     */
    private static final Duration CERTIFICATE_RENEWAL = Duration.ofDays(30);

    @Bean
    LocalDeviceView localDeviceView(AionHome home, AionProperties aion) {
        return new LocalDeviceView(new ServicesView(home.servicesFile()), aion.deviceName());
    }

    @Bean
    TrustedSockets deviceSockets(
            SendAnythingProperties properties, AionHome home, LocalDeviceView device, Clock clock) {
        TrustedSockets sockets =
                new TrustedSockets(home.devices(), device::name, properties.plainText(), CERTIFICATE_RENEWAL, clock);
        if (!properties.proxy().isEmpty()) {
            sockets.useProxy(new HttpProxy(properties.proxy()));
        }
        return sockets;
    }

    @Bean
    TransferList transferList(
            LocalDeviceView device,
            DeviceSenders senders,
            Transfers transfers,
            AionProperties aion,
            BrokerAddress address) {
        QueueCounts counts =
                new QueueCounts(new ManagementQueues(aion.rabbitmq().managementUrl(), address));
        return new TransferList(
                () -> device.servicesView().current().devices().keySet(), senders, transfers, counts::total);
    }

    @Bean
    MeterSource transferMeters(
            TransferList list,
            DeviceSenders senders,
            Transfers transfers,
            AionProperties aion,
            Clock clock,
            MeterRegistry registry) {
        return new TransferMeters(
                list, senders, transfers, clock, registry, aion.meters().maxInstances());
    }

    /**
     * Creates the senders. This bean and the next two have no destroy method, because {@link SendAnythingLifecycle}
     * closes them in order.
     */
    @Bean(destroyMethod = "")
    DeviceSenders senders(
            BrokerAddress address,
            TrustedSockets sockets,
            SendAnythingProperties properties,
            AionHome home,
            AionProperties aion,
            Clock clock,
            Transfers transfers,
            MeterRegistry registry) {
        if (properties.plainText()) {
            LOG.warn(
                    "{} is on: kanban are sent unencrypted to devices that have not joined (paired with) this device, and anyone who reaches port {} or {} can"
                            + " send kanban to this device",
                    PlainTextPolicy.PROPERTY_NAME,
                    properties.device().port(),
                    properties.original().port());
        }
        DeviceSenderSettings settings = new DeviceSenderSettings(
                properties.plainText(),
                properties.window(),
                Math.toIntExact(properties.windowBytes().toBytes()),
                properties.connectWithin(),
                properties.silence(),
                properties.longestPause());
        return new DeviceSenders(
                address,
                sockets,
                settings,
                home.root(),
                aion.redis().cacheSettings(),
                clock,
                transfers,
                device -> AionMeter.SENT_TO_DEVICE.counter(registry, device)::increment);
    }

    @Bean(destroyMethod = "")
    DeviceReceiver receiver(
            BrokerAddress address,
            TrustedSockets sockets,
            SendAnythingProperties properties,
            AionHome home,
            LocalDeviceView device,
            RefusalDelay delay,
            Clock clock,
            Transfers transfers,
            MeterRegistry registry) {
        SendAnythingProperties.Device portSettings = properties.device();
        // SendAnythingProperties documents these settings. greetWithin is the handshake timeout, silence the idle
        // timeout, and remembered the number of kanban IDs kept to detect duplicates.
        DeviceReceiverSettings settings = new DeviceReceiverSettings(
                properties.listenAddress(),
                portSettings.port(),
                properties.plainText(),
                portSettings.maxConnections(),
                portSettings.maxQueues(),
                Math.toIntExact(portSettings.buffer().toBytes()),
                portSettings.greetWithin(),
                properties.silence(),
                portSettings.remembered(),
                properties.longestPause(),
                portSettings.keepFree().toBytes());
        Counter received = AionMeter.TAKEN_FROM_DEVICES.counter(registry);
        return new DeviceReceiver(
                address,
                sockets,
                settings,
                home.data(),
                () -> device.toLocalDevice(
                        sockets.devices(),
                        properties.plainText(),
                        sockets.masterChoice().master().isPresent(),
                        delay),
                clock,
                transfers,
                received::increment);
    }

    @Bean(destroyMethod = "")
    OriginalListener originalListener(SendAnythingProperties properties, DeviceReceiver receiver) {
        return new OriginalListener(
                receiver, properties.original().address(), properties.original().port());
    }

    /**
     * Contributes to readiness, but not to liveness. An unreachable device or an unavailable port does not make the
     * service unready. The health details explain why kanban for a device are waiting.
     */
    @Bean
    HealthIndicator sendAnythingHealthIndicator(
            DeviceSenders senders,
            DeviceReceiver receiver,
            OriginalListener original,
            SendAnythingLifecycle lifecycle,
            TrustedSockets sockets) {
        return () -> {
            Health.Builder health = receiver.isRabbitMqConnected()
                    ? Health.up()
                    : Health.down().withDetail("reason", "RabbitMQ does not answer");
            senders.waitReasons()
                    .forEach((name, reason) ->
                            health.withDetail(name, reason.isEmpty() ? "connected" : "waits: " + reason));
            if (!lifecycle.portError().isEmpty()) {
                health.withDetail("port", lifecycle.portError());
            }
            if (!sockets.devices().loadError().isEmpty()) {
                health.withDetail("trust", sockets.devices().loadError());
            }
            if (!original.portError().isEmpty()) {
                health.withDetail("original-port", original.portError());
            }
            return health.build();
        };
    }
}

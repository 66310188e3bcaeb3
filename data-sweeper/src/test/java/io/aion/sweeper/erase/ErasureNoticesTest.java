package io.aion.sweeper.erase;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.receiving.Delivery;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.erase.LogCalls.Item;
import io.aion.spring.erase.LogCalls.Ref;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the notices that tell other devices to erase their copies of messages (kanban) with personal data. */
@OnRabbitMq
class ErasureNoticesTest {

    /** Returns a kanban that the service sent with this routing key. {@code toDevice} may name a target device. */
    private static Item kanban(String service, String key, String toDevice) {
        return new Item("k", "f", service, key, toDevice, "", List.of(), List.of());
    }

    @Test
    void targetDevicesComeFromTheServicesFileOrFromTheKanban() {
        ServicesFile file = ServicesParser.parse("""
                        devices: {far: {addr: 127.0.0.1}, near: {addr: 127.0.0.1}}
                        microservices:
                          a: {nextService: {default: [{name: b, device: far}, {name: c}], here: [{name: c}]}}
                          c: {}
                        """.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
        assertThat(ErasureNotices.targetDevices(file, kanban("a", "other", ""))).containsExactly("far");
        assertThat(ErasureNotices.targetDevices(file, kanban("a", "here", ""))).isEmpty();
        assertThat(ErasureNotices.targetDevices(file, kanban("a", "here", "near")))
                .containsExactly("near");
        assertThat(ErasureNotices.targetDevices(file, kanban("unknown", "default", "")))
                .isEmpty();
    }

    /** The test stands in for the relay between devices, which moves the message between the two queues unchanged. */
    @Test
    void receiverParsesTheNoticeThatAnotherDeviceSent() throws Exception {
        // The erasure's ID, and the ID and flow ID of each erased kanban.
        ErasureNotices.ErasureNotice notice =
                new ErasureNotices.ErasureNotice("e1", List.of(new Ref("k1", "f1"), new Ref("k2", "f1")));
        BlockingQueue<Delivery> received = new LinkedBlockingQueue<>();
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                Connection connection = host.connect();
                Channel channel = connection.createChannel();
                ErasureNotices devices = new ErasureNotices(new BrokerAddress(host.amqp()), Clock.systemUTC())) {
            String queue = Names.deviceQueue("far");
            channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
            devices.send("far", notice);
            // This device has no queue, so its notice counts as pending.
            devices.send("gone", notice);
            assertThat(devices.devicesWithPendingNotices(List.of("far", "gone")))
                    .containsExactly("far", "gone");
            GetResponse sent = channel.basicGet(queue, true);
            assertThat(sent.getProps().getAppId()).isEqualTo(Names.ERASURES_QUEUE);
            assertThat(devices.devicesWithPendingNotices(List.of("far"))).isEmpty();
            devices.listen(received::add);
            // A second call has no effect.
            devices.listen(received::add);
            channel.basicPublish("", Names.ERASURES_QUEUE, sent.getProps(), sent.getBody());
            Delivery delivery = Objects.requireNonNull(received.poll(60, TimeUnit.SECONDS));
            assertThat(ErasureNotices.parse(delivery)).contains(notice);
            delivery.acknowledge();
        }
    }
}

package io.aion.client;

import static io.aion.messaging.BrokerScene.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.GetResponse;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.Receipt;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests the Java client on a real RabbitMQ. Instance 2 of the service "a" sends kanban (messages) with the routing key
 * "to-b" to instance 2 of "b", whose "alert" outputs arrive in the queue "done". Both run on the device "edge". A
 * service's input queue is named "before", and its output exchange "after".
 */
@OnRabbitMq
class MicroserviceClientTest {

    @Test
    void kanbanFlowsThroughTwoServicesToQueuesAndAnotherDevice() throws Exception {
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                var connection = host.connect();
                Channel channel = connection.createChannel()) {
            declare(channel);
            List<String> seen = Collections.synchronizedList(new ArrayList<>());
            try (MicroserviceClient first = connect(host, "a", 2);
                    MicroserviceClient second = connect(host, "b", 2)) {
                second.receive(work -> {
                    Kanban kanban = work.kanban();
                    seen.add(kanban.metadata().get("load") + " " + kanban.processNumber() + " "
                            + kanban.nextDeviceName() + " " + work.trail().service());
                    work.finish(kanban.withConnectionKey("alert"));
                    work.finish(kanban.withNextDeviceName("edge-2"));
                });
                first.send(Kanban.of(Map.of("load", 1)).withConnectionKey("to-b"))
                        .get(60, TimeUnit.SECONDS);
                first.send(Kanban.empty().withConnectionKey("to-b").withNextDeviceName("edge-2"))
                        .get(60, TimeUnit.SECONDS);
                second.awaitIdle(Duration.ofMillis(300));
                // Instance 2 may not send under another instance's number.
                assertThatExceptionOfType(KanbanRefused.class)
                        .isThrownBy(() -> first.send(Kanban.empty().withProcessNumber(3)));
            }
            // The load, instance number, device and sender. The second kanban went to the other device instead.
            assertThat(seen).containsExactly("1 2 edge a");
            assertThat(channel.messageCount("done")).isEqualTo(1);
            // The second kanban of "a", and the second output of "b".
            assertThat(channel.messageCount(Names.deviceQueue("edge-2"))).isEqualTo(2);
            assertThat(channel.messageCount(Names.beforeQueue("b", 2))).isZero();
        }
    }

    /**
     * A cycle is the period at which kanban arrive, here 1 ms. A receipt tells the log that a kanban was handled
     * without output.
     */
    @Test
    void shortCycleBatchesReceiptsAndSkipsTheHandlerThread() throws Exception {
        int count = 40;
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                var connection = host.connect();
                Channel channel = connection.createChannel()) {
            declare(channel);
            channel.queueBind("done", Names.afterExchange("b"), Names.receiptKey(2));
            List<String> threads = Collections.synchronizedList(new ArrayList<>());
            InstanceEnvironment inCycle = InstanceEnvironment.of(Map.of(
                    "AION_AMQP_URL", host.amqp(), "SERVICE_NAME", "b", "MS_NUMBER", "2", "AION_CYCLE_MICROS", "1000"));
            try (MicroserviceClient first = connect(host, "a", 2);
                    MicroserviceClient second =
                            MicroserviceClient.connect(inCycle, SenderSettings.DEFAULT, Clock.systemUTC())) {
                second.receive(_ -> threads.add(Thread.currentThread().getName()));
                for (int i = 0; i < count; i++) {
                    first.send(Kanban.empty().withConnectionKey("to-b"));
                }
                soon().until(() -> second.received().orElseThrow().handled() == count);
            }
            // The name of the client's handler thread starts with "kanban-".
            assertThat(threads).hasSize(count).allMatch(name -> !name.startsWith("kanban-"));
            for (int reported = 0; reported < count; ) {
                GetResponse message = channel.basicGet("done", true);
                List<Trail> handled = Receipt.read(message.getProps(), message.getBody());
                long waited = Long.parseLong(
                                String.valueOf(message.getProps().getHeaders().get("aion-sent")))
                        - handled.getFirst().left();
                // Each receipt must cover at least 16 kanban, or have waited at least 10 ms for more.
                assertThat(handled.size() >= 16 || waited >= 10_000)
                        .as("a receipt of %d kanban after %d us", handled.size(), waited)
                        .isTrue();
                reported += handled.size();
            }
        }
    }

    /** The original, aion-core, sets only the start time (at +09:00), the instance number and the data path. */
    @Test
    void firstKanbanMatchesThatOfTheOriginalAion() {
        Clock clock = Clock.fixed(Instant.parse("2022-01-02T06:04:05.678Z"), ZoneOffset.UTC);
        InstanceEnvironment environment = InstanceEnvironment.of(Map.of(
                "AION_AMQP_URL", "amqp://127.0.0.1:1", "SERVICE_NAME", "a", "MS_NUMBER", "2", "AION_HOME", "/aion"));
        SenderSettings settings = SenderSettings.DEFAULT.withCloseWait(Duration.ZERO);
        try (MicroserviceClient client = MicroserviceClient.connect(environment, settings, clock)) {
            assertThat(client.firstKanban())
                    .isEqualTo(new Kanban(
                            "2022-01-02T15:04:05.678+09:00",
                            "",
                            "",
                            "",
                            2,
                            false,
                            "/aion/Data/a_2",
                            List.of(),
                            Map.of()));
        }
    }

    @Test
    void environmentHasDefaultsAndErrorsNameTheVariable() {
        InstanceEnvironment minimal =
                InstanceEnvironment.of(Map.of("AION_AMQP_URL", "amqp://h", "SERVICE_NAME", "a.b", "MSNUMBER", "3"));
        // A dot in a name is escaped. MSNUMBER is an alias of MS_NUMBER, and a scale of 0 means that none is set.
        assertThat(minimal.queue()).isEqualTo("before.a%2Eb.003");
        assertThat(minimal.exchange()).isEqualTo("after.a%2Eb");
        assertThat(minimal.home()).hasToString("/var/lib/aion");
        assertThat(minimal.scale()).isZero();
        InstanceEnvironment complete = InstanceEnvironment.of(Map.of(
                "AION_AMQP_URL",
                "amqp://h",
                "SERVICE_NAME",
                "a",
                "MS_NUMBER",
                "1",
                "AION_QUEUE",
                "q",
                "AION_EXCHANGE",
                "x",
                "AION_SCALE",
                "4",
                "DEVICE_NAME",
                "d"));
        assertThat(complete).matches(e -> e.queue().equals("q") && e.exchange().equals("x") && e.scale() == 4);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> InstanceEnvironment.of(Map.of("AION_AMQP_URL", "amqp://h")))
                .withMessageContaining("SERVICE_NAME is not set");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> InstanceEnvironment.of(
                        Map.of("AION_AMQP_URL", "amqp://h", "SERVICE_NAME", "a", "MS_NUMBER", "one")))
                .withMessageContaining("MS_NUMBER is 'one'");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> InstanceEnvironment.of(
                        Map.of("AION_AMQP_URL", "amqp://h", "SERVICE_NAME", "a", "AION_CYCLE_MICROS", "1ms")))
                .withMessageContaining("AION_CYCLE_MICROS is '1ms'");
    }

    private static void declare(Channel channel) throws Exception {
        String queue = Names.beforeQueue("b", 2);
        channel.queueDeclare(
                queue, true, false, false, Map.of("x-queue-type", "quorum", "x-single-active-consumer", true));
        channel.exchangeDeclare(Names.afterExchange("a"), "topic", true);
        channel.queueBind(queue, Names.afterExchange("a"), Names.afterKey("to-b", 2));
        channel.exchangeDeclare(Names.afterExchange("b"), "topic", true);
        channel.queueDeclare(Names.deviceQueue("edge-2"), true, false, false, Map.of("x-queue-type", "quorum"));
        channel.queueBind(Names.deviceQueue("edge-2"), Names.afterExchange("a"), Names.deviceBindingKey("edge-2"));
        channel.queueBind(Names.deviceQueue("edge-2"), Names.afterExchange("b"), Names.deviceBindingKey("edge-2"));
        channel.queueDeclare("done", true, false, false, Map.of("x-queue-type", "quorum"));
        channel.queueBind("done", Names.afterExchange("b"), Names.afterKey("alert", 2));
    }

    private static MicroserviceClient connect(TestVirtualHost host, String service, int number) {
        InstanceEnvironment environment = InstanceEnvironment.of(Map.of(
                "AION_AMQP_URL",
                host.amqp(),
                "SERVICE_NAME",
                service,
                "MS_NUMBER",
                Integer.toString(number),
                "DEVICE_NAME",
                "edge"));
        return Objects.requireNonNull(
                MicroserviceClient.connect(environment, SenderSettings.DEFAULT, Clock.systemUTC()));
    }
}

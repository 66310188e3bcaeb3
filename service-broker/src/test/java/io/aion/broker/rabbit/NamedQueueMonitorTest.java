package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import io.aion.broker.named.QueueId;
import io.aion.broker.topology.Files;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.AionHome;
import io.aion.spring.HealthFacts.SpillStatus;
import io.aion.spring.NamedQueueFile;
import io.aion.spring.NamedQueueFile.Overflow;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names.Instance;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code NamedQueueMonitor} on a real RabbitMQ, with a program that reads the queue "in", which its environment
 * names. The monitor limits such named queues to a shared budget, here 4 MB. It also relays the kanban (messages) from
 * the instance's AION input queue into "in", if the program reads only that.
 */
@OnRabbitMq
@Tag("more")
class NamedQueueMonitorTest {

    private static final Instance READER = new Instance("reader", 1);
    private static final String AION_INPUT_QUEUE = "before.reader.001";
    private static final ConditionFactory SOON = await().atMost(Duration.ofMinutes(2))
            .pollInterval(Duration.ofMillis(500))
            .ignoreExceptions();

    @TempDir
    Path home;

    private final TestVirtualHost own = TestBroker.get().newVirtualHost();
    private final BrokerAddress address = new BrokerAddress(own.amqp());
    private final NamedHosts hosts = new NamedHosts(own);
    private final String host = hosts.host("sap");
    private final String user = hosts.user("sap");
    private final NamedQueuesReconciler reconciler = hosts.owner(() -> 1);
    private NamedQueueMonitor monitor;
    private NamedHosts.Client program;
    private Channel aionChannel;

    @BeforeEach
    void open() throws Exception {
        aionChannel = address.connections().newConnection().createChannel();
        aionChannel.queueDeclare(
                AION_INPUT_QUEUE,
                true,
                false,
                false,
                Map.of("x-queue-type", "quorum", "x-single-active-consumer", true));
        reconciler.setDesired(NamedHosts.file("""
                microservices:
                  reader:
                    env: {RMQ_USER: %s, RMQ_PASS: p, RMQ_ADDRESS: rabbitmq, RMQ_VHOST: %s, RMQ_QUEUE_FROM: in, RMQ_QUEUE_TO: out}
                """.formatted(user, host)));
        startMonitor();
        SOON.until(() -> inputQueueLimitBytes() > Files.LIMITS.queueBytes());
        program = hosts.client(user, "p", host);
    }

    @AfterEach
    void close() {
        monitor.close();
        reconciler.close();
        aionChannel.getConnection().abort();
        hosts.close();
        own.close();
    }

    @Test
    void warnsBeforeTheBudgetIsUsedUpAndRemembersTheOverflowAcrossARestart() throws Exception {
        publishMessagesOf100Kb(20); // 2 MB, half of the budget
        SOON.untilAsserted(() -> assertThat(monitor.usage().backlogs())
                .extracting(SpillStatus::receiver)
                .containsExactly("reader"));
        assertThat(monitor.usage().overflows()).isEmpty();

        publishMessagesOf100Kb(25); // 4.5 MB in all
        SOON.until(() -> !savedState().overflows().isEmpty());
        Instant since = savedState().overflows().getFirst().since();
        // With the budget used up, the limit falls to the 1 MB that every queue may hold.
        assertThat(inputQueueLimitBytes()).isEqualTo(Files.LIMITS.queueBytes());
        program.publish("out", "a queue without a backlog still accepts messages");

        SOON.until(() -> !isAccepted());

        // After a restart, reading 2 MB ends the same overflow.
        monitor.close();
        startMonitor();
        program.consume("in");
        for (int i = 0; i < 20; i++) {
            program.take(true);
        }
        SOON.until(() -> savedState().overflows().getFirst().ended() != null);
        assertThat(savedState().overflows()).extracting(Overflow::since).containsExactly(since);
        assertThat(isAccepted())
                .as("the refused sender continues on its channel")
                .isTrue();
    }

    @Test
    void relaysTheExactMetadataOnceTheProgramReadsItsQueue() throws Exception {
        String metadata = "{\"id\":12345678901234567890,\"kg\":1.10,\"名\":[null],\"none\":null}";
        sendKanban("{\"connectionKey\":\"default\",\"metadata\":" + metadata + "}");
        sendKanban("{not JSON");
        sendKanban("{\"plain\":2}");
        // Nothing is relayed while "in" has no consumer.
        SOON.until(() -> readerState().hasReceivedKanban()
                && readerState().timeWithoutConsumer().isPositive());
        assertThat(aionChannel.messageCount(AION_INPUT_QUEUE)).isEqualTo(3);

        program.consume("in");
        // The invalid message is skipped, and plain JSON is relayed whole. take(true) acknowledges.
        assertThat(program.take(true)).isEqualTo(metadata);
        assertThat(program.take(true)).isEqualTo("{\"plain\":2}");
        assertThat(readerState().timeWithoutConsumer()).isZero();
    }

    @Test
    void kanbanAreNotRelayedWhileAProgramThatReadsBothQueuesReconnects() throws Exception {
        program.consume("in");
        String consumer = aionChannel.basicConsume(AION_INPUT_QUEUE, (_, _) -> {}, _ -> {});
        // The program's hash is saved once it has been seen reading both queues.
        SOON.until(() -> savedState().readers().getFirst().program() != 0);
        monitor.close();
        aionChannel.basicCancel(consumer);
        sendKanban("{}");
        SOON.until(() -> reconciler.observer.queuesConsumedByPrograms().isEmpty());

        startMonitor();
        // A relay would have started after the second poll.
        SOON.until(() -> readerState().hasReceivedKanban() && readerState().pollsWithConsumer() > 3);
        assertThat(aionChannel.messageCount(AION_INPUT_QUEUE)).isEqualTo(1);
    }

    private void startMonitor() {
        monitor = new NamedQueueMonitor(
                reconciler, address, new AionHome(home), _ -> OptionalLong.of(4_000_000), _ -> true, Clock.systemUTC());
        monitor.start();
    }

    private long inputQueueLimitBytes() throws Exception {
        var load = reconciler.observer.readLoads(Set.of(host), new HashSet<>()).get(new QueueId(host, "in"));
        return Objects.requireNonNull(load).limit().orElseThrow().bytes();
    }

    private NamedQueueReaders.ReaderState readerState() {
        return monitor.readers().stateOf(READER).orElseThrow();
    }

    private NamedQueueFile.Content savedState() {
        return new NamedQueueFile(new AionHome(home)).read();
    }

    /** Publishes a message to "in", and returns whether RabbitMQ confirms it. */
    private boolean isAccepted() throws Exception {
        program.channel().basicPublish("", "in", null, new byte[1]);
        return program.channel().waitForConfirms(30_000);
    }

    private void publishMessagesOf100Kb(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            program.publish("in", "x".repeat(100_000));
        }
    }

    private void sendKanban(String body) throws Exception {
        var json = new AMQP.BasicProperties.Builder()
                .contentType("application/json")
                .build();
        aionChannel.basicPublish("", AION_INPUT_QUEUE, json, body.getBytes(StandardCharsets.UTF_8));
    }
}

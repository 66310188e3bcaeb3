package io.aion.broker.rabbit;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.GetResponse;
import io.aion.broker.named.Bridges;
import io.aion.broker.named.NamedQueueView;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.QueueDepths;
import io.aion.services.ServicesFile;
import io.aion.testing.Management;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks on a real RabbitMQ that the messages of a plain AMQP microservice with {@code traced: yes} reach both its
 * output queue and AION's log. The microservice publishes to a bridge queue, {@code to.SERVICE.INSTANCE.QUEUE}, which
 * forwards to both. Outside AION's own virtual host, the copies for the log pass through a queue {@code traced.*} that
 * the leading service broker reads.
 */
@OnRabbitMq
@Tag("more")
class TracedQueuesTest {

    private static final String FILE = """
            microservices:
              identify:
                traced: yes
                env:
                  RABBITMQ_URL: amqp://%1$s:pw@rabbitmq:5672/%2$s
                  QUEUE_ORIGIN: in
                  QUEUE_TO: my.queue
              register:
                env:
                  RABBITMQ_URL: amqp://%1$s:pw@rabbitmq:5672/%2$s
                  QUEUE_ORIGIN: my.queue
            """;

    private static final String BRIDGE = "to.identify.001.my%2Equeue";

    @TempDir
    Path home;

    private final TestVirtualHost aionHost = TestBroker.get().newVirtualHost();
    private final NamedHosts hosts = new NamedHosts(aionHost);
    /** The leadership term of this service broker. 0 means that it is on standby. */
    private final AtomicLong term = new AtomicLong(1);

    private final String host = hosts.host("vision");
    private final String user = hosts.user("username");
    private TopologyReconciler topology;
    private NamedQueuesReconciler reconciler;

    @BeforeEach
    void open() {
        topology = Owners.open(aionHost, home);
        reconciler = hosts.owner(term::get);
    }

    @AfterEach
    void close() {
        reconciler.close();
        topology.close();
        hosts.close();
        aionHost.broker().api().delete("/users/aion-" + aionHost.name());
        aionHost.close();
    }

    @Test
    void messageReachesItsQueueUnchangedAndIsCopiedToTheLog() throws Exception {
        apply(FILE.formatted(user, host));
        try (NamedHosts.Client identify = hosts.client(user, "pw", host);
                LogEntries log = LogEntries.of(aionHost)) {
            AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                    .contentType("application/json")
                    .deliveryMode(2)
                    .correlationId("flow-1")
                    .messageId("own-id")
                    .headers(Map.of("mine", 7))
                    .build();
            Channel channel = identify.channel();
            channel.basicPublish("", BRIDGE, true, properties, bytes("{\"n\":0}"));
            for (int i = 1; i <= 50; i++) {
                identify.publish(BRIDGE, "{\"n\":" + i + "}");
            }
            // A duplicate, which must get its own log entry. That makes 52 messages.
            identify.publish(BRIDGE, "{\"n\":50}");
            List<GetResponse> received = take(channel, "my.queue", 52);
            assertThat(received)
                    .extracting(each -> text(each.getBody()))
                    .containsExactlyElementsOf(bodies(50, "{\"n\":50}"));
            AMQP.BasicProperties first = received.getFirst().getProps();
            assertThat(first.getMessageId()).isEqualTo("own-id");
            assertThat(first.getCorrelationId()).isEqualTo("flow-1");
            assertThat(first.getContentType()).isEqualTo("application/json");
            assertThat(first.getHeaders()).containsEntry("mine", 7);

            List<Delivery> entries = log.take(52);
            assertThat(entries)
                    .extracting(each -> text(each.getBody()))
                    .containsExactlyElementsOf(bodies(50, "{\"n\":50}"));
            // Each entry names its sender and instance number, and has a send time in microseconds, within a minute of
            // now.
            assertThat(entries).allSatisfy(each -> {
                assertThat(each.getEnvelope().getExchange()).isEqualTo("traced");
                assertThat(each.getEnvelope().getRoutingKey()).isEqualTo(BRIDGE + "." + Names.escape(host));
                assertThat(each.getProperties().getAppId()).isEqualTo("identify");
                assertThat(each.getProperties().getHeaders()).containsEntry("aion-number", 1);
                assertThat((Long) each.getProperties().getHeaders().get("aion-sent"))
                        .isCloseTo(
                                System.currentTimeMillis() * 1_000, org.assertj.core.data.Offset.offset(60_000_000L));
            });
            assertThat(entries.getFirst().getProperties().getMessageId()).isEqualTo("own-id");
            assertThat(entries.getFirst().getProperties().getCorrelationId()).isEqualTo("flow-1");
            assertThat(entries)
                    .extracting(each -> each.getProperties().getMessageId())
                    .doesNotHaveDuplicates();
        }
        // No copy is left over, and the status shows "identify", not its bridge, as the queue's writer.
        await().until(() -> messageCount(host, "traced." + aionHost.name()) == 0);
        NamedQueueView edge = NamedHosts.view(reconciler, host, "my.queue");
        assertThat(edge.writers()).containsExactly("identify");
        assertThat(edge.readers()).containsExactly("register");
        assertThat(NamedHosts.view(reconciler, host, BRIDGE).state()).isEqualTo("bridge");
    }

    @Test
    void inAionsVirtualHostTheLogIsBoundDirectlyToTheExchange() throws Exception {
        ServicesFile file = apply("""
                microservices:
                  a:
                    traced: yes
                    env: {QUEUE_ORIGIN: in, QUEUE_TO: mid}
                  b:
                    env: {QUEUE_ORIGIN: mid}
                """);
        assertThat(reconciler.bridgeWaitReason(bridges(file, "a"))).isEmpty();
        String url = topology.microserviceUrl().orElseThrow();
        String password = java.net.URI.create(url).getUserInfo().split(":")[1];
        try (NamedHosts.Client a = hosts.client("aion-" + aionHost.name(), password, aionHost.name());
                LogEntries log = LogEntries.of(aionHost)) {
            a.publish("to.a.001.mid", "{\"n\":1}");
            a.consume("mid");
            assertThat(a.take(true)).isEqualTo("{\"n\":1}");
            Delivery entry = log.take(1).getFirst();
            assertThat(entry.getEnvelope().getExchange()).isEqualTo("traced");
            assertThat(entry.getEnvelope().getRoutingKey()).isEqualTo("to.a.001.mid");
            assertThat(text(entry.getBody())).isEqualTo("{\"n\":1}");
        }
        // Two reconcilers share this virtual host. Neither may delete the other's objects.
        topology.setDesired(file);
        await().until(() -> topology.status().inPlace());
        assertThat(api().get("/policies/" + aionHost.name()).findValuesAsString("name"))
                .contains("aion.named", "aion.named.bridges", "aion.before");
        assertThat(api().get("/queues/" + aionHost.name()).findValuesAsString("name"))
                .contains("to.a.001.mid", "mid");
    }

    /** Messages that the full queue rejects stay in the bridge. */
    @Test
    void fullQueueLosesNothingAndDoesNotBlockTheLog() throws Exception {
        overfillTargetQueue();
    }

    /** RabbitMQ retries rejected messages after three to six minutes. */
    @Test
    @Tag("long")
    void rejectedMessagesAreDeliveredOnceTheQueueHasSpace() throws Exception {
        overfillTargetQueue();
        api().delete("/policies/" + host + "/small");
        try (NamedHosts.Client identify = hosts.client(user, "pw", host)) {
            List<GetResponse> received = take(identify.channel(), "my.queue", 21);
            assertThat(received)
                    .extracting(each -> text(each.getBody()))
                    .containsExactlyInAnyOrderElementsOf(bodies(20));
        }
        await().until(() -> messageCount(host, BRIDGE) == 0);
    }

    /** Sends 21 messages to a queue limited to 3, and checks that all are logged and none is lost. */
    private void overfillTargetQueue() throws Exception {
        api().put("/vhosts/" + host, Map.of());
        api().put(
                        "/permissions/" + host + "/" + aionHost.name(),
                        Map.of("configure", ".*", "write", ".*", "read", ".*"));
        api().put(
                        "/policies/" + host + "/small",
                        Map.of(
                                "pattern",
                                "^my\\.queue$",
                                "definition",
                                Map.of("max-length", 3, "overflow", "reject-publish"),
                                "apply-to",
                                "queues",
                                "priority",
                                200));
        apply(FILE.formatted(user, host));
        try (NamedHosts.Client identify = hosts.client(user, "pw", host);
                LogEntries log = LogEntries.of(aionHost)) {
            for (int i = 0; i <= 20; i++) {
                identify.publish(BRIDGE, "{\"n\":" + i + "}");
            }
            assertThat(log.take(21)).hasSize(21);
            await().until(() -> messageCount(host, "my.queue") > 0
                    && messageCount(host, BRIDGE) > 0
                    && messageCount(host, "my.queue") + messageCount(host, BRIDGE) == 21);
        }
    }

    @Test
    void nextLeaderCopiesPendingMessagesToTheLog() throws Exception {
        apply(FILE.formatted(user, host));
        String password = java.net.URI.create(aionHost.amqp()).getUserInfo().split(":")[1];
        // Uses AMQP, because the management API may still show 0 consumers from before the broker started to read.
        try (NamedHosts.Client broker = hosts.client(aionHost.name(), password, host)) {
            awaitReadersOfCopies(broker.channel(), 1);
            term.set(0);
            reconciler.wake();
            awaitReadersOfCopies(broker.channel(), 0);
        }
        try (NamedHosts.Client identify = hosts.client(user, "pw", host)) {
            identify.publish(BRIDGE, "{\"n\":1}");
            take(identify.channel(), "my.queue", 1);
        }
        await().until(() -> messageCount(host, "traced." + aionHost.name()) == 1);
        // The pending copy must reach the log even if the file no longer names these queues.
        reconciler.setDesired(NamedHosts.file("microservices: {}"));
        term.set(2);
        reconciler.wake();
        try (LogEntries log = LogEntries.of(aionHost)) {
            assertThat(log.take(1)).hasSize(1);
        }
        await().until(() -> NamedHosts.view(reconciler, host, BRIDGE).state().equals("unused"));
    }

    @Test
    void instanceWaitsUntilItsBridgesAreReady() throws Exception {
        term.set(0);
        ServicesFile file = NamedHosts.file(FILE.formatted(user, host));
        reconciler.setDesired(file);
        assertThat(reconciler.bridgeWaitReason(bridges(file, "identify")).orElseThrow())
                .contains(BRIDGE);
        assertThat(reconciler.bridgeWaitReason(bridges(file, "register"))).isEmpty();
        term.set(1);
        reconciler.wake();
        await().until(() ->
                reconciler.bridgeWaitReason(bridges(file, "identify")).isEmpty());
    }

    private ServicesFile apply(String yaml) {
        topology.setDesired(NamedHosts.file("microservices: {}"));
        await().until(() ->
                topology.status().inPlace() && topology.microserviceUrl().isPresent());
        ServicesFile file = NamedHosts.file(yaml);
        reconciler.setDesired(file);
        await().until(() -> reconciler.queues().stream()
                        .noneMatch(view -> view.state().equals("fault"))
                && file.microservices().keySet().stream()
                        .allMatch(name ->
                                reconciler.bridgeWaitReason(bridges(file, name)).isEmpty()));
        return file;
    }

    private Bridges bridges(ServicesFile file, String service) {
        var microservice = file.microservice(service).orElseThrow();
        return Bridges.of(
                NamedQueuesReconciler.ownRabbitAt(new BrokerAddress(aionHost.amqp())),
                microservice,
                1,
                microservice.env());
    }

    private static List<GetResponse> take(Channel channel, String queue, int count) {
        List<GetResponse> received = new ArrayList<>();
        await().atMost(Duration.ofSeconds(480))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> {
                    Optional.ofNullable(channel.basicGet(queue, true)).ifPresent(received::add);
                    return received.size() == count;
                });
        return received;
    }

    /** Returns the bodies with the numbers 0 to {@code last}, followed by {@code more}. */
    private static List<String> bodies(int last, String... more) {
        List<String> all = new ArrayList<>(IntStream.rangeClosed(0, last)
                .mapToObj(n -> "{\"n\":" + n + "}")
                .toList());
        all.addAll(List.of(more));
        return all;
    }

    private void awaitReadersOfCopies(Channel channel, int count) {
        await().until(() -> QueueDepths.readBeforeConsuming(channel, "traced." + aionHost.name())
                .filter(depth -> depth.consumers() == count)
                .isPresent());
    }

    private long messageCount(String virtualHost, String queue) {
        return api().get("/queues/" + virtualHost + "/" + Management.segment(queue))
                .path("messages")
                .asLong(-1);
    }

    private Management api() {
        return aionHost.broker().api();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] body) {
        return new String(body, StandardCharsets.UTF_8);
    }
}

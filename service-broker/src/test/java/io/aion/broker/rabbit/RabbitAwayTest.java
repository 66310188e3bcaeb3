package io.aion.broker.rabbit;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.broker.topology.Files;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.KanbanSender;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how the reconcilers, which declare AION's queues, behave while RabbitMQ is down or blocks publishers. Each test
 * starts its own RabbitMQ. The input queue of a microservice is named {@code before.NAME.001}, and a kanban is a
 * message.
 */
@OnRabbitMq
@Tag("more")
class RabbitAwayTest {

    @TempDir
    private Path home;

    @Test
    void reconcilerReportsAnOutageAndRecoversAfterwards() {
        try (TestBroker broker = TestBroker.own();
                TestVirtualHost host = broker.newVirtualHost();
                TopologyReconciler reconciler = Owners.open(host, home)) {
            reconciler.setDesired(Files.file(Files.startup("before", 1, Map.of())));
            await().until(() -> reconciler.status().inPlace());

            broker.stopApp();
            await().until(() -> !reconciler.isReachable());
            await().untilAsserted(() -> {
                assertThat(reconciler.status().trouble())
                        .contains("did not respond")
                        .doesNotContain(host.name() + ":");
                assertThat(reconciler.status().alarm()).isEqualTo("RabbitMQ accepts no kanban: it is unreachable");
            });
            assertThat(reconciler.queue("before.before.001")).isPresent(); // The last observed state.
            reconciler.setDesired(Files.file(Files.startup("after", 1, Map.of())));
            broker.startApp();

            await().until(() -> reconciler.status().inPlace());
            assertThat(reconciler.status().alarm()).isEmpty();
            assertThat(reconciler.queue("before.after.001")).isPresent();
            await().until(() -> reconciler.queue("before.before.001").isEmpty());
        }
    }

    /** AION's user has only RabbitMQ's tag "policymaker", so it can't read the node's statistics. */
    @Test
    void aPolicymakerSeesAMemoryAlarmAndASenderInAClusterDoesNotResendMeanwhile() throws Exception {
        String setMemoryLimit = "ok = vm_memory_monitor:set_vm_memory_high_watermark(%s)";
        try (TestBroker broker = TestBroker.own();
                TestVirtualHost host = broker.newVirtualHost()) {
            String password = URI.create(host.amqp()).getUserInfo().split(":")[1];
            broker.api().put("/users/" + host.name(), Map.of("password", password, "tags", "policymaker"));
            try (TopologyReconciler reconciler = Owners.open(host, home);
                    KanbanSender sender = KanbanSender.open(
                            new BrokerAddress(host.amqp(), () -> true), SenderSettings.DEFAULT, Clock.systemUTC())) {
                reconciler.setBaselineDesired();
                await().until(() -> reconciler.status().inPlace());

                CompletableFuture<Void> confirmed;
                try (TestBroker.Changed _ = broker.changed(
                        setMemoryLimit.formatted("0.000001"), setMemoryLimit.formatted("{absolute, \"400MB\"}"))) {
                    await().until(() -> reconciler.status().alarm().endsWith("it is low on disk space or memory"));
                    confirmed = sender.send(
                            PublishTarget.forQueue(Names.DEAD), Kanban.empty(), Trail.first("a", "test", 1, 0));
                    // Longer than the 10 s after which a confirm is overdue.
                    await().during(Duration.ofSeconds(13))
                            .until(() -> sender.stats().resent() == 0);
                }

                confirmed.get(60, TimeUnit.SECONDS);
                assertThat(host.countMessages(Names.DEAD)).isEqualTo(1);
                await().until(() -> reconciler.status().alarm().isEmpty());
            }
        }
    }

    @Test
    void namedQueuesAreCreatedWhenRabbitMqReturns() {
        try (TestBroker broker = TestBroker.own();
                TestVirtualHost host = broker.newVirtualHost();
                NamedHosts hosts = new NamedHosts(host);
                NamedQueuesReconciler reconciler = hosts.owner(() -> 1)) {
            broker.stopApp();
            reconciler.setDesired(NamedHosts.file("""
                    microservices:
                      a:
                        env: {RABBITMQ_URL: 'amqp://u:p@rabbitmq/vision', QUEUE_ORIGIN: in}
                    """));
            await().untilAsserted(() -> assertThatThrownBy(reconciler::queues).isInstanceOf(IOException.class));
            broker.startApp();
            await().until(() ->
                    NamedHosts.view(reconciler, "vision", "in").state().equals("ok"));
        }
    }
}

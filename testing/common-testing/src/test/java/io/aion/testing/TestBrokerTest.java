package io.aion.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MessageProperties;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests {@code TestBroker}, the RabbitMQ that other tests use. {@code get()} returns the shared broker, and
 * {@code own()} a private one that a test may kill or modify. Each {@code TestVirtualHost} parameter is a fresh virtual
 * host.
 */
@OnRabbitMq
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("more")
class TestBrokerTest {

    private static final Map<String, Object> QUORUM = Map.of("x-queue-type", "quorum");

    @Test
    void messageCountIsCurrent(TestVirtualHost host) throws Exception {
        publish(host, "counted", 3);
        assertThat(host.countMessages("counted")).isEqualTo(3);
    }

    /** The annotation's tag repeats a class on each RabbitMQ version, and excludes it from a plain {@code mvn test}. */
    @Test
    void testClassWithoutTheServerAnnotationIsRefused(TestVirtualHost host) {
        assertThat(host.broker()).isSameAs(TestBroker.get());
        // Pretends that a test class without tags is running.
        ServerUse.running("io.aion.ForgottenTest", Set.of());
        try {
            assertThatThrownBy(TestBroker::get)
                    .hasMessageContaining("io.aion.ForgottenTest")
                    .hasMessageContaining("@OnRabbitMq");
            assertThatThrownBy(TestRedis::get).hasMessageContaining("@OnServers");
        } finally {
            ServerUse.running(TestBrokerTest.class.getName(), Set.of(OnRabbitMq.TAG, OnServers.TAG));
        }
    }

    @Test
    void virtualHostsAreIsolated(TestVirtualHost one, TestVirtualHost other) throws Exception {
        publish(one, "mine", 1);
        assertThatThrownBy(() -> other.countMessages("mine")).hasMessageContaining("mine");
    }

    @Test
    void aPolicyLimitsAQueue(TestVirtualHost host) throws Exception {
        host.policy("small", "limited", Map.of("max-length", 1, "overflow", "reject-publish"));
        try (Connection connection = host.connect();
                Channel channel = connection.createChannel()) {
            channel.queueDeclare("limited", true, false, false, QUORUM);
            channel.confirmSelect();
            await().atMost(Duration.ofSeconds(20)).until(() -> {
                channel.basicPublish("", "limited", MessageProperties.MINIMAL_PERSISTENT_BASIC, new byte[1]);
                return !channel.waitForConfirms(10_000);
            });
        }
    }

    @Test
    void closeConnectionsAffectsOnlyItsVirtualHost(TestVirtualHost host, TestVirtualHost other) throws Exception {
        Connection one = host.connect();
        Connection two = host.connect();
        try (Connection elsewhere = other.connect()) {
            host.closeConnections();
            await().atMost(Duration.ofSeconds(20)).until(() -> !one.isOpen() && !two.isOpen());
            assertThat(elsewhere.isOpen()).isTrue();
        }
    }

    @Test
    void aDeletedVirtualHostIsGone() {
        TestVirtualHost host = TestBroker.get().newVirtualHost();
        host.close();
        assertThatThrownBy(host::connect).hasMessageContaining(host.name());
    }

    @Test
    void confirmedMessagesSurviveAKillAndAStop() throws Exception {
        try (TestBroker broker = TestBroker.own();
                TestVirtualHost host = broker.newVirtualHost()) {
            publish(host, "kept", 100);
            // RabbitMQ (3.10 and 4.3) writes the name of a new quorum queue to disk about 0.5 s after it has answered
            // the declaration. If it is killed earlier, the queue is empty after the restart, even if messages were
            // confirmed.
            await().pollDelay(Duration.ofSeconds(2)).until(() -> true);
            broker.kill();
            assertThatThrownBy(host::connect).hasMessageContaining(host.name());
            broker.restart();
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(host.countMessages("kept")).isEqualTo(100));
            broker.stopApp();
            assertThatThrownBy(host::connect).hasMessageContaining(host.name());
            broker.startApp();
            await().atMost(Duration.ofSeconds(30))
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(host.countMessages("kept")).isEqualTo(100));
        }
    }

    /** Runs last, because it leaves no reusable broker for the other tests. */
    @Test
    @Order(Integer.MAX_VALUE)
    void unmodifiedBrokerIsReusedAndAModifiedOneIsStopped() {
        TestBroker first = TestBroker.own();
        TestVirtualHost host = first.newVirtualHost();
        first.close();
        try (TestBroker next = TestBroker.own()) {
            assertThat(next).isSameAs(first);
            // The previous user's virtual host is gone.
            assertThatThrownBy(host::connect).hasMessageContaining(host.name());
            next.change("vm_memory_monitor:set_vm_memory_high_watermark(0.3)");
        }
        assertThatThrownBy(() -> first.api().get("/overview")).isInstanceOf(IllegalStateException.class);
    }

    private static void publish(TestVirtualHost host, String queue, int count) throws Exception {
        try (Connection connection = host.connect();
                Channel channel = connection.createChannel()) {
            channel.queueDeclare(queue, true, false, false, QUORUM);
            channel.confirmSelect();
            for (int i = 0; i < count; i++) {
                channel.basicPublish("", queue, MessageProperties.MINIMAL_PERSISTENT_BASIC, new byte[1]);
            }
            channel.waitForConfirmsOrDie(20_000);
        }
    }
}

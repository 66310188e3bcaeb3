package io.aion.broker.named;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.Files;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.TracedRoute;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests the bridge queues of microservices with {@code traced: yes}. AION replaces each output queue in such a
 * microservice's environment with a bridge, which forwards messages to that queue and to AION's log. A bridge is named
 * {@code to.SERVICE.INSTANCE.QUEUE}, and a {@code QueueId} is a virtual host and a queue name.
 */
class BridgesTest {

    /** The host "rabbitmq" is the local RabbitMQ, and "cloud" a remote one. Queues "before.*" are AION's own. */
    private static final ServicesFile FILE = NamedFiles.file("""
            microservices:
              a:
                scale: 2
                traced: yes
                env: {RABBITMQ_URL: 'amqp://u:p@rabbitmq/v', QUEUE_ORIGIN: in, QUEUE_TO: 'my.queue', QUEUE_TO_LOG: 'log-$(MS_NUMBER)'}
              own:
                traced: yes
                env: {QUEUE_TO: mid, QUEUE_TO_2: before.b.001}
              far:
                traced: yes
                env: {RABBITMQ_URL: 'amqp://u:p@cloud/v', QUEUE_TO: mid}
              plain:
                env: {RABBITMQ_URL: 'amqp://u:p@rabbitmq/v', QUEUE_TO: mid}
              sap:
                traced: yes
                env: {RMQ_USER: u, RMQ_PASS: p, RMQ_ADDRESS: rabbitmq, RMQ_VHOST: sap, RMQ_QUEUE_TO_SQL: 'x, y'}
            """);

    @Test
    void eachQueueOfAListGetsItsBridge() {
        assertThat(bridges("sap", 1).envOverrides()).isEqualTo(Map.of("RMQ_QUEUE_TO_SQL", "to.sap.001.x,to.sap.001.y"));
        assertThat(bridges("sap", 1).routes()).containsKey(new QueueId("sap", "to.sap.001.y"));
    }

    @Test
    void outputQueuesOfATracedInstanceAreReplacedByBridgesInTheSameVirtualHost() {
        assertThat(bridges("a", 2).envOverrides())
                .isEqualTo(Map.of("QUEUE_TO", "to.a.002.my%2Equeue", "QUEUE_TO_LOG", "to.a.002.log-2"));
        assertThat(bridges("a", 2).routes())
                .containsEntry(new QueueId("v", "to.a.002.log-2"), new TracedRoute("a", 2, "log-2", "v"))
                .hasSize(2);
        assertThat(bridges("own", 1).envOverrides())
                .as("AION's own queues get no bridge")
                .isEqualTo(Map.of("QUEUE_TO", "to.own.001.mid"));
        assertThat(bridges("far", 1).envOverrides()).isEmpty();
        assertThat(bridges("plain", 1).envOverrides()).isEmpty();
    }

    @Test
    void queueNameTooLongForABridgeIsUsedDirectlyAndReported() {
        // The routing key for the log is "to.a.001." + target + ".v", which has 257 bytes.
        String target = "q".repeat(246);
        NamedTopology topology = NamedFiles.topology("""
                microservices:
                  a:
                    traced: yes
                    env: {RABBITMQ_URL: 'amqp://u:p@rabbitmq/v', QUEUE_TO: %s}
                """.formatted(target));
        assertThat(topology.bridges()).isEmpty();
        assertThat(topology.skippedQueues())
                .singleElement()
                .satisfies(skipped -> assertThat(skipped.reason()).contains("exceed 255 bytes"));
        assertThat(topology.queues()).containsKey(new QueueId("v", target));
    }

    @Test
    void foreignExchangeQueueOrPolicyIsLeftUnchangedAndReported() {
        NamedTopology topology = NamedFiles.topology("""
                microservices:
                  a:
                    traced: yes
                    env: {RABBITMQ_URL: 'amqp://u:p@rabbitmq/v', QUEUE_TO: q}
                """);
        QueueId bridge = new QueueId("v", "to.a.001.q");
        // The conflicts: the exchange "traced" has the wrong type; the bridge has a foreign policy, the wrong type or a
        // consumer; the queue of copies for the log has the wrong type.
        for (String conflict : new String[] {"exchange", "policy", "type", "read", "copies"}) {
            ObservedNamedTopology.QueueInfo existingBridge = new ObservedNamedTopology.QueueInfo(
                    !conflict.equals("type"),
                    conflict.equals("policy") ? "all" : "",
                    Optional.of(0L),
                    conflict.equals("read") ? 1 : 0,
                    Optional.empty(),
                    Optional.empty());
            ObservedNamedTopology.ObservedHost host = new ObservedNamedTopology.ObservedHost(
                    Optional.empty(),
                    false,
                    conflict.equals("exchange") ? Optional.of("direct") : Optional.empty(),
                    Set.of(),
                    conflict.equals("exchange")
                            ? Map.of()
                            : conflict.equals("copies")
                                    ? Map.of(
                                            "traced.aion",
                                            new ObservedNamedTopology.QueueInfo(
                                                    false, "", Optional.empty(), 0, Optional.empty(), Optional.empty()))
                                    : Map.of(bridge.name(), existingBridge),
                    Map.of());
            NamedQueuePlan plan = NamedQueuePlan.plan(
                    topology,
                    new ObservedNamedTopology("admin", "admin", Set.of("v"), Map.of(), Map.of(), Map.of("v", host)),
                    Files.LIMITS,
                    Optional.empty());
            assertThat(plan.conflicts()).as(conflict).containsKey(bridge);
            assertThat(plan.readyBridges()).as(conflict).isEmpty();
            assertThat(plan.actions())
                    .as(conflict)
                    .noneMatch(action -> action instanceof NamedQueueAction.MakeQueue(QueueId id) && id.equals(bridge));
        }
    }

    /** {@code DuplicateCounter} numbers identical messages, so that each gets its own ID in the log. */
    @Test
    void duplicatesGetDistinctOrdinalsThatRepeatAfterARollback() {
        DuplicateCounter counter = new DuplicateCounter(2); // remembers two distinct messages
        assertThat(counter.nextOrdinal("x")).isZero();
        counter.commit();
        assertThat(counter.nextOrdinal("x")).isEqualTo(1);
        assertThat(counter.nextOrdinal("x")).isEqualTo(2);
        assertThat(counter.nextOrdinal("y")).isZero();
        counter.rollback();
        assertThat(counter.nextOrdinal("x")).isEqualTo(1);
        assertThat(counter.nextOrdinal("x")).isEqualTo(2);
        counter.commit();
        assertThat(counter.nextOrdinal("x")).isEqualTo(3);
        counter.commit();
        counter.nextOrdinal("y");
        counter.nextOrdinal("z");
        counter.commit();
        assertThat(counter.nextOrdinal("x")).as("y and z have evicted x").isZero();
    }

    private static Bridges bridges(String name, int number) {
        Microservice service = FILE.microservice(name).orElseThrow();
        InstanceEnv given = NamedFiles.environment(service, number);
        return Bridges.of(NamedFiles.OWN, service, number, ((InstanceEnv.Resolved) given).values());
    }
}

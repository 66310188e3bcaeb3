package io.aion.status.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.RabbitMqCluster;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests which states of RabbitMQ and Redis are reported as a risk for surviving the loss of a node. "dead" and
 * "unrouted" are queues, "kanban.log" is the log stream, and "plant" is the virtual host.
 */
class FailoverRiskTest {

    private static final Set<String> ONE_NODE = Set.of("a");
    private static final Set<String> TWO_NODES = Set.of("a", "b");
    private static final Set<String> THREE_NODES = Set.of("a", "b", "c");

    @Test
    void aSingleNodeAndAReplicatedClusterHaveNoRisk() {
        assertThat(risks(ONE_NODE, Set.of(), Map.of("dead", ONE_NODE, "kanban.log", ONE_NODE)))
                .isEmpty();
        assertThat(risks(Set.of("a", "b", "c", "d", "e"), Set.of(), Map.of("dead", THREE_NODES)))
                .isEmpty();
    }

    @Test
    void queuesAndTheLogWithTooFewMembersAreNamedWithTheirCommands() {
        var risks = risks(
                THREE_NODES, Set.of(), Map.of("dead", TWO_NODES, "unrouted", THREE_NODES, "kanban.log", ONE_NODE));

        assertThat(risks).containsOnlyKeys(FailoverRisk.QUEUE_MEMBERS, FailoverRisk.LOG_MEMBERS);
        assertThat(risks.get(FailoverRisk.QUEUE_MEMBERS))
                .contains("rabbitmq-queues grow", "^plant$", "dead")
                .doesNotContain("unrouted", "kanban.log");
        assertThat(risks.get(FailoverRisk.LOG_MEMBERS)).contains("add_replica --vhost 'plant' kanban.log");
    }

    @Test
    void clusterOfTwoNodesIsAdvisedToAddAThird() {
        assertThat(risks(TWO_NODES, Set.of(), Map.of("dead", TWO_NODES)).get(FailoverRisk.QUEUE_MEMBERS))
                .contains("third node");
    }

    @Test
    void aNodeThatIsDownIsNamed() {
        var risks = risks(TWO_NODES, Set.of("c"), Map.of("dead", THREE_NODES));

        assertThat(risks).containsOnlyKeys(FailoverRisk.NODE_DOWN);
        assertThat(risks.get(FailoverRisk.NODE_DOWN)).endsWith(": c");
    }

    @Test
    void redisWithoutPersistenceOrWithEvictionOfAnyKeyIsARisk() {
        // The arguments are aof_enabled, maxmemory_policy and maxmemory (0 is unlimited).
        assertThat(redisRisks("0", "allkeys-lru", "1000"))
                .containsOnlyKeys(FailoverRisk.REDIS_PERSISTENCE, FailoverRisk.REDIS_EVICTION);
        assertThat(redisRisks("1", "allkeys-lru", "0")).isEmpty();
        assertThat(redisRisks("1", "volatile-ttl", "1000")).isEmpty();
        assertThat(FailoverRisk.of(new Properties())).isEmpty();
    }

    private static Map<FailoverRisk, String> risks(
            Set<String> running, Set<String> down, Map<String, Set<String>> membersByQueue) {
        return FailoverRisk.of(new RabbitMqCluster(running, down, membersByQueue), "plant");
    }

    private static Map<FailoverRisk, String> redisRisks(String aofEnabled, String policy, String maxBytes) {
        Properties info = new Properties();
        info.putAll(Map.of("aof_enabled", aofEnabled, "maxmemory_policy", policy, "maxmemory", maxBytes));
        return FailoverRisk.of(info);
    }
}

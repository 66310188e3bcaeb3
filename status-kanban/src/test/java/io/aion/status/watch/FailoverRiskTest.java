package io.aion.status.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.RabbitMqCluster;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailoverRiskTest {

    private static final Set<String> ONE = Set.of("a");
    private static final Set<String> TWO = Set.of("a", "b");
    private static final Set<String> THREE = Set.of("a", "b", "c");

    @Test
    void aSingleNodeAndAReplicatedClusterHaveNoRisk() {
        assertThat(risks(ONE, Set.of(), Map.of("dead", ONE, "kanban.log", ONE))).isEmpty();
        assertThat(risks(Set.of("a", "b", "c", "d", "e"), Set.of(), Map.of("dead", THREE)))
                .isEmpty();
    }

    @Test
    void queuesAndTheLogWithTooFewMembersAreNamedWithTheirCommands() {
        var risks = risks(THREE, Set.of(), Map.of("dead", TWO, "unrouted", THREE, "kanban.log", ONE));

        assertThat(risks).containsOnlyKeys(FailoverRisk.QUEUE_MEMBERS, FailoverRisk.LOG_MEMBERS);
        assertThat(risks.get(FailoverRisk.QUEUE_MEMBERS))
                .contains("rabbitmq-queues grow", "^plant$", "dead")
                .doesNotContain("unrouted", "kanban.log");
        assertThat(risks.get(FailoverRisk.LOG_MEMBERS)).contains("add_replica --vhost 'plant' kanban.log");
    }

    @Test
    void twoNodesNeedAThird() {
        assertThat(risks(TWO, Set.of(), Map.of("dead", TWO)).get(FailoverRisk.QUEUE_MEMBERS))
                .contains("third node");
    }

    @Test
    void aNodeThatIsDownIsNamed() {
        var risks = risks(TWO, Set.of("c"), Map.of("dead", THREE));

        assertThat(risks).containsOnlyKeys(FailoverRisk.NODE_DOWN);
        assertThat(risks.get(FailoverRisk.NODE_DOWN)).endsWith(": c");
    }

    @Test
    void redisMustKeepItsKeys() {
        assertThat(redisRisks("0", "allkeys-lru", "1000"))
                .containsOnlyKeys(FailoverRisk.REDIS_PERSISTENCE, FailoverRisk.REDIS_EVICTION);
        assertThat(redisRisks("1", "allkeys-lru", "0")).isEmpty();
        assertThat(redisRisks("1", "volatile-ttl", "1000")).isEmpty();
        assertThat(FailoverRisk.of(new Properties())).isEmpty();
    }

    private static Map<FailoverRisk, String> risks(
            Set<String> running, Set<String> down, Map<String, Set<String>> members) {
        return FailoverRisk.of(new RabbitMqCluster(running, down, members), "plant");
    }

    private static Map<FailoverRisk, String> redisRisks(String aofEnabled, String policy, String maxBytes) {
        Properties info = new Properties();
        info.putAll(Map.of("aof_enabled", aofEnabled, "maxmemory_policy", policy, "maxmemory", maxBytes));
        return FailoverRisk.of(info);
    }
}

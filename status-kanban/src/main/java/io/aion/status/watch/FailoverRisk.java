package io.aion.status.watch;

import io.aion.spring.RabbitMqCluster;
import io.aion.topology.Names;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;

/** The causes for which an installation with several nodes would not survive the death of one. */
public enum FailoverRisk {
    QUEUE_MEMBERS("RabbitMQ's queue replication"),
    LOG_MEMBERS("RabbitMQ's log replication"),
    NODE_DOWN("RabbitMQ's cluster"),
    REDIS_PERSISTENCE("Redis's persistence"),
    REDIS_EVICTION("Redis's memory policy");

    /** A queue needs a majority of its members, so it takes three to lose one. */
    private static final int MIN_MEMBERS = 3;

    private final String subject;

    FailoverRisk(String subject) {
        this.subject = subject;
    }

    /** Returns the subject of the health alert. */
    String subject() {
        return subject;
    }

    /** Describes each risk of RabbitMQ. A reason is cut after 300 characters, so names come after the fix. */
    static Map<FailoverRisk, String> of(RabbitMqCluster cluster, String virtualHost) {
        Map<FailoverRisk, String> risks = new EnumMap<>(FailoverRisk.class);
        if (cluster.size() < 2) {
            return risks;
        }
        String fix = cluster.size() < MIN_MEMBERS ? "Add a third node. Then run" : "Run";
        List<String> weakQueues = cluster.membersByQueue().entrySet().stream()
                .filter(queue -> queue.getValue().size() < MIN_MEMBERS)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        List<String> otherThanLog = weakQueues.stream()
                .filter(queue -> !queue.equals(Names.LOG_STREAM))
                .toList();
        if (!otherThanLog.isEmpty()) {
            risks.put(
                    QUEUE_MEMBERS,
                    "queues with fewer than 3 members stop if a node dies. %s for each node: rabbitmq-queues grow NODE all --vhost-pattern '^%s$'. Affected queues (%d): %s"
                            .formatted(fix, virtualHost, otherThanLog.size(), String.join(", ", otherThanLog)));
        }
        if (weakQueues.contains(Names.LOG_STREAM)) {
            risks.put(
                    LOG_MEMBERS,
                    "the stream %s has fewer than 3 members, so it stops if a node dies. %s for each node that lacks it: rabbitmq-streams add_replica --vhost '%s' %s NODE"
                            .formatted(Names.LOG_STREAM, fix, virtualHost, Names.LOG_STREAM));
        }
        if (!cluster.downNodes().isEmpty()) {
            risks.put(
                    NODE_DOWN,
                    "kanban may stop if another node dies. Start or replace the nodes that are down: "
                            + String.join(", ", new TreeSet<>(cluster.downNodes())));
        }
        return risks;
    }

    /** Describes each risk in the reply of Redis to {@code INFO}. A missing field is no risk. */
    static Map<FailoverRisk, String> of(Properties redisInfo) {
        Map<FailoverRisk, String> risks = new EnumMap<>(FailoverRisk.class);
        if ("0".equals(redisInfo.getProperty("aof_enabled"))) {
            risks.put(
                    REDIS_PERSISTENCE,
                    "Redis has no append-only file. If it restarts before a failover, the rules lose their totals and alarms, also on the replicas. Set 'appendonly yes' on each Redis server");
        }
        // The other policies evict only keys with an expiry, which the rules' state does not have.
        String policy = redisInfo.getProperty("maxmemory_policy", "");
        if (policy.startsWith("allkeys") && !"0".equals(redisInfo.getProperty("maxmemory"))) {
            risks.put(
                    REDIS_EVICTION,
                    "with " + policy
                            + ", a full Redis evicts the rules' totals and alarms. Set 'maxmemory-policy noeviction' on each Redis server");
        }
        return risks;
    }
}

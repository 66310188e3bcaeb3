package io.aion.status.watch;

import io.aion.messaging.BrokerAddress;
import io.aion.spring.ManagementQueues;
import io.aion.spring.RabbitMqCluster;
import io.aion.spring.SerialScheduler;
import io.aion.status.cache.SentinelConnectionFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * Checks RabbitMQ and Redis for each {@link FailoverRisk}, if RabbitMQ has several nodes or Redis has Sentinel. While a
 * server does not answer or forbids a request, its previous findings stay.
 */
public final class FailoverRiskWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FailoverRiskWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final ManagementQueues rabbitMq;
    private final BrokerAddress address;
    private final StringRedisTemplate redis;
    private final Set<FailoverRisk> acceptedRisks;
    private final SerialScheduler scheduler =
            new SerialScheduler(Thread.ofVirtual().name("failover-risks"));
    private boolean hasSeveralNodes;
    private volatile Map<FailoverRisk, String> rabbitMqRisks = Map.of();
    private volatile Map<FailoverRisk, String> redisRisks = Map.of();

    /** Creates the watcher, which never reports the {@code acceptedRisks}. */
    public FailoverRiskWatch(
            ManagementQueues rabbitMq,
            BrokerAddress address,
            StringRedisTemplate redis,
            Set<FailoverRisk> acceptedRisks) {
        this.rabbitMq = rabbitMq;
        this.address = address;
        this.redis = redis;
        this.acceptedRisks = acceptedRisks;
    }

    /** Starts the periodic checks. */
    public void start() {
        scheduler.repeat(Duration.ZERO, INTERVAL, this::check);
    }

    /** Returns the reason and fix of each warning, by its subject. */
    public Map<String, String> warnings() {
        return Stream.concat(rabbitMqRisks.entrySet().stream(), redisRisks.entrySet().stream())
                .filter(risk -> !acceptedRisks.contains(risk.getKey()))
                .collect(Collectors.toMap(risk -> risk.getKey().subject(), Map.Entry::getValue));
    }

    void check() {
        try {
            RabbitMqCluster cluster = rabbitMq.readCluster(address.isCluster().getAsBoolean());
            hasSeveralNodes = cluster.size() > 1;
            rabbitMqRisks = FailoverRisk.of(cluster, address.virtualHost());
        } catch (IOException | RuntimeException e) {
            LOG.debug("could not read the nodes of RabbitMQ: {}", e.toString());
        }
        try {
            Properties info = hasSeveralNodes || redis.getConnectionFactory() instanceof SentinelConnectionFactory
                    ? redis.execute((RedisCallback<Properties>)
                            connection -> connection.serverCommands().info())
                    : null;
            redisRisks = info == null ? Map.of() : FailoverRisk.of(info);
        } catch (RuntimeException e) {
            LOG.debug("could not read the settings of Redis: {}", e.toString());
        }
    }

    @Override
    public void close() {
        scheduler.close();
    }
}

package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.aion.status.cache.RedisConnections;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Tests how rules share the connections and the memory of Redis. */
@OnRabbitMq
class RedisCapacityTest extends HostedRules {

    private static final int POOL_SIZE = 8;

    @Test
    void commandOfARuleWaitsForABusyPoolWhileOthersFail() throws Exception {
        JedisConnectionFactory pool = (JedisConnectionFactory)
                RedisConnections.createFactory(TestRedis.get().url(), Duration.ofMillis(500));
        pool.afterPropertiesSet();
        StringRedisTemplate plain = new StringRedisTemplate(pool);
        StringRedisTemplate waiting = RedisConnections.createWaitingTemplate(pool);
        String key = TestRedis.get().newPrefix();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (int i = 0; i < POOL_SIZE; i++) {
                var _ = threads.submit(() -> waiting.opsForList().leftPop(key + "empty", Duration.ofSeconds(4)));
            }
            await().untilAsserted(() ->
                    assertThatThrownBy(() -> plain.hasKey(key)).hasRootCauseInstanceOf(NoSuchElementException.class));

            Future<Long> count = threads.submit(() -> waiting.opsForValue().increment(key));

            assertThat(count.get()).isEqualTo(1);
        } finally {
            pool.destroy();
        }
    }

    @Test
    void storedStateOfARemovedRuleCountsAgainstTheBudget() throws Exception {
        try (TestRedis server = TestRedis.own();
                Wires wires = new Wires("notes");
                Running host = new Running(wires, server, Clock.systemUTC())) {
            host.follow("  notes: {readyMade: {compute: {by: id, keep: {note: ''}}}}\n");
            for (int id = 0; id < 20; id++) {
                put(wires, "notes", 0, Map.of("id", id, "note", "x".repeat(100_000)));
            }
            await().atMost(SOON).until(() -> host.redis.opsForHash().size(host.key("notes")) > 20);
            host.host.measureUnusedStates();
            assertThat(host.host.budgetWarning()).isEmpty();

            for (int i = 0; i < 1_000; i++) {
                host.redis.opsForHash().put(host.key("removed"), "entry:" + i, "x".repeat(100_000));
            }
            host.host.measureUnusedStates();
            assertThat(host.host.budgetWarning().orElseThrow()).contains("notes (", "removed or changed rules take");

            host.redis.delete(List.of(host.key("removed")));
            host.host.measureUnusedStates();
            assertThat(host.host.budgetWarning()).isEmpty();
        }
    }
}

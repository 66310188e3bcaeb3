package io.aion.status.rules;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.status.cache.TestTemplates;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import java.time.Clock;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * Tests that no kanban (message) is lost or counted twice when a group of rules (built-in processing steps) stops.
 * {@code host.follow} applies a services.yml, {@code put} queues a kanban (message) with a timestamp in ms, and
 * {@code take} waits for that many messages in a queue from {@code wires.tap}, which collects a rule's outputs by
 * routing key. The readings 1 and 10 must sum to 11, although the first is delivered again.
 */
@OnRabbitMq
class RuleStopTest extends HostedRules {

    /** A stateless filter that feeds a running sum. The placeholder is the filter's name and the start of its entry. */
    private static final String COUNTED = """
              %s readyMade: {compute: {where: n > 0}}, nextService: {default: [{name: full}, {name: count}]}}
              count: {readyMade: {compute: {keep: {sum: 0}, set: {sum: sum + n}}}, nextService: {default: [{name: full}]}}
              full: {}
            """;

    /** The failure during the rename: none, a killed Redis, or a full kanban log. */
    private enum Outage {
        NOTHING,
        REDIS,
        LOG
    }

    @Test
    void outputRejectedByAFullQueueCountsOnceAfterAStatelessRuleIsRenamed() throws Exception {
        renameBeforeAFullQueue(Outage.NOTHING);
    }

    @Test
    void rejectedOutputCountsOnceIfRedisIsDownDuringTheRename() throws Exception {
        renameBeforeAFullQueue(Outage.REDIS);
    }

    @Test
    void rejectedOutputCountsOnceIfTheLogIsFullDuringTheRename() throws Exception {
        renameBeforeAFullQueue(Outage.LOG);
    }

    /** Renames the filter while a full queue refuses its output, which "count" has already added. */
    private void renameBeforeAFullQueue(Outage outage) throws Exception {
        try (Wires wires = new Wires("first", "second", "count");
                TestRedis redis = TestRedis.own();
                Running host = new Running(wires, redis)) {
            String sums = wires.tap("count", "default.1");
            wires.tap("first", Map.of("x-max-length", 0, "x-overflow", "reject-publish"));
            wires.edge("first", "count").edge("second", "count");
            // The pattern differs from the one above only because taps with the same key would share a queue.
            String passed = wires.tap("second", "default.*");
            host.follow(COUNTED.formatted("first: {"));
            Trail reading = put(wires, "first", 0, Map.of("n", 1));
            take(wires, sums, 1);
            if (outage == Outage.REDIS) {
                // Wait until Redis has dropped the stored output, because a kill would otherwise repeat that sum.
                await().until(() -> !host.redis.opsForHash().hasKey(host.key("count"), "output:1"));
                redis.kill();
            } else if (outage == Outage.LOG) {
                // The full queue refuses this receipt too.
                String receipts = wires.tap("first", Names.receiptKey(1));
                put(wires, "first", 0, Map.of("n", 0));
                take(wires, receipts, 1);
            }

            host.follow(COUNTED.formatted("second: {renamedFrom: first,"));
            // The fixture numbers its revisions, and this is the second.
            await().until(() -> host.host.revision().startsWith("20250302T000000002Z"));
            if (outage == Outage.REDIS) {
                host.awaitTrouble("second NO_STATE", "count NO_STATE");
                redis.restart();
            }
            // Simulate the service broker, which moves unacknowledged kanban to the new queue.
            wires.put("second", Kanban.of(Map.of("n", 1)), reading);
            put(wires, "second", 1, Map.of("n", 10));

            assertThat(take(wires, sums, 1).getFirst().kanban().metadata()).containsEntry("sum", 11L);
            assertThat(take(wires, passed, 2))
                    .extracting(one -> one.kanban().metadata())
                    .containsExactly(Map.of("n", 1L), Map.of("n", 10L));
        }
    }

    @Test
    void aKanbanCountsOnceIfARuleWithoutAStateIsKilledAndRenamed() throws Exception {
        try (Wires wires = new Wires("first", "second", "count")) {
            String sums = wires.tap("count", "default.1");
            wires.edge("first", "count").edge("second", "count");
            Trail reading = put(wires, "first", 0, Map.of("n", 1));
            Map<Object, Object> beforeTheStop;
            try (Running host = new Running(wires, TestRedis.get())) {
                host.follow(COUNTED.formatted("first: {"));
                take(wires, sums, 1);
                beforeTheStop = host.redis.opsForHash().entries(host.key("first"));
            }
            try (Running host = new Running(wires, TestRedis.get())) {
                // Simulates a kill: undoes what the clean stop has stored, and redelivers the reading.
                host.redis.delete(host.key("first"));
                host.redis.opsForHash().putAll(host.key("first"), beforeTheStop);
                wires.put("second", Kanban.of(Map.of("n", 1)), reading);
                put(wires, "second", 1, Map.of("n", 10));
                host.follow(COUNTED.formatted("second: {renamedFrom: first,"));

                assertThat(take(wires, sums, 1).getFirst().kanban().metadata()).containsEntry("sum", 11L);
            }
        }
    }

    @Test
    void ruleThatLeavesItsGroupWhileRedisIsDownForwardsNoKanbanTwice() throws Exception {
        String apart = COUNTED.formatted("first: {");
        try (Wires wires = new Wires("first", "count", "alone");
                TestRedis redis = TestRedis.own();
                Running host = new Running(wires, redis)) {
            String sums = wires.tap("count", "default.1");
            String others = wires.tap("alone", "default.*");
            wires.edge("first", "count");
            // With "count" as its only receiver, "first" shares its group, and passes kanban in memory.
            host.follow(apart.replace("{name: full}, ", ""));
            Trail reading = put(wires, "first", 0, Map.of("n", 1));
            take(wires, sums, 1);
            // Wait until Redis has dropped the stored output, because a kill would otherwise repeat that sum.
            await().until(() -> !host.redis.opsForHash().hasKey(host.key("count"), "output:1"));

            redis.kill();
            // The receiver "full" splits the group. An output of the new rule "alone" shows that this file is in
            // effect.
            host.follow(apart + "  alone: {readyMade: {compute: {where: n > 0}}}\n");
            put(wires, "alone", 0, Map.of("n", 1));
            take(wires, others, 1);
            // Redeliver the reading, as if it had not been acknowledged.
            wires.put("first", Kanban.of(Map.of("n", 1)), reading);
            put(wires, "first", 1, Map.of("n", 10));
            redis.restart();

            assertThat(take(wires, sums, 1).getFirst().kanban().metadata()).containsEntry("sum", 11L);
        }
    }

    /** Otherwise a power cut right after the stop would lose both the kanban and the state that includes it. */
    @Test
    void aKanbanStaysInItsQueueUntilRedisHasSyncedIt() throws Exception {
        String file = "  count: {readyMade: {compute: {keep: {sum: 0}, set: {sum: sum + n}}}}\n";
        try (Wires wires = new Wires("count")) {
            String sums = wires.tap("count", "default.1");
            try (Running host = new Running(wires, withStalledDisk(TestRedis.get()), Clock.systemUTC())) {
                host.follow(file);
                put(wires, "count", 0, Map.of("n", 1));
                take(wires, sums, 1);
            }

            await().until(() -> wires.ready(Names.beforeQueue("count", 1)) > 0);
        }
    }

    /** Sends every command to the real server, but its INFO reports a sync that never finishes. */
    private static StringRedisTemplate withStalledDisk(TestRedis server) {
        return new StringRedisTemplate(TestTemplates.of(server.url()).getRequiredConnectionFactory()) {
            @Override
            public <T extends @Nullable Object> T execute(RedisCallback<T> action) {
                T answer = super.execute(action);
                if (answer instanceof Properties info) {
                    info.setProperty("aof_pending_bio_fsync", "1");
                }
                return answer;
            }
        };
    }
}

package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.status.cache.RedisConnections;
import io.aion.status.cache.SentinelConnectionFactory;
import io.aion.status.gateway.Wires;
import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Jedis;

/**
 * Tests a rule (a built-in processing step) that keeps a running total in a Redis that fails over, loses its replica or
 * its data, or has a second writer. {@code host.follow} applies a services.yml, {@code put} queues a kanban (message)
 * with a timestamp in ms, and {@code take} waits for that many messages in a queue from {@code wires.tap}, which
 * collects a rule's outputs by routing key.
 */
@OnRabbitMq
@Tag("more")
class RedisFailoverTest extends HostedRules {

    private static final String TOTAL = """
              sum:
                readyMade: {compute: {keep: {total: 0}, set: {total: total + 1}}}
                nextService: {default: [{name: table}]}
              table: {}
            """;

    private final List<Process> servers = new ArrayList<>();
    private long sentCount;

    @AfterEach
    void stopServers() throws InterruptedException {
        for (Process server : servers) {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void theTotalSurvivesAFailoverAndTheLossOfTheLastReplicaRaisesAnAlert() throws Exception {
        int primary = FreePorts.next();
        int sentinel = FreePorts.next();
        Process oldPrimary = startRedis(primary, "repl-diskless-sync-delay 0");
        startRedis(FreePorts.next(), "replicaof 127.0.0.1 " + primary);
        // Nothing listens on the first Sentinel address, and the second Sentinel starts later.
        var connections = (SentinelConnectionFactory) RedisConnections.createFactory(
                "redis-sentinel://127.0.0.1:" + FreePorts.next() + ",127.0.0.1:" + sentinel
                        + "/1?sentinelPassword=s%2Fcret#plant",
                Duration.ofSeconds(5));
        try (Wires wires = new Wires("sum");
                Running host = new Running(wires, new StringRedisTemplate(connections), Clock.systemUTC())) {
            String outputs = wires.tap("sum", "default.1");
            host.follow(TOTAL);
            // The health alert says that the rule can't read its state.
            host.awaitTrouble("sum NO_STATE");
            startRedis(
                    sentinel, "requirepass s/cret\nsentinel monitor plant 127.0.0.1 " + primary + " 1", "--sentinel");
            sendAndCheckTotal(wires, outputs);

            // The old primary accepts writes for about 10 s more, and then discards them.
            await().atMost(SOON).ignoreExceptions().until(() -> startFailover(sentinel));
            do {
                sendAndCheckTotal(wires, outputs);
            } while (!isReplica(primary));
            sendAndCheckTotal(wires, outputs);
            assertThat(host.host.storageHealth().stateLosses()).isEmpty();

            // The old primary is now the only replica. Its loss is reported until a new replica starts.
            oldPrimary.destroyForcibly().waitFor();
            sendAndCheckTotal(wires, outputs);
            assertThat(host.host.storageHealth().noReplica()).isTrue();
            startRedis(FreePorts.next(), "replicaof 127.0.0.1 " + primaryPort(sentinel));
            await().atMost(SOON).until(() -> !host.host.storageHealth().noReplica());
        } finally {
            connections.destroy();
        }
    }

    @Test
    void stateRolledBackToAnOlderVersionRaisesAnAlert() throws Exception {
        try (Wires wires = new Wires("sum");
                Running host = new Running(wires, TestRedis.get())) {
            String outputs = wires.tap("sum", "default.1");
            host.follow(TOTAL);
            sendAndCheckTotal(wires, outputs);
            Map<Object, Object> older = host.redis.opsForHash().entries(host.key("sum"));
            sendAndCheckTotal(wires, outputs);
            sendAndCheckTotal(wires, outputs);
            // Waits until all three readings are acknowledged, so that no redelivery can restore the state.
            String queue = "/queues/" + wires.host().name() + "/" + Names.beforeQueue("sum", 1);
            await().atMost(SOON)
                    .until(() -> wires.host()
                                    .api()
                                    .get(queue)
                                    .at("/message_stats/ack")
                                    .asInt(0)
                            == 3);
            assertThat(host.host.storageHealth().stateLosses()).isEmpty();

            host.redis.opsForHash().putAll(host.key("sum"), older);
            put(wires, "sum", 0, Map.of());

            await().atMost(SOON)
                    .until(() -> host.host.storageHealth().stateLosses().containsKey("sum"));
        }
    }

    @Test
    void commitsRefusedByRedisDoNotUseUpAKanbansAttempts() throws Exception {
        CompletableFuture<Runnable> secondWriter = new CompletableFuture<>();
        AtomicInteger attempts = new AtomicInteger();
        // The rule reads this clock once per attempt, because the kanban has no timestamp. The first seven reads run
        // the second writer.
        InstantSource time = () -> {
            if (StackWalker.getInstance()
                            .walk(frames -> frames.anyMatch(
                                    frame -> frame.getClassName().equals(Trail.class.getName())))
                    && attempts.incrementAndGet() <= 7) {
                secondWriter.join().run();
            }
            return Instant.now();
        };
        try (Wires wires = new Wires("sum");
                Running host = new Running(wires, TestRedis.get(), time.withZone(ZoneOffset.UTC))) {
            // A changed version makes Redis refuse the commit. Seven refusals exceed the five attempts of a kanban.
            secondWriter.complete(() -> host.redis.opsForHash().increment(host.key("sum"), "version", 1));
            String outputs = wires.tap("sum", "default.1");
            wires.put("sum", Kanban.empty(), Trail.first("good", "test", 1, 0));
            host.follow(TOTAL);

            assertThat(take(wires, outputs, 1).getFirst().kanban().metadata()).containsEntry("total", 1L);
            assertThat(attempts).hasValue(8);
            assertThat(wires.take(Names.DEAD)).isEmpty();
        }
    }

    /** Sends a reading, and checks the total in its output. Skips the repeated outputs of earlier readings. */
    private void sendAndCheckTotal(Wires wires, String outputs) throws Exception {
        Long number = ++sentCount;
        put(wires, "sum", number, Map.of("n", number));
        while (true) {
            for (Wires.Taken output : take(wires, outputs, 1)) {
                if (number.equals(output.kanban().metadata().get("n"))) {
                    assertThat(output.kanban().metadata()).containsEntry("total", number);
                    return;
                }
            }
        }
    }

    private static boolean startFailover(int sentinel) {
        try (Jedis client = new Jedis("127.0.0.1", sentinel)) {
            client.auth("s/cret");
            return client.sentinelFailover("plant").equals("OK");
        }
    }

    private static String primaryPort(int sentinel) {
        try (Jedis client = new Jedis("127.0.0.1", sentinel)) {
            client.auth("s/cret");
            return client.sentinelGetMasterAddrByName("plant").get(1);
        }
    }

    private static boolean isReplica(int port) {
        return await().atMost(SOON)
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(
                        () -> {
                            try (Jedis client = new Jedis("127.0.0.1", port)) {
                                return client.info("replication");
                            }
                        },
                        info -> !info.isEmpty())
                .contains("role:slave");
    }

    private Process startRedis(int port, String setting, String... flags) throws IOException {
        Path folder = Files.createDirectory(home.resolve("redis" + port));
        Files.writeString(folder.resolve("redis.conf"), "bind 127.0.0.1\nport " + port + "\n" + setting + "\n");
        List<String> command = new ArrayList<>(List.of("redis-server", "./redis.conf"));
        command.addAll(List.of(flags));
        try {
            servers.add(new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("log").toFile())
                    .start());
        } catch (IOException e) {
            abort("left out: redis-server is not installed");
        }
        return servers.getLast();
    }
}

package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.kanban.Trail;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a window rule, which sums kanban (messages) over 10 s, stays open while RabbitMQ's memory alarm blocks a
 * sender. {@code host.follow} applies a services.yml, {@code put} queues a kanban (message) with a timestamp in ms, and
 * {@code take} waits for that many messages in a queue from {@code wires.tap}, which collects a rule's outputs by
 * routing key.
 */
@OnRabbitMq
@Tag("more")
class BlockedRabbitMqTest extends HostedRules {

    @Test
    void aWindowWaitsForKanbanThatABlockedSenderHolds() throws Exception {
        try (TestBroker broker = TestBroker.own();
                Wires wires = new Wires(broker, "sum");
                Running host = new Running(wires, TestRedis.get())) {
            String rows = wires.tap("sum", "default.1");
            host.follow("  sum: {readyMade: {window: {every: 10s, fields: {n: [sum]}}}}\n");
            put(wires, "sum", 0, Map.of("n", 1));
            await().atMost(SOON)
                    .until(() ->
                            !host.redis.opsForHash().entries(host.key("sum")).isEmpty());

            FutureTask<Trail> heldSend = new FutureTask<>(() -> put(wires, "sum", 1, Map.of("n", 20)));
            // Sets the first limit, which raises the alarm, and sets the second one at the end of the block.
            try (var _ = broker.changed(memoryLimit("0.000001"), memoryLimit("{absolute, \"400MB\"}"))) {
                Thread.startVirtualThread(heldSend);
                // The window's time passes meanwhile.
                await().during(Duration.ofSeconds(13)).atMost(SOON).until(() -> !heldSend.isDone());
            }
            heldSend.get();

            assertThat(take(wires, rows, 1))
                    .extracting(row -> row.kanban().metadata().get("n"))
                    .containsExactly(Map.of("sum", 21L));
            assertThat(wires.take(Names.DEAD)).isEmpty();
        }
    }

    /** Returns the Erlang expression that sets RabbitMQ's memory high watermark. */
    private static String memoryLimit(String limit) {
        return "ok = vm_memory_monitor:set_vm_memory_high_watermark(" + limit + ")";
    }
}

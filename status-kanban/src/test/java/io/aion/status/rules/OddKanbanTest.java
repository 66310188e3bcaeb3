package io.aion.status.rules;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.messaging.message.TrailHeaders;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a single unusual kanban (message) cannot stop the rules (built-in processing steps). {@code host.follow}
 * applies a services.yml, {@code put} queues a kanban (message) with a timestamp in ms, and {@code take} waits for that
 * many messages in a queue from {@code wires.tap}, which collects a rule's outputs by routing key. Connected rules run
 * together as a group.
 */
@OnRabbitMq
class OddKanbanTest extends HostedRules {

    @Test
    void kanbanThatMultipliesAfterASplitIsDeadLetteredOnceAndStillRaisesAParallelAlarm() throws Exception {
        try (Wires wires = new Wires("first", "each", "pairs", "padded", "high");
                Running host = new Running(wires, TestRedis.get())) {
            String raised = wires.tap("high", "raised.1");
            String rows = wires.tap("padded", "default.1");
            // Splitting both lists gives 22,500 outputs for id 1, 100 outputs of 100 kB for id 2, and 6 small ones for
            // id 3.
            put(wires, "first", 0, Map.of("id", 1, "a", upTo(150), "b", upTo(150), "width", 0));
            put(wires, "first", 1, Map.of("id", 2, "a", upTo(10), "b", upTo(10), "width", 100_000));
            put(wires, "first", 2, Map.of("id", 3, "a", upTo(2), "b", upTo(3), "width", 10));
            host.follow("""
                      first: {readyMade: {compute: {where: id > 0}}, nextService: {default: [{name: each}, {name: high}]}}
                      each: {readyMade: {compute: {split: a}}, nextService: {default: [{name: pairs}]}}
                      pairs: {readyMade: {compute: {split: b}}, nextService: {default: [{name: padded}]}}
                      padded: {readyMade: {compute: {set: {text: "$pad('', width)"}}}, nextService: {default: [{name: sink}]}}
                      high: {readyMade: {alarm: {by: id, when: id > 0}}}
                      sink: {}
                    """);

            assertThat(take(wires, raised, 3)).hasSize(3);
            assertThat(take(wires, rows, 6))
                    .hasSize(6)
                    .allSatisfy(row -> assertThat(row.kanban().metadata()).containsEntry("id", 3L));
            // Ids 1 and 2 exceed the limits on count and size, and are dead-lettered as inputs of the first split.
            assertThat(take(wires, Names.DEAD, 2))
                    .satisfiesExactly(
                            first -> assertThat(first.headers()).contains("before.each.001", "more than 10000 kanban"),
                            second -> assertThat(second.headers()).contains("before.each.001", "4 MiB"));
        }
    }

    @Test
    void truncatedLargeBodyIsDeadLetteredAndTheNextLargeOneRaisesItsAlarm() throws Exception {
        try (Wires wires = new Wires("high");
                Running host = new Running(wires, TestRedis.get())) {
            String raised = wires.tap("high", "raised.1");
            Map<String, Object> reading = Map.of("bar", 200, "samples", "x".repeat(100_000));
            byte[] cut = Arrays.copyOf(KanbanCodec.toJson(Kanban.of(reading)), 90_000);
            wires.raw(
                    "high",
                    TrailHeaders.toProperties(Trail.first("cut", "test", 1, 0), KanbanCodec.JSON_CONTENT_TYPE),
                    cut);
            put(wires, "high", 0, reading);
            host.follow("  high: {readyMade: {alarm: {when: bar > 100}}}\n");

            assertThat(take(wires, raised, 1)).hasSize(1);
            try (Connection connection = wires.host().connect()) {
                Channel channel = connection.createChannel();
                GetResponse deadLetter = await().until(() -> channel.basicGet(Names.DEAD, true), Objects::nonNull);
                assertThat(deadLetter.getProps().getHeaders().toString()).contains("not valid JSON");
            }
        }
    }

    /** This happens when the file changes several times while RabbitMQ's disk is full. */
    @Test
    @Tag("more")
    void restartsWhileTheLogIsFullDoNotDeadLetterAKanban() throws Exception {
        String rules = "  high: {readyMade: {alarm: {when: bar > 100}}}\n";
        try (Wires wires = new Wires("high");
                Connection connection = wires.host().connect()) {
            Channel channel = connection.createChannel();
            // A receipt tells the log that a kanban was handled without an output. This queue simulates a full log by
            // rejecting each receipt, so the kanban is never acknowledged.
            channel.queueDeclare("full", true, false, false, Map.of("x-max-length", 0, "x-overflow", "reject-publish"));
            channel.queueBind("full", Names.afterExchange("high"), Names.receiptKey(1));
            String receipts = wires.tap("high", Names.receiptKey(1));
            Trail reading = put(wires, "high", 0, Map.of("bar", 1));

            // One start more than the five attempts that a kanban gets.
            for (int start = 1; start <= 6; start++) {
                channel.queuePurge(receipts);
                try (Running host = new Running(wires, TestRedis.get())) {
                    host.follow(rules);
                    await().until(() -> wires.ready(receipts) + wires.ready(Names.DEAD) > 0);
                    assertThat(wires.take(Names.DEAD)).isEmpty();
                    assertThat(take(wires, receipts, 1).getFirst().body()).contains(reading.id());
                }
            }
        }
    }

    /** Only a kanban without a time makes the group read the clock, and this test's clock then throws. */
    @Test
    void kanbanThatCrashesItsGroupIsDeadLetteredAfterFiveAttemptsAndTheOthersCountOnce() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        InstantSource time = () -> {
            if (StackWalker.getInstance()
                    .walk(frames -> frames.anyMatch(one -> one.getClassName().equals(Trail.class.getName())))) {
                attempts.incrementAndGet();
                throw new OutOfMemoryError("as the test wants it");
            }
            return Instant.now();
        };
        try (Wires wires = new Wires("sum");
                Running host = new Running(wires, TestRedis.get(), time.withZone(ZoneOffset.UTC))) {
            String rows = wires.tap("sum", "default.1");
            put(wires, "sum", 0, Map.of("n", 1));
            wires.put("sum", Kanban.of(Map.of("n", 10)), Trail.first("poison", "test", 1, 0));
            put(wires, "sum", 1, Map.of("n", 100));
            // A kanban from two hours later closes the one-hour window.
            put(wires, "sum", 7_200_000, Map.of("n", 0));
            host.follow("  sum: {readyMade: {window: {every: 1h, fields: {n: [sum]}}}}\n");

            assertThat(take(wires, rows, 1).getFirst().kanban().metadata()).containsEntry("n", Map.of("sum", 101L));
            assertThat(take(wires, Names.DEAD, 1)).singleElement().satisfies(deadLetter -> {
                assertThat(deadLetter.trail().id()).isEqualTo("poison");
                assertThat(deadLetter.headers()).contains("5 times");
            });
            assertThat(attempts).hasValue(5);
            // No health alert remains.
            host.awaitTrouble();
        }
    }

    @Test
    void backlogLargerThanTheInboxArrivesCompletelyAndInOrder() throws Exception {
        try (Wires wires = new Wires("all");
                Running host = new Running(wires, TestRedis.get())) {
            String rows = wires.tap("all", "default.1");
            // Three such texts exceed the bytes that a rule buffers in memory (its inbox).
            String text = "x".repeat(2_500_000);
            put(wires, "all", 0, Map.of("n", 0, "a", text));
            put(wires, "all", 1, Map.of("n", 1, "a", text, "b", text));
            put(wires, "all", 2, Map.of("n", 2));
            put(wires, "all", 7_200_000, Map.of("n", 3));
            host.follow("  all: {readyMade: {window: {every: 1h, fields: {n: [list]}}}}\n");

            assertThat(take(wires, rows, 1).getFirst().kanban().metadata())
                    .containsEntry("n", Map.of("list", List.of(0L, 1L, 2L)));
            // None of the 4 kanban counts as waiting any more, even if it is still unacknowledged.
            await().until(() -> host.host.waitingCount(new Names.Instance("all", 1), 4) == 0);
        }
    }

    private static List<Integer> upTo(int count) {
        return IntStream.range(0, count).boxed().toList();
    }
}

package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests a group of rules (built-in processing steps) that pass kanban (messages) to each other in memory, without any
 * RabbitMQ binding between them. {@code host.follow} applies a services.yml, {@code put} queues a kanban with a
 * timestamp in ms, and {@code wires.put(service, from, to)} queues a range of values of n. {@code wires.tap} collects a
 * rule's outputs, and {@code awaitTrouble} waits for exactly the given health alerts ("service CAUSE"). A row is the
 * output of a time window, and {@code CoverageWatch} reports data that the rules cannot check properly.
 */
@OnRabbitMq
class RuleGroupTest extends HostedRules {

    private static final long HOUR = 3_600_000;
    private static final String SUM = """
              first: {readyMade: {compute: {set: {n: raw}}}, nextService: {default: [{name: sum}]}}
              sum: {readyMade: {window: {every: 1h, fields: {n: [sum]}}}}
            """;
    /** Two rules with the same sender. The placeholders are the filter of "other", and the n that raises the alarm. */
    private static final String NEIGHBOURS = """
              first: {readyMade: {compute: {where: n >= 0}}, nextService: {default: [{name: other}, {name: high}]}}
              other: {readyMade: {compute: {where: "%s"}}, nextService: {default: [{name: sink}]}}
              high: {readyMade: {alarm: {when: n = %d}}}
              sink: {}
            """;

    @Test
    void windowThatMixesMachinesCausesAWarningUntilCombineIsSet() throws Exception {
        try (Wires wires = new Wires("first", "sum");
                Running host = new Running(wires, TestRedis.get())) {
            CoverageWatch watch = new CoverageWatch(host.host, host.file, Clock.systemUTC());
            for (String name : List.of("p1", "p2")) {
                put(wires, "first", 0, Map.of("raw", 1, "machine", Map.of("name", name)));
            }
            host.follow(SUM);
            await().atMost(SOON)
                    .untilAsserted(
                            () -> assertThat(watch.warnings().toString()).contains("the rule mixes 'n' of p1 and p2"));
            // The warning is not a health alert.
            assertThat(watch.withCoverageProblems(List.of())).isEmpty();

            host.follow(SUM.replace("every", "combine: yes, every"));

            await().atMost(SOON).until(() -> watch.warnings().isEmpty());
        }
    }

    /** An alarm is "blind" while it has no valid reading to check. */
    @Test
    void brokenSensorCausesAWarningAndABlindAlarmUntilAValidReadingArrives() throws Exception {
        try (Wires wires = new Wires("first", "high");
                Running host = new Running(wires, TestRedis.get())) {
            CoverageWatch watch = new CoverageWatch(host.host, host.file, Clock.systemUTC());
            Map<String, Object> broken =
                    new HashMap<>(Map.of("machine", Map.of("name", "p1", "faults", Map.of("raw", "it is NaN"))));
            broken.put("raw", null);
            put(wires, "first", 0, broken);
            host.follow("""
                      first: {readyMade: {compute: {set: {bar: raw * 2}}}, nextService: {default: [{name: high}]}}
                      high: {readyMade: {alarm: {when: bar != null and bar > 180}}}
                    """);

            // current() lists the blind alarm rules.
            await().atMost(SOON).until(() -> watch.current().containsKey("high"));
            assertThat(watch.current().values()).allMatch(coverage -> coverage.checkedCount() == 0);
            assertThat(watch.warnings()).containsOnlyKeys("first").asString().contains("bar of p1");

            put(wires, "first", 1, Map.of("raw", 1, "machine", Map.of("name", "p1", "faults", Map.of())));

            await().atMost(SOON)
                    .until(() -> watch.current().isEmpty() && watch.warnings().isEmpty());
        }
    }

    @Test
    void stateAndQueuedKanbanOfThePreviousReleaseAreStillUsed() throws Exception {
        try (Wires wires = new Wires("first", "sum");
                Running host = new Running(wires, TestRedis.get());
                InputStream stored = getClass().getResourceAsStream("window-a26fb969.json")) {
            String rows = wires.tap("sum", "default.1");
            // The file is Redis state from the previous release: an unconfirmed row with the sum 1, and an open window
            // that has the 20 of the kanban "counted".
            Map<?, ?> fields = JsonMapper.shared().readValue(stored, Map.class);
            host.redis.opsForHash().putAll(host.key("sum"), fields);
            wires.put("sum", Kanban.of(Map.of("n", 20)), Trail.first("counted", "first", 1, (THEN + 2_000) * 1_000));
            put(wires, "first", 2 * HOUR, Map.of("raw", 0));
            for (int i = 0; i < 100; i++) {
                put(wires, "sum", 3_000 + i, Map.of("n", 3));
            }
            host.follow(SUM);

            // The stored 20 counts once, although its kanban is redelivered: 20 + 100 * 3.
            assertThat(take(wires, rows, 2))
                    .extracting(row -> row.kanban().metadata().get("n"))
                    .containsExactly(Map.of("sum", 1L), Map.of("sum", 320L));
        }
    }

    /**
     * A camera waits until its frame is freed. With the usual pause between commits, these frames would take minutes.
     */
    @Test
    void aFrameIsFreedWithoutWaitingForMoreKanban() throws Exception {
        try (Wires wires = new Wires("first", "sum");
                Running host = new Running(wires, TestRedis.get())) {
            host.follow(SUM);
            Path frames = Files.createDirectories(home.resolve("Data/camera_1/payload"));
            Instant end = Instant.now().plus(SOON);
            for (int i = 0; i < 20; i++) {
                String key = KanbanId.newFlowId(at(i));
                Path frame = Files.writeString(frames.resolve(key), "x");
                Map<String, ?> reference = Map.of("in", "file", "of", "camera_1", "key", key, "bytes", 1, "readers", 1);
                put(wires, "sum", i, Map.of("n", 1, "aion-payloads", Map.of("frame", reference)));
                await().atMost(SOON).until(() -> Files.notExists(frame));
            }
            assertThat(Instant.now()).isBefore(end);
        }
    }

    @Test
    void manyKanbanShareACommitAndEachRuleStillAppearsInTheLogAndInDeadLetters() throws Exception {
        try (Wires wires = new Wires("first", "sum");
                Running host = new Running(wires, TestRedis.get())) {
            String receipts = wires.tap("sum", Names.receiptKey(1));
            String rows = wires.tap("sum", "default.1");
            host.follow(SUM);
            Trail reading = put(wires, "first", 0, Map.of("raw", 1));
            // The log's receipt for "sum" names its input, the output of "first", although that was passed in memory.
            assertThat(take(wires, receipts, 1).getFirst().body())
                    .contains(KanbanId.derive(reading.id(), "first", 1, 0));
            for (int i = 1; i < 100; i++) {
                put(wires, "first", i, Map.of("raw", 1));
            }
            // "sum" rejects this text. The next reading closes the window.
            put(wires, "first", 100, Map.of("raw", "a text"));
            put(wires, "first", 2 * HOUR, Map.of("raw", 0));

            assertThat(take(wires, rows, 1).getFirst().kanban().metadata()).containsEntry("n", Map.of("sum", 100L));
            assertThat(take(wires, Names.DEAD, 1).getFirst().headers()).contains("before.sum.001", "number");
            // The version counts the commits to Redis, which are far fewer than the 102 kanban.
            assertThat(host.redis.<String, String>opsForHash().get(host.key("sum"), "version"))
                    .asInt()
                    .isLessThan(20);
        }
    }

    @Test
    @Tag("more")
    void fullQueueBehindOneRuleDoesNotBlockItsNeighbour() throws Exception {
        try (Wires wires = new Wires("first", "other", "high");
                Running host = new Running(wires, TestRedis.get())) {
            String full = wires.tap("other", Map.of("x-max-length", 0, "x-overflow", "reject-publish"));
            String passed = wires.tap("other", "default.1");
            String raised = wires.tap("high", "raised.1");
            wires.put("first", 0, 800);
            host.follow(NEIGHBOURS.formatted("true", 799));

            // The last of the 800 kanban raises the alarm, although all outputs of "other" are refused.
            take(wires, raised, 1);
            host.awaitTrouble("other NEXT_FULL");
            // Without the full queue, "other" catches up in order. The set drops the repeats of refused outputs.
            wires.delete(full);
            wires.put("first", 800, 850);

            Set<Object> numbers = new LinkedHashSet<>();
            while (numbers.size() < 850) {
                take(wires, passed, 1)
                        .forEach(one -> numbers.add(
                                String.valueOf(one.kanban().metadata().get("n"))));
            }
            assertThat(numbers)
                    .containsExactlyElementsOf(
                            IntStream.range(0, 850).mapToObj(Integer::toString).toList());
            host.awaitTrouble();
        }
    }

    @Test
    @Tag("more")
    void slowRuleIsReportedAndDoesNotBlockItsNeighbour() throws Exception {
        try (Wires wires = new Wires("first", "other", "high");
                Running host = new Running(wires, TestRedis.get())) {
            String raised = wires.tap("high", "raised.1");
            wires.put("first", 0, 300);
            // The filter is slow because it formats 100,000 dates. The last kanban raises the alarm.
            host.follow(NEIGHBOURS.formatted("$count([1..100000].$fromMillis($)) > 0", 299));

            take(wires, raised, 1);
            host.awaitTrouble("other SLOW");
        }
    }

    @Test
    @Tag("more")
    void alarmIsRaisedAndReportsTroubleWhileTheDeadLetterQueueIsFull() throws Exception {
        try (Wires wires = new Wires("high");
                Running host = new Running(wires, TestRedis.get());
                Connection connection = wires.host().connect()) {
            Channel channel = connection.createChannel();
            channel.queueDeclare("full", true, false, false, Map.of("x-max-length", 0, "x-overflow", "reject-publish"));
            channel.queueBind("full", Names.DEAD, "");
            String raised = wires.tap("high", "raised.1");
            // These kanban lack the field bar, so the alarm (bar > 180 for 3 s) rejects them.
            wires.put("high", 0, 100);
            put(wires, "high", 0, Map.of("bar", 200));
            host.follow(HIGH);

            take(wires, raised, 1);
            host.awaitTrouble("high DEAD_FULL");
            wires.delete("full");
            host.awaitTrouble();
        }
    }

    @Test
    @Tag("more")
    void killsOfRedisAndRabbitMqChangeNoRow() throws Exception {
        int rounds = Integer.getInteger("aion.kills", 1);
        try (TestBroker broker = TestBroker.own();
                TestRedis redis = TestRedis.own();
                Wires wires = new Wires(broker, "first", "sum");
                Running host = new Running(wires, redis)) {
            String rows = wires.tap("sum", "default.1");
            host.follow(SUM.replace("every: 1h", "every: 1h, by: m"));
            Map<String, Object> sums = new HashMap<>();
            // One reading a minute, so each hourly row sums to 60. A round takes two hours.
            for (int minute = 0; minute < rounds * 120 + 2; minute++) {
                put(wires, "first", minute * 60_000L, Map.of("raw", 1, "m", "プレス \"9\" 😀"));
                // Redis is killed in the first hour of a round, and RabbitMQ in the second.
                if (minute % 120 == 30) {
                    redis.kill();
                    redis.restart();
                } else if (minute % 120 == 90) {
                    take(wires, rows, minute / 60 - sums.size())
                            .forEach(row -> sums.put(row.trail().id(), sum(row)));
                    broker.kill();
                    broker.restart();
                    wires.connect();
                }
            }

            while (sums.size() < 2 * rounds) {
                take(wires, rows, 1).forEach(row -> sums.put(row.trail().id(), sum(row)));
            }
            assertThat(sums.values()).hasSize(2 * rounds).containsOnly("{sum=60}");
        }
    }

    private static String sum(Wires.Taken row) {
        return String.valueOf(row.kanban().metadata().get("n"));
    }

    @Test
    void ruleThatRejectsEveryKanbanIsReportedUntilItAcceptsOne() throws Exception {
        try (Wires wires = new Wires("first", "sum");
                Running host = new Running(wires, TestRedis.get())) {
            host.follow(SUM);
            // These lack the field raw. After three rejections, "first" is reported, and so is "sum", which gets no
            // input.
            wires.put("first", 0, 3);

            host.awaitTrouble("first GIVES_UP", "sum UPSTREAM");
            assertThat(host.host.troubles(List.of()).asStuckQueues().getFirst().outage())
                    .contains("can't judge", "no field raw");
            put(wires, "first", 0, Map.of("raw", 1));
            host.awaitTrouble();
        }
    }
}

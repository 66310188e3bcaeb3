package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;

/**
 * Tests rules (built-in processing steps) on a real RabbitMQ and Redis. {@code host.follow} applies a services.yml,
 * {@code put} queues a kanban (message) with a timestamp in ms, and {@code take} waits for that many messages in a
 * queue from {@code wires.tap}, which collects a rule's outputs by routing key. Timestamps count from
 * 2025-03-02T08:00Z, as does {@code ownTime} of an output, and {@code awaitTrouble} waits for exactly the given health
 * alerts ("service CAUSE").
 */
@OnRabbitMq
class RuleHostTest extends HostedRules {

    @Test
    void chainedRulesUseTheTimeOfTheKanban() throws Exception {
        try (Wires wires = new Wires("scale", "short", "long");
                Running host = new Running(wires, TestRedis.get())) {
            wires.edge("scale", "default.1", "short").edge("short", "default.1", "long");
            wires.tap("scale", "#");
            wires.tap("short", "#");
            String rows = wires.tap("long", "default.1");
            for (int second = 0; second < 4; second++) {
                put(wires, "scale", second * 1_000, Map.of("raw", second));
            }
            // This kanban is dead-lettered, and affects no window.
            put(wires, "scale", 3_500, Map.of("wrong", 1));
            host.follow("""
                      scale:
                        readyMade: {compute: {set: {bar: raw * 10}}}
                        nextService: {default: [{name: short}]}
                      short:
                        readyMade: {window: {every: 1s, fields: {bar: [max]}}}
                        nextService: {default: [{name: long}]}
                      long: {readyMade: {window: {every: 2s, wait: 1m, fields: {bar.max: [sum]}}}}
                    """);
            // Later readings close the windows, even the one that waits for a minute.
            put(wires, "scale", 70_000, Map.of("raw", 0));
            put(wires, "scale", 80_000, Map.of("raw", 0));

            // The maxima of each second are 0, 10, 20 and 30. Each sum of two has the time of its window's last ms.
            assertThat(take(wires, rows, 2))
                    .extracting(row -> row.kanban().metadata().get("bar") + " " + ownTime(row))
                    .containsExactly("{max={sum=10}} 1999", "{max={sum=50}} 3999");
            assertThat(take(wires, Names.DEAD, 1).getFirst().headers()).contains("the kanban has no field raw");
        }
    }

    @Test
    void alarmSurvivesARestartARenameAndARedisOutage() throws Exception {
        try (Wires wires = new Wires("high", "higher");
                TestRedis redis = TestRedis.own()) {
            String before = wires.tap("high", "*.1");
            String after = wires.tap("higher", "cleared.1");

            // HIGH raises its alarm once bar has been above 180 for 3 s.
            Trail peak = put(wires, "high", 0, Map.of("bar", 240));
            try (Running host = new Running(wires, redis)) {
                host.follow(HIGH);

                // No further kanban arrives, so the timer raises the alarm.
                assertThat(take(wires, before, 1)).singleElement().satisfies(raised -> {
                    assertThat(raised.kanban().connectionKey()).isEqualTo("raised");
                    assertThat(raised.kanban().metadata()).containsEntry("bar", 240L);
                    assertThat(ownTime(raised)).isEqualTo(3_000);
                });
            }
            try (Running host = new Running(wires, redis)) {
                host.follow(HIGH.replace("high: {", "higher: {renamedFrom: high, "));
                host.awaitAlarms("higher", "Too high 2025-03-02T08:00:00.000Z");

                redis.kill();
                // This kanban repeats the ID of the peak. If it counted, it would clear the alarm instead of the next
                // one.
                wires.put("higher", Kanban.of(Map.of("bar", 1)), peak);
                Trail over = put(wires, "higher", 9_000, Map.of("bar", 100));
                // NO_STATE means that the rule cannot read or store its state.
                host.awaitTrouble("higher NO_STATE");
                redis.restart();

                assertThat(take(wires, after, 1).getFirst().trail().parents()).containsExactly(over.id());
                host.awaitAlarms("higher");
                assertThat(wires.take(Names.DEAD)).isEmpty();
            }
        }
    }

    @Test
    void uncommittedKanbanSurviveARedisOutage() throws Exception {
        try (Wires wires = new Wires("sum");
                TestRedis redis = TestRedis.own();
                Running host = new Running(wires, redis)) {
            String rows = wires.tap("sum", "default.1");

            String receipts = wires.tap("sum", Names.receiptKey(1));
            host.follow("  sum: {readyMade: {window: {every: 1h, fields: {n: [sum, last]}}}}\n");
            put(wires, "sum", 0, Map.of("n", 0));
            // A receipt shows that the rule has handled a kanban without an output.
            take(wires, receipts, 1);

            redis.kill();
            for (int n = 1; n <= 10; n++) {
                put(wires, "sum", n, Map.of("n", n));
            }
            host.awaitTrouble("sum NO_STATE");
            // During the outage, a query fails instead of answering that there is no state.
            assertThatThrownBy(host.host::hasStoredState).isInstanceOf(DataAccessException.class);
            redis.restart();
            put(wires, "sum", Duration.ofHours(2).toMillis(), Map.of("n", 0));

            assertThat(take(wires, rows, 1).getFirst().kanban().metadata())
                    .containsEntry("n", Map.of("sum", 55L, "last", 10L));
        }
    }

    @Test
    void unexpectedExceptionIsReportedAsFailedAndNotAsARedisOutage() throws Exception {
        AtomicBoolean broken = new AtomicBoolean(true);
        // This clock throws, but only in the rule's thread.
        InstantSource time = () -> {
            if (broken.get() && Thread.currentThread().getName().startsWith("rules-sum")) {
                throw new IllegalStateException("no time");
            }
            return Instant.now();
        };
        try (Wires wires = new Wires("sum");
                Running host = new Running(wires, TestRedis.get(), time.withZone(ZoneOffset.UTC))) {
            host.follow("  sum: {readyMade: {window: {every: 1h, fields: {n: [sum]}}}}\n");

            host.awaitTrouble("sum FAILED");
            assertThat(host.host.troubles(List.of()).all().getFirst().text()).contains("no time");
            broken.set(false);
            host.awaitTrouble();
        }
    }

    @Test
    void backlogAtAnUpstreamMicroserviceDoesNotCountAsSilence() throws Exception {
        try (Wires wires = new Wires("slow", "silent", "control");
                Running host = new Running(wires, TestRedis.get())) {
            String silent = wires.tap("silent", "raised.*");
            String control = wires.tap("control", "raised.1");
            wires.put("slow", 0, 1);
            host.follow("""
                      slow: {nextService: {default: [{name: silent}]}}
                      silent: {readyMade: {alarm: {silence: 100ms}}}
                      control: {readyMade: {alarm: {silence: 2s}}}
                    """);

            // "control" fires after 2 s, long after "silent" would have fired without the backlog.
            take(wires, control, 1);
            assertThat(wires.take(silent)).isEmpty();
            wires.purge(Names.beforeQueue("slow", 1));
            assertThat(take(wires, silent, 1)).hasSize(1);
        }
    }

    @Test
    void deeplyNestedOutputIsDeadLetteredWithoutThatField() throws Exception {
        try (Wires wires = new Wires("all");
                Running host = new Running(wires, TestRedis.get())) {
            Object deep = 1;
            // The input is within the nesting limit of 100, but the window's output adds levels.
            for (int level = 0; level < 98; level++) {
                deep = List.of(deep);
            }
            put(wires, "all", 0, Map.of("v", deep));
            put(wires, "all", 7_200_000, Map.of("v", 1));
            host.follow("  all: {readyMade: {window: {every: 1h, fields: {v: [list]}}}}\n");

            Wires.Taken deadLetter = take(wires, Names.DEAD, 1).getFirst();
            assertThat(deadLetter.headers()).contains("this output of the rule can't be sent", "nested deeper");
            assertThat(deadLetter.kanban().metadata()).containsOnlyKeys("window");
        }
    }

    @Test
    @Tag("more")
    void outputThatRabbitMqRejectsIsDeadLetteredWithItsBodyInAFile() throws Exception {
        try (TestBroker broker = TestBroker.own()) {
            broker.change(
                    "application:set_env(rabbit, max_message_size, 262144), persistent_term:put(max_message_size, 262144)");
            try (Wires wires = new Wires(broker, "all");
                    Running host = new Running(wires, TestRedis.get())) {
                // The input fits the limit of 256 KiB, but the output has the text twice.
                put(wires, "all", 0, Map.of("text", "a".repeat(200_000)));
                host.follow("  all: {readyMade: {window: {every: 1s, fields: {text: [first, last]}}}}\n");

                Wires.Taken deadLetter = take(wires, Names.DEAD, 1).getFirst();
                assertThat(deadLetter.headers()).contains("this output of the rule was refused");
                assertThat(Files.size(Path.of(deadLetter.kanban().fileList().getFirst())))
                        .isGreaterThan(400_000);
            }
        }
    }

    /** AION is down for three days, so the daily schedule misses three runs and sends only the last. */
    @Test
    void aScheduleSendsOnceForTheTimeThatAionWasDown() throws Exception {
        String six = "  six: {readyMade: {schedule: {cron: 0 6 * * *}}}\n";
        try (Wires wires = new Wires("six")) {
            String flows = wires.tap("six", "default.1");
            try (Running host = new Running(wires, TestRedis.get(), at(0))) {
                host.follow(six);
                String key = host.key("six");
                await().atMost(SOON).until(() -> host.redis.hasKey(key));
            }
            try (Running host =
                    new Running(wires, TestRedis.get(), at(Duration.ofDays(3).toMillis()))) {
                host.follow(six);

                assertThat(take(wires, flows, 1))
                        .extracting(flow -> flow.kanban().metadata().toString())
                        .containsExactly(
                                "{schedule={time=2025-03-05T06:00:00.000Z, previous=2025-03-02T06:00:00.000Z}}");
            }
        }
    }
}

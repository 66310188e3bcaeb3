package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Connection;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.ErasureResponse;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how erasures of personal data, delayed input and clock changes affect the state of rules (built-in processing
 * steps). {@code host.follow} applies a services.yml, {@code put} queues a kanban (message) with a timestamp in ms, and
 * {@code take} waits for that many messages in a queue from {@code wires.tap}, which collects a rule's outputs by
 * routing key.
 */
@OnRabbitMq
class RuleStateTest extends HostedRules {

    @Test
    void erasureAndExpiredRetentionRemoveValuesFromTheState() throws Exception {
        try (Wires wires = new Wires("door", "lone", "recipes");
                Running host = new Running(wires, TestRedis.get())) {
            host.follow("""
                      door: {personalData: {metadata: [badge]}, nextService: {default: [{name: lone}, {name: recipes}]}}
                      lone: {readyMade: {alarm: {silence: 1h, by: badge}}}
                      recipes: {readyMade: {compute: {keep: {product: null}}}}
                    """);
            put(wires, "recipes", 0, Map.of("product", "oats"));
            put(wires, "lone", 0, Map.of("badge", "B-old"));
            put(wires, "lone", 2_000, Map.of("badge", "B-erased"));
            put(wires, "lone", 2_000, Map.of("badge", "B-stays"));
            await().atMost(SOON)
                    .until(() -> storedState(host, "lone").contains("B-stays")
                            && storedState(host, "recipes").contains("oats"));

            // Arguments: person, time range, cutoff, kanban IDs, dry run. A response counts the erased values.
            ErasureCriteria person = new ErasureCriteria(
                    Person.of("key", "B-erased", List.of("badge")), null, Instant.now(), List.of(), false);
            assertThat(host.host.erase(person.asDryRun())).isEqualTo(new ErasureResponse(1, ""));
            assertThat(host.host.erase(person)).isEqualTo(new ErasureResponse(1, ""));
            assertThat(storedState(host, "lone")).contains("B-old").doesNotContain("B-erased");

            // The retention of "door" expires for the first second. Only badges are personal data, so "oats" stays.
            ServiceTimeRange old =
                    new ServiceTimeRange("door", Instant.EPOCH, at(1_000).instant());
            host.host.erase(new ErasureCriteria(null, old, old.to(), List.of(), false));
            assertThat(storedState(host, "lone")).contains("B-stays").doesNotContain("B-old");
            assertThat(storedState(host, "recipes")).contains("oats");
        }
    }

    @Test
    void erasingAServiceRemovesItsValuesFromLaterRulesAndLeavesThoseOfOtherSenders() throws Exception {
        List<String> rules = List.of("present", "daily", "open");
        try (Wires wires = new Wires("present", "daily", "open");
                Running host = new Running(wires, TestRedis.get())) {
            host.follow("""
                      desk: {personalData: {keep: 24h}, nextService: {default: [{name: relay}]}}
                      relay: {nextService: {default: [{name: present}, {name: daily}, {name: open}]}}
                      planner: {nextService: {default: [{name: present}, {name: daily}, {name: open}]}}
                      present: {readyMade: {compute: {keep: {visitor: null, recipe: null}}}}
                      daily: {readyMade: {window: {every: 24h, by: door, fields: {note: [list]}}}}
                      open: {readyMade: {alarm: {when: n > 0, by: door}}}
                    """);
            // Each rule gets a visitor from "desk" by way of "relay", and a recipe from "planner".
            for (String rule : rules) {
                wires.put(
                        rule,
                        Kanban.of(Map.of("visitor", "V-4711", "note", "V-4711", "door", "a", "n", 1)),
                        Trail.first(KanbanId.newFlowId(Clock.systemUTC()), "relay", 1, 1));
                wires.put(
                        rule,
                        Kanban.of(Map.of("recipe", "oats", "note", "oats", "door", "b", "n", 1)),
                        Trail.first(KanbanId.newFlowId(Clock.systemUTC()), "planner", 1, 1));
                // An output stays in the store until RabbitMQ confirms it, and an erasure leaves it there.
                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(storedState(host, rule))
                                .contains("V-4711", "oats")
                                .doesNotContain("output:"));
            }

            ServiceTimeRange all = new ServiceTimeRange("desk", Instant.EPOCH, Instant.now());
            host.host.erase(new ErasureCriteria(null, all, all.to(), List.of(), false));

            assertThat(rules)
                    .allSatisfy(rule ->
                            assertThat(storedState(host, rule)).contains("oats").doesNotContain("V-4711"));
        }
    }

    @Test
    void windowWaitsForAKanbanThatAnUpstreamConnectorIsHandling() throws Exception {
        try (Wires wires = new Wires("lookup", "sums", "control");
                Running host = new Running(wires, TestRedis.get())) {
            String rows = wires.tap("sums", "default.1");
            String control = wires.tap("control", "raised.1");
            host.follow("""
                      lookup: {readyMade: {sql: {url: "sqlite:/a.db", query: select 1}}, nextService: {default: [{name: sums}]}}
                      sums: {readyMade: {window: {every: 100ms, wait: 100ms, fields: {n: [sum]}}}}
                      control: {readyMade: {alarm: {silence: 4s}}}
                    """);
            Instance lookup = new Instance("lookup", 1);
            String held = KanbanId.newFlowId(at(1));
            // Tells the live status that "lookup" has a kanban which belongs in the first window.
            host.board.recordManualSend(lookup, held, held);
            put(wires, "sums", 0, Map.of("n", 1));

            // "control" fires after 4 s, long after the window would normally have closed.
            take(wires, control, 1);
            put(wires, "sums", 1, Map.of("n", 4));
            host.board.recordHandledWithoutOutput(lookup, held, held, 1);
            assertThat(take(wires, rows, 1).getFirst().kanban().metadata()).containsEntry("n", Map.of("sum", 5L));
        }
    }

    @Test
    @Tag("more")
    void windowWaitsForALaggingMeterOfAnUpstreamWindowConnectedByAQueue() throws Exception {
        try (Wires wires = new Wires("meters", "building");
                Running host = new Running(wires, TestRedis.get());
                Connection connection = wires.host().connect()) {
            connection
                    .createChannel()
                    .queueBind(Names.beforeQueue("building", 1), Names.afterExchange("meters"), "default.1");
            String rows = wires.tap("building", "default.1");
            // Meter b lags behind meter a, but its 20 kW belong to the same first window as the 10 kW of a.
            put(wires, "meters", 3_000, Map.of("meter", "b", "kw", 20));
            for (int second : List.of(9, 19, 29)) {
                put(wires, "meters", second * 1_000L, Map.of("meter", "a", "kw", 10));
            }
            host.follow("""
                      meters:
                        readyMade: {window: {every: 10s, by: meter, fields: {kw: [max]}}}
                        nextService: {default: [{name: building}, {name: table}]}
                      building: {readyMade: {window: {every: 10s, fields: {kw.max: [sum]}}}}
                      table: {}
                    """);

            assertThat(take(wires, rows, 1).getFirst().kanban().metadata().get("kw"))
                    .hasToString("{max={sum=30}}");
        }
    }

    @Test
    void anAlarmAndAScheduleRecoverFromAClockThatWasYearsAhead() throws Exception {
        long ahead = Duration.ofDays(1_000).toMillis();
        AtomicLong time = new AtomicLong(ahead);
        InstantSource wall = () -> at(time.get()).instant();
        try (Wires wires = new Wires("high", "minutely");
                Running host = new Running(wires, TestRedis.get(), wall.withZone(ZoneOffset.UTC))) {
            String judged = wires.tap("high", Names.receiptKey(1));
            String raised = wires.tap("high", "raised.1");
            String flows = wires.tap("minutely", "default.1");
            host.follow(HIGH + "  minutely: {readyMade: {schedule: {cron: '* * * * *'}}}\n");
            put(wires, "high", ahead, Map.of("bar", 100));
            // This receipt shows that the rule has handled the reading from the future.
            take(wires, judged, 1);

            time.set(0);
            // HIGH raises its alarm once bar has been above 180 for 3 s.
            put(wires, "high", 0, Map.of("bar", 200));
            assertThat(ownTime(take(wires, raised, 1).getFirst())).isEqualTo(3_000);
            // The schedule fires at the next full minute of the corrected clock. ownTime is an output's time in ms.
            time.set(70_000);
            assertThat(ownTime(take(wires, flows, 1).getFirst())).isEqualTo(60_000);
        }
    }

    private static String storedState(Running host, String service) {
        return host.redis.opsForHash().entries(host.key(service)).toString();
    }
}

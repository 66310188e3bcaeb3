package io.aion.status.rules;

import static io.aion.testing.Patience.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.ErasureResponse;
import io.aion.spring.erase.Person;
import io.aion.status.gateway.Wires;
import io.aion.status.rules.group.RuleStore;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how rules (built-in processing steps) keep their state and the order of their input when services.yml changes
 * or is rolled back. {@code host.follow} applies a services.yml, {@code put} queues a kanban (message) with a timestamp
 * in ms, and {@code take} waits for that many messages in a queue from {@code wires.tap}, which collects a rule's
 * outputs by routing key. {@code keepRevision} stores an earlier services.yml, and {@code awaitAlarms} and
 * {@code awaitTrouble} wait for exactly the given alarms and health alerts. The service broker is the part of AION that
 * changes the queues. NEXT_FULL means that a rule's output is refused, and UPSTREAM that its input is held up.
 */
@OnRabbitMq
class RuleChangeTest extends HostedRules {

    private static final String WARM = "  warm: {readyMade: {alarm: {by: badge, when: temp > 7, text: Warm}}}\n";
    /** The text and start time of an alarm that a kanban with the timestamp 0 raises. */
    private static final String RAISED = "Warm 2025-03-02T08:00:00.000Z";

    @Test
    void aRollbackBringsTheStateBack() throws Exception {
        try (Wires wires = new Wires("warm", "hot");
                Running host = new Running(wires, TestRedis.get())) {
            host.follow(WARM);
            put(wires, "warm", 0, Map.of("badge", "B-17", "temp", 12));
            host.awaitAlarms("warm", RAISED);

            // Rolls back three changes in turn: a rename, a change to a window rule, and a removal.
            host.follow(WARM.replace("warm: {", "hot: {renamedFrom: warm, "));
            host.awaitAlarms("hot", RAISED);
            host.follow(WARM);
            host.awaitAlarms("warm", RAISED);

            host.follow("  warm: {readyMade: {window: {every: 1h, fields: {temp: [max]}}}}\n");
            host.awaitAlarms("warm");
            host.follow(WARM);
            host.awaitAlarms("warm", RAISED);

            removeWarmRule(wires, host);
            host.follow(WARM);
            host.awaitAlarms("warm", RAISED);
        }
    }

    @Test
    void stateOfARemovedRuleCanBeErasedAndExpiresAfterAWeek() throws Exception {
        try (Wires wires = new Wires("warm");
                Running host = new Running(wires, TestRedis.get())) {
            host.follow(WARM);
            put(wires, "warm", 0, Map.of("badge", "B-erased", "temp", 12));
            put(wires, "warm", 0, Map.of("badge", "B-stays", "temp", 12));
            host.awaitAlarms("warm", RAISED, RAISED);
            removeWarmRule(wires, host);

            // Erases the person with this badge. The response counts one erased value.
            ErasureCriteria person = new ErasureCriteria(
                    Person.of("key", "B-erased", List.of("badge")), null, Instant.now(), List.of(), false);
            assertThat(host.host.erase(person)).isEqualTo(new ErasureResponse(1, ""));
            RuleStore store = new RuleStore(host.redis, host.address.virtualHost());
            // Ages the state by a week, in hours. One more hour deletes it.
            store.ageUnused(List.of(), 7 * 24);
            assertThat(host.redis.opsForHash().entries(host.key("warm")).toString())
                    .contains("B-stays")
                    .doesNotContain("B-erased");

            store.ageUnused(List.of(), 1);
            assertThat(store.isEmpty()).isTrue();
        }
    }

    @Test
    @Tag("more")
    void aRemovedRuleAcknowledgesItsLastKanbanBeforeItEnds() throws Exception {
        try (Wires wires = new Wires("warm");
                Running host = new Running(wires, TestRedis.get())) {
            // A kanban without an output is acknowledged only after the next regular commit.
            put(wires, "warm", 0, Map.of("badge", "B-17", "temp", 3));
            keepRevision(WARM);
            host.follow("  other: {}\n");
            host.awaitAlarms("warm");

            awaitGone(host, "warm");
            assertThat(wires.ready(Names.beforeQueue("warm", 1))).isZero();
        }
    }

    @Test
    @Tag("more")
    void removedRuleDrainsItsQueueBeforeItsReceiverTakesNewerKanban() throws Exception {
        try (Wires wires = new Wires("between", "warm");
                Running host = new Running(wires, TestRedis.get())) {
            String cleared = wires.tap("warm", "cleared.1");
            putWarmAndCold(wires, "between", 0, 150);
            putWarmAndCold(wires, "warm", 150, 200);
            keepRevision(WARM
                    + "  between: {readyMade: {compute: {set: {x: temp}}}, nextService: {default: [{name: warm}]}}\n");
            host.follow(WARM);

            // The 200 readings clear the alarm 100 times only if they arrive in order.
            assertThat(take(wires, cleared, 100)).hasSize(100);
            assertThat(wires.take(Names.DEAD)).isEmpty();
            awaitGone(host, "between");
        }
    }

    @Test
    @Tag("more")
    void theBacklogOfARemovedRuleKeepsItsPlaceWhenTheNextRuleIsRenamed() throws Exception {
        renameWithABacklog(false);
    }

    @Test
    @Tag("more")
    void theBacklogOfARenamedRuleIsNotOvertakenByTheRuleBeforeIt() throws Exception {
        renameWithABacklog(true);
    }

    /**
     * Renames "warm" to "hot" while it and its sender "between" have backlogs. The 30 readings clear the alarm 15 times
     * only if they stay in order. Unless {@code senderStays}, the same change removes "between".
     */
    private void renameWithABacklog(boolean senderStays) throws Exception {
        String between = "  between: {readyMade: {compute: {set: {x: temp}}}, nextService: {default: [{name: %s}]}}\n";
        try (Wires wires = new Wires("between", "warm", "hot", "control");
                Running host = new Running(wires, TestRedis.get())) {
            String cleared = wires.tap("hot", "cleared.1");
            String control = wires.tap("control", "raised.1");
            putWarmAndCold(wires, "warm", 0, 10);
            putWarmAndCold(wires, "between", 10, 20);
            keepRevision(WARM + between.formatted("warm"));
            host.followRename(WARM.replace("warm: {", "hot: {renamedFrom: warm, ")
                    + (senderStays ? between.formatted("hot") : "")
                    + "  control: {readyMade: {alarm: {silence: 2s}}}\n");
            // The silence alarm "control" fires after 2 s, so the other rules have had time to overtake.
            take(wires, control, 1);

            // Simulate the service broker, which moves the backlog to the new queue. Newer kanban follow.
            putWarmAndCold(wires, "hot", 0, 10);
            wires.purge(Names.beforeQueue("warm", 1));
            putWarmAndCold(wires, senderStays ? "between" : "hot", 20, 30);

            assertThat(take(wires, cleared, 15)).hasSize(15);
        }
    }

    @Test
    @Tag("more")
    void theBacklogOfARemovedRuleKeepsItsPlaceWhileTheNextRuleStalls() throws Exception {
        String last =
                "  last: {readyMade: {compute: {set: {x: n}}}, nextService: {default: [{name: full}]}}\n  full: {}\n";
        try (Wires wires = new Wires("between", "last");
                Running host = new Running(wires, TestRedis.get());
                Connection connection = wires.host().connect()) {
            Channel channel = connection.createChannel();
            // This queue refuses all outputs of "last" until it is deleted.
            channel.queueDeclare("full", true, false, false, Map.of("x-max-length", 0, "x-overflow", "reject-publish"));
            channel.queueBind("full", Names.afterExchange("last"), "default.1");
            String passed = wires.tap("last", "default.1");
            putWarmAndCold(wires, "between", 0, 300);
            putWarmAndCold(wires, "last", 300, 310);
            keepRevision(last
                    + "  between: {readyMade: {compute: {set: {x: n}}}, nextService: {default: [{name: last}]}}\n");
            host.follow(last);
            host.awaitTrouble("last NEXT_FULL");
            wires.delete("full");

            // Each refused output has reached the tap several times.
            Set<Object> numbers = new LinkedHashSet<>();
            while (numbers.size() < 310) {
                take(wires, passed, 1)
                        .forEach(one -> numbers.add(
                                String.valueOf(one.kanban().metadata().get("n"))));
            }
            assertThat(numbers)
                    .containsExactlyElementsOf(
                            IntStream.range(0, 310).mapToObj(Integer::toString).toList());
        }
    }

    /**
     * Queues readings 5 s apart that alternate between warm and cold. In order, each pair raises and clears the alarm.
     */
    private static void putWarmAndCold(Wires wires, String service, int from, int to) throws Exception {
        for (int n = from; n < to; n++) {
            wires.put(
                    service,
                    Kanban.of(Map.of("n", n, "badge", "B", "temp", n % 2 == 0 ? 12 : 0)),
                    Trail.first(KanbanId.newFlowId(at(n * 5_000L)), "test", 1, n + 1));
        }
    }

    @Test
    @Tag("more")
    void aWindowWaitsForTheQueueOfItsEarlierName() throws Exception {
        String sum = "  sum: {readyMade: {window: {every: 100ms, wait: 100ms, fields: {n: [sum]}}}}\n";
        try (Wires wires = new Wires("sum", "total", "control");
                Running host = new Running(wires, TestRedis.get())) {
            String rows = wires.tap("total", "default.1");
            String control = wires.tap("control", "raised.1");
            put(wires, "total", 0, Map.of("n", 1));
            put(wires, "sum", 1, Map.of("n", 4));
            keepRevision(sum);
            host.followRename(sum.replace("sum: {", "total: {renamedFrom: sum, ")
                    + "  control: {readyMade: {alarm: {silence: 4s}}}\n");

            // The silence alarm "control" fires after 4 s, long after the window would normally have closed.
            take(wires, control, 1);
            // Simulates the service broker, which moves the reading from the old queue and deletes that queue.
            put(wires, "total", 1, Map.of("n", 4));
            wires.delete(Names.beforeQueue("sum", 1));

            assertThat(take(wires, rows, 1).getFirst().kanban().metadata()).containsEntry("n", Map.of("sum", 5L));
        }
    }

    @Test
    @Tag("more")
    void renamedRulesReportThatTheyWaitForTheirFormerQueues() throws Exception {
        String rules = WARM + "  sum: {readyMade: {window: {every: 100ms, wait: 100ms, fields: {temp: [sum]}}}}\n";
        try (Wires wires = new Wires("sum", "total", "warm", "hot");
                Running host = new Running(wires, TestRedis.get())) {
            String rows = wires.tap("total", "default.1");
            put(wires, "total", 0, Map.of("temp", 1));
            put(wires, "total", 120_000, Map.of("temp", 2));
            put(wires, "sum", 120_001, Map.of("temp", 4));
            put(wires, "warm", 0, Map.of("badge", "B", "temp", 12));

            keepRevision(rules);
            host.followRename(rules.replace("sum: {", "total: {renamedFrom: sum, ")
                    .replace("warm: {", "hot: {renamedFrom: warm, "));
            host.awaitTrouble("total UPSTREAM", "hot UPSTREAM");
            assertThat(host.host.troubles(List.of()).asStuckQueues()).hasSize(2);

            // Once the former queues are gone, the window closes and the alerts end.
            wires.delete(Names.beforeQueue("sum", 1));
            wires.delete(Names.beforeQueue("warm", 1));
            take(wires, rows, 1);
            host.awaitTrouble();
        }
    }

    @Test
    void kanbanOvertakenDuringARenameIsNotRejectedAsLate() throws Exception {
        String rules = WARM + "  sum: {readyMade: {window: {every: 100ms, wait: 100ms, fields: {temp: [sum]}}}}\n";
        try (Wires wires = new Wires("sum", "total", "warm", "hot");
                Running host = new Running(wires, TestRedis.get())) {
            String rows = wires.tap("total", "default.1");
            for (String rule : List.of("total", "hot")) {
                put(wires, rule, 0, Map.of("badge", "B", "temp", 1));
                put(wires, rule, 3_000, Map.of("badge", "B", "temp", 2));
                put(wires, rule, 1, Map.of("badge", "B", "temp", 12));
            }

            keepRevision(rules);
            host.followRename(rules.replace("sum: {", "total: {renamedFrom: sum, ")
                    .replace("warm: {", "hot: {renamedFrom: warm, "));

            // The overtaken reading of 12 raises the alarm, at the latest time that the rule has seen.
            host.awaitAlarms("hot", "Warm 2025-03-02T08:00:03.000Z");
            // The first window has the readings at 0 ms and 1 ms: 1 + 12.
            assertThat(take(wires, rows, 1).getFirst().kanban().metadata()).containsEntry("temp", Map.of("sum", 13L));
            assertThat(wires.take(Names.DEAD)).isEmpty();
        }
    }

    @Test
    void kanbanOvertakenDuringARenameIsStillAcceptedAfterTheNextEdit() throws Exception {
        String linked =
                "  pass: {readyMade: {compute: {where: 'true'}}, nextService: {default: [{name: warm}]}}\n" + WARM;
        try (Wires wires = new Wires("pass", "relay", "warm");
                Running host = new Running(wires, TestRedis.get())) {
            keepRevision(linked);
            host.followRename(linked.replace("pass: {", "relay: {renamedFrom: pass, "));
            String receipts = wires.tap("warm", Names.receiptKey(1));
            put(wires, "warm", 3_000, Map.of("badge", "B", "temp", 2));
            take(wires, receipts, 1);

            // This edit restarts the alarm, which no longer lies behind the renamed rule.
            host.followRename("  relay: {renamedFrom: pass, readyMade: {compute: {where: 'true'}}}\n" + WARM);
            await().atMost(SOON).until(() -> host.host.revision().equals(host.file.revision()));
            put(wires, "warm", 1, Map.of("badge", "B", "temp", 12));

            host.awaitAlarms("warm", "Warm 2025-03-02T08:00:03.000Z");
            assertThat(wires.take(Names.DEAD)).isEmpty();
        }
    }

    @Test
    @Tag("more")
    void windowStaysOpenAfterALostConnectionSoThatSendersCanCatchUp() throws Exception {
        try (Wires wires = new Wires("sum");
                Running host = new Running(wires, TestRedis.get())) {
            String rows = wires.tap("sum", "default.1");
            host.follow("  sum: {readyMade: {window: {every: 4s, fields: {n: [sum]}}}}\n");
            // RabbitMQ's management lists a connection only after some seconds.
            String connection = await().atMost(SOON)
                    .until(() -> rulesConnection(wires), Optional::isPresent)
                    .orElseThrow();
            put(wires, "sum", 0, Map.of("n", 1));

            wires.host()
                    .api()
                    .delete("/connections/"
                            + URLEncoder.encode(connection, UTF_8).replace("+", "%20"));
            // The window of 4 s would normally have closed by then.
            await().during(Duration.ofSeconds(8))
                    .atMost(SOON)
                    .until(() -> wires.host().countMessages(rows) == 0);
            put(wires, "sum", 1, Map.of("n", 4));

            assertThat(take(wires, rows, 1).getFirst().kanban().metadata()).containsEntry("n", Map.of("sum", 5L));
        }
    }

    @Test
    @Tag("more")
    void repeatedOutputCountsOnceAfterARuleIsInserted() throws Exception {
        repeatAfterChange("count", List.of("between"), "B");
    }

    @Test
    @Tag("more")
    void repeatedOutputCountsOnceAfterARuleIsRemoved() throws Exception {
        repeatAfterChange("between", List.of("count"), "B");
    }

    @Test
    @Tag("more")
    void aRepeatedOutputStillTakesASecondRoute() throws Exception {
        // There are now two routes to "count". A has already taken one of them, and B takes both.
        repeatAfterChange("count", List.of("count", "between"), "A", "B", "B");
    }

    /**
     * The alarm of badge A is counted, but a full queue leaves it unconfirmed, so it is repeated after a restart. Then
     * the alarm's receivers change from {@code before} to {@code after}, and badge B follows. {@code counted} lists the
     * badges counted after the change.
     */
    private void repeatAfterChange(String before, List<String> after, String... counted) throws Exception {
        try (Wires wires = new Wires("warm", "between", "count", "full");
                Connection connection = wires.host().connect()) {
            String rows = wires.tap("count", "default.1");
            Channel channel = connection.createChannel();
            channel.queueDeclare("full", true, false, false, Map.of("x-max-length", 0, "x-overflow", "reject-publish"));
            channel.queueBind("full", Names.afterExchange("warm"), "raised.1");
            channel.queueBind(Names.beforeQueue(before, 1), Names.afterExchange("warm"), "raised.1");
            try (Running host = new Running(wires, TestRedis.get())) {
                host.follow(alarmThatIsCounted(List.of(before)));
                put(wires, "warm", 0, Map.of("badge", "A", "temp", 12));
                take(wires, rows, 1);
            }
            wires.delete("full");
            channel.queueUnbind(Names.beforeQueue(before, 1), Names.afterExchange("warm"), "raised.1");
            for (String next : after) {
                channel.queueBind(Names.beforeQueue(next, 1), Names.afterExchange("warm"), "raised.1");
            }

            try (Running host = new Running(wires, TestRedis.get())) {
                host.follow(alarmThatIsCounted(after));
                put(wires, "warm", 1, Map.of("badge", "B", "temp", 12));

                assertThat(take(wires, rows, counted.length))
                        .extracting(
                                row -> String.valueOf(row.kanban().metadata().get("badge")))
                        .containsExactlyInAnyOrder(counted);
            }
        }
    }

    private static String alarmThatIsCounted(List<String> next) {
        String between =
                "  between: {readyMade: {compute: {set: {x: temp}}}, nextService: {default: [{name: count}]}}\n";
        return """
                  warm: {readyMade: {alarm: {by: badge, when: temp > 7}}, nextService: {default: [{name: full}, {name: %s}]}}
                  count: {readyMade: {compute: {keep: {n: 0}, set: {n: n + 1}}}, nextService: {default: [{name: full}]}}
                  full: {}
                """.formatted(String.join("}, {name: ", next)) + (next.contains("between") ? between : "");
    }

    private static Optional<String> rulesConnection(Wires wires) {
        return wires.host()
                .api()
                .get("/vhosts/" + wires.host().name() + "/connections")
                .valueStream()
                .filter(one -> one.toString().contains("rules receive"))
                .map(one -> one.path("name").asString())
                .findAny();
    }

    private static void removeWarmRule(Wires wires, Running host) throws IOException {
        host.follow("  other: {}\n");
        wires.delete(Names.beforeQueue("warm", 1));
        awaitGone(host, "warm");
    }

    private static void awaitGone(Running host, String service) {
        await().atMost(SOON)
                .until(() -> host.host
                        .readState(new Instance(service, 1), HostedRules::alarms)
                        .isEmpty());
    }
}

package io.aion.status.rules.group;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.rules.LimitTable;
import io.aion.rules.StateBudget;
import io.aion.spring.AionHome;
import io.aion.spring.ServicesView;
import io.aion.status.cache.TestTemplates;
import io.aion.status.gateway.Wires;
import io.aion.status.rules.plan.RuleAdoption;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.status.rules.plan.RuleGroupPlanner;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a rule (a built-in processing step) knows about an open time window of the rule before it, even while that
 * rule is stopped. The hourly window "short" feeds the two-hour window "long". {@code hasPendingWindow} takes a range
 * of end times in epoch ms.
 */
@OnRabbitMq
class UpstreamTrackerTest {
    private static final String SERVICES = """
            microservices:
              short:
                readyMade: {window: {every: 1h, wait: 10m, fields: {n: [sum]}}}
                nextService: {default: [{name: long}, {name: rows}]}
              long: {readyMade: {window: {every: 2h, fields: {n.sum: [sum]}}}}
              rows: {}
            """;

    private final Clock clock = Clock.systemUTC();

    @TempDir
    private Path home;

    @Test
    void anOpenWindowStaysPendingWhileItsGroupIsStopped() throws Exception {
        try (Wires wires = new Wires("short");
                TestRedis redis = TestRedis.own();
                RuleConnections connections =
                        new RuleConnections(new BrokerAddress(wires.host().amqp()))) {
            UpstreamTracker upstream =
                    new UpstreamTracker(connections.queueProber, _ -> Long.MAX_VALUE, Map::of, () -> true);
            // The last lambdas say that every instance feeds a stateful rule, and that the rules are up to date.
            GroupContext context = new GroupContext(
                    connections,
                    new RuleStore(TestTemplates.of(redis.url()), "test"),
                    new StateBudget(0, ""),
                    new AionHome(home),
                    folder -> new Payloads(folder, home, Cache.at(CacheSettings.NONE), CacheSettings.NONE, clock),
                    upstream,
                    new ResentOutputs(),
                    _ -> true,
                    () -> true,
                    clock);
            RuleDefinition downstream = definitionOf("long");

            // The group runs "short" until the end of this block.
            try (var _ = new RuleGroup(List.of(definitionOf("short")), context)) {
                wires.put("short", Kanban.of(Map.of("n", 1)), Trail.first(KanbanId.newFlowId(clock), "test", 1, 1));
                await().until(() -> upstream.hasPendingWindow(downstream, 0, Long.MAX_VALUE));
            }

            assertThat(upstream.hasPendingWindow(downstream, 0, Long.MAX_VALUE)).isTrue();
        }
    }

    private RuleDefinition definitionOf(String name) throws IOException {
        ServicesView file = new ServicesView(Files.writeString(home.resolve("services.yml"), SERVICES));
        file.reload();
        return RuleGroupPlanner.plan(RuleAdoption.complete(file.current()), Map.of(), _ -> LimitTable.NONE, "").stream()
                .flatMap(List::stream)
                .filter(rule -> rule.instance().service().equals(name))
                .findAny()
                .orElseThrow();
    }
}

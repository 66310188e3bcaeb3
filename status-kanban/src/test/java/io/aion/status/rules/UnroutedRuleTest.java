package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a rule (a built-in processing step) pauses while its output exchange is missing or unbound, and that the
 * next rule keeps running. This happens to an inserted rule, whose exchange the service broker binds only after a
 * renamed rule behind it has taken its backlog. {@code put} queues a kanban (message) with a timestamp in ms, and
 * {@code awaitTrouble} waits for exactly the given health alerts ("service CAUSE").
 */
@OnRabbitMq
@Tag("more")
class UnroutedRuleTest extends HostedRules {

    @Test
    void aRuleWithAnUnboundExchangePausesAloneAndIsLoggedLater() throws Exception {
        runWithoutRoutes(true);
    }

    @Test
    void aRuleWithoutAnExchangePausesAloneAndIsLoggedLater() throws Exception {
        runWithoutRoutes(false);
    }

    private void runWithoutRoutes(boolean hasExchange) throws Exception {
        String outputExchange = Names.afterExchange("inserted");
        try (Wires wires = new Wires("inserted", "count");
                Connection connection = wires.host().connect();
                Running host = new Running(wires, TestRedis.get())) {
            Channel channel = connection.createChannel();
            channel.exchangeDelete(outputExchange);
            if (hasExchange) {
                channel.exchangeDeclare(outputExchange, "topic", true);
            }
            String sums = wires.tap("count", "default.1");
            host.follow("""
                      inserted: {readyMade: {compute: {where: n > 0}}, nextService: {default: [{name: count}]}}
                      count: {readyMade: {compute: {keep: {sum: 0}, set: {sum: sum + n}}}, nextService: {default: [{name: sink}]}}
                      sink: {}
                    """);
            put(wires, "inserted", 0, Map.of("n", 1));
            take(wires, sums, 1);
            host.awaitTrouble("inserted NO_QUEUE", "count UPSTREAM");

            // The 100 waits in the paused rule, so the sum is 1 + 10 until the exchange is bound.
            put(wires, "inserted", 2, Map.of("n", 100));
            put(wires, "count", 1, Map.of("n", 10));
            assertThat(take(wires, sums, 1).getLast().kanban().metadata()).containsEntry("sum", 11L);

            channel.exchangeDeclare(outputExchange, "topic", true);
            // This queue stands in for the kanban log, which must get both outputs.
            String logged = wires.tap("inserted", "#");
            assertThat(take(wires, sums, 1).getLast().kanban().metadata()).containsEntry("sum", 111L);
            await().atMost(SOON).until(() -> wires.ready(logged) == 2);
            host.awaitTrouble();
        }
    }
}

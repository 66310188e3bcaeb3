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

/** The service broker binds an inserted rule's exchange only after the renamed rule behind it has taken its backlog. */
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
        String after = Names.afterExchange("inserted");
        try (Wires wires = new Wires("inserted", "count");
                Connection connection = wires.host().connect();
                Running host = new Running(wires, TestRedis.get())) {
            Channel broker = connection.createChannel();
            broker.exchangeDelete(after);
            if (hasExchange) {
                broker.exchangeDeclare(after, "topic", true);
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

            put(wires, "inserted", 2, Map.of("n", 100));
            put(wires, "count", 1, Map.of("n", 10));
            assertThat(take(wires, sums, 1).getLast().kanban().metadata()).containsEntry("sum", 11L);

            broker.exchangeDeclare(after, "topic", true);
            String logged = wires.tap("inserted", "#");
            assertThat(take(wires, sums, 1).getLast().kanban().metadata()).containsEntry("sum", 111L);
            await().atMost(SOON).until(() -> wires.ready(logged) == 2);
            host.awaitTrouble();
        }
    }
}

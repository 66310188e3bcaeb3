package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.status.api.HeldPayloadsController;
import io.aion.status.gateway.Wires;
import io.aion.status.statics.StaticStore;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestRedis;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which payloads status-kanban asks the data-sweeper to keep. */
@OnRabbitMq
class HeldPayloadsTest extends HostedRules {

    private final String key = KanbanId.newFlowId(Clock.systemUTC());
    private final Map<String, ?> metadata =
            Map.of("aion-payloads", Map.of("picture", Map.of("in", "file", "of", "scanner_1", "key", key, "bytes", 1)));

    @Test
    void statefulRuleHoldsThePayloadOfARefusedOutputUntilItIsSent() throws Exception {
        try (Wires wires = new Wires("count");
                Running host = new Running(wires, TestRedis.get())) {
            HeldPayloadsController payloads = controller(host);
            String full = wires.tap("count", Map.of("x-max-length", 0, "x-overflow", "reject-publish"));
            host.follow("""
                      count: {readyMade: {compute: {keep: {n: 0}, set: {n: n + 1}}}, nextService: {default: [{name: sink}]}}
                      sink: {}
                    """);

            put(wires, "count", 0, metadata);
            await().atMost(SOON).until(() -> payloads.held().contains(key));

            wires.delete(full);
            await().atMost(SOON).until(() -> !payloads.held().contains(key));
        }
    }

    @Test
    void staticKanbanHoldsItsPayloadUntilItIsDeleted() throws Exception {
        try (Wires wires = new Wires("count");
                Running host = new Running(wires, TestRedis.get())) {
            HeldPayloadsController payloads = controller(host);

            String id = payloads.statics().add("taught", Kanban.of(metadata));
            assertThat(payloads.held()).contains(key);

            payloads.statics().delete("taught", id);
            assertThat(payloads.held()).doesNotContain(key);
        }
    }

    private HeldPayloadsController controller(Running host) {
        StaticStore statics = new StaticStore(host.redis, key, new StaticStore.StorageLimits(1, 1, 10_000));
        return new HeldPayloadsController(statics, host.redis);
    }
}

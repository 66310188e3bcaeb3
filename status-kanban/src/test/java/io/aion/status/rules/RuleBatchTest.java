package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.ReadingBatches;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that rules (built-in processing steps) count each reading once when several readings arrive in one RabbitMQ
 * message. {@code ReadingBatches.body(from, to, id, metadata)} builds such a batch. The rule "count" adds up n, and
 * "asked" passes the sum on only for n = 0, which the tests send as a query.
 */
@OnRabbitMq
class RuleBatchTest extends HostedRules {
    private static final String SUM = """
  count: {readyMade: {compute: {keep: {sum: 0}, set: {sum: sum + n}}}, nextService: {default: [{name: asked}]}}
  asked: {readyMade: {compute: {where: n = 0}}, nextService: {default: [{name: sink}]}}
  sink: {}
""";

    /** Ten seconds of 500 machines, and more than the 2,000 single IDs that a rule remembers. */
    private static final int READINGS = 80 * 64;

    @Test
    void readingsCountOnceIfNoAcknowledgementFollowedTheirCommit() throws Exception {
        try (Wires wires = new Wires("count", "asked")) {
            String sums = wires.tap("asked", "default.1");
            // The second run gets the same batches again, as after a missing acknowledgement.
            for (int run = 0; run < 2; run++) {
                for (int from = 0; from < READINGS; from += 64) {
                    wires.raw(
                            "count",
                            ReadingBatches.PROPERTIES,
                            ReadingBatches.body(from, from + 64, ReadingBatches::id, _ -> "{\"n\":1}"));
                }
                // Moving a backlog to another queue unpacks its batches and keeps the IDs, so this is a duplicate.
                wires.put("count", Kanban.of(Map.of("n", 1)), Trail.first(ReadingBatches.id(63), "sensor", 1, 1));
                try (Running host = new Running(wires, TestRedis.get())) {
                    host.follow(SUM);
                    put(wires, "count", run, Map.of("n", 0));
                    assertThat(take(wires, sums, 1).getLast().kanban().metadata())
                            .containsEntry("sum", (long) READINGS);
                }
            }
        }
    }

    @Test
    void onlyInvalidReadingAndDamagedBatchAreDeadLetteredAndAllAreAcknowledged() throws Exception {
        try (Wires wires = new Wires("count", "asked");
                Running host = new Running(wires, TestRedis.get())) {
            String sums = wires.tap("asked", "default.1");
            wires.raw(
                    "count",
                    ReadingBatches.PROPERTIES,
                    ReadingBatches.body(0, 5, ReadingBatches::id, n -> n == 2 ? "{\"n\":\"warm\"}" : "{\"n\":1}"));
            wires.raw("count", ReadingBatches.PROPERTIES, new byte[] {1, 2, 3});
            put(wires, "count", 0, Map.of("n", 0));
            host.follow(SUM);

            assertThat(take(wires, sums, 1).getFirst().kanban().metadata()).containsEntry("sum", 4L);
            assertThat(take(wires, Names.DEAD, 2))
                    .satisfiesExactlyInAnyOrder(
                            reading -> assertThat(reading.trail().id()
                                            + reading.kanban().metadata())
                                    .isEqualTo(ReadingBatches.id(2) + "{n=warm}"),
                            batch -> assertThat(batch.toString()).contains("damaged batch"));
            // RabbitMQ counts three acknowledgements: the two batches and the query.
            await().atMost(SOON)
                    .until(() -> wires.host()
                                    .api()
                                    .get("/queues/" + wires.host().name() + "/before.count.001")
                                    .at("/message_stats/ack")
                                    .asInt(0)
                            == 3);
        }
    }
}

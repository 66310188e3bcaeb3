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

/** Tests rules that receive batches of readings. */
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
            for (int run = 0; run < 2; run++) {
                for (int from = 0; from < READINGS; from += 64) {
                    wires.raw(
                            "count",
                            ReadingBatches.PROPERTIES,
                            ReadingBatches.body(from, from + 64, ReadingBatches::id, _ -> "{\"n\":1}"));
                }
                // A move unpacks a batch, and keeps its IDs.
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
    void onlyTheBadReadingAndADamagedBatchAreDeadLettersAndAllAreAcknowledged() throws Exception {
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

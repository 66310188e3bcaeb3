package io.aion.messaging.receiving;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.receiving.QueueSubscription.PendingAcks;
import io.aion.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests how settled (finished) AMQP delivery tags are combined into acknowledgements. {@code Ack(3, true)} acknowledges
 * all tags up to 3, and {@code Ack(5, false)} only tag 5.
 */
class PendingAcksTest {

    @Test
    void consecutiveTagsShareOneAckAndTagsAfterAGapGetTheirOwn() {
        PendingAcks pending = new PendingAcks();
        pending.markSettled(1);
        assertThat(pending.drainAcks()).containsExactly(new PendingAcks.Ack(1, false));
        pending.markSettled(3);
        pending.markSettled(2);
        pending.markSettled(5);
        assertThat(pending.drainAcks())
                .containsExactlyInAnyOrder(new PendingAcks.Ack(3, true), new PendingAcks.Ack(5, false));
        pending.markSettled(4);
        assertThat(pending.drainAcks()).containsExactly(new PendingAcks.Ack(4, false));
        pending.markSettled(6);
        assertThat(pending.drainAcks()).containsExactly(new PendingAcks.Ack(6, false));
        assertThat(pending.drainAcks()).isEmpty();
    }

    /** RabbitMQ closes the channel if a tag is acknowledged twice. */
    @Test
    void eachTagIsAcknowledgedOnceAndOnlyAfterItIsSettled() {
        Seeds.forEach(200, random -> {
            PendingAcks pending = new PendingAcks();
            List<Long> order = new ArrayList<>();
            for (long tag = 1; tag <= 200; tag++) {
                order.add(tag);
            }
            // Tags are settled out of order within blocks of 32.
            for (int from = 0; from < order.size(); from += 32) {
                Collections.shuffle(order.subList(from, Math.min(order.size(), from + 32)), random);
            }
            Set<Long> settled = new TreeSet<>();
            Set<Long> unacked = new TreeSet<>(order);
            for (long tag : order) {
                pending.markSettled(tag);
                settled.add(tag);
                if (random.nextInt(4) == 0 || settled.size() == order.size()) {
                    for (PendingAcks.Ack ack : pending.drainAcks()) {
                        assertThat(unacked).contains(ack.tag());
                        List<Long> acked = unacked.stream()
                                .filter(t -> t == ack.tag() || (ack.multiple() && t < ack.tag()))
                                .toList();
                        assertThat(settled).containsAll(acked);
                        acked.forEach(unacked::remove);
                    }
                }
            }
            assertThat(unacked).isEmpty();
        });
    }
}

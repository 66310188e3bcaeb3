package io.aion.status.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Trail;
import io.aion.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Property test of the ledger that tracks the kanban (messages) delivered to a gRPC microservice. For any order of
 * events on two streams, each kanban is handled once, requeued once, or still outstanding. A kanban's attachment is its
 * sequence number.
 */
class LedgerPropertyTest {

    /** A window of 4 kanban or 100 bytes per stream. The timeouts are short enough to expire during a run. */
    private static final DeliveryLimits LIMITS =
            new DeliveryLimits(4, 100, Duration.ofSeconds(2), Duration.ofSeconds(30), 3, Duration.ofSeconds(10));

    @Test
    void nothingIsHandledTwiceOrForgotten() {
        Seeds.forEach(300, LedgerPropertyTest::run);
    }

    private static void run(Random random) {
        DeliveryLedger<Integer> ledger = new DeliveryLedger<>("b", 1, LIMITS);
        List<PendingOutput<Integer>> unconfirmedOutputs = new ArrayList<>();
        Set<Integer> settled = new HashSet<>();
        Set<String> outputIds = new HashSet<>();
        List<OutstandingKanban<Integer>> open = new ArrayList<>();
        int deliveredCount = 0;
        long now = 0;
        for (int step = 0; step < 400; step++) {
            // Up to 3 s, in microseconds.
            now += random.nextInt(3_000_000);
            long stream = random.nextInt(2);
            switch (random.nextInt(8)) {
                case 0, 1 -> {
                    // Now and then a kanban is larger than the whole window.
                    int bytes = 1 + random.nextInt(random.nextInt(20) == 0 ? 200 : 40);
                    if (ledger.hasRoom(stream, bytes)) {
                        Trail trail = Trail.first("k" + deliveredCount, "a", 1, now);
                        open.add(
                                ledger.recordDelivery(stream, deliveredCount, bytes, trail, random.nextBoolean(), now));
                        deliveredCount++;
                    } else {
                        settle(ledger.makeRoom(stream, bytes, now), settled);
                    }
                }
                case 2 -> ledger.recordFlush(stream);
                case 3 -> {
                    String content = "o" + step;
                    PendingOutput<Integer> output = ledger.recordOutput(content, () -> content, now);
                    assertThat(outputIds.add(output.trail().id()))
                            .as("a new output has an id of its own")
                            .isTrue();
                    unconfirmedOutputs.add(output);
                }
                case 4 -> {
                    if (!unconfirmedOutputs.isEmpty()) {
                        settle(
                                ledger.recordConfirm(
                                        unconfirmedOutputs.remove(random.nextInt(unconfirmedOutputs.size())), now),
                                settled);
                    }
                }
                case 5 -> {
                    if (!unconfirmedOutputs.isEmpty()) {
                        ledger.recordUnconfirmed(unconfirmedOutputs.remove(random.nextInt(unconfirmedOutputs.size())));
                    }
                }
                case 6 -> settle(ledger.expire(now), settled);
                default -> {
                    if (random.nextInt(5) == 0) {
                        List<OutstandingKanban<Integer>> requeued = ledger.recordStreamEnd(stream);
                        assertThat(requeued).isSortedAccordingTo((a, b) -> a.attachment - b.attachment);
                        settle(requeued, settled);
                    }
                }
            }
            assertThat(settled.size() + ledger.outstandingCount()).isEqualTo(deliveredCount);
            open.removeIf(delivered -> settled.contains(delivered.attachment));
            assertWithinWindow(open);
        }
    }

    private static void assertWithinWindow(List<OutstandingKanban<Integer>> open) {
        for (long stream = 0; stream < 2; stream++) {
            long streamId = stream;
            List<OutstandingKanban<Integer>> window = open.stream()
                    .filter(delivered -> delivered.streamId == streamId)
                    .toList();
            assertThat(window).hasSizeLessThanOrEqualTo(LIMITS.maxKanban());
            assertThat(window.size() < 2
                            || window.stream()
                                            .mapToLong(kanban -> kanban.sizeBytes)
                                            .sum()
                                    <= LIMITS.maxBytes())
                    .as(
                            "bytes handed out: %s",
                            window.stream().map(kanban -> kanban.sizeBytes).toList())
                    .isTrue();
        }
    }

    private static void settle(List<OutstandingKanban<Integer>> delivered, Set<Integer> settled) {
        for (OutstandingKanban<Integer> kanban : delivered) {
            assertThat(settled.add(kanban.attachment))
                    .as("kanban %s settled once", kanban.attachment)
                    .isTrue();
        }
    }
}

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

/** Checks that, for any order of events, each delivered kanban is handled once, requeued once, or still outstanding. */
class LedgerPropertyTest {

    private static final DeliveryLimits RULES =
            new DeliveryLimits(4, 100, Duration.ofSeconds(2), Duration.ofSeconds(30), 3, Duration.ofSeconds(10));

    @Test
    void nothingIsHandledTwiceOrForgotten() {
        Seeds.forEach(300, LedgerPropertyTest::run);
    }

    private static void run(Random random) {
        DeliveryLedger<Integer> ledger = new DeliveryLedger<>("b", 1, RULES);
        List<PendingOutput<Integer>> sending = new ArrayList<>();
        Set<Integer> done = new HashSet<>();
        Set<String> ids = new HashSet<>();
        List<OutstandingKanban<Integer>> open = new ArrayList<>();
        int next = 0;
        long now = 0;
        for (int step = 0; step < 400; step++) {
            now += random.nextInt(3_000_000);
            long stream = random.nextInt(2);
            switch (random.nextInt(8)) {
                case 0, 1 -> {
                    int bytes = 1 + random.nextInt(random.nextInt(20) == 0 ? 200 : 40);
                    if (ledger.hasRoom(stream, bytes)) {
                        Trail trail = Trail.first("k" + next, "a", 1, now);
                        open.add(ledger.recordDelivery(stream, next, bytes, trail, random.nextBoolean(), now));
                        next++;
                    } else {
                        settle(ledger.makeRoom(stream, bytes, now), done);
                    }
                }
                case 2 -> ledger.recordFlush(stream);
                case 3 -> {
                    String content = "o" + step;
                    PendingOutput<Integer> output = ledger.recordOutput(content, () -> content, now);
                    assertThat(ids.add(output.trail().id()))
                            .as("a new output has an id of its own")
                            .isTrue();
                    sending.add(output);
                }
                case 4 -> {
                    if (!sending.isEmpty()) {
                        settle(ledger.recordConfirm(sending.remove(random.nextInt(sending.size())), now), done);
                    }
                }
                case 5 -> {
                    if (!sending.isEmpty()) {
                        ledger.recordUnconfirmed(sending.remove(random.nextInt(sending.size())));
                    }
                }
                case 6 -> settle(ledger.expire(now), done);
                default -> {
                    if (random.nextInt(5) == 0) {
                        List<OutstandingKanban<Integer>> back = ledger.recordStreamEnd(stream);
                        assertThat(back).isSortedAccordingTo((a, b) -> a.attachment - b.attachment);
                        settle(back, done);
                    }
                }
            }
            assertThat(done.size() + ledger.outstandingCount()).isEqualTo(next);
            open.removeIf(handed -> done.contains(handed.attachment));
            assertWithinWindow(open);
        }
    }

    private static void assertWithinWindow(List<OutstandingKanban<Integer>> open) {
        for (long stream = 0; stream < 2; stream++) {
            long streamId = stream;
            List<OutstandingKanban<Integer>> window =
                    open.stream().filter(handed -> handed.streamId == streamId).toList();
            assertThat(window).hasSizeLessThanOrEqualTo(RULES.maxKanban());
            assertThat(window.size() < 2
                            || window.stream()
                                            .mapToLong(kanban -> kanban.sizeBytes)
                                            .sum()
                                    <= RULES.maxBytes())
                    .as(
                            "bytes handed out: %s",
                            window.stream().map(kanban -> kanban.sizeBytes).toList())
                    .isTrue();
        }
    }

    private static void settle(List<OutstandingKanban<Integer>> handed, Set<Integer> done) {
        for (OutstandingKanban<Integer> kanban : handed) {
            assertThat(done.add(kanban.attachment))
                    .as("kanban %s settled once", kanban.attachment)
                    .isTrue();
        }
    }
}

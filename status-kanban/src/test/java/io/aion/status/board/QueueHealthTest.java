package io.aion.status.board;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.Progress;
import io.aion.topology.Names.Instance;
import io.aion.topology.StuckQueue;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how the board (the live status) detects growing and stuck queues of kanban (messages). The fixture's
 * {@code waiting} holds the queue lengths, {@code left} counts the kanban that have left each queue, and {@code B} is
 * instance 1 of service b. An outage is a microservice's own report that its remote system is unreachable. A queue is
 * growing once it has grown in three consecutive steps of 20 s, and stuck after 60 s without any work. {@code send}
 * logs a kanban from a to b, and {@code handle} logs its start and end at b.
 */
class QueueHealthTest extends BoardFixture {

    private long now = START;

    @Test
    void removedMicroserviceIsListedOnlyWhileKanbanWaitForIt() {
        waiting.put(new Instance("gone", 2), 245L);
        waiting.put(new Instance("empty", 1), 0L);
        advance(5);

        BoardState state = board.snapshot(now);
        assertThat(state.totals().waiting()).isEqualTo(245);
        assertThat(line(state, "gone").waiting()).isEqualTo(245);
        assertThat(state.services()).noneMatch(line -> line.service().equals("empty"));
    }

    @Test
    void firstSnapshotShowsSinceWhenAQueueHasGrown() {
        grow(55, 10);
        assertThat(lineOfB().growingSince()).isNull();

        grow(245, 10);
        assertThat(lineOfB().growingSince()).isEqualTo(IsoTimes.formatMicros(START + 5 * SECOND));
        // 10 kanban in 5 s are 2 per second.
        assertThat(lineOfB().growth()).isEqualTo(2);
    }

    @Test
    void queueThatStopsGrowingHasRecoveredOnlyOnceItShrinks() {
        grow(300, 100);
        grow(300, 0);
        assertThat(lineOfB().growingSince()).isNotNull();

        grow(60, -1);
        assertThat(lineOfB().growingSince()).isNull();
    }

    @Test
    void burstOrVerySlowRiseDoesNotCountAsGrowth() {
        advance(70);
        grow(10, 500);
        grow(120, 0);
        assertThat(lineOfB().growingSince()).isNull();

        waiting.put(B, 0L);
        for (int step = 0; step < 8; step++) {
            grow(5, 1);
            advance(10);
        }
        assertThat(lineOfB().growingSince()).isNull();
    }

    @Test
    void aHandlerThatNeverEndsIsStuckAfterAMinuteWithItsFirstKanban() {
        board.recordManualSend(B, "first", "first");
        waiting.put(B, 1L);
        advance(60);
        assertThat(board.stuckQueues(now)).isEmpty();

        advance(5);
        // Fields: service, instance, idle ms, limit ms, waiting, unacknowledged, kanban ID, flow ID, outage.
        assertThat(board.stuckQueues(now))
                .containsExactly(new StuckQueue("b", 1, 60_000, 60_000, 1, 1, "first", "first", ""));
    }

    @Test
    void stuckQueueNamesTheKanbanAfterTheHandledAndDeadLetteredOnes() {
        handle("b", send("a", START), START + 1, START + 2);
        send("a", START);
        String hangs = send("a", START);
        send("a", START);
        // Of the three unhandled kanban only two wait, so the oldest must have been dead-lettered.
        waiting.put(B, 2L);
        advance(70);

        assertThat(board.stuckQueues(now)).extracting(StuckQueue::kanban).containsExactly(hangs);
    }

    @Test
    void stuckQueueNamesNoKanbanIfUnknownOlderOnesAreWaiting() {
        send("a", START);
        waiting.put(B, 5L);
        advance(70);

        assertThat(board.stuckQueues(now)).extracting(StuckQueue::kanban).containsExactly("");
    }

    @Test
    void progressAndAcknowledgementsAreSignsOfWork() {
        waiting.put(B, 4L);
        for (int round = 0; round < 6; round++) {
            if (round < 3) {
                board.recordProgress(new ProgressReport(B, "k", "k", 0.5, "", now));
            } else {
                left++;
            }
            advance(55);
            assertThat(board.stuckQueues(now)).isEmpty();
        }
    }

    @Test
    void outageShowsAfterTenSecondsEvenWithoutKanbanUntilItEndsOrExpires() {
        // Two outages of 5 s each are too short.
        reportOutage("away", 1);
        reportOutage("", 1);
        reportOutage("away", 1);
        assertThat(board.stuckQueues(now)).isEmpty();

        // The second one continues with another reason, and lasts 20 * 5 s in all.
        reportOutage("refused", 19);
        assertThat(board.stuckQueues(now))
                .containsExactly(new StuckQueue("b", 1, 100_000, 10_000, 0, 0, "", "", "refused"));
        // An outage is reported like progress, but is not shown as such.
        assertThat(lineOfB().progress()).isNull();
        reportOutage("", 1);
        assertThat(board.stuckQueues(now)).isEmpty();

        reportOutage("away", 3);
        assertThat(board.stuckQueues(now)).hasSize(1);
        // An outage expires 20 s after its last report.
        advance(20);
        assertThat(board.stuckQueues(now)).isEmpty();
    }

    @Test
    void warningOfASlowedCameraNamesTheReceiverWhoseQueueHasFrames() {
        // a is the camera. The board names b only while frames wait in b's queue.
        waiting.put(new Instance("a", 1), 0L);
        for (long frames : new long[] {0, 4}) {
            waiting.put(B, frames);
            for (int report = 0; report < 3; report++) {
                board.recordProgress(new ProgressReport(
                        new Instance("a", 1),
                        Progress.WARNING,
                        Progress.WARNING,
                        0,
                        "a later service is too slow",
                        now));
                advance(5);
            }
            assertThat(board.stuckQueues(now)).isEmpty();
            assertThat(board.warnings(now))
                    .isEqualTo(Map.of("a", frames == 0 ? "a later service is too slow" : "b is too slow"));
        }
    }

    @Test
    void warningAppearsAfterTenSecondsExpiresAndHidesNoStuckQueue() {
        waiting.put(B, 4L);
        for (int report = 0; report < 20; report++) {
            board.recordProgress(new ProgressReport(B, Progress.WARNING, Progress.WARNING, 0, "too dark", now));
            advance(5);
            assertThat(board.warnings(now)).isEqualTo(report == 0 ? Map.of() : Map.of("b", "too dark"));
        }
        assertThat(board.stuckQueues(now)).extracting(StuckQueue::outage).containsExactly("");

        advance(20);
        assertThat(board.warnings(now)).isEmpty();
    }

    @Test
    void aSlowHandlerMayTakeThreeTimesAsLongAsBefore() {
        // The first kanban took 300 s, so the limit is 900 s.
        handle("b", send("a", START), START - 300 * SECOND, START);
        handle("b", send("a", START), START, START + 1);
        waiting.put(B, 4L);
        advance(900);
        assertThat(board.stuckQueues(now)).isEmpty();

        advance(5);
        assertThat(board.stuckQueues(now)).hasSize(1);
    }

    @Test
    void queueCountsGiveTheHandlingTimeOfAProgramThatLogsNothing() {
        // The first kanban leaves the queue after about 100 s, so the limit rises to three times that.
        waiting.put(B, 4L);
        advance(100);
        left++;
        advance(250);

        assertThat(board.stuckQueues(now)).isEmpty();
    }

    @Test
    void stuckTimerRestartsAfterARabbitMqOutageButNotAfterOneMissedReport() {
        waiting.put(B, 4L);
        advance(70);
        // Skips one report.
        now += 5 * SECOND;
        advance(5);
        assertThat(board.stuckQueues(now)).hasSize(1);

        // RabbitMQ is down for 90 s, and uncountedSince() says since when.
        board.markDepthsUnknown();
        assertThat(board.snapshot(now + 90 * SECOND).totals().uncountedSince()).isEqualTo(IsoTimes.formatMicros(now));
        now += 90 * SECOND;
        assertThat(board.stuckQueues(now)).isEmpty();
        advance(60);
        assertThat(board.stuckQueues(now)).isEmpty();
        assertThat(board.snapshot(now).totals().uncountedSince()).isNull();
    }

    private BoardState.Line lineOfB() {
        return line(board.snapshot(now), "b");
    }

    /** Reports an outage of b every 5 s. An empty reason ends the outage. */
    private void reportOutage(String reason, int times) {
        for (int time = 0; time < times; time++) {
            board.recordProgress(new ProgressReport(B, Progress.OUTAGE, Progress.OUTAGE, 0, reason, now));
            advance(5);
        }
    }

    private void advance(int seconds) {
        grow(seconds, 0);
    }

    /** Advances the time, and reports the depths every 5 s. The queue of b grows before each report. */
    private void grow(int seconds, long growthPerReport) {
        for (int second = 0; second < seconds; second += 5) {
            now += 5 * SECOND;
            waiting.merge(B, growthPerReport, Long::sum);
            depths(0, now);
        }
    }
}

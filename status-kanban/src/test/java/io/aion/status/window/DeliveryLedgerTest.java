package io.aion.status.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how the ledger infers which delivered kanban (messages) a gRPC microservice has handled, from its outputs
 * ("answers") and from timeouts. A "silent" microservice sends no answers, and a "suspect" is a kanban that may be
 * crashing the microservice. Inputs are named k1, k2 and so on, outputs have the contents o, p and q, and times are
 * microseconds. The window limits the unhandled kanban of a stream. A trail holds a kanban's ID, its flow (trace) ID,
 * its parent, and the start ("entered") and end ("left") of the handling.
 */
class DeliveryLedgerTest {

    private static final long STREAM = 1;
    private static final long SECOND = 1_000_000;
    /**
     * A window of 3 kanban or 100 bytes, a wait of 2 s for an answer once it is full, 30 s until an unanswered kanban
     * counts as handled, 4 outputs per kanban, and 10 s to recognize a retry.
     */
    private static final DeliveryLimits LIMITS =
            new DeliveryLimits(3, 100, Duration.ofSeconds(2), Duration.ofSeconds(30), 4, Duration.ofSeconds(10));

    private final DeliveryLedger<String> ledger = new DeliveryLedger<>("b", 1, LIMITS);

    @Test
    void confirmedAnswerMarksTheOldestKanbanAsHandled() {
        deliver("k1", 0);
        deliver("k2", 0);

        PendingOutput<String> output = answer("o", SECOND);
        assertThat(output.trail().parents()).containsExactly("k1");
        assertThat(output.trail().flow()).isEqualTo("flow-k1");
        // The ID derives from the parent, the service, the instance and the index of the output.
        assertThat(output.trail().id()).isEqualTo(KanbanId.derive("k1", "b", 1, 0));
        assertThat(ids(ledger.recordConfirm(output, SECOND))).containsExactly("k1");
        assertThat(answer("p", 2 * SECOND).trail().parents()).containsExactly("k2");
    }

    @Test
    void nextKanbanStartsWhenThePreviousIsAnswered() {
        deliver("k1", 10);
        deliver("k2", 20);
        ledger.recordConfirm(answer("o", SECOND), SECOND + 5);
        Trail second = answer("p", 3 * SECOND).trail();
        assertThat(second.entered()).isEqualTo(SECOND + 5);
        assertThat(second.left()).isEqualTo(3 * SECOND);
    }

    @Test
    void concurrentAnswersHaveDifferentParents() {
        deliver("k1", 0);
        deliver("k2", 0);
        PendingOutput<String> first = answer("o", 1);
        PendingOutput<String> second = answer("p", 1);
        assertThat(second.trail().parents()).containsExactly("k2");
        assertThat(ids(ledger.recordConfirm(second, 2))).containsExactly("k2");
        assertThat(ids(ledger.recordConfirm(first, 2))).containsExactly("k1");
    }

    @Test
    void anUnconfirmedAnswerHandlesNothingAndKeepsItsIdentityWhenSentAgain() {
        deliver("k1", 0);
        PendingOutput<String> lost = answer("o", 1);
        ledger.recordUnconfirmed(lost);
        assertThat(ledger.outstandingCount()).isEqualTo(1);
        PendingOutput<String> again = answer("o", 2);
        assertThat(again.trail()).isEqualTo(lost.trail());
        assertThat(ids(ledger.recordConfirm(again, 3))).containsExactly("k1");
    }

    @Test
    void anotherAnswerAfterAnUnconfirmedOneHasItsOwnIdentity() {
        deliver("k1", 0);
        PendingOutput<String> lost = answer("o", 1);
        ledger.recordUnconfirmed(lost);
        assertThat(answer("p", 2).trail().id()).isNotEqualTo(lost.trail().id());
    }

    @Test
    void aSecondOutputOfTheSameKanbanStaysInItsFlow() {
        deliver("k1", 0);
        ledger.recordConfirm(answer("o", 1), 1);
        PendingOutput<String> second = answer("p", 2);
        assertThat(second.trail().flow()).isEqualTo("flow-k1");
        assertThat(second.trail().id()).isEqualTo(KanbanId.derive("k1", "b", 1, 1));
        assertThat(ledger.recordConfirm(second, 2)).isEmpty();
    }

    /** A source has no inputs, except for the start kanban that the gateway generates. */
    @Test
    void aSourceBeginsANewFlowWithEachOutput() {
        assertThat(answer("o", 1).trail().parents()).isEmpty();
        ledger.recordStartKanban(STREAM, "start", 1, Trail.first("s", "b", 1, 1), 1);
        ledger.recordFlush(STREAM);
        PendingOutput<String> first = answer("p", 2);
        assertThat(first.trail().flow()).isEqualTo("s");
        assertThat(ids(ledger.recordConfirm(first, 2))).containsExactly("start");
        assertThat(answer("q", 3).trail().parents()).isEmpty();
    }

    @Test
    void outputsBeyondTheLimitPerKanbanHaveNoParent() {
        deliver("k1", 0);
        for (int i = 0; i < LIMITS.maxOutputsPerKanban(); i++) {
            PendingOutput<String> output = answer("o" + i, i);
            assertThat(output.trail().flow()).isEqualTo("flow-k1");
            ledger.recordConfirm(output, i);
        }
        assertThat(answer("one more", 9).trail().parents()).isEmpty();
    }

    @Test
    void aFullWindowWaitsForTheTransportAndThenForAnAnswer() {
        // makeRoom(stream, bytes, now) returns the kanban that it counts as handled in order to make room.
        fillWindow(0);
        assertThat(ledger.hasRoom(STREAM, 1)).isFalse();
        assertThat(ledger.makeRoom(STREAM, 1, 10 * SECOND))
                .as("the transport has not sent k1 yet")
                .isEmpty();
        ledger.recordFlush(STREAM);
        assertThat(ledger.makeRoom(STREAM, 1, SECOND))
                .as("the 2 s for an answer have not passed")
                .isEmpty();
        assertThat(ids(ledger.makeRoom(STREAM, 1, 2 * SECOND))).containsExactly("k1");
        deliver("k4", 2 * SECOND);
        assertThat(ids(ledger.makeRoom(STREAM, 1, 2 * SECOND)))
                .as("a microservice known to be silent gets no second wait")
                .containsExactly("k2");
    }

    @Test
    void windowIsAlsoLimitedByBytesAndAnOversizedKanbanGoesAlone() {
        // The numbers are sizes in bytes, and false means that the kanban is no suspect.
        ledger.recordDelivery(STREAM, "k1", 60, trail("k1"), false, 0);
        assertThat(ledger.hasRoom(STREAM, 40)).isTrue();
        assertThat(ledger.mayDeliver(STREAM, 41, false, 0)).isFalse();
        ledger.recordFlush(STREAM);
        assertThat(ids(ledger.makeRoom(STREAM, 41, 2 * SECOND)))
                .as("no answer came within 2 s")
                .containsExactly("k1");
        assertThat(ledger.mayDeliver(STREAM, 500, false, 2 * SECOND))
                .as("an empty window accepts any size")
                .isTrue();
        ledger.recordDelivery(STREAM, "k2", 500, trail("k2"), false, 2 * SECOND);
        assertThat(ledger.mayDeliver(STREAM, 1, false, 2 * SECOND)).isFalse();
        assertThat(ledger.mayDeliver(2, 90, false, 2 * SECOND))
                .as("stream 2 has its own window")
                .isTrue();
    }

    @Test
    void slowMicroserviceThatAnswersGetsNoMoreThanTheWindow() {
        fillWindow(0);
        ledger.recordFlush(STREAM);
        for (int k = 4; k < 100; k++) {
            long now = k * SECOND;
            ledger.recordConfirm(answer("o" + k, now), now);
            deliver("k" + k, now);
            assertThat(ledger.makeRoom(STREAM, 1, now + SECOND)).isEmpty();
        }
    }

    @Test
    void microserviceIsNoLongerConsideredSilentOnceItHasAnsweredAllKanban() {
        fillWindow(0);
        ledger.recordFlush(STREAM);
        assertThat(ledger.makeRoom(STREAM, 1, 2 * SECOND)).isNotEmpty();
        ledger.recordConfirm(answer("o", 3 * SECOND), 3 * SECOND);
        ledger.recordConfirm(answer("p", 3 * SECOND), 3 * SECOND);
        fillWindow(4 * SECOND);
        ledger.recordFlush(STREAM);
        assertThat(ledger.makeRoom(STREAM, 1, 5 * SECOND)).isEmpty();
    }

    @Test
    void kanbanCountsAsHandledThirtySecondsAfterDeliveryOnceFlushed() {
        deliver("k1", 0);
        assertThat(ledger.expire(40 * SECOND)).as("not flushed yet").isEmpty();
        ledger.recordFlush(STREAM);
        assertThat(ledger.expire(29 * SECOND)).isEmpty();
        assertThat(ids(ledger.expire(30 * SECOND))).containsExactly("k1");
    }

    @Test
    void restartedMicroserviceThatHadAnsweredGetsKanbanWithoutDelay() {
        ledger.recordConnect();
        fillWindow(SECOND);
        ledger.recordConfirm(answer("o", 2 * SECOND), 2 * SECOND);
        ledger.recordDisconnect(STREAM);
        ledger.recordConnect();
        deliver("k2", 5 * SECOND);
        assertThat(ledger.mayDeliver(STREAM, 1, false, 5 * SECOND)).isTrue();
    }

    @Test
    void restartedMicroserviceThatHadNotAnsweredGetsOneKanbanUntilItAnswersOrSurvives() {
        ledger.recordConnect();
        fillWindow(SECOND);
        ledger.recordDisconnect(STREAM);
        ledger.recordConnect();
        deliver("k1", 5 * SECOND);
        // Surviving k1 for 2 s lifts the limit.
        assertThat(ledger.mayDeliver(STREAM, 1, false, 6 * SECOND)).isFalse();
        assertThat(ledger.mayDeliver(STREAM, 1, false, 7 * SECOND)).isTrue();
        deliver("k2", 7 * SECOND);
        assertThat(ledger.mayDeliver(STREAM, 1, false, 7 * SECOND)).isTrue();

        // After another crash, an answer lifts it at once.
        ledger.recordDisconnect(STREAM);
        ledger.recordConnect();
        deliver("k1", 9 * SECOND);
        ledger.recordConfirm(answer("o", 9 * SECOND), 9 * SECOND);
        deliver("k2", 9 * SECOND);
        assertThat(ledger.mayDeliver(STREAM, 1, false, 9 * SECOND)).isTrue();
    }

    @Test
    void silentMicroserviceGetsSuspectsAloneAndThenInDoublingGroups() {
        deliverSuspect("k1", 0);
        // The boolean says whether the next kanban is a suspect.
        assertThat(ledger.mayDeliver(STREAM, 1, true, 20 * SECOND)).isFalse();
        assertThat(ledger.mayDeliver(STREAM, 1, false, 20 * SECOND)).isFalse();
        assertThat(ledger.expire(29 * SECOND))
                .as("the first suspect gets the full 30 s")
                .isEmpty();
        assertThat(ids(ledger.expire(30 * SECOND))).containsExactly("k1");
        // The microservice has survived k1, so it gets two suspects at once, which expire after only 2 s.
        deliverSuspect("k2", 30 * SECOND);
        assertThat(ledger.mayDeliver(STREAM, 1, true, 30 * SECOND)).isTrue();
        deliverSuspect("k3", 30 * SECOND);
        assertThat(ledger.mayDeliver(STREAM, 1, true, 30 * SECOND)).isFalse();
        assertThat(ids(ledger.expire(32 * SECOND))).containsExactly("k2", "k3");
        assertThat(ledger.mayDeliver(STREAM, 1, false, 32 * SECOND)).isTrue();
    }

    @Test
    void kanbanOfAnEndedStreamAreRequeuedInOrder() {
        fillWindow(0);
        ledger.recordDelivery(2, "other", 1, trail("other"), false, 0);
        ledger.recordConfirm(answer("o", 1), 1);
        assertThat(ids(ledger.recordStreamEnd(STREAM))).containsExactly("k2", "k3");
        assertThat(ledger.outstandingCount()).isEqualTo(1);
    }

    @Test
    void answerToARequeuedKanbanHandlesNothing() {
        deliver("k1", 0);
        PendingOutput<String> late = answer("o", 1);
        ledger.recordStreamEnd(STREAM);
        assertThat(ledger.recordConfirm(late, 2)).isEmpty();
    }

    /** A microservice at the end of a pipeline has no output, and may ask to terminate once it has done its work. */
    @Test
    void terminateWithoutAnAnswerHandlesTheFirstKanban() {
        ledger.recordConnect();
        fillWindow(0);
        ledger.recordFlush(STREAM);
        assertThat(ids(ledger.recordTerminate())).containsExactly("k1");
    }

    @Test
    void terminateAfterAnAnswerLeavesTheOtherKanbanUnhandled() {
        ledger.recordConnect();
        fillWindow(0);
        ledger.recordFlush(STREAM);
        ledger.recordConfirm(answer("o", 1), 1);
        assertThat(ledger.recordTerminate()).isEmpty();
    }

    private void fillWindow(long now) {
        deliver("k1", now);
        deliver("k2", now);
        deliver("k3", now);
    }

    /** Delivers a kanban of 1 byte. Except at time 0, it is also flushed to the network. */
    private void deliver(String item, long now) {
        ledger.recordDelivery(STREAM, item, 1, trail(item), false, now);
        if (now > 0) {
            ledger.recordFlush(STREAM);
        }
    }

    private void deliverSuspect(String item, long now) {
        ledger.recordDelivery(STREAM, item, 1, trail(item), true, now);
        ledger.recordFlush(STREAM);
    }

    private PendingOutput<String> answer(String content, long now) {
        return ledger.recordOutput(content, () -> "first-" + content, now);
    }

    private static Trail trail(String id) {
        return new Trail(id, "flow-" + id, List.of(), "a", 1, 0, 0, 0, "");
    }

    private static List<String> ids(List<OutstandingKanban<String>> outstanding) {
        return outstanding.stream().map(kanban -> kanban.attachment).toList();
    }
}

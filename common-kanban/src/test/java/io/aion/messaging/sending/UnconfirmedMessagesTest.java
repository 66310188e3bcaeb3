package io.aion.messaging.sending;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.UnconfirmedMessages.OutgoingMessage;
import io.aion.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests the sender's bookkeeping of messages (kanban) that RabbitMQ has not confirmed, without a broker. The
 * constructor's flag says whether to resend unroutable messages. {@code onAck} and {@code onNack} take a sequence
 * number and AMQP's flag "multiple", and the argument of {@code stats} is an irrelevant channel count.
 */
class UnconfirmedMessagesTest {

    /** Four messages in flight, three confirms to regain full speed, and pauses that grow tenfold from 50 ms to 5 s. */
    private static final SendPace.PaceLimits LIMITS =
            new SendPace.PaceLimits(4, 3, Duration.ofMillis(50), Duration.ofSeconds(5));

    /** The sequence number of the latest send or resend, from 1. */
    private long sequence;

    @Test
    void messagesInFlightAreLimited() {
        UnconfirmedMessages messages = new UnconfirmedMessages(LIMITS, false);
        for (int i = 0; i < 4; i++) {
            assertThat(messages.hasCapacity()).isTrue();
            send(messages, "a");
        }
        assertThat(messages.hasCapacity()).isFalse();
        messages.onAck(1, false);
        assertThat(messages.hasCapacity()).isTrue();
    }

    @Test
    void nackDrainsTheWindowAndThenResendsTheOldestFirstOneAtATime() {
        UnconfirmedMessages messages = new UnconfirmedMessages(LIMITS, false);
        OutgoingMessage first = send(messages, "a");
        OutgoingMessage second = send(messages, "a");
        OutgoingMessage third = send(messages, "a");
        assertThat(messages.onNack(1, false)).isSameAs(first);
        assertThat(messages.hasCapacity()).isFalse();
        assertThat(messages.pace()).isInstanceOf(SendPace.Draining.class);
        messages.onNack(2, false);
        messages.onNack(3, false);
        assertThat(messages.pace()).isInstanceOf(SendPace.OneAtATime.class);
        assertThat(messages.oldestPending()).isSameAs(first);
        resend(messages, first);
        messages.onAck(sequence, false);
        assertThat(messages.oldestPending()).isSameAs(second);
        resend(messages, second);
        messages.onAck(sequence, false);
        resend(messages, third);
        messages.onAck(sequence, false);
        assertThat(messages.pace()).as("pace after three confirms").isInstanceOf(SendPace.FullSpeed.class);
        assertThat(messages.stats(1).reordered())
                .as("reordered messages: none, because all three were nacked and resent in order")
                .isZero();
    }

    @Test
    void unroutableMessageIsResentIfConfiguredAndOtherwiseRejected() {
        UnconfirmedMessages waiting = new UnconfirmedMessages(LIMITS, true);
        OutgoingMessage early = send(waiting, "a");
        waiting.onReturn(early.target, early.properties.getMessageId(), "NO_ROUTE");
        assertThat(waiting.onAck(sequence, false)).isEmpty();
        assertThat(waiting.oldestPending()).isSameAs(early);
        resend(waiting, early);
        assertThat(waiting.onAck(sequence, false)).containsExactly(early);

        UnconfirmedMessages strict = new UnconfirmedMessages(LIMITS, false);
        OutgoingMessage lost = send(strict, "a");
        strict.onReturn(lost.target, lost.properties.getMessageId(), "NO_ROUTE");
        assertThat(strict.onAck(sequence, false)).containsExactly(lost);
        assertThat(lost.state).isEqualTo(OutgoingMessage.MessageState.REFUSED);
    }

    @Test
    void messageOvertakenForTheSameTargetCountsOnceAsReordered() {
        UnconfirmedMessages messages = new UnconfirmedMessages(LIMITS, false);
        send(messages, "a");
        send(messages, "b");
        send(messages, "a");
        send(messages, "a");
        // Messages 1 and 2 are nacked, but no later message for "b" is confirmed.
        messages.onAck(3, false);
        messages.onNack(1, false);
        messages.onNack(2, false);
        messages.onAck(4, false);
        assertThat(messages.stats(1).reordered())
                .as("reordered messages: only message 1, which messages 3 and 4 overtook on the way to a")
                .isEqualTo(1);
    }

    @Test
    void pausesGrowToTheLimitAndResetAfterAConfirm() {
        UnconfirmedMessages messages = new UnconfirmedMessages(LIMITS, false);
        OutgoingMessage kanban = send(messages, "a");
        messages.onNack(1, false);
        List<Long> pauses = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            pauses.add(((SendPace.OneAtATime) messages.pace()).pause().toMillis());
            messages.onPauseElapsed();
            resend(messages, kanban);
            messages.onNack(sequence, false);
        }
        assertThat(pauses).containsExactly(50L, 500L, 5000L, 5000L, 5000L);
        messages.onPauseElapsed();
        resend(messages, kanban);
        messages.onAck(sequence, false);
        send(messages, "a");
        messages.onNack(sequence, false);
        assertThat(((SendPace.OneAtATime) messages.pace()).pause()).isEqualTo(Duration.ofMillis(50));
    }

    /** Each resend puts another copy into the other queues of the same exchange, so resends must be rare. */
    @Test
    void queueThatIsFullForAMinuteCausesAtMostFifteenCopies() {
        SendPace pace = LIMITS.initialState().afterNack();
        Duration elapsed = Duration.ZERO;
        int copies = 1;
        pace = ((SendPace.Draining) pace).afterDrain();
        while (elapsed.compareTo(Duration.ofSeconds(60)) < 0) {
            elapsed = elapsed.plus(((SendPace.OneAtATime) pace).pause());
            copies++;
            pace = pace.afterNack();
        }
        assertThat(copies).isLessThanOrEqualTo(15);
    }

    @Test
    void unconfirmedMessagesAreResentAfterALostChannel() {
        UnconfirmedMessages messages = new UnconfirmedMessages(LIMITS, false);
        OutgoingMessage first = send(messages, "a");
        OutgoingMessage second = send(messages, "b");
        send(messages, "c");
        messages.onAck(3, false);
        // The empty arguments mean that no missing exchange caused the loss, so no message is rejected.
        assertThat(messages.onChannelLost("", "")).isEmpty();
        assertThat(messages.hasCapacity()).isFalse();
        assertThat(messages.oldestPending()).isSameAs(first);
        resend(messages, first);
        assertThat(messages.oldestPending()).isSameAs(second);
        resend(messages, second);
        assertThat(messages.onAck(sequence, true)).containsExactly(first, second);
        assertThat(messages.isEmpty()).isTrue();
    }

    @Test
    void rejectedMessageIsIdentifiedByResendingOneAtATime() {
        UnconfirmedMessages messages = new UnconfirmedMessages(LIMITS, false);
        List<OutgoingMessage> all = List.of(send(messages, "a"), send(messages, "b"), send(messages, "c"));
        assertThat(messages.onChannelLostByRejection("too large"))
                .as("with three in flight, the rejected message is unknown")
                .isEmpty();
        for (OutgoingMessage kanban : all) {
            assertThat(messages.oldestPending()).isSameAs(kanban);
            assertThat(messages.pace())
                    .matches(pace -> pace instanceof SendPace.OneAtATime oneAtATime
                            && oneAtATime.pause().isZero());
            resend(messages, kanban);
            if (kanban == all.get(1)) {
                assertThat(messages.onChannelLostByRejection("too large")).containsExactly(kanban);
            } else {
                assertThat(messages.onAck(sequence, false)).containsExactly(kanban);
            }
        }
        assertThat(all).extracting(kanban -> kanban.refusalReason).containsExactly(null, "too large", null);
        assertThat(messages.isEmpty()).isTrue();
    }

    @Test
    void returnedMessageIsRejectedWhenItsConfirmArrives() {
        UnconfirmedMessages messages = new UnconfirmedMessages(LIMITS, false);
        send(messages, "a");
        OutgoingMessage second = send(messages, "b");
        messages.onReturn(second.target, null, "no queue");
        assertThat(messages.onAck(2, true)).hasSize(2);
        assertThat(second.state).isEqualTo(OutgoingMessage.MessageState.REFUSED);
        assertThat(messages.stats(1)).matches(stats -> stats.confirmed() == 1 && stats.refused() == 1);
    }

    /** For any sequence of broker replies, each kanban completes once, none is lost, and the window limit holds. */
    @Test
    void eachKanbanCompletesExactlyOnce() {
        Seeds.forEach(300, random -> {
            sequence = 0;
            UnconfirmedMessages messages = new UnconfirmedMessages(LIMITS, false);
            int sent = 0;
            List<OutgoingMessage> completed = new ArrayList<>();
            List<OutgoingMessage> all = new ArrayList<>();
            for (int step = 0; step < 200 || !messages.isEmpty(); step++) {
                boolean finishing = step >= 200;
                // Chooses among a send, a resend, a lost channel, a nack and an ack. After 200 steps, only resends and
                // acks remain.
                int action = random.nextInt(10);
                if (!finishing && messages.hasCapacity() && action < 5) {
                    all.add(send(messages, "t" + random.nextInt(2)));
                    sent++;
                } else if (action < 6
                        && messages.oldestPending() != null
                        && messages.inFlightCount() < messages.pace().maxInFlight()) {
                    resend(messages, Objects.requireNonNull(messages.oldestPending()));
                } else if (action == 6 && !finishing) {
                    completed.addAll(messages.onChannelLost("", ""));
                } else if (action == 7 && !finishing) {
                    messages.onNack(recentSequenceNumber(random), random.nextInt(4) == 0);
                } else {
                    completed.addAll(messages.onAck(recentSequenceNumber(random), random.nextInt(4) == 0));
                }
                assertThat(messages.inFlightCount() + messages.pendingCount()).isLessThanOrEqualTo(4);
            }
            assertThat(completed).doesNotHaveDuplicates().hasSize(sent);
            assertThat(completed).containsExactlyInAnyOrderElementsOf(all);
        });
    }

    private long recentSequenceNumber(Random random) {
        return Math.max(1, sequence - random.nextInt(5));
    }

    private OutgoingMessage send(UnconfirmedMessages messages, String key) {
        OutgoingMessage kanban = new OutgoingMessage(
                new PublishTarget("after.x", key), new AMQP.BasicProperties.Builder().build(), new byte[0]);
        messages.register(kanban, ++sequence);
        return kanban;
    }

    private void resend(UnconfirmedMessages messages, OutgoingMessage kanban) {
        messages.registerResend(kanban, ++sequence);
    }
}

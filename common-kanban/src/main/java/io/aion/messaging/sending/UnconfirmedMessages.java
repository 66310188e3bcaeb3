package io.aion.messaging.sending;

import com.rabbitmq.client.AMQP;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.SenderStats;
import io.aion.messaging.message.Target;
import io.aion.messaging.sending.UnconfirmedMessages.OutgoingMessage.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The unconfirmed messages of a sender, oldest first, with the rules for applying RabbitMQ's answers to them. This
 * class has no clock, no I/O and no lock, so tests can replay any order of answers.
 *
 * <p>The <em>pace</em> ({@link SendPace}) limits the messages in flight. After a nack, the sender is <em>draining</em>:
 * it sends nothing until all messages in flight are answered. It then resends one at a time, and returns to full speed
 * after enough confirms.
 */
final class UnconfirmedMessages {

    /** A message on its way to RabbitMQ. Only the enclosing class changes it. */
    static final class OutgoingMessage {

        enum State {
            /** Waits to be resent. */
            PENDING,
            /** Written, and not answered yet. */
            IN_FLIGHT,
            CONFIRMED,
            REFUSED
        }

        final Target target;
        final AMQP.BasicProperties properties;
        final byte[] body;
        final CompletableFuture<Void> confirmed = new CompletableFuture<>();
        State state = State.PENDING;
        /** Why the message is undeliverable. Set when RabbitMQ returns the message, which precedes its confirm. */
        @Nullable
        String refusal;

        private long sequence;
        private boolean overtaken;

        OutgoingMessage(Target target, AMQP.BasicProperties properties, byte[] body) {
            this.target = target;
            this.properties = properties;
            this.body = body;
        }

        /**
         * Completes the future. Call this method without a lock, because the future runs its callbacks on this thread.
         */
        void complete() {
            if (state == State.CONFIRMED) {
                confirmed.complete(null);
            } else {
                confirmed.completeExceptionally(new KanbanRefused(String.valueOf(refusal)));
            }
        }

        private boolean isDone() {
            return state == State.CONFIRMED || state == State.REFUSED;
        }

        private boolean isAnsweredBy(long answered, boolean multiple) {
            return state == State.IN_FLIGHT && (sequence == answered || (multiple && sequence < answered));
        }
    }

    /** The total body size at which new messages must wait. It bounds the heap use while a queue is full. */
    private static final int FULL_BYTES = 1 << 20;

    private final Deque<OutgoingMessage> messages = new ArrayDeque<>();
    private final SendPace.Rules rules;
    private final boolean waitForRoute;
    private SendPace pace;
    private long bytes;
    private int pending;
    private int inFlight;

    private long confirmed;
    private long refused;
    private long nacked;
    private long resent;
    private long reordered;

    /**
     * Creates an empty list.
     *
     * @param waitForRoute whether to resend an unroutable message instead of refusing it. AION declares an exchange
     *     shortly before its first binding, so a message can be unroutable for a moment
     */
    UnconfirmedMessages(SendPace.Rules rules, boolean waitForRoute) {
        this.waitForRoute = waitForRoute;
        this.rules = rules;
        pace = rules.start();
    }

    /** Returns whether a new message may be sent now. */
    boolean hasCapacity() {
        return pending == 0 && messages.size() < pace.inFlight() && bytes < FULL_BYTES;
    }

    /** Registers a message before its first write. */
    void register(OutgoingMessage message, long sequence) {
        messages.addLast(message);
        bytes += message.body.length;
        message.state = State.IN_FLIGHT;
        message.sequence = sequence;
        inFlight++;
    }

    /** Forgets a message that could not be written. */
    void withdraw(OutgoingMessage message) {
        if (messages.remove(message)) {
            bytes -= message.body.length;
            if (message.state == State.IN_FLIGHT) {
                inFlight--;
            } else if (message.state == State.PENDING) {
                pending--;
            }
        }
    }

    /**
     * Applies a confirm, and returns the messages that it completes.
     *
     * @param multiple whether it also covers all lower sequence numbers
     */
    List<OutgoingMessage> acked(long sequence, boolean multiple) {
        List<OutgoingMessage> completed = new ArrayList<>(multiple ? inFlight : 1);
        boolean unrouted = false;
        for (OutgoingMessage message : messages) {
            if (!message.isAnsweredBy(sequence, multiple)) {
                continue;
            }
            if (message.refusal == null) {
                confirm(message);
                completed.add(message);
            } else if (waitForRoute) {
                unrouted = true;
                message.refusal = null;
                toPending(message);
            } else {
                refuse(message);
                completed.add(message);
            }
            if (!multiple) {
                break;
            }
        }
        if (unrouted) {
            pace = pace.nacked();
        }
        removeDone();
        return completed;
    }

    /** Applies a nack, which means a full queue. Returns the first message that it covers, if any. */
    @Nullable
    OutgoingMessage nacked(long sequence, boolean multiple) {
        OutgoingMessage first = null;
        for (OutgoingMessage message : messages) {
            if (message.isAnsweredBy(sequence, multiple)) {
                first = first == null ? message : first;
                nacked++;
                toPending(message);
            }
        }
        if (first != null) {
            pace = pace.nacked();
        }
        return first;
    }

    /** Records that RabbitMQ returned a message as unroutable. Its confirm follows. */
    void returned(Target target, @Nullable String id, String reason) {
        for (OutgoingMessage message : messages) {
            if (message.state == State.IN_FLIGHT
                    && message.refusal == null
                    && message.target.equals(target)
                    && (id == null || id.equals(message.properties.getMessageId()))) {
                message.refusal = reason;
                return;
            }
        }
    }

    /**
     * Handles a closed channel by marking the messages in flight for resending.
     *
     * @param refusedExchange the exchange that caused RabbitMQ to close the channel, or empty
     * @return the messages for that exchange, which are refused instead
     */
    List<OutgoingMessage> lost(String refusedExchange, String reason) {
        return lost(m -> !refusedExchange.isEmpty() && m.target.exchange().equals(refusedExchange), reason);
    }

    /**
     * Handles a channel that RabbitMQ closed because of a message that it does not identify. If only one message was in
     * flight, refuses and returns that message. Otherwise the messages are resent one at a time to find the culprit.
     */
    List<OutgoingMessage> lostByRejection(String reason) {
        boolean found = inFlight == 1;
        if (!found) {
            pace = rules.oneAtATime();
        }
        return lost(any -> found, reason);
    }

    @Nullable
    OutgoingMessage oldestPending() {
        for (OutgoingMessage message : messages) {
            if (message.state == State.PENDING) {
                return message;
            }
        }
        return null;
    }

    /** Registers a pending message before it is resent. */
    void registerResend(OutgoingMessage message, long sequence) {
        message.state = State.IN_FLIGHT;
        message.sequence = sequence;
        pending--;
        inFlight++;
        resent++;
    }

    /** Returns the current pace, and ends the draining state once nothing is in flight. */
    SendPace pace() {
        if (pace instanceof SendPace.Draining draining && inFlight == 0) {
            pace = draining.drained();
        }
        return pace;
    }

    /** Records that the pause of {@link SendPace.OneAtATime} has elapsed. */
    void paused() {
        if (pace instanceof SendPace.OneAtATime single) {
            pace = single.paused();
        }
    }

    /** Forgets all messages, and returns those without an answer. */
    List<OutgoingMessage> abandon() {
        List<OutgoingMessage> unanswered =
                messages.stream().filter(m -> !m.isDone()).toList();
        messages.clear();
        bytes = 0;
        pending = 0;
        inFlight = 0;
        return unanswered;
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    int pending() {
        return pending;
    }

    int inFlight() {
        return inFlight;
    }

    SenderStats stats(long connects) {
        int open = pending + inFlight;
        return new SenderStats(
                confirmed + refused + open, confirmed, refused, nacked, resent, reordered, connects, open);
    }

    private List<OutgoingMessage> lost(Predicate<OutgoingMessage> isRefused, String reason) {
        List<OutgoingMessage> completed = new ArrayList<>();
        for (OutgoingMessage message : messages) {
            if (message.state == State.IN_FLIGHT && isRefused.test(message)) {
                message.refusal = reason;
                refuse(message);
                completed.add(message);
            } else if (message.state == State.IN_FLIGHT) {
                message.refusal = null;
                toPending(message);
            }
        }
        removeDone();
        return completed;
    }

    private void confirm(OutgoingMessage message) {
        message.state = State.CONFIRMED;
        inFlight--;
        confirmed++;
        pace = pace.confirmed();
        // This message has overtaken any earlier one for the same target that still waits to be resent.
        if (pending > 0) {
            messages.stream()
                    .takeWhile(earlier -> earlier != message)
                    .filter(earlier -> earlier.state == State.PENDING && earlier.target.equals(message.target))
                    .forEach(this::markOvertaken);
        }
    }

    private void refuse(OutgoingMessage message) {
        message.state = State.REFUSED;
        inFlight--;
        refused++;
    }

    /**
     * Marks a message for resending. It counts as reordered if a later one for the same target is already confirmed.
     */
    private void toPending(OutgoingMessage message) {
        message.state = State.PENDING;
        inFlight--;
        pending++;
        if (messages.stream()
                .dropWhile(earlier -> earlier != message)
                .anyMatch(later -> later.state == State.CONFIRMED && later.target.equals(message.target))) {
            markOvertaken(message);
        }
    }

    private void markOvertaken(OutgoingMessage message) {
        reordered += message.overtaken ? 0 : 1;
        message.overtaken = true;
    }

    /** Removes completed messages only from the head, because later ones are needed to detect reordering. */
    private void removeDone() {
        while (!messages.isEmpty() && messages.getFirst().isDone()) {
            bytes -= messages.removeFirst().body.length;
        }
    }
}

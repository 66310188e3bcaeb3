package io.aion.messaging.sending;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.SenderStats;
import io.aion.messaging.connection.CloseReasons;
import io.aion.messaging.message.Target;
import io.aion.messaging.sending.UnconfirmedMessages.OutgoingMessage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The flow control of a sender, which limits the number of unconfirmed messages. A sending thread calls
 * {@link #acquire} and {@link #register}, writes its message, and calls {@link #release}. Only one thread writes at a
 * time.
 *
 * <p>RabbitMQ answers each message with a confirm, or with a nack if its queue is full. After a nack, the
 * {@link SendPace} drops from full speed to one message at a time, with pauses. A separate thread resends the nacked
 * messages, and those that were unanswered when a channel was lost.
 *
 * <p>The lock guards the {@link UnconfirmedMessages}. It is never held during a write, because RabbitMQ may block
 * writes.
 */
final class SendWindow {

    /** A timeout value that means waiting indefinitely. */
    static final long NO_LIMIT = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(SendWindow.class);

    private final ReentrantLock lock = new ReentrantLock();
    /** Threads with a new message wait here. */
    private final Condition notFull = lock.newCondition();
    /** The resending thread and {@link #close} wait here. */
    private final Condition changed = lock.newCondition();

    private final UnconfirmedMessages unconfirmed;
    private final boolean waitForExchange;
    private @Nullable Channel channel;
    /** The number of the current channel. Late answers of older channels are ignored. */
    private long epoch;
    /** Whether a thread is writing to the channel. */
    private boolean writing;

    /** Whether RabbitMQ blocks publishers because of a resource alarm. */
    private boolean blocked;
    private volatile boolean answered;

    private boolean closing;
    private boolean closed;

    SendWindow(SenderSettings settings) {
        waitForExchange = settings.waitForExchange();
        unconfirmed = new UnconfirmedMessages(SendPace.Rules.of(settings), waitForExchange);
    }

    /** Makes a new channel the current one. Returns false if the sender is closed. */
    boolean opened(Channel newChannel, long channelEpoch) {
        lock.lock();
        try {
            if (closed) {
                return false;
            }
            epoch = channelEpoch;
            channel = newChannel;
            answered = false;
            wake();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Waits for room in the window, and takes the right to write until {@link #release}. Returns null on timeout. */
    @Nullable
    Channel acquire(long nanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = nanos;
            while (true) {
                if (closing) {
                    throw new IllegalStateException("this sender is closed");
                }
                Channel open = channel;
                if (open != null && mayWrite() && unconfirmed.hasCapacity()) {
                    writing = true;
                    return open;
                }
                if (left <= 0) {
                    return null;
                }
                if (left == NO_LIMIT) {
                    notFull.await();
                } else {
                    left = notFull.awaitNanos(left);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Registers a message just before it is written.
     *
     * @return false if the channel was lost since {@link #acquire}. The message would then neither be confirmed nor resent
     */
    boolean register(Channel open, OutgoingMessage message) {
        lock.lock();
        try {
            if (channel != open) {
                return false;
            }
            unconfirmed.register(message, open.getNextPublishSeqNo());
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Forgets a message that could not be written. */
    void withdraw(OutgoingMessage message) {
        lock.lock();
        try {
            unconfirmed.withdraw(message);
        } finally {
            lock.unlock();
        }
    }

    /** Gives up the right to write. */
    void release() {
        lock.lock();
        try {
            writing = false;
            wake();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until a message is due to be resent, and takes the right to write. Returns null if the channel is lost or closed. */
    @Nullable
    OutgoingMessage acquireResend(Channel expected) throws InterruptedException {
        lock.lock();
        try {
            while (channel == expected && !closed) {
                OutgoingMessage next = unconfirmed.oldestPending();
                if (next == null
                        || !mayWrite()
                        || unconfirmed.inFlight() >= unconfirmed.pace().inFlight()) {
                    changed.await();
                } else if (unconfirmed.pace() instanceof SendPace.OneAtATime single
                        && single.pause().compareTo(Duration.ZERO) > 0) {
                    awaitPause(single.pause().toNanos());
                } else {
                    unconfirmed.registerResend(next, expected.getNextPublishSeqNo());
                    writing = true;
                    return next;
                }
            }
            return null;
        } finally {
            lock.unlock();
        }
    }

    /** Applies a confirm, and returns the messages that it completes. */
    List<OutgoingMessage> acked(long channelEpoch, long sequence, boolean multiple) {
        lock.lock();
        try {
            if (channelEpoch != epoch || channel == null) {
                return List.of();
            }
            boolean slow = !(unconfirmed.pace() instanceof SendPace.FullSpeed);
            List<OutgoingMessage> completed = unconfirmed.acked(sequence, multiple);
            answered = true;
            if (slow && unconfirmed.pace() instanceof SendPace.FullSpeed) {
                LOG.info(
                        "sending at full speed again, {} reordered so far",
                        unconfirmed.stats(epoch).reordered());
            }
            wake();
            return completed;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Applies a nack. Returns the first rejected message if the sender was at full speed until now, else null. The
     * caller thus logs a full queue only once.
     */
    @Nullable
    OutgoingMessage nacked(long channelEpoch, long sequence, boolean multiple) {
        lock.lock();
        try {
            if (channelEpoch != epoch || channel == null) {
                return null;
            }
            boolean wasFullSpeed = unconfirmed.pace() instanceof SendPace.FullSpeed;
            OutgoingMessage refused = unconfirmed.nacked(sequence, multiple);
            answered = true;
            wake();
            return wasFullSpeed ? refused : null;
        } finally {
            lock.unlock();
        }
    }

    /** Records that RabbitMQ returned a message as unroutable. Its confirm follows. */
    void returned(long channelEpoch, Target target, @Nullable String id, String reason) {
        lock.lock();
        try {
            if (channelEpoch == epoch) {
                unconfirmed.returned(target, id, reason);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Handles a closed channel. Returns the messages that RabbitMQ refused by closing it. */
    List<OutgoingMessage> lost(long channelEpoch, ShutdownSignalException cause) {
        lock.lock();
        try {
            if (channelEpoch != epoch || channel == null) {
                return List.of();
            }
            channel = null;
            String reason = CloseReasons.reason(cause);
            // RabbitMQ may have closed the channel because of an exchange, which it names, or because it rejected a
            // message, which it does not identify.
            String exchange = CloseReasons.refusedExchange(cause);
            boolean rejected = CloseReasons.isOverMessage(cause);
            if (!exchange.isEmpty() || rejected) {
                LOG.warn("RabbitMQ refuses what is sent: {}", reason);
            }
            // A rejection shows that RabbitMQ works. Count it as an answer, which resets the reconnect backoff.
            answered |= rejected;
            // A sender that waits for missing exchanges passes "" as the refused exchange, so that all messages are
            // resent.
            List<OutgoingMessage> completed = rejected
                    ? unconfirmed.lostByRejection(CloseReasons.refusal(reason))
                    : unconfirmed.lost(waitForExchange ? "" : exchange, reason);
            changed.signalAll();
            return completed;
        } finally {
            lock.unlock();
        }
    }

    /** Records the start or end of a RabbitMQ resource alarm. */
    void blocked(boolean value) {
        lock.lock();
        try {
            blocked = value;
            wake();
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether RabbitMQ has confirmed, nacked or rejected a message on the latest channel. */
    boolean wasAnswered() {
        return answered;
    }

    SenderStats stats() {
        lock.lock();
        try {
            return unconfirmed.stats(epoch);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Stops accepting messages, waits up to the timeout for all answers, and stops using the channel.
     *
     * @return the messages without an answer; null if the window was already closed
     */
    @Nullable
    List<OutgoingMessage> close(long nanos) {
        lock.lock();
        try {
            if (closing) {
                return null;
            }
            closing = true;
            notFull.signalAll();
            awaitEmpty(nanos);
            closed = true;
            channel = null;
            changed.signalAll();
            return unconfirmed.abandon();
        } finally {
            lock.unlock();
        }
    }

    /** Wakes a thread that can proceed. Resends take priority over new messages. */
    private void wake() {
        if (unconfirmed.pending() > 0 || closing) {
            changed.signalAll();
        } else if (mayWrite() && unconfirmed.hasCapacity()) {
            notFull.signal();
        }
    }

    private boolean mayWrite() {
        return !writing && !blocked;
    }

    private void awaitPause(long nanos) throws InterruptedException {
        long startEpoch = epoch;
        long left = nanos;
        while (left > 0 && channel != null && epoch == startEpoch && !closed) {
            left = changed.awaitNanos(left);
        }
        unconfirmed.paused();
    }

    private void awaitEmpty(long nanos) {
        long left = nanos;
        try {
            while (left > 0 && !unconfirmed.isEmpty()) {
                left = changed.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

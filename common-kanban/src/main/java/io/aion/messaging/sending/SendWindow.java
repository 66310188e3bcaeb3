package io.aion.messaging.sending;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.SenderStats;
import io.aion.messaging.connection.CloseReasons;
import io.aion.messaging.message.PublishTarget;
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
    static final long NO_TIMEOUT = Long.MAX_VALUE;

    /**
     * When a node of a cluster dies, RabbitMQ may never answer a message. The sender should have a new channel before
     * RabbitMQ drops that node, after about 10 s. The first confirm of a later channel can take 7 s.
     */
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(8);

    private static final Duration CONFIRM_CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(SendWindow.class);

    private final ReentrantLock lock = new ReentrantLock();
    /** Threads with a new message wait here. */
    private final Condition notFull = lock.newCondition();
    /** The resending thread and {@link #close} wait here. */
    private final Condition stateChanged = lock.newCondition();

    private final UnconfirmedMessages unconfirmed;
    private final boolean waitForExchange;
    private @Nullable Channel channel;
    /** The number of the current channel. Late answers of older channels are ignored. */
    private long epoch;
    /** Whether a thread is writing to the channel. */
    private boolean writing;

    /** Whether RabbitMQ blocks publishers because of a resource alarm. */
    private boolean blocked;
    /** Whether RabbitMQ has confirmed, nacked or rejected a message on the latest channel. */
    private volatile boolean hasAnswer;

    /** The oldest unanswered sequence number at the last check, and the {@link System#nanoTime} since which it is. */
    private long watchedSequence;

    private long watchedSince;

    /** Whether the channel was replaced because of nacks since the sender was last at full speed. */
    private boolean hasReplacedChannel;

    private boolean closing;
    private boolean closed;

    SendWindow(SenderSettings settings) {
        waitForExchange = settings.waitForExchange();
        unconfirmed = new UnconfirmedMessages(SendPace.PaceLimits.of(settings), waitForExchange);
    }

    /** Makes a new channel the current one. Returns false if the sender is closed. */
    boolean trySetChannel(Channel newChannel, long channelEpoch) {
        lock.lock();
        try {
            if (closed) {
                return false;
            }
            epoch = channelEpoch;
            channel = newChannel;
            hasAnswer = false;
            watchedSequence = 0;
            signalWaiters();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for a free slot in the window, and takes the exclusive right to write until {@link #release}. Returns null
     * on timeout.
     */
    @Nullable
    Channel acquire(long timeoutNanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long remainingNanos = timeoutNanos;
            while (true) {
                if (closing) {
                    throw new IllegalStateException("this sender is closed");
                }
                Channel openChannel = channel;
                if (openChannel != null && canWrite() && unconfirmed.hasCapacity()) {
                    writing = true;
                    return openChannel;
                }
                if (remainingNanos <= 0) {
                    return null;
                }
                if (remainingNanos == NO_TIMEOUT) {
                    notFull.await();
                } else {
                    remainingNanos = notFull.awaitNanos(remainingNanos);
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
    boolean register(Channel openChannel, OutgoingMessage message) {
        lock.lock();
        try {
            if (channel != openChannel) {
                return false;
            }
            unconfirmed.register(message, openChannel.getNextPublishSeqNo());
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
            signalWaiters();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until a message is due to be resent, and takes the right to write. Returns null if the channel is lost or
     * closed.
     *
     * @param isCluster whether the channel also counts as lost when a confirm is overdue, or when nacks persist. The
     *     caller must then close it
     */
    @Nullable
    OutgoingMessage acquireResend(Channel expectedChannel, boolean isCluster) throws InterruptedException {
        lock.lock();
        try {
            while (channel == expectedChannel && !closed) {
                OutgoingMessage next = unconfirmed.oldestPending();
                if (next == null
                        || !canWrite()
                        || unconfirmed.inFlightCount() >= unconfirmed.pace().maxInFlight()) {
                    if (isCluster) {
                        awaitChangeOrAbandonChannel();
                    } else {
                        stateChanged.await();
                    }
                } else if (unconfirmed.pace() instanceof SendPace.OneAtATime oneAtATime
                        && oneAtATime.pause().compareTo(Duration.ZERO) > 0) {
                    awaitPause(oneAtATime.pause().toNanos());
                    // After a leader election, RabbitMQ 3.10 may nack everything on a channel, with no queue full.
                    if (isCluster && channel != null && oneAtATime.isLongestPause() && !hasReplacedChannel) {
                        hasReplacedChannel = true;
                        abandonChannel("RabbitMQ keeps rejecting a kanban");
                    }
                } else {
                    unconfirmed.registerResend(next, expectedChannel.getNextPublishSeqNo());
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
    List<OutgoingMessage> onAck(long channelEpoch, long sequence, boolean multiple) {
        lock.lock();
        try {
            if (channelEpoch != epoch || channel == null) {
                return List.of();
            }
            boolean wasThrottled = !(unconfirmed.pace() instanceof SendPace.FullSpeed);
            List<OutgoingMessage> completed = unconfirmed.onAck(sequence, multiple);
            hasAnswer = true;
            if (wasThrottled && unconfirmed.pace() instanceof SendPace.FullSpeed) {
                hasReplacedChannel = false;
                LOG.info(
                        "RabbitMQ accepts kanban again, so the sender is back at full speed. So far, resending has put {} kanban out of order",
                        unconfirmed.stats(epoch).reordered());
            }
            signalWaiters();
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
    OutgoingMessage onNack(long channelEpoch, long sequence, boolean multiple) {
        lock.lock();
        try {
            if (channelEpoch != epoch || channel == null) {
                return null;
            }
            boolean wasFullSpeed = unconfirmed.pace() instanceof SendPace.FullSpeed;
            OutgoingMessage firstNacked = unconfirmed.onNack(sequence, multiple);
            hasAnswer = true;
            signalWaiters();
            return wasFullSpeed ? firstNacked : null;
        } finally {
            lock.unlock();
        }
    }

    /** Records that RabbitMQ returned a message as unroutable. Its confirm follows. */
    void onReturn(long channelEpoch, PublishTarget target, @Nullable String id, String reason) {
        lock.lock();
        try {
            if (channelEpoch == epoch) {
                unconfirmed.onReturn(target, id, reason);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Handles a closed channel. Returns the messages that RabbitMQ refused by closing it. */
    List<OutgoingMessage> onChannelLost(long channelEpoch, ShutdownSignalException cause) {
        lock.lock();
        try {
            if (channelEpoch != epoch || channel == null) {
                return List.of();
            }
            channel = null;
            String reason = CloseReasons.describe(cause);
            // RabbitMQ may have closed the channel because of an exchange, which it names, or because it rejected a
            // message, which it does not identify.
            String refusedExchange = CloseReasons.refusedExchange(cause);
            boolean isMessageRejected = CloseReasons.isMessageRejected(cause);
            if (!refusedExchange.isEmpty() || isMessageRejected) {
                LOG.warn("RabbitMQ refuses the kanban: {}", reason);
            }
            // A rejection shows that RabbitMQ works. Count it as an answer, which resets the reconnect backoff.
            hasAnswer |= isMessageRejected;
            // If the sender waits for missing exchanges, pass "" instead of the refused exchange. The messages for that
            // exchange are then resent rather than failed.
            List<OutgoingMessage> completed = isMessageRejected
                    ? unconfirmed.onChannelLostByRejection(CloseReasons.describeRejection(reason))
                    : unconfirmed.onChannelLost(waitForExchange ? "" : refusedExchange, reason);
            stateChanged.signalAll();
            return completed;
        } finally {
            lock.unlock();
        }
    }

    /** Records the start or end of a RabbitMQ resource alarm. */
    void setBlocked(boolean isBlocked) {
        lock.lock();
        try {
            blocked = isBlocked;
            signalWaiters();
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether RabbitMQ has confirmed, nacked or rejected a message on the latest channel. */
    boolean wasAnswered() {
        return hasAnswer;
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
    List<OutgoingMessage> close(long timeoutNanos) {
        lock.lock();
        try {
            if (closing) {
                return null;
            }
            closing = true;
            notFull.signalAll();
            awaitEmpty(timeoutNanos);
            closed = true;
            channel = null;
            stateChanged.signalAll();
            return unconfirmed.clearAndGetUnanswered();
        } finally {
            lock.unlock();
        }
    }

    /** Wakes a thread that can proceed. Resends take priority over new messages. */
    private void signalWaiters() {
        if (unconfirmed.pendingCount() > 0 || closing) {
            stateChanged.signalAll();
        } else if (canWrite() && unconfirmed.hasCapacity()) {
            notFull.signal();
        }
    }

    private boolean canWrite() {
        return !writing && !blocked;
    }

    /** Waits up to a second for a change. If a confirm is overdue, marks the channel as lost instead. */
    private void awaitChangeOrAbandonChannel() throws InterruptedException {
        long oldest = blocked ? 0 : unconfirmed.oldestSequenceInFlight();
        long now = System.nanoTime();
        if (oldest == 0 || oldest != watchedSequence) {
            watchedSequence = oldest;
            watchedSince = now;
        }
        if (now - watchedSince < CONFIRM_TIMEOUT.toNanos()) {
            stateChanged.awaitNanos(CONFIRM_CHECK_INTERVAL.toNanos());
            return;
        }
        abandonChannel("RabbitMQ has not confirmed a kanban within " + CONFIRM_TIMEOUT.toSeconds() + " s");
    }

    private void abandonChannel(String reason) {
        LOG.warn("{}; resending it on a new channel", reason);
        channel = null;
        unconfirmed.onChannelLost("", "");
    }

    private void awaitPause(long timeoutNanos) throws InterruptedException {
        long startEpoch = epoch;
        long remainingNanos = timeoutNanos;
        while (remainingNanos > 0 && channel != null && epoch == startEpoch && !closed) {
            remainingNanos = stateChanged.awaitNanos(remainingNanos);
        }
        unconfirmed.onPauseElapsed();
    }

    private void awaitEmpty(long timeoutNanos) {
        long remainingNanos = timeoutNanos;
        try {
            while (remainingNanos > 0 && !unconfirmed.isEmpty()) {
                remainingNanos = stateChanged.awaitNanos(remainingNanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

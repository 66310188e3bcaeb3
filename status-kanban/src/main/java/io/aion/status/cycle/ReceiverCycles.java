package io.aion.status.cycle;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Counts the cycles of a microservice that receives kanban. Each kanban is one cycle, which is on time if the handler
 * returns within the cycle length after the kanban was sent. Both events are read from the log, in either order, and
 * matched by the kanban's ID. Times are in microseconds.
 *
 * <p>The microservice reports when its handler started and ended. It sends these times with an output or, if there is
 * no output, in a log entry called a receipt.
 *
 * <p>Each late cycle gets a cause: a slow handler, a wait in the queue, or a standstill, in which the instance did
 * nothing for more than {@link #STANDSTILL_MICROS}. The counts go into one {@link CycleTally} per second.
 */
final class ReceiverCycles implements CycleCounter {

    /**
     * A kanban counts as late if it is still unfinished this long after its cycle has ended. The margin is large
     * because receipts can take seconds to arrive.
     */
    private static final long OVERDUE_MICROS = 10_000_000;
    /** Covers {@link #OVERDUE_MICROS} at 1,000 kanban per second, and takes about 2 MB when full. */
    private static final int MAX_PENDING = 16_000;

    private static final int MAX_OVERDUE_SAMPLES = 256;

    /**
     * Kanban that are sent as transient messages ({@code inMemory}) are logged in batches, so the sender's log entries
     * may lag several batches behind the receiver's.
     */
    private static final int MAX_UNMATCHED_CALLS = 2_048;

    private record HandlerCall(long start, long end) {}

    private final long cycleMicros;
    /** Returns the tally of the second that contains a given time. */
    private final LongFunction<CycleTally> tallyAt;
    /** The send times of the unfinished kanban, oldest first. */
    private final LinkedHashMap<String, Long> pending = new LinkedHashMap<>();
    /** The send times of overdue kanban, sampled once a second, which show how far behind the instance is. */
    private final LinkedHashMap<String, Long> overdueSamples = new LinkedHashMap<>();
    /** Handler calls that appeared in the log before the kanban that they handled. */
    private final LinkedHashMap<String, HandlerCall> unmatchedCalls = new LinkedHashMap<>();

    /**
     * When the handler last returned. It stays 0 if the program does not report which inputs it has handled. The cycles
     * of such a program can't be counted.
     */
    private long lastHandlerEnd;
    /** When the last finished kanban was sent. */
    private long lastSentAt;
    /** Why the last kanban was late; null if it was on time. */
    private @Nullable DelayCause lastCause;

    /**
     * False once the instance has handled a kanban without logging it. A missing log entry then proves no late cycle.
     */
    private boolean logsEveryKanban = true;

    ReceiverCycles(long cycleMicros, LongFunction<CycleTally> tallyAt) {
        this.cycleMicros = cycleMicros;
        this.tallyAt = tallyAt;
    }

    /** Records that a kanban was sent to this instance. */
    void recordInput(String id, long sentAt) {
        HandlerCall call = unmatchedCalls.remove(id);
        if (call != null) {
            countCycle(sentAt, call.start(), call.end());
            return;
        }
        if (pending.size() >= MAX_PENDING) {
            expireOldest(sentAt);
        }
        pending.put(id, sentAt);
    }

    /**
     * Records a handler call. A call with several outputs is reported once per output, always with the same end time,
     * and counts only once.
     */
    void recordHandled(String id, long handlerStart, long handlerEnd) {
        Long sentAt = pending.remove(id);
        if (sentAt != null) {
            overdueSamples.clear();
            countCycle(sentAt, handlerStart, handlerEnd);
        } else if (handlerEnd != lastHandlerEnd) {
            recordUnmatchedCall(id, handlerStart, handlerEnd);
        }
        lastHandlerEnd = handlerEnd;
    }

    /** Records a kanban that the gRPC gateway considers handled without an output. Its completion time is unknown. */
    void recordNoOutput(String id) {
        pending.remove(id);
        logsEveryKanban = false;
    }

    @Override
    public void countMissing(long readUntil) {
        boolean hasSampled = false;
        while (!pending.isEmpty() && readUntil - pending.firstEntry().getValue() > cycleMicros + OVERDUE_MICROS) {
            Map.Entry<String, Long> oldest = pending.firstEntry();
            if (!hasSampled && oldest.getValue() > lastSentAt && overdueSamples.size() < MAX_OVERDUE_SAMPLES) {
                overdueSamples.put(oldest.getKey(), oldest.getValue());
                hasSampled = true;
            }
            expireOldest(readUntil);
        }
    }

    /** Counts a handled kanban as on time or late, and attributes a delay to the handler, the queue or a standstill. */
    private void countCycle(long sentAt, long handlerStart, long handlerEnd) {
        CycleTally tally = tallyAt.apply(handlerEnd);
        long delay = Math.max(0, handlerEnd - sentAt);
        lastSentAt = sentAt;
        if (delay <= cycleMicros) {
            lastCause = null;
            tally.recordOnTime(delay, handlerEnd);
            return;
        }
        long handlerTime = handlerEnd - handlerStart;
        long queueTime = handlerStart - sentAt;
        // A kanban queued behind a late kanban inherits the cause. Only its additional delay is added to lostMicros,
        // the time by which the instance fell behind.
        DelayCause inheritedCause =
                lastHandlerEnd > sentAt && handlerStart - lastHandlerEnd < STANDSTILL_MICROS ? lastCause : null;
        DelayCause cause;
        if (handlerTime > cycleMicros || (inheritedCause == null && handlerTime >= queueTime)) {
            cause = DelayCause.HANDLER;
        } else if (inheritedCause != null) {
            cause = inheritedCause;
        } else {
            cause = handlerStart - Math.max(sentAt, lastHandlerEnd) > STANDSTILL_MICROS
                    ? DelayCause.STANDSTILL
                    : DelayCause.QUEUE;
        }
        tally.lostMicros += Math.max(0, (inheritedCause == null ? delay : handlerEnd - lastHandlerEnd) - cycleMicros);
        tally.recordLate(cause, delay, 1, handlerEnd);
        lastCause = cause;
    }

    /** Records the handling of a kanban that was already counted as overdue or has not appeared in the log yet. */
    private void recordUnmatchedCall(String id, long handlerStart, long handlerEnd) {
        unmatchedCalls.put(id, new HandlerCall(handlerStart, handlerEnd));
        if (unmatchedCalls.size() > MAX_UNMATCHED_CALLS) {
            unmatchedCalls.pollFirstEntry();
        }
        if (overdueSamples.isEmpty()) {
            return;
        }
        CycleTally tally = tallyAt.apply(handlerEnd);
        if (handlerEnd - handlerStart > cycleMicros) {
            lastCause = DelayCause.HANDLER;
            tally.lostMicros += handlerEnd - handlerStart - cycleMicros;
        } else if (lastCause == null) {
            lastCause = DelayCause.STANDSTILL;
        }
        Long sentAt = overdueSamples.get(id);
        if (sentAt != null) {
            tally.recordDelay(handlerEnd - sentAt, handlerEnd, lastCause);
            overdueSamples.values().removeIf(time -> time < sentAt);
        }
    }

    /**
     * Stops waiting for the oldest kanban. It counts as late only if the instance is known to log everything that it
     * handles.
     */
    private void expireOldest(long now) {
        long sentAt = pending.pollFirstEntry().getValue();
        if (lastHandlerEnd == 0 || !logsEveryKanban || now - sentAt <= cycleMicros) {
            return;
        }
        DelayCause cause;
        if (sentAt < lastSentAt) {
            cause = DelayCause.HANDLER; // Later kanban are done, so the handler failed on this one.
        } else if (now - lastHandlerEnd > cycleMicros + OVERDUE_MICROS) {
            cause = DelayCause.STANDSTILL;
        } else {
            cause = lastCause == null ? DelayCause.STANDSTILL : lastCause;
        }
        long delay = now
                - (overdueSamples.isEmpty()
                        ? sentAt
                        : overdueSamples.firstEntry().getValue());
        CycleTally tally = tallyAt.apply(now);
        tally.lostMicros += cause == DelayCause.STANDSTILL ? delay : 0;
        tally.recordLate(cause, delay, 1, now);
    }
}

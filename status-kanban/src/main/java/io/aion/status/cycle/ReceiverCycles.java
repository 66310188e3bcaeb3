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
 * nothing for more than {@link #STANDSTILL}. The counts go into one {@link CycleTally} per second.
 */
final class ReceiverCycles implements CycleCounter {

    /**
     * A kanban counts as late if it is still unfinished this long after its cycle has ended. The margin is large
     * because receipts can take seconds to arrive.
     */
    private static final long OVERDUE = 10_000_000;
    /** Covers {@link #OVERDUE} at 1,000 kanban per second, and takes about 2 MB when full. */
    private static final int MAX_PENDING = 16_000;

    private static final int MAX_OVERDUE = 256;

    /**
     * Kanban that are sent as transient messages ({@code inMemory}) are logged in batches, so the sender's log entries
     * may lag several batches behind the receiver's.
     */
    private static final int MAX_UNMATCHED = 2_048;

    private record Run(long entered, long left) {}

    private final long cycle;
    /** Returns the tally of the second that contains a given time. */
    private final LongFunction<CycleTally> tallies;
    /** The send times of the unfinished kanban, oldest first. */
    private final LinkedHashMap<String, Long> pending = new LinkedHashMap<>();
    /** The send times of overdue kanban, sampled once a second, which show how far behind the instance is. */
    private final LinkedHashMap<String, Long> overdue = new LinkedHashMap<>();
    /** Handler calls that appeared in the log before the kanban that they handled. */
    private final LinkedHashMap<String, Run> unmatched = new LinkedHashMap<>();

    /**
     * When the handler last returned. It stays 0 if the program does not report which inputs it has handled. The cycles
     * of such a program can't be counted.
     */
    private long lastLeft;
    /** When the last finished kanban was sent. */
    private long lastSent;
    /** Why the last kanban was late; null if it was on time. */
    private @Nullable DelayCause lastCause;

    private boolean logsEveryKanban = true;

    ReceiverCycles(long cycle, LongFunction<CycleTally> tallies) {
        this.cycle = cycle;
        this.tallies = tallies;
    }

    /** Records that a kanban was sent to this instance. */
    void sentTo(String id, long sent) {
        Run run = unmatched.remove(id);
        if (run != null) {
            count(sent, run.entered(), run.left());
            return;
        }
        if (pending.size() >= MAX_PENDING) {
            expireOldest(sent);
        }
        pending.put(id, sent);
    }

    /**
     * Records a handler call. A call with several outputs is reported once per output, always with the same end time,
     * and counts only once.
     */
    void handled(String id, long entered, long left) {
        Long sent = pending.remove(id);
        if (sent != null) {
            overdue.clear();
            count(sent, entered, left);
        } else if (left != lastLeft) {
            handledUnexpected(id, entered, left);
        }
        lastLeft = left;
    }

    /** Records a kanban that the gRPC gateway considers handled without an output. Its completion time is unknown. */
    void unanswered(String id) {
        pending.remove(id);
        logsEveryKanban = false;
    }

    @Override
    public void countMissing(long readUntil) {
        boolean sampled = false;
        while (!pending.isEmpty() && readUntil - pending.firstEntry().getValue() > cycle + OVERDUE) {
            Map.Entry<String, Long> oldest = pending.firstEntry();
            if (!sampled && oldest.getValue() > lastSent && overdue.size() < MAX_OVERDUE) {
                overdue.put(oldest.getKey(), oldest.getValue());
                sampled = true;
            }
            expireOldest(readUntil);
        }
    }

    /** Counts a handled kanban as on time or late, and attributes a delay to the handler, the queue or a standstill. */
    private void count(long sent, long entered, long left) {
        CycleTally tally = tallies.apply(left);
        long delay = Math.max(0, left - sent);
        lastSent = sent;
        if (delay <= cycle) {
            lastCause = null;
            tally.onTime(delay, left);
            return;
        }
        long work = left - entered;
        long wait = entered - sent;
        // A kanban queued behind a late one inherits its cause, and only the additional delay counts as lost time.
        DelayCause before = lastLeft > sent && entered - lastLeft < STANDSTILL ? lastCause : null;
        DelayCause cause;
        if (work > cycle || (before == null && work >= wait)) {
            cause = DelayCause.HANDLER;
        } else if (before != null) {
            cause = before;
        } else {
            cause = entered - Math.max(sent, lastLeft) > STANDSTILL ? DelayCause.STANDSTILL : DelayCause.QUEUE;
        }
        tally.lostMicros += Math.max(0, (before == null ? delay : left - lastLeft) - cycle);
        tally.late(cause, delay, 1, left);
        lastCause = cause;
    }

    /** Records the handling of a kanban that was already counted as overdue or has not appeared in the log yet. */
    private void handledUnexpected(String id, long entered, long left) {
        unmatched.put(id, new Run(entered, left));
        if (unmatched.size() > MAX_UNMATCHED) {
            unmatched.pollFirstEntry();
        }
        if (overdue.isEmpty()) {
            return;
        }
        CycleTally tally = tallies.apply(left);
        if (left - entered > cycle) {
            lastCause = DelayCause.HANDLER;
            tally.lostMicros += left - entered - cycle;
        } else if (lastCause == null) {
            lastCause = DelayCause.STANDSTILL;
        }
        Long sent = overdue.get(id);
        if (sent != null) {
            tally.delayed(left - sent, left, lastCause);
            overdue.values().removeIf(earlier -> earlier < sent);
        }
    }

    /**
     * Stops waiting for the oldest kanban. It counts as late only if the instance is known to log everything that it
     * handles.
     */
    private void expireOldest(long now) {
        long sent = pending.pollFirstEntry().getValue();
        if (lastLeft == 0 || !logsEveryKanban || now - sent <= cycle) {
            return;
        }
        DelayCause cause;
        if (sent < lastSent) {
            cause = DelayCause.HANDLER; // Later kanban are done, so the handler failed on this one.
        } else if (now - lastLeft > cycle + OVERDUE) {
            cause = DelayCause.STANDSTILL;
        } else {
            cause = lastCause == null ? DelayCause.STANDSTILL : lastCause;
        }
        long delay = now - (overdue.isEmpty() ? sent : overdue.firstEntry().getValue());
        CycleTally tally = tallies.apply(now);
        tally.lostMicros += cause == DelayCause.STANDSTILL ? delay : 0;
        tally.late(cause, delay, 1, now);
    }
}

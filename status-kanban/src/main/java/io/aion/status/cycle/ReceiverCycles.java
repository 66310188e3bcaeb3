package io.aion.status.cycle;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The cycles of a microservice that gets kanban. Each kanban is a cycle. It is on time if the handler returns within the
 * length of a cycle after the kanban was sent.
 */
final class ReceiverCycles implements CycleCounter {

    /** A kanban that is unfinished so many microseconds after its cycle counts as late. A receipt can take seconds. */
    private static final long OVERDUE = 10_000_000;
    /** Enough for {@link #OVERDUE} at 1,000 a second, and about 2 MB while an instance is that far behind. */
    private static final int MOST_PENDING = 16_000;

    private static final int MOST_KEPT = 256;

    /** A sender in memory logs its kanban in batches, and may be some of them behind its receiver. */
    private static final int MOST_UNMATCHED = 2_048;

    private record Run(long entered, long left) {}

    private final long cycle;
    private final LongFunction<CycleTally> tallies;
    /** When the unfinished kanban were sent, oldest first. */
    private final LinkedHashMap<String, Long> pending = new LinkedHashMap<>();
    /** The same for one overdue kanban a second, to know how far behind the instance is. */
    private final LinkedHashMap<String, Long> overdue = new LinkedHashMap<>();
    /** The log may have the end of a kanban before the kanban itself. */
    private final LinkedHashMap<String, Run> unmatched = new LinkedHashMap<>();

    /** When the handler last returned; 0 for a program that names no parents, whose cycles nobody can count. */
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

    void sentTo(String id, long sent) {
        Run run = unmatched.remove(id);
        if (run != null) {
            count(sent, run.entered(), run.left());
            return;
        }
        if (pending.size() >= MOST_PENDING) {
            giveUpOldest(sent);
        }
        pending.put(id, sent);
    }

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

    /** The gateway took a kanban as handled that its microservice did not answer. Nobody knows when it was done. */
    void unanswered(String id) {
        pending.remove(id);
        logsEveryKanban = false;
    }

    @Override
    public void countMissing(long readUntil) {
        boolean sampled = false;
        while (!pending.isEmpty() && readUntil - pending.firstEntry().getValue() > cycle + OVERDUE) {
            Map.Entry<String, Long> oldest = pending.firstEntry();
            if (!sampled && oldest.getValue() > lastSent && overdue.size() < MOST_KEPT) {
                overdue.put(oldest.getKey(), oldest.getValue());
                sampled = true;
            }
            giveUpOldest(readUntil);
        }
    }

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
        // Behind a late kanban it is late for the same reason, and only the added delay is news.
        DelayCause before = lastLeft > sent && entered - lastLeft < STANDSTILL ? lastCause : null;
        DelayCause cause;
        if (work > cycle || (before == null && work >= wait)) {
            cause = DelayCause.HANDLER;
        } else if (before != null) {
            cause = before;
        } else {
            cause = entered - Math.max(sent, lastLeft) > STANDSTILL ? DelayCause.STANDSTILL : DelayCause.QUEUE;
        }
        tally.lost += Math.max(0, (before == null ? delay : left - lastLeft) - cycle);
        tally.late(cause, delay, 1, left);
        lastCause = cause;
    }

    /** A kanban that was already counted as overdue, or that the log has not shown. */
    private void handledUnexpected(String id, long entered, long left) {
        unmatched.put(id, new Run(entered, left));
        if (unmatched.size() > MOST_UNMATCHED) {
            unmatched.pollFirstEntry();
        }
        if (overdue.isEmpty()) {
            return;
        }
        CycleTally tally = tallies.apply(left);
        if (left - entered > cycle) {
            lastCause = DelayCause.HANDLER;
            tally.lost += left - entered - cycle;
        } else if (lastCause == null) {
            lastCause = DelayCause.STANDSTILL;
        }
        Long sent = overdue.get(id);
        if (sent != null) {
            tally.delayed(left - sent, left, lastCause);
            overdue.values().removeIf(earlier -> earlier < sent);
        }
    }

    private void giveUpOldest(long now) {
        long sent = pending.pollFirstEntry().getValue();
        if (lastLeft == 0 || !logsEveryKanban || now - sent <= cycle) {
            return;
        }
        DelayCause cause;
        if (sent < lastSent) {
            cause = DelayCause.HANDLER; // later ones are done, so the handler gave this one up
        } else if (now - lastLeft > cycle + OVERDUE) {
            cause = DelayCause.STANDSTILL;
        } else {
            cause = lastCause == null ? DelayCause.STANDSTILL : lastCause;
        }
        long delay = now - (overdue.isEmpty() ? sent : overdue.firstEntry().getValue());
        CycleTally tally = tallies.apply(now);
        tally.lost += cause == DelayCause.STANDSTILL ? delay : 0;
        tally.late(cause, delay, 1, now);
    }
}

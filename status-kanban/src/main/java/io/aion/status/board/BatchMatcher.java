package io.aion.status.board;

import io.aion.messaging.message.BatchSummary;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.ObjLongConsumer;

/**
 * Pairs the batches that were sent to one instance with those that say what it has handled. A queue keeps the order, so their summaries list the
 * same ids in a row. A kanban that is in both is not lost, and nobody needs its name. Any other is taken out of its batch, and followed by
 * itself. Times are microseconds since the epoch.
 */
final class BatchMatcher {

    /** Where each kanban ends up: in {@link #matched}, or in the other two. */
    interface Outcome {

        /** The parent of this row was sent at that time. */
        void matched(long sent, FinishedBatch handled, int row, long now);

        void sent(Finished kanban, long now);

        void handled(Finished output, long now);
    }

    /** Each side logs within 100 ms. The cycles of a second stay open for one more. */
    private static final long PATIENCE = 500_000;

    /** On each side. It bounds the memory while the board reads a backlog. */
    private static final int MOST_BATCHES = 8;

    private final Outcome outcome;
    private final Rows sent;
    private final Rows handled;
    private long pausedAt;

    BatchMatcher(Outcome outcome) {
        this.outcome = outcome;
        sent = new Rows(outcome::sent);
        handled = new Rows(outcome::handled);
    }

    void sent(FinishedBatch batch, long now) {
        add(sent, batch, now);
    }

    void handled(FinishedBatch batch, long now) {
        add(handled, batch, now);
    }

    /**
     * Call it before the board takes a single kanban of this instance. That may belong to a row that waits here, or to one of the next batches:
     * a handler can finish one output in memory and another one on the disk.
     */
    void pause(long now) {
        pausedAt = now;
        releaseAll(now);
    }

    /** Gives up on the rows that have waited for too long. */
    void expire(long now) {
        sent.expire(now);
        handled.expire(now);
    }

    private void add(Rows side, FinishedBatch batch, long now) {
        side.batches.addLast(new Waiting(batch, now));
        if (Math.abs(now - pausedAt) < PATIENCE) {
            releaseAll(now);
        }
        while (!sent.isEmpty() && !handled.isEmpty()) {
            matchFirst(now);
        }
        expire(now);
    }

    private void matchFirst(long now) {
        long id = sent.summary().id(sent.row);
        long sentAt = sent.summary().sent(sent.row);
        if (id == handled.summary().parent(handled.row)) {
            outcome.matched(sentAt, handled.first(), handled.row, now);
            sent.advance();
            handled.advance();
        } else if (handled.summary().entered(handled.row) < sentAt || handled.hasParent(id)) {
            handled.release(now);
        } else {
            sent.release(now);
        }
    }

    private void releaseAll(long now) {
        while (!sent.isEmpty()) {
            sent.release(now);
        }
        while (!handled.isEmpty()) {
            handled.release(now);
        }
    }

    private record Waiting(FinishedBatch batch, long since) {}

    /** The rows of one side that have no partner yet, oldest first. */
    private static final class Rows {

        private final Deque<Waiting> batches = new ArrayDeque<>();
        private final ObjLongConsumer<Finished> unmatched;

        /** Of the first batch. */
        private int row;

        Rows(ObjLongConsumer<Finished> unmatched) {
            this.unmatched = unmatched;
        }

        boolean isEmpty() {
            return batches.isEmpty();
        }

        FinishedBatch first() {
            return batches.getFirst().batch();
        }

        BatchSummary summary() {
            return first().summary();
        }

        void advance() {
            if (++row == summary().size()) {
                batches.removeFirst();
                row = 0;
            }
        }

        void release(long now) {
            List<Finished> kanban = first().open();
            if (row < kanban.size()) {
                unmatched.accept(kanban.get(row), now);
            }
            advance();
        }

        void expire(long now) {
            while (!isEmpty()
                    && (batches.size() > MOST_BATCHES
                            || Math.abs(now - batches.getFirst().since()) > PATIENCE)) {
                release(now);
            }
        }

        boolean hasParent(long id) {
            for (Waiting waiting : batches) {
                BatchSummary summary = waiting.batch().summary();
                for (int i = 0; i < summary.size(); i++) {
                    if (summary.parent(i) == id) {
                        return true;
                    }
                }
            }
            return false;
        }
    }
}

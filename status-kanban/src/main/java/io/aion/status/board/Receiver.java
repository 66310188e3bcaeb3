package io.aion.status.board;

import io.aion.messaging.message.BatchSummary;
import io.aion.status.cycle.CycleBoard;
import io.aion.topology.Names.Instance;
import org.jspecify.annotations.Nullable;

/**
 * Books what is sent to one instance, and what it handles. It keeps nothing itself.
 *
 * @param line null if the board has no room for it
 * @param queue null if it has none
 * @param known whether the file has it
 */
record Receiver(
        Instance instance,
        @Nullable InstanceLine line,
        @Nullable QueueHealth queue,
        boolean known,
        Books books) implements BatchMatcher.Outcome {

    /** What all instances share. */
    record Books(SentKanban sent, Expected expected, Unlogged unlogged, Hops hops, CycleBoard cycles) {}

    @Override
    public void sent(Finished kanban, long now) {
        expect(kanban.id(), kanban.flow(), kanban.sent(), now);
    }

    @Override
    public void handled(Finished output, long now) {
        books.cycles().finished(instance, output.parents(), output.sent(), output.entered(), output.left(), now);
        boolean first = false;
        for (String parent : output.parents()) {
            books.expected().arrives(instance, parent, now);
            if (arrived(parent, output.flow(), output.entered())) {
                first = true;
                books.unlogged().handled(instance.service(), parent, now);
            }
        }
        if (output.entered() > 0) {
            worked(output.left() - output.entered(), first);
        }
    }

    /** Only adds up times. The last kanban of a batch has a name, so it tells everybody else how far the instance is. */
    @Override
    public void matched(long sent, FinishedBatch handled, int row, long now) {
        BatchSummary summary = handled.summary();
        if (row == summary.size() - 1) {
            Finished last = handled.last();
            expect(last.parents().getFirst(), last.flow(), sent, now);
            handled(last, now);
            return;
        }
        long entered = summary.entered(row);
        boolean first = line != null && line.in(summary.parent(row), entered);
        if (first) {
            hop(sent, entered);
        }
        worked(summary.left(row) - entered, first);
        books.cycles().handled(instance, sent, entered, summary.left(row), now);
    }

    /** @return whether the instance has not had this kanban before */
    boolean arrived(String id, String flow, long entered) {
        SentKanban.Sent origin = books.sent().find(id);
        if (queue != null) {
            queue.finished(id);
        }
        boolean isNew =
                line != null && line.in(id, origin == null || origin.flow() == null ? flow : origin.flow(), entered);
        if (isNew && origin != null) {
            hop(origin.at(), entered);
        }
        if (known) {
            books.expected().arrived(instance, id);
        }
        return isNew;
    }

    private void expect(String id, String flow, long sent, long now) {
        books.unlogged().logged(instance.service(), id);
        books.expected().expect(instance, id, sent, now);
        books.cycles().sentTo(instance, id, sent, now);
        if (queue != null) {
            queue.sent(id, flow);
        }
    }

    private void hop(long sent, long entered) {
        if (line != null && sent > 0 && entered >= sent) {
            boolean start = line.startedAfter(sent);
            line.hop(entered - sent, start);
            books.hops().add(entered - sent, start);
        }
    }

    /** @param first false for a further output of a handler, which tells the same time */
    private void worked(long micros, boolean first) {
        if (queue != null) {
            queue.activity().worked(micros);
        }
        if (first && line != null) {
            line.worked(micros);
        }
    }
}

package io.aion.status.board;

import io.aion.status.board.BoardState.LastIn;
import io.aion.status.board.BoardState.LastOut;
import io.aion.topology.Names.Instance;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the statistics for one instance's row in the live status. Times are in epoch microseconds. A hop is the
 * time from sending a kanban until this instance's handler is called.
 */
final class InstanceLine {

    private static final int HOPS = 512;
    /**
     * The number of recent input IDs that are kept, so that an input with several outputs is counted once. Few IDs are
     * needed, because the outputs of one input arrive close together.
     */
    private static final int PARENTS = 64;

    /** A queue of up to this depth is never reported as growing. */
    private static final int SHORT_QUEUE = 10;

    private final BoundedMap<String, Boolean> parents = new BoundedMap<>(PARENTS);
    private final Rate inRate = new Rate();
    private final Rate outRate = new Rate();
    private final Hops hops = new Hops(HOPS);
    private long in;
    private long out;
    private long workMicros;
    private long firstInAt;
    private long lastInAt;
    private String lastInId = "";
    private String lastInFlow = "";
    private @Nullable FinishedKanban lastOut;
    private @Nullable ProgressReport progress;
    /** When the last kanban without a send time was read from the log. */
    private long undatedAt;

    /** Records that the instance received a kanban. Returns {@code false} if it has already been counted. */
    boolean recordIn(String id, String flow, long entered) {
        if (progress != null && progress.id().equals(id)) {
            progress = null;
        }
        if (parents.putIfAbsent(id, true) != null) {
            return false;
        }
        firstInAt = in == 0 ? entered : Math.min(firstInAt, entered);
        in++;
        inRate.add(entered);
        lastInAt = entered;
        lastInId = id;
        lastInFlow = flow;
        return true;
    }

    /**
     * Records that the instance finished a kanban.
     *
     * @param counts whether to count it as an output; {@code false} if an instance that normally forwards its kanban
     *     has only reported an input as handled
     */
    void recordOut(FinishedKanban kanban, boolean counts) {
        if (counts) {
            out++;
            outRate.add(kanban.sent());
        }
        lastOut = kanban;
    }

    /** Records a progress report, unless its kanban has already been handled. */
    void recordProgress(ProgressReport report) {
        if (!parents.containsKey(report.id())) {
            progress = report;
        }
    }

    /** Records a finished kanban that has no send time. */
    void recordUndated(long now) {
        outRate.add(now);
        undatedAt = now;
    }

    void recordWork(long micros) {
        workMicros += Math.max(0, micros);
    }

    /**
     * Returns whether a kanban was sent before the instance handled its first one, and thus probably waited for the
     * instance to start.
     */
    boolean startedAfter(long sent) {
        return sent < firstInAt;
    }

    /** Records a hop. {@code start} says whether the hop probably includes the wait for the instance to start. */
    void recordHop(long micros, boolean start) {
        hops.add(micros, start);
    }

    /**
     * Builds the row.
     *
     * @param waiting the depth of the instance's queue, or null if it is unknown
     * @param taken how many kanban have left each queue according to RabbitMQ
     */
    BoardState.Line line(
            Instance instance, @Nullable Long waiting, Optional<QueueGrowth> growth, TakenKanban taken, long now) {
        // An instance that reads a queue named in its env may log nothing, so RabbitMQ's figures serve as a minimum.
        Double namedRate = taken.namedRate(instance);
        long handled = namedRate == null ? in : Math.max(in, taken.count(instance));
        double rate = Math.max(inRate.perSecond(now), namedRate == null ? 0 : namedRate);
        // Kanban that are being handled count as waiting, so a short queue fluctuates. Report growth only if the queue
        // holds more than two seconds of work.
        boolean isLong = waiting == null || waiting > Math.max(SHORT_QUEUE, 2 * rate);
        OptionalLong growing =
                growth.filter(_ -> isLong).map(QueueGrowth::since).orElseGet(OptionalLong::empty);
        long last = Math.max(lastInAt, lastOut == null ? 0 : sentAt(lastOut));
        List<@Nullable Double> hop = hops.millis(0.5, 0.99);
        return new BoardState.Line(
                instance.service(),
                instance.number(),
                handled,
                out,
                workMicros,
                rate,
                outRate.perSecond(now),
                in == 0 ? null : new LastIn(lastInId, lastInFlow, IsoTimes.micros(lastInAt)),
                lastOut == null ? null : toLastOut(lastOut),
                last == 0 ? null : Math.max(0, (now - last) / 1000),
                hop.get(0),
                hop.get(1),
                waiting,
                growth.map(QueueGrowth::perSecond).orElse(0.0),
                growing.isPresent() ? IsoTimes.micros(growing.getAsLong()) : null,
                progress == null ? null : progress(progress),
                // The kanban consumed by an instance that reports none, such as a plain AMQP consumer.
                handled == 0 ? taken.count(instance) : 0);
    }

    private long sentAt(FinishedKanban kanban) {
        return kanban.sent() == 0 ? undatedAt : kanban.sent();
    }

    private LastOut toLastOut(FinishedKanban kanban) {
        return new LastOut(kanban.id(), kanban.flow(), kanban.key(), kanban.device(), IsoTimes.micros(sentAt(kanban)));
    }

    private static BoardState.Progress progress(ProgressReport report) {
        return new BoardState.Progress(
                report.id(), report.flow(), report.done(), report.text(), IsoTimes.micros(report.at()));
    }
}

package io.aion.status.watch;

import io.aion.kanban.Trail;
import io.aion.log.DirectCopy;
import io.aion.log.PurgeNotice;
import io.aion.log.LogEntry;
import io.aion.messaging.message.ManualAction;
import io.aion.messaging.message.Micros;
import io.aion.services.ServicesFile;
import io.aion.status.board.Board;
import io.aion.status.board.BoardState;
import io.aion.status.board.Depths;
import io.aion.status.board.FinishedKanban;
import io.aion.status.cycle.CycleState;
import io.aion.status.cycle.ProcessWaits;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import io.aion.topology.StuckQueue;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * A thread-safe wrapper around the shared {@link Board}, the live status of all instances. It also supplies the current
 * time.
 */
public final class LiveBoard {

    /** How long queue depths are polled frequently after the last call to {@link #view}. */
    private static final long WATCHED_NANOS = Duration.ofSeconds(10).toNanos();

    private final Board board;
    private final Clock clock;
    private BiFunction<Instance, Long, Long> stillWaiting = (_, held) -> held;
    private long lastViewed = System.nanoTime() - WATCHED_NANOS;

    public LiveBoard(Board.Limits limits, Clock clock) {
        this.board = new Board(limits);
        this.clock = clock;
    }

    /** Returns a snapshot and marks the board as being viewed. */
    public synchronized BoardState view() {
        lastViewed = System.nanoTime();
        return board.state(now());
    }

    /** Returns a snapshot without triggering frequent polling. Queue depths may be as old as RabbitMQ's counts. */
    public synchronized BoardState snapshot() {
        return board.state(now());
    }

    /** Returns the queues in which kanban have waited too long without any being handled. */
    public synchronized List<StuckQueue> stuck() {
        return board.stuck(now());
    }

    /**
     * Returns when the flow of an instance's oldest unfinished kanban began, in epoch milliseconds, or
     * {@link Long#MAX_VALUE} if there is no such kanban.
     */
    public synchronized long oldestUnfinished(Instance instance) {
        return board.oldestUnfinished(instance);
    }

    /**
     * Sets the function that corrects the queue depths of rules (built-in microservices). A rule acknowledges kanban
     * only seconds after processing them, so its queue looks fuller than it is.
     *
     * @param stillWaiting given an instance and its number of unacknowledged kanban, returns how many are still
     *     unprocessed
     */
    public synchronized void countHeldWith(BiFunction<Instance, Long, Long> stillWaiting) {
        this.stillWaiting = stillWaiting;
    }

    /** Returns the statistics of the instances that declare a {@code cycle}. */
    public synchronized List<CycleState> cycles() {
        return board.cycles().states();
    }

    /** Records a kanban that an operator sent to this instance. */
    public synchronized void sentByHand(Instance instance, String id, String flow) {
        board.sentByHand(instance, id, flow);
    }

    /** Applies a changed {@code services.yml}. */
    public synchronized void updateRoutes(ServicesFile file) {
        board.updateRoutes(file, now());
    }

    /** Records a kanban that the gateway considers handled although the microservice sent no output. */
    public synchronized void handled(Instance instance, String id, String flow, long entered) {
        board.handled(instance, id, flow, entered);
    }

    /** Adds the next entries of the log. */
    synchronized void read(List<LogEntry> entries) {
        long now = now();
        for (LogEntry entry : entries) {
            if (Names.isProgressKey(entry.routingKey())) {
                LogRecord.progress(entry, clock).ifPresent(board::progress);
                PurgeNotice.read(entry).ifPresent(board::emptied);
            }
            Trail trail = entry.trail();
            // An operator has resent or dropped a dead-lettered kanban. The entry names that kanban as its first
            // parent.
            LogRecord.byHand(entry, ManualAction.SENT_AGAIN)
                    .filter(_ -> entry.hasId())
                    .ifPresent(to -> board.sentAgain(to, trail.parents().getFirst(), trail.flow(), trail.sent()));
            LogRecord.byHand(entry, ManualAction.DROPPED)
                    .ifPresent(
                            instance -> board.dropped(instance, trail.parents().getFirst()));
            String receiver = DirectCopy.targetOf(entry);
            if (!receiver.isEmpty()) {
                board.sentDirectly(receiver, entry.id());
            }
            for (FinishedKanban kanban : LogRecord.read(entry)) {
                board.finished(kanban, now);
                if (entry.wasQueuedInBatch()) {
                    board.batched(kanban, entry.offset(), now);
                }
            }
        }
    }

    synchronized void finished(FinishedKanban kanban) {
        board.finished(kanban, now());
    }

    synchronized void updateDepths(Optional<Depths> depths) {
        depths.ifPresentOrElse(
                newest -> board.updateDepths(newest.withHeld(stillWaiting), now()), board::depthsUnknown);
    }

    /** Suspends the detection of lost kanban while some wait in a temporary queue, where they would look lost. */
    synchronized void suspendLossDetection() {
        board.suspendLossDetection();
    }

    /**
     * Updates the cycle statistics. Must be called once a second. Times are in microseconds. {@code reading} says
     * whether the kanban log is being read; if not, absent kanban don't count as missed cycles.
     */
    synchronized void tick(long now, long elapsed, boolean reading, Map<Instance, ProcessWaits> waits) {
        board.cycles().tick(now, elapsed, reading, waits);
    }

    synchronized void clockJumped() {
        board.cycles().clockJumped(now());
    }

    synchronized Set<Instance> queuedInstances() {
        return board.queuedInstances();
    }

    synchronized boolean isViewed() {
        return System.nanoTime() - lastViewed < WATCHED_NANOS;
    }

    private long now() {
        return Micros.now(clock);
    }
}

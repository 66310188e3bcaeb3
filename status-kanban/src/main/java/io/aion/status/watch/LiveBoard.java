package io.aion.status.watch;

import io.aion.kanban.Trail;
import io.aion.log.DirectCopy;
import io.aion.log.LogEntry;
import io.aion.log.PurgeNotice;
import io.aion.messaging.message.ManualAction;
import io.aion.messaging.message.Micros;
import io.aion.services.ServicesFile;
import io.aion.status.board.Board;
import io.aion.status.board.BoardState;
import io.aion.status.board.FinishedKanban;
import io.aion.status.board.ReportedDepths;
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
import java.util.function.UnaryOperator;

/**
 * A thread-safe wrapper around the shared {@link Board}, the live status of all instances. It also supplies the current
 * time.
 */
public final class LiveBoard {

    /** How long queue depths are polled frequently after the last call to {@link #snapshotForViewer}. */
    private static final long VIEW_TIMEOUT_NANOS = Duration.ofSeconds(10).toNanos();

    private final Board board;
    private final Clock clock;
    private BiFunction<Instance, Long, Long> unprocessedCounter = (_, unacked) -> unacked;
    private UnaryOperator<String> masker = UnaryOperator.identity();
    private long lastViewedNanos = System.nanoTime() - VIEW_TIMEOUT_NANOS;

    public LiveBoard(Board.MemoryLimits limits, Clock clock) {
        this.board = new Board(limits);
        this.clock = clock;
    }

    /** Returns a snapshot and marks the board as being viewed. */
    public synchronized BoardState snapshotForViewer() {
        lastViewedNanos = System.nanoTime();
        return board.snapshot(nowMicros());
    }

    /** Returns a snapshot without triggering frequent polling. Queue depths may be as old as RabbitMQ's counts. */
    public synchronized BoardState snapshot() {
        return board.snapshot(nowMicros());
    }

    /**
     * Returns the stuck queues: those in which kanban have waited too long without any being handled, and those whose
     * instance has been reporting an outage.
     */
    public synchronized List<StuckQueue> stuckQueues() {
        return board.stuckQueues(nowMicros());
    }

    /** Returns the warning that each microservice reports, if any. */
    public synchronized Map<String, String> warnings() {
        return board.warnings(nowMicros());
    }

    /**
     * Returns when the flow of an instance's oldest unfinished kanban began, in epoch milliseconds, or
     * {@link Long#MAX_VALUE} if no such kanban is known.
     */
    public synchronized long oldestUnfinishedFlowStart(Instance instance) {
        return board.oldestUnfinishedFlowStart(instance);
    }

    /**
     * Sets the function that corrects the queue depths of rules (built-in microservices). A rule acknowledges kanban
     * only seconds after processing them, so its queue looks fuller than it is.
     *
     * @param unprocessedCounter given an instance and its number of unacknowledged kanban, returns how many are still
     *     unprocessed
     */
    public synchronized void setUnprocessedCounter(BiFunction<Instance, Long, Long> unprocessedCounter) {
        this.unprocessedCounter = unprocessedCounter;
    }

    /** Sets the function that masks the secrets in progress and outage reports. */
    public synchronized void setMasker(UnaryOperator<String> masker) {
        this.masker = masker;
    }

    /** Returns the statistics of the instances that declare a {@code cycle}. */
    public synchronized List<CycleState> cycles() {
        return board.cycles().states();
    }

    /** Records a kanban that an operator sent to this instance. */
    public synchronized void recordManualSend(Instance instance, String id, String flowId) {
        board.recordManualSend(instance, id, flowId);
    }

    /** Applies a changed {@code services.yml}. */
    public synchronized void updateRoutes(ServicesFile file) {
        board.updateRoutes(file, nowMicros());
    }

    /** Records a kanban that the gateway considers handled although the microservice sent no output. */
    public synchronized void recordHandledWithoutOutput(Instance instance, String id, String flowId, long deliveredAt) {
        board.recordHandled(instance, id, flowId, deliveredAt);
    }

    /** Adds the next entries of the log. */
    synchronized void recordEntries(List<LogEntry> entries) {
        long now = nowMicros();
        for (LogEntry entry : entries) {
            if (Names.isProgressKey(entry.routingKey())) {
                LogEntryMapper.toProgressReport(entry, masker, clock).ifPresent(board::recordProgress);
                // A purge notice also has a progress key. It records that an operator has purged a microservice's
                // queues.
                PurgeNotice.read(entry).ifPresent(board::recordBacklogRemoved);
            }
            Trail trail = entry.trail();
            // An operator has resent or dropped a dead-lettered kanban. The entry names that kanban as its first
            // parent.
            LogEntryMapper.instanceOfOperatorAction(entry, ManualAction.SENT_AGAIN)
                    .filter(_ -> entry.hasId())
                    .ifPresent(instance ->
                            board.recordResend(instance, trail.parents().getFirst(), trail.flow(), trail.sent()));
            LogEntryMapper.instanceOfOperatorAction(entry, ManualAction.DROPPED)
                    .ifPresent(instance ->
                            board.recordDropped(instance, trail.parents().getFirst()));
            String receiver = DirectCopy.targetOf(entry);
            if (!receiver.isEmpty()) {
                board.recordDirectSend(receiver, entry.id());
            }
            for (FinishedKanban kanban : LogEntryMapper.toFinishedKanban(entry)) {
                board.recordFinished(kanban, now);
                if (entry.wasQueuedInBatch()) {
                    board.recordBatched(kanban, entry.offset(), now);
                }
            }
        }
    }

    synchronized void recordFinished(FinishedKanban kanban) {
        board.recordFinished(kanban, nowMicros());
    }

    synchronized void updateDepths(Optional<ReportedDepths> depths) {
        depths.ifPresentOrElse(
                current -> board.updateDepths(current.withoutProcessed(unprocessedCounter), nowMicros()),
                board::markDepthsUnknown);
    }

    /**
     * Suspends the detection of lost kanban. Called while kanban wait in a temporary queue, where they would look lost.
     */
    synchronized void suspendLossDetection() {
        board.suspendLossDetection();
    }

    /**
     * Updates the cycle statistics. Must be called once a second.
     *
     * @param elapsedMicros the time since the last call, measured by a monotonic clock
     * @param isReadingLog whether the kanban log is being read; if not, absent kanban don't count as missed cycles
     */
    synchronized void tick(
            long nowMicros, long elapsedMicros, boolean isReadingLog, Map<Instance, ProcessWaits> waits) {
        board.cycles().tick(nowMicros, elapsedMicros, isReadingLog, waits);
    }

    synchronized void recordClockJump() {
        board.cycles().recordClockJump(nowMicros());
    }

    synchronized Set<Instance> queuedInstances() {
        return board.queuedInstances();
    }

    synchronized boolean isViewed() {
        return System.nanoTime() - lastViewedNanos < VIEW_TIMEOUT_NANOS;
    }

    private long nowMicros() {
        return Micros.now(clock);
    }
}

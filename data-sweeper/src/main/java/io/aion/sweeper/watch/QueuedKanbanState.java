package io.aion.sweeper.watch;

import io.aion.log.LogPosition;
import io.aion.services.ServicesFile;
import io.aion.sweeper.waiting.LastUses;
import io.aion.sweeper.waiting.PathHash;
import io.aion.sweeper.waiting.QueueCount;
import io.aion.sweeper.waiting.QueueTracker;
import io.aion.sweeper.waiting.TargetQueues;
import io.aion.sweeper.waiting.WaitingKanbanIndex;
import java.io.IOException;
import java.time.Clock;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records which files are needed by queued kanban, and synchronizes access to these records. The log reader adds
 * kanban, the poller of RabbitMQ's statistics removes them, and sweeps look files up.
 *
 * <p>After a gap in the log or an overflow of the index, the queues may hold <em>unseen</em> kanban, whose files are
 * unknown. Queues are identified by number. {@link QueueTracker#ONE_UNKNOWN_QUEUE} stands for exactly one unknown queue, and
 * {@link QueueTracker#ANY_QUEUES} for any number of them. A <em>checkpoint</em> is a file that preserves this state across
 * restarts.
 */
final class QueuedKanbanState {

    private final Clock clock;
    private final TargetQueues targets;
    private final QueueTracker queues;
    private final WaitingKanbanIndex index;
    private final LastUses lastUses = new LastUses();
    private final ClockJumpDetector jumpDetector;
    private @Nullable LogPosition position;
    /** When kanban were last missed, in epoch milliseconds. All unseen kanban were sent before this time. */
    private long unseenBefore;
    /** The progress in the last checkpoint. Null forces the next checkpoint to be written. */
    private KanbanCheckpoint.@Nullable ReadProgress savedProgress;

    QueuedKanbanState(WatchSettings settings, Clock clock) {
        this.clock = clock;
        targets = new TargetQueues(settings.routeChangeGrace().toMillis());
        queues = new QueueTracker(settings.margins(), targets);
        index = new WaitingKanbanIndex(queues, pathHash -> lastUses.recordUse(pathHash, clock.millis()));
        jumpDetector =
                new ClockJumpDetector(clock::millis, QueuedKanbanState::monotonicMillis, ClockJumpDetector::readUptime);
    }

    /** Returns the monotonic time in milliseconds. */
    static long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    synchronized void setServices(ServicesFile services) {
        targets.update(services, monotonicMillis());
    }

    /** Returns the position up to which the log was read. */
    synchronized Optional<LogPosition> position() {
        return Optional.ofNullable(position);
    }

    synchronized void setPosition(LogPosition lastRead) {
        position = lastRead;
    }

    /** Records that unseen kanban may be queued. */
    synchronized void markUnseen() {
        index.markUnseen(monotonicMillis());
        unseenBefore = clock.millis();
    }

    /** Returns the time before which unseen kanban may have been sent. Returns empty if none can still be queued. */
    synchronized Optional<Long> unseenBefore() {
        return index.hasUnseen() ? Optional.of(unseenBefore) : Optional.empty();
    }

    /**
     * Records which kanban a log entry reports as handled.
     *
     * @param isCatchingUp whether the reader is still catching up with the log. The entry's kanban may then already be parked
     *     (in {@code dead} or {@code unrouted})
     * @return the numbers of the queues that received the entry's own kanban
     */
    synchronized Set<Integer> onEntry(LogEntryFacts facts, boolean isCatchingUp) {
        long now = monotonicMillis();
        if (isCatchingUp) {
            queues.markMaybeParked(now);
        }
        for (String handledId : facts.handledIds()) {
            index.markHandled(handledId, queues.numberOf(facts.inputQueue()), now);
        }
        return switch (facts.route()) {
            case LogEntryFacts.LoggedRoute.NoQueue() -> Set.of();
            case LogEntryFacts.LoggedRoute.NamedQueue(String queue) -> Set.of(queues.numberOf(queue));
            case LogEntryFacts.LoggedRoute.UnknownQueue() -> Set.of(QueueTracker.ONE_UNKNOWN_QUEUE);
            // Derive the queues from services.yml. While the reader is catching up, the queues count as unknown,
            // because the routes may have changed since the entry was sent.
            case LogEntryFacts.LoggedRoute.ByServicesFile(var service, var key) ->
                (isCatchingUp ? Optional.<Set<String>>empty() : targets.queuesOf(service, key, now))
                        .map(names -> names.stream().map(queues::numberOf).collect(Collectors.toSet()))
                        .orElse(Set.of(QueueTracker.ANY_QUEUES));
        };
    }

    /** Returns whether any queued kanban refers to a file. If not, reports of handled kanban can be skipped. */
    synchronized boolean hasWaitingFiles() {
        return index.hasFiles();
    }

    /**
     * Records that a kanban in the given queues refers to the files.
     *
     * @param writeTimes the write time of each file, by path; see {@link DataPaths#writeTimesOf}
     */
    synchronized void addQueued(String id, Map<String, Long> writeTimes, Set<Integer> queueIds) {
        writeTimes.forEach((path, writtenAt) -> {
            long graceMillis = LastUses.remainingGraceMillis(writtenAt, clock.millis(), jumpDetector.uptimeMillis());
            for (int queueId : queueIds) {
                if (!index.add(id, PathHash.of(path), queueId, monotonicMillis(), graceMillis)) {
                    markUnseen();
                }
            }
        });
    }

    /** Corrects the recorded last uses if the wall clock was set. */
    synchronized void checkForClockJump() {
        long jumpMillis = jumpDetector.pollJump();
        if (jumpMillis != 0) {
            lastUses.onClockChange(jumpMillis, jumpDetector.uptimeMillis(), clock.millis());
            savedProgress = null;
        }
    }

    /** Returns the latest time at which a kanban may have needed the path, see {@link LastUses#lastUse}. */
    synchronized long lastUse(long pathHash) {
        checkForClockJump();
        return lastUses.lastUse(pathHash);
    }

    /** Returns the location of a kanban that refers to the path. */
    synchronized WaitingKanbanIndex.KanbanLocation locate(long pathHash) {
        return index.locate(pathHash);
    }

    /** Returns the numbers of the queues that hold indexed kanban. */
    synchronized BitSet queueIds() {
        return index.queueIds();
    }

    synchronized int numberOf(String queue) {
        return queues.numberOf(queue);
    }

    /** Processes RabbitMQ's statistics, see {@link QueueTracker#update}. */
    synchronized void onCounts(
            Map<String, QueueCount> counts, Predicate<String> isTracked, Predicate<String> isConfirmedEmpty) {
        queues.update(monotonicMillis(), counts, isTracked, isConfirmedEmpty);
        index.prune(monotonicMillis());
    }

    /** Restores the state from the checkpoint. */
    synchronized void read(KanbanCheckpoint checkpoint) throws IOException {
        KanbanCheckpoint.ReadProgress progress = checkpoint.read(index, lastUses, monotonicMillis(), clock.millis());
        position = progress.position();
        unseenBefore = progress.unseenBefore();
    }

    /**
     * Writes a checkpoint if the reading progress has changed or the clock was set. Syncs the file outside the lock.
     */
    void write(KanbanCheckpoint checkpoint) throws IOException {
        KanbanCheckpoint.ReadProgress progress;
        synchronized (this) {
            checkForClockJump();
            progress = position == null ? null : new KanbanCheckpoint.ReadProgress(position, unseenBefore);
            if (progress == null || progress.equals(savedProgress)) {
                return;
            }
            index.prune(monotonicMillis());
            checkpoint.writeTempFile(progress, index, lastUses);
        }
        checkpoint.commit();
        savedProgress = progress;
    }
}

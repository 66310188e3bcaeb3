package io.aion.sweeper.watch;

import io.aion.log.LogPosition;
import io.aion.services.ServicesFile;
import io.aion.sweeper.waiting.LastUses;
import io.aion.sweeper.waiting.PathHash;
import io.aion.sweeper.waiting.QueueCount;
import io.aion.sweeper.waiting.Queues;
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
 * unknown. Queues are identified by number. {@link Queues#ONE} stands for exactly one unknown queue, and
 * {@link Queues#ANYWHERE} for any number of them. A <em>checkpoint</em> is a file that preserves this state across
 * restarts.
 */
final class QueuedKanbanState {

    private final Clock clock;
    private final TargetQueues targets;
    private final Queues queues;
    private final WaitingKanbanIndex index;
    private final LastUses uses = new LastUses();
    private final WallClock wall;
    private @Nullable LogPosition position;
    /** The last time at which kanban were missed, in epoch milliseconds. */
    private long unseenBefore;
    /** The progress in the last checkpoint. Null forces the next checkpoint to be written. */
    private KanbanCheckpoint.@Nullable ReadProgress saved;

    QueuedKanbanState(WatchSettings settings, Clock clock) {
        this.clock = clock;
        targets = new TargetQueues(settings.change().toMillis());
        queues = new Queues(settings.delays(), targets);
        index = new WaitingKanbanIndex(queues, path -> uses.released(path, clock.millis()));
        wall = new WallClock(clock::millis, QueuedKanbanState::now, WallClock::uptime);
    }

    /** Returns the monotonic time in milliseconds. */
    static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    synchronized void setServices(ServicesFile services) {
        targets.update(services, now());
    }

    /** Returns the position up to which the log was read. */
    synchronized Optional<LogPosition> position() {
        return Optional.ofNullable(position);
    }

    synchronized void readUntil(LogPosition last) {
        position = last;
    }

    /** Records that unseen kanban may be queued. */
    synchronized void markMissed() {
        index.markMissed(now());
        unseenBefore = clock.millis();
    }

    /** Returns the time before which unseen kanban may have been sent. Returns empty if none can still be queued. */
    synchronized Optional<Long> unseenBefore() {
        return index.hasUnseen() ? Optional.of(unseenBefore) : Optional.empty();
    }

    /**
     * Records which kanban a log entry reports as handled.
     *
     * @param late whether the reader is still catching up with the log. The entry's kanban may then already be parked
     *     (in {@code dead} or {@code unrouted})
     * @return the numbers of the queues that received the entry's own kanban
     */
    synchronized Set<Integer> onEntry(LogEntryFacts facts, boolean late) {
        long now = now();
        if (late) {
            queues.markMaybeParked(now);
        }
        for (String parent : facts.handled()) {
            index.markHandled(parent, queues.number(facts.reader()), now);
        }
        return switch (facts.way()) {
            case LogEntryFacts.LoggedRoute.Ended() -> Set.of();
            case LogEntryFacts.LoggedRoute.Into(String queue) -> Set.of(queues.number(queue));
            case LogEntryFacts.LoggedRoute.IntoOne() -> Set.of(Queues.ONE);
            // Derive the queues from services.yml. While the reader is catching up, the queues count as unknown,
            // because the routes may have changed since the entry was sent.
            case LogEntryFacts.LoggedRoute.ByFile(var service, var key) ->
                (late ? Optional.<Set<String>>empty() : targets.queuesOf(service, key, now))
                        .map(names -> names.stream().map(queues::number).collect(Collectors.toSet()))
                        .orElse(Set.of(Queues.ANYWHERE));
        };
    }

    /** Returns whether any queued kanban refers to a file. If not, reports of handled kanban can be skipped. */
    synchronized boolean hasWaitingFiles() {
        return index.hasFiles();
    }

    /**
     * Records that a kanban in the given queues refers to the files.
     *
     * @param files the write time of each file, by path; see {@link DataPaths#withWriteTimes}
     */
    synchronized void addQueued(String id, Map<String, Long> files, Set<Integer> queueIds) {
        files.forEach((file, written) -> {
            long grace = LastUses.graceLeft(written, clock.millis(), wall.uptimeMillis());
            for (int queue : queueIds) {
                if (!index.add(id, PathHash.of(file), queue, now(), grace)) {
                    markMissed();
                }
            }
        });
    }

    /** Corrects the recorded last uses if the wall clock was set. */
    synchronized void followClock() {
        long change = wall.takeJump();
        if (change != 0) {
            uses.onClockChange(change, wall.uptimeMillis(), clock.millis());
            saved = null;
        }
    }

    /** Returns the latest time at which a kanban may have needed the path, see {@link LastUses#lastUse}. */
    synchronized long lastUse(long path) {
        followClock();
        return uses.lastUse(path);
    }

    /** Returns the location of a kanban that refers to the path. */
    synchronized WaitingKanbanIndex.KanbanLocation locate(long path) {
        return index.locate(path);
    }

    /** Returns the numbers of the queues that hold indexed kanban. */
    synchronized BitSet queueIds() {
        return index.queueIds();
    }

    synchronized int number(String queue) {
        return queues.number(queue);
    }

    /** Processes RabbitMQ's statistics, see {@link Queues#update}. */
    synchronized void onCounts(Map<String, QueueCount> counts, Predicate<String> wanted, Predicate<String> empty) {
        queues.update(now(), counts, wanted, empty);
        index.prune(now());
    }

    /** Restores the state from the checkpoint. */
    synchronized void read(KanbanCheckpoint checkpoint) throws IOException {
        KanbanCheckpoint.ReadProgress progress = checkpoint.read(index, uses, now(), clock.millis());
        position = progress.position();
        unseenBefore = progress.unseen();
    }

    /**
     * Writes a checkpoint if the reading progress has changed or the clock was set. Syncs the file outside the lock.
     */
    void write(KanbanCheckpoint checkpoint) throws IOException {
        KanbanCheckpoint.ReadProgress progress;
        synchronized (this) {
            followClock();
            progress = position == null ? null : new KanbanCheckpoint.ReadProgress(position, unseenBefore);
            if (progress == null || progress.equals(saved)) {
                return;
            }
            index.prune(now());
            checkpoint.write(progress, index, uses);
        }
        checkpoint.commit();
        saved = progress;
    }
}

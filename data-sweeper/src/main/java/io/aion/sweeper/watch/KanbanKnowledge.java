package io.aion.sweeper.watch;

import io.aion.log.Position;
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

/** What is known of waiting kanban: for the threads that read the log, ask RabbitMQ, and sweep. */
final class KanbanKnowledge {

    private final Clock clock;
    private final TargetQueues ways;
    private final Queues queues;
    private final WaitingKanbanIndex waiting;
    private final LastUses uses = new LastUses();
    private final WallClock wall;
    private @Nullable Position position;
    private long unseenBefore;
    private KanbanCheckpoint.@Nullable Page saved;

    KanbanKnowledge(WatchSettings settings, Clock clock) {
        this.clock = clock;
        ways = new TargetQueues(settings.change().toMillis());
        queues = new Queues(settings.delays(), ways);
        waiting = new WaitingKanbanIndex(queues, path -> uses.released(path, clock.millis()));
        wall = new WallClock(clock::millis, KanbanKnowledge::now, WallClock::uptime);
    }

    /** Milliseconds on a clock that only goes forward. */
    static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    synchronized void file(ServicesFile services) {
        ways.file(services, now());
    }

    /** How far the log was read. */
    synchronized Optional<Position> position() {
        return Optional.ofNullable(position);
    }

    synchronized void readUntil(Position last) {
        position = last;
    }

    /** Kanban may wait that nobody has seen. */
    synchronized void missed() {
        waiting.missed(now());
        unseenBefore = clock.millis();
    }

    /** The date before which kanban may have been sent that nobody has seen, and that may still wait. */
    synchronized Optional<Long> unseenBefore() {
        return waiting.unseen() ? Optional.of(unseenBefore) : Optional.empty();
    }

    /**
     * Takes note of what an entry of the log says was handled.
     *
     * @param late whether it was written while nobody looked
     * @return the queues with its own kanban; empty if it waits nowhere
     */
    synchronized Set<Integer> entry(LogNews news, boolean late) {
        long now = now();
        if (late) {
            queues.late(now);
        }
        for (String parent : news.handled()) {
            waiting.handled(parent, queues.number(news.reader()), now);
        }
        return switch (news.way()) {
            case LogNews.Way.Ended() -> Set.of();
            case LogNews.Way.Into(String queue) -> Set.of(queues.number(queue));
            case LogNews.Way.IntoOne() -> Set.of(Queues.ONE);
            // Of what was sent while nobody looked, the file may have said something else.
            case LogNews.Way.ByFile(var service, var key) ->
                (late ? Optional.<Set<String>>empty() : ways.of(service, key, now))
                        .map(names -> names.stream().map(queues::number).collect(Collectors.toSet()))
                        .orElse(Set.of(Queues.ANYWHERE));
        };
    }

    /** If not, it does not matter which kanban are handled. */
    synchronized boolean hasWaitingFiles() {
        return waiting.hasFiles();
    }

    /** A kanban that points at these files waits in these queues. @param files see {@link DataPaths#dated} */
    synchronized void waits(String id, Map<String, Long> files, Set<Integer> into) {
        files.forEach((file, written) -> {
            long covers = LastUses.covered(written, clock.millis(), wall.up());
            for (int queue : into) {
                if (!waiting.add(id, PathHash.of(file), queue, now(), covers)) {
                    missed();
                }
            }
        });
    }

    /** Looks whether somebody has set the clock: then the dates of what kanban needed are wrong. */
    synchronized void followClock() {
        long by = wall.set();
        if (by != 0) {
            uses.clockSet(by, wall.up(), clock.millis());
            saved = null;
        }
    }

    /** When a kanban may last have needed this path, see {@link LastUses#last}. */
    synchronized long last(long path) {
        followClock();
        return uses.last(path);
    }

    /** Where a kanban waits that points at this path. */
    synchronized WaitingKanbanIndex.Where where(long path) {
        return waiting.where(path);
    }

    /** The queues of which there is something to learn, by their numbers. */
    synchronized BitSet places() {
        return waiting.places();
    }

    synchronized int number(String queue) {
        return queues.number(queue);
    }

    /** What RabbitMQ has counted, see {@link Queues#counted}. */
    synchronized void counted(Map<String, QueueCount> counts, Predicate<String> wanted, Predicate<String> empty) {
        queues.counted(now(), counts, wanted, empty);
        waiting.settle(now());
    }

    /** Takes over what was known before this start. */
    synchronized void read(KanbanCheckpoint notebook) throws IOException {
        KanbanCheckpoint.Page page = notebook.read(waiting, uses, now(), clock.millis());
        position = page.position();
        unseenBefore = page.unseen();
    }

    /** Writes it down if there is anything new. */
    void write(KanbanCheckpoint notebook) throws IOException {
        KanbanCheckpoint.Page page;
        synchronized (this) {
            followClock();
            page = position == null ? null : new KanbanCheckpoint.Page(position, unseenBefore);
            if (page == null || page.equals(saved)) {
                return;
            }
            waiting.settle(now());
            notebook.write(page, waiting, uses);
        }
        notebook.turn();
        saved = page;
    }
}

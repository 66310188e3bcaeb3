package io.aion.avis.userpages;

import io.aion.log.LogEntry;
import io.aion.log.LogFollower;
import io.aion.log.LogHandler;
import io.aion.log.LogReader;
import io.aion.log.LogReaderSettings;
import io.aion.log.Position;
import io.aion.log.Start;
import io.aion.services.ServicesFile;
import io.aion.services.UserPage;
import io.aion.spring.DataLinks;
import io.aion.topology.InstanceRoutes;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log for all pages, while a browser needs it. It keeps the newest kanban that pages follow, and the answers to their flows.
 * Browsers fetch both at their own pace, so the feed never waits for one.
 */
final class KanbanFeed implements AutoCloseable {

    /** With a consumer of its own, because the shared one lets entries gather for up to 25 ms and can't hurry for an answer. */
    private static final LogReaderSettings SETTINGS = new LogReaderSettings(
            Names.LOG,
            256,
            Duration.ofMillis(5),
            256,
            1 << 20,
            Duration.ZERO,
            Duration.ofSeconds(20),
            Duration.ofMillis(100),
            Duration.ofSeconds(2));

    /** A browser that loses the network for a minute finds what it has missed. */
    private static final Duration LINGER = Duration.ofMinutes(2);

    private static final Duration READING_WITHIN = Duration.ofSeconds(5);
    private static final int MAX_KANBAN = 2_000;
    private static final int MAX_BYTES = 4 << 20;

    private final PageSurroundings surroundings;
    private final Supplier<ServicesFile> file;
    private final ChangeSignal changes;
    private final DataLinks links;
    private final Clock clock;
    private final RecentItems<ShownKanban> followed;
    /** A flow may end before its sender has learned its id. */
    private final RecentItems<LoggedKanban> recent = new RecentItems<>(MAX_KANBAN, MAX_BYTES, LoggedKanban::bytes, 0);
    /** By page, so that a page gets only its own answers and pushes out only its own flows. */
    private final Map<String, FlowAnswers> answers = new HashMap<>();

    private @Nullable LogReader reader;
    private @Nullable LogFollower follower;
    private long used;
    private int hurried;
    private boolean reading;
    private boolean closed;

    KanbanFeed(PageSurroundings surroundings, Supplier<ServicesFile> file, ChangeSignal changes) {
        this.surroundings = surroundings;
        this.file = file;
        this.changes = changes;
        clock = surroundings.clock();
        links = new DataLinks(surroundings.token(), clock);
        // A position from before a restart of AION then shows as a gap.
        followed =
                new RecentItems<>(MAX_KANBAN, MAX_BYTES, kanban -> kanban.json().length(), clock.millis() * 1_000);
    }

    ServicesFile file() {
        return file.get();
    }

    /** Begins to read, or goes on. Returns whether the log is open. */
    synchronized boolean use() {
        used = System.nanoTime();
        if (follower == null && !closed) {
            LogReader fresh = new LogReader(surroundings.rabbitMq(), "avis-backend pages", SETTINGS);
            if (hurried > 0) {
                fresh.hurry();
            }
            reader = fresh;
            follower = new LogFollower(fresh, new Reading(), clock);
            // Threads inherit the class loader of the caller's web server, which may end before them.
            Thread starter = Thread.ofVirtual().unstarted(follower::start);
            starter.setContextClassLoader(KanbanFeed.class.getClassLoader());
            starter.start();
        }
        return reading;
    }

    /** Waits a few seconds at most until the log is open, so that nothing can be missed. Returns whether it is. */
    boolean awaitReading() throws InterruptedException {
        long deadline = System.nanoTime() + READING_WITHIN.toNanos();
        for (long seen = -1; !use(); seen = changes.await(seen, Duration.ofNanos(deadline - System.nanoTime()))) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
        }
        return true;
    }

    /** A browser begins or ends to wait for an answer. While one waits, the reader lets no entries gather. */
    synchronized void hurry(boolean begins) {
        hurried += begins ? 1 : -1;
        if (reader != null && begins && hurried == 1) {
            reader.hurry();
        } else if (reader != null && hurried == 0) {
            reader.relax();
        }
    }

    synchronized long position() {
        return followed.position();
    }

    synchronized RecentItems.Since<ShownKanban> since(long position) {
        return followed.since(position);
    }

    synchronized void expect(UserPage page, AskedFlow flow) {
        FlowAnswers own =
                answers.computeIfAbsent(page.name(), _ -> new FlowAnswers(kanban -> kanban.shown(links, clock)));
        own.expect(flow);
        InstanceRoutes routes = InstanceRoutes.of(file());
        recent.since(0).items().stream()
                .filter(kanban -> kanban.trail().flow().equals(flow.id()))
                .forEach(kanban -> own.see(kanban, routes));
    }

    /** Empty while the flow goes on, and for a flow that this page has not asked for. */
    synchronized Optional<FlowAnswers.Answer> answer(UserPage page, String flow) {
        return Optional.ofNullable(answers.get(page.name())).flatMap(own -> own.answer(flow));
    }

    void endIfUnused() {
        end(false);
    }

    @Override
    public void close() {
        end(true);
    }

    private void end(boolean forGood) {
        LogFollower ending;
        synchronized (this) {
            closed |= forGood;
            ending = follower;
            if (ending == null || !forGood && System.nanoTime() - used < LINGER.toNanos()) {
                return;
            }
            follower = null;
            reader = null;
            reading = false;
            followed.interrupt();
            recent.interrupt();
            answers.clear();
        }
        ending.close();
    }

    private synchronized boolean add(LoggedKanban kanban, ServicesFile now) {
        recent.add(kanban);
        boolean news = false;
        for (FlowAnswers own : answers.values()) {
            news |= own.see(kanban, InstanceRoutes.of(now));
        }
        if (now.pages().values().stream().anyMatch(page -> page.follows().contains(kanban.service()))) {
            kanban.shown(links, clock).ifPresent(followed::add);
            news = true;
        }
        return news;
    }

    private void reading(boolean now) {
        synchronized (this) {
            reading = now && follower != null;
        }
        changes.raise();
    }

    private final class Reading implements LogHandler {

        private @Nullable Position last;
        /** Where it goes on after an interruption without a position: RabbitMQ may take kanban before this reader is back. */
        private Start first = new Start.Now();

        @Override
        public Start start() {
            return last == null ? first : new Start.Behind(last, new Start.Now());
        }

        @Override
        public void opened(long missed) {
            first = new Start.Since(clock.instant());
            if (missed > 0) {
                synchronized (KanbanFeed.this) {
                    followed.interrupt();
                }
            }
            reading(true);
        }

        @Override
        public void interrupted() {
            reading(false);
        }

        @Override
        public void handle(List<LogEntry> entries) {
            boolean news = false;
            for (LogEntry entry : entries) {
                for (LoggedKanban kanban : LoggedKanban.of(entry, clock)) {
                    news |= add(kanban, file());
                }
            }
            last = Position.of(entries.getLast());
            if (news) {
                changes.raise();
            }
        }
    }
}

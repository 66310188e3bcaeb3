package io.aion.avis.userpages.pipeline;

import io.aion.avis.userpages.followed.FollowedKanban;
import io.aion.avis.userpages.followed.LoggedKanban;
import io.aion.avis.userpages.followed.RecentItems;
import io.aion.log.LogEntry;
import io.aion.log.LogFollower;
import io.aion.log.LogHandler;
import io.aion.log.LogReader;
import io.aion.log.LogReaderSettings;
import io.aion.log.Position;
import io.aion.log.Start;
import io.aion.routes.InstanceRoutes;
import io.aion.services.ServicesFile;
import io.aion.services.UserPage;
import io.aion.spring.DataLinks;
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
 * Reads the log for all pages: always if one follows or shows something, else while a browser needs it. It fills {@link FollowedKanban},
 * and keeps the answers to the pages' flows. Browsers fetch both at their own pace, so the feed never waits for one.
 */
public final class KanbanFeed implements AutoCloseable {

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

    /** A browser that loses the network for a minute finds its answers. */
    private static final Duration LINGER = Duration.ofMinutes(2);
    /** Seldom, to spare a flash disk. The log keeps far more than that. */
    private static final Duration SAVE_EVERY = Duration.ofMinutes(5);
    /** Microservices may have sent before the first start of the feed. */
    private static final Duration LOOK_BACK = Duration.ofMinutes(1);
    /** The feed has caught up when it reads a kanban that is younger. */
    private static final Duration CURRENT = Duration.ofSeconds(2);

    private static final Duration READING_WITHIN = Duration.ofSeconds(5);
    private static final int MAX_KANBAN = 2_000;
    private static final int MAX_BYTES = 4 << 20;

    private final PageSurroundings surroundings;
    private final Supplier<ServicesFile> file;
    private final FollowedKanban followed;
    private final ChangeSignal changes;
    private final DataLinks links;
    private final Clock clock;
    /** A flow may end before its sender has learned its id. */
    private final RecentItems<LoggedKanban> recent = new RecentItems<>(MAX_KANBAN, MAX_BYTES, LoggedKanban::bytes, 0);
    /** By page, so that a page gets only its own answers and pushes out only its own flows. */
    private final Map<String, FlowAnswers> answers = new HashMap<>();

    private @Nullable LogReader reader;
    private @Nullable LogFollower follower;
    private long used = System.nanoTime() - LINGER.toNanos();
    private long saved = System.nanoTime();
    private int hurried;
    private boolean reading;
    private boolean closed;
    private volatile boolean always;

    KanbanFeed(
            PageSurroundings surroundings, Supplier<ServicesFile> file, FollowedKanban followed, ChangeSignal changes) {
        this.surroundings = surroundings;
        this.file = file;
        this.followed = followed;
        this.changes = changes;
        clock = surroundings.clock();
        links = new DataLinks(surroundings.token(), clock);
    }

    public ServicesFile file() {
        return file.get();
    }

    /** Follows a change of the file, saves from time to time, and stops reading if nobody needs it. For one thread, once a second. */
    public void look() {
        always = followed.follow(file());
        if (always) {
            begin();
        } else {
            end(false);
        }
        if (System.nanoTime() - saved >= SAVE_EVERY.toNanos()) {
            saved = System.nanoTime();
            followed.save();
        }
    }

    /** A browser needs the log. Returns whether the feed is current. */
    public synchronized boolean use() {
        used = System.nanoTime();
        begin();
        return reading;
    }

    private synchronized void begin() {
        if (follower == null && !closed) {
            LogReader fresh = new LogReader(surroundings.rabbitMq(), "avis-backend pages", SETTINGS);
            if (hurried > 0) {
                fresh.hurry();
            }
            reader = fresh;
            follower = new LogFollower(fresh, new Reading(always), clock);
            // Threads inherit the class loader of the caller's web server, which may end before them.
            Thread starter = Thread.ofVirtual().unstarted(follower::start);
            starter.setContextClassLoader(KanbanFeed.class.getClassLoader());
            starter.start();
        }
    }

    /** Waits a few seconds at most until the feed is current, so that nothing can be missed. Returns whether it is. */
    public boolean awaitReading() throws InterruptedException {
        long deadline = System.nanoTime() + READING_WITHIN.toNanos();
        for (long seen = -1; !use(); seen = changes.await(seen, Duration.ofNanos(deadline - System.nanoTime()))) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
        }
        return true;
    }

    /** A browser begins or ends to wait for an answer. While one waits, the reader lets no entries gather. */
    public synchronized void hurry(boolean begins) {
        hurried += begins ? 1 : -1;
        if (reader != null && begins && hurried == 1) {
            reader.hurry();
        } else if (reader != null && hurried == 0) {
            reader.relax();
        }
    }

    public synchronized void expect(UserPage page, AskedFlow flow) {
        FlowAnswers own = answers.computeIfAbsent(
                page.name(),
                _ -> new FlowAnswers(kanban -> kanban.content().map(content -> kanban.shown(content, links, clock))));
        own.expect(flow);
        InstanceRoutes routes = InstanceRoutes.of(file());
        recent.since(0).items().stream()
                .filter(kanban -> kanban.trail().flow().equals(flow.id()))
                .forEach(kanban -> own.see(kanban, routes));
    }

    /** Empty while the flow goes on, and for a flow that this page has not asked for. */
    public synchronized Optional<FlowAnswers.Answer> answer(UserPage page, String flow) {
        return Optional.ofNullable(answers.get(page.name())).flatMap(own -> own.answer(flow));
    }

    @Override
    public void close() {
        end(true);
        followed.save();
    }

    private void end(boolean forGood) {
        LogFollower ending;
        synchronized (this) {
            closed |= forGood;
            ending = follower;
            if (ending == null || !forGood && isUsed()) {
                return;
            }
            follower = null;
            reader = null;
            reading = false;
            recent.interrupt();
            answers.clear();
        }
        ending.close();
        if (!always) {
            followed.interrupt();
        }
    }

    private synchronized boolean isUsed() {
        return System.nanoTime() - used < LINGER.toNanos();
    }

    /** Returns whether a flow has ended. */
    private synchronized boolean answer(List<LoggedKanban> kanban) {
        if (!isUsed()) {
            recent.interrupt();
            answers.clear();
            return false;
        }
        boolean news = false;
        for (LoggedKanban one : kanban) {
            recent.add(one);
            for (FlowAnswers own : answers.values()) {
                news |= own.see(one, InstanceRoutes.of(file()));
            }
        }
        return news;
    }

    private void reading(boolean now) {
        synchronized (this) {
            if (reading == now) {
                return;
            }
            reading = now && follower != null;
        }
        changes.raise();
    }

    private final class Reading implements LogHandler {

        /** Where it goes on after an interruption without a position: RabbitMQ may take kanban before this reader is back. */
        private Start first;
        /** Whether it has read all that came before its start. */
        private boolean caughtUp;

        Reading(boolean withPast) {
            first = withPast ? new Start.Since(clock.instant().minus(LOOK_BACK)) : new Start.Now();
            caughtUp = !withPast;
            if (!withPast) {
                followed.interrupt();
            }
        }

        @Override
        public Start start() {
            Position last = followed.read();
            return last == null
                    ? first
                    : new Start.Behind(last, new Start.Since(clock.instant().minus(LOOK_BACK)));
        }

        @Override
        public void madeAnew() {
            followed.interrupt();
        }

        @Override
        public void opened(long missed) {
            if (first instanceof Start.Now) {
                first = new Start.Since(clock.instant());
            }
            if (missed > 0) {
                followed.interrupt();
            }
            reading(caughtUp);
        }

        @Override
        public void idle() {
            caughtUp = true;
            reading(true);
        }

        @Override
        public void interrupted() {
            reading(false);
        }

        @Override
        public void handle(List<LogEntry> entries) {
            List<LoggedKanban> kanban = entries.stream()
                    .flatMap(entry -> LoggedKanban.of(entry).stream())
                    .toList();
            boolean news = followed.add(kanban, Position.of(entries.getLast()), caughtUp);
            if (answer(kanban) || news) {
                changes.raise();
            }
            if (!caughtUp
                    && !kanban.isEmpty()
                    && clock.millis() - kanban.getLast().finished(clock) < CURRENT.toMillis()) {
                idle();
            }
        }
    }
}

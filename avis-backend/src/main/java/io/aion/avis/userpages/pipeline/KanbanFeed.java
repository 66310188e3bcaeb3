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
 * Reads the kanban log on behalf of all user-defined pages. It stores the data that pages display in
 * {@link FollowedKanban}, and collects the replies to the flows (chains of kanban) that pages have started. Browsers
 * fetch both at their own pace, so they never block the feed.
 *
 * <p>The feed reads continuously if any page displays data, and otherwise only while a browser needs it. Whenever it
 * skips log entries, it marks a <em>gap</em>, so that the stored kanban are not taken for a complete history.
 */
public final class KanbanFeed implements AutoCloseable {

    /**
     * The settings of the feed's own log reader. It delays socket reads by 5 ms to gather entries, but does not wait
     * for a batch to fill. The shared reader batches entries for up to 25 ms, which would delay replies.
     */
    private static final LogReaderSettings SETTINGS = new LogReaderSettings(
            Names.LOG,
            // The prefetch count, and the read delay.
            256,
            Duration.ofMillis(5),
            // The limits of a batch: entries, bytes and waiting time.
            256,
            1 << 20,
            Duration.ZERO,
            // The timeout for the first entry, and the first and the longest retry delay.
            Duration.ofSeconds(20),
            Duration.ofMillis(100),
            Duration.ofSeconds(2));

    /** How long to keep reading after the last use, so that a briefly disconnected browser still gets its replies. */
    private static final Duration LINGER = Duration.ofMinutes(2);
    /**
     * The interval between saves. It is long to limit flash wear. After a crash, unsaved data is read again from the
     * log.
     */
    private static final Duration SAVE_INTERVAL = Duration.ofMinutes(5);
    /** How far back to start, because microservices may send before the feed first starts. */
    private static final Duration LOOK_BACK = Duration.ofMinutes(1);
    /** The feed has caught up when it reads a kanban younger than this. */
    private static final Duration CAUGHT_UP_AGE = Duration.ofSeconds(2);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_KANBAN = 2_000;
    private static final int MAX_BYTES = 4 << 20;

    private final PageDependencies dependencies;
    private final Supplier<ServicesFile> file;
    private final FollowedKanban followed;
    private final ChangeSignal changes;
    private final DataLinks links;
    private final Clock clock;
    /**
     * The recent kanban. A fast flow may end before its sender has received the flow's id and calls {@link #expect}.
     */
    private final RecentItems<LoggedKanban> recent = new RecentItems<>(MAX_KANBAN, MAX_BYTES, LoggedKanban::bytes, 0);
    /**
     * The replies by page name. They are separate, so that a page can neither read nor evict another page's replies.
     */
    private final Map<String, FlowAnswers> answers = new HashMap<>();

    private @Nullable LogReader reader;
    private @Nullable LogFollower follower;
    private long lastUsed = System.nanoTime() - LINGER.toNanos();
    private long lastSave = System.nanoTime();
    private int waiters;
    /** Whether the reader is connected and has caught up. */
    private boolean reading;

    private boolean closed;
    /** Whether any page displays data, so that the feed reads even without a browser. */
    private volatile boolean continuous;

    KanbanFeed(
            PageDependencies dependencies, Supplier<ServicesFile> file, FollowedKanban followed, ChangeSignal changes) {
        this.dependencies = dependencies;
        this.file = file;
        this.followed = followed;
        this.changes = changes;
        clock = dependencies.clock();
        links = new DataLinks(dependencies.token(), clock);
    }

    public ServicesFile file() {
        return file.get();
    }

    /**
     * Applies changes of services.yml, saves periodically, and stops an unused reader. One thread calls this every
     * second.
     */
    public void tick() {
        continuous = followed.configure(file());
        if (continuous) {
            startReader();
        } else {
            stopReader(false);
        }
        if (System.nanoTime() - lastSave >= SAVE_INTERVAL.toNanos()) {
            lastSave = System.nanoTime();
            followed.save();
        }
    }

    /** Starts the reader or keeps it running for a browser. Returns whether the feed has caught up. */
    public synchronized boolean use() {
        lastUsed = System.nanoTime();
        startReader();
        return reading;
    }

    private synchronized void startReader() {
        if (follower == null && !closed) {
            LogReader fresh = new LogReader(dependencies.rabbitMq(), "avis-backend pages", SETTINGS);
            if (waiters > 0) {
                fresh.disableDelay();
            }
            reader = fresh;
            follower = new LogFollower(fresh, new FeedHandler(continuous), clock);
            // New threads would otherwise inherit the class loader of a page's web server, which may stop before them.
            Thread starter = Thread.ofVirtual().unstarted(follower::start);
            starter.setContextClassLoader(KanbanFeed.class.getClassLoader());
            starter.start();
        }
    }

    /** Waits up to five seconds for the feed to catch up, so that no reply can be missed. Returns whether it has. */
    public boolean awaitReading() throws InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        // With a count of -1, the first wait for a change signal returns at once.
        for (long seen = -1; !use(); seen = changes.await(seen, Duration.ofNanos(deadline - System.nanoTime()))) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
        }
        return true;
    }

    /** Registers the start or end of a wait for a reply. The read delay is disabled while any browser waits. */
    public synchronized void trackWaiter(boolean begins) {
        waiters += begins ? 1 : -1;
        if (reader != null && begins && waiters == 1) {
            reader.disableDelay();
        } else if (reader != null && waiters == 0) {
            reader.enableDelay();
        }
    }

    /** Starts waiting for a flow's reply, and checks the kanban of that flow that have already arrived. */
    public synchronized void expect(UserPage page, AskedFlow flow) {
        FlowAnswers replies = answers.computeIfAbsent(
                page.name(),
                _ -> new FlowAnswers(kanban -> kanban.content().map(content -> kanban.toShown(content, links, clock))));
        replies.expect(flow);
        InstanceRoutes routes = InstanceRoutes.of(file());
        recent.since(0).items().stream()
                .filter(kanban -> kanban.trail().flow().equals(flow.id()))
                .forEach(kanban -> replies.onKanban(kanban, routes));
    }

    /** Returns a flow's result, or empty if the flow is still running or belongs to another page. */
    public synchronized Optional<FlowAnswers.Answer> answer(UserPage page, String flow) {
        return Optional.ofNullable(answers.get(page.name())).flatMap(replies -> replies.answer(flow));
    }

    @Override
    public void close() {
        stopReader(true);
        followed.save();
    }

    /**
     * Stops the reader if no browser has used it recently. If {@code closing} is set, stops it in any case and
     * permanently.
     */
    private void stopReader(boolean closing) {
        LogFollower ending;
        synchronized (this) {
            closed |= closing;
            ending = follower;
            if (ending == null || !closing && isUsed()) {
                return;
            }
            follower = null;
            reader = null;
            reading = false;
            recent.markGap();
            answers.clear();
        }
        ending.close();
        if (!continuous) {
            followed.markGap();
        }
    }

    private synchronized boolean isUsed() {
        return System.nanoTime() - lastUsed < LINGER.toNanos();
    }

    /** Passes kanban to the flows that pages are waiting for, and returns whether one of these flows has ended. */
    private synchronized boolean collectReplies(List<LoggedKanban> kanban) {
        if (!isUsed()) {
            recent.markGap();
            answers.clear();
            return false;
        }
        boolean changed = false;
        for (LoggedKanban one : kanban) {
            recent.add(one);
            for (FlowAnswers replies : answers.values()) {
                changed |= replies.onKanban(one, InstanceRoutes.of(file()));
            }
        }
        return changed;
    }

    private void setReading(boolean now) {
        synchronized (this) {
            if (reading == now) {
                return;
            }
            reading = now && follower != null;
        }
        changes.raise();
    }

    private final class FeedHandler implements LogHandler {

        /**
         * Where to start reading if there is no saved position. Once the log has been opened, "now" is replaced by a
         * fixed time. A reconnect then does not skip the kanban that RabbitMQ accepted meanwhile.
         */
        private Start first;
        /** Whether the backlog from before the start has been read. */
        private boolean caughtUp;

        FeedHandler(boolean withPast) {
            first = withPast ? new Start.Since(clock.instant().minus(LOOK_BACK)) : new Start.Now();
            caughtUp = !withPast;
            if (!withPast) {
                followed.markGap();
            }
        }

        @Override
        public Start start() {
            Position last = followed.logPosition();
            return last == null
                    ? first
                    : new Start.After(last, new Start.Since(clock.instant().minus(LOOK_BACK)));
        }

        @Override
        public void recreated() {
            followed.markGap();
        }

        @Override
        public void opened(long missed) {
            if (first instanceof Start.Now) {
                first = new Start.Since(clock.instant());
            }
            if (missed > 0) {
                followed.markGap();
            }
            setReading(caughtUp);
        }

        @Override
        public void idle() {
            caughtUp = true;
            setReading(true);
        }

        @Override
        public void interrupted() {
            setReading(false);
        }

        @Override
        public void handle(List<LogEntry> entries) {
            List<LoggedKanban> kanban = entries.stream()
                    .flatMap(entry -> LoggedKanban.of(entry).stream())
                    .toList();
            boolean changed = followed.add(kanban, Position.of(entries.getLast()), caughtUp);
            if (collectReplies(kanban) || changed) {
                changes.raise();
            }
            if (!caughtUp
                    && !kanban.isEmpty()
                    && clock.millis() - kanban.getLast().sentAt(clock) < CAUGHT_UP_AGE.toMillis()) {
                idle();
            }
        }
    }
}

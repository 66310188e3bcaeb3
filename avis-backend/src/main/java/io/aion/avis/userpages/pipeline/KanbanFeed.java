package io.aion.avis.userpages.pipeline;

import io.aion.avis.userpages.followed.FollowedKanban;
import io.aion.avis.userpages.followed.LoggedKanban;
import io.aion.avis.userpages.followed.RecentItems;
import io.aion.log.LogEntry;
import io.aion.log.LogFollower;
import io.aion.log.LogHandler;
import io.aion.log.LogPosition;
import io.aion.log.LogReader;
import io.aion.log.LogReaderSettings;
import io.aion.log.LogStart;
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
 * Reads the kanban log on behalf of all user-defined pages. The feed stores the data that pages display in
 * {@link FollowedKanban}. It also collects the replies to the flows (chains of kanban) that pages have started.
 * Browsers fetch the data and the replies at their own pace, so they never block the feed.
 *
 * <p>The feed reads continuously if any page displays data, and otherwise only while a browser needs it. Whenever it
 * skips log entries, it marks a <em>gap</em>, so that the stored kanban are not mistaken for a complete history.
 */
public final class KanbanFeed implements AutoCloseable {

    /**
     * The settings of the feed's own log reader. It delays socket reads by 5 ms to gather entries, but does not wait
     * for a batch to fill. The shared reader batches entries for up to 25 ms, which would delay replies.
     */
    private static final LogReaderSettings READER_SETTINGS = new LogReaderSettings(
            Names.LOG_STREAM,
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
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);
    /**
     * The interval between saves. It is long to limit flash wear. After a crash, unsaved data is read again from the
     * log.
     */
    private static final Duration SAVE_INTERVAL = Duration.ofMinutes(5);
    /** How far back to start, because microservices may send before the feed first starts. */
    private static final Duration LOOK_BACK = Duration.ofMinutes(1);
    /** The feed has caught up when it reads a kanban younger than this. */
    private static final Duration MAX_CAUGHT_UP_AGE = Duration.ofSeconds(2);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_RECENT_KANBAN = 2_000;
    private static final int MAX_RECENT_BYTES = 4 << 20;

    private final PageDependencies dependencies;
    private final Supplier<ServicesFile> servicesFile;
    private final FollowedKanban pageData;
    private final ChangeSignal changes;
    private final DataLinks links;
    private final Clock clock;
    /**
     * The recent kanban. They are kept because a fast flow may end before its sender has received the flow's id and has
     * called {@link #trackReply}.
     */
    private final RecentItems<LoggedKanban> recent =
            new RecentItems<>(MAX_RECENT_KANBAN, MAX_RECENT_BYTES, LoggedKanban::sizeInBytes, 0);
    /**
     * The replies by page name. They are separate, so that a page can neither read nor evict another page's replies.
     */
    private final Map<String, FlowReplies> repliesByPage = new HashMap<>();

    private @Nullable LogReader reader;
    private @Nullable LogFollower follower;
    private long lastUsedNanos = System.nanoTime() - IDLE_TIMEOUT.toNanos();
    private long lastSaveNanos = System.nanoTime();
    private int replyWaiters;
    /** Whether the reader is connected and has caught up. */
    private boolean isUpToDate;

    private boolean closed;
    /** Whether any page displays data, so that the feed reads even without a browser. */
    private volatile boolean readsContinuously;

    KanbanFeed(
            PageDependencies dependencies,
            Supplier<ServicesFile> servicesFile,
            FollowedKanban pageData,
            ChangeSignal changes) {
        this.dependencies = dependencies;
        this.servicesFile = servicesFile;
        this.pageData = pageData;
        this.changes = changes;
        clock = dependencies.clock();
        links = new DataLinks(dependencies.token(), clock);
    }

    public ServicesFile servicesFile() {
        return servicesFile.get();
    }

    /**
     * Applies changes of services.yml, saves periodically, and stops an unused reader. One thread calls this every
     * second.
     */
    public void tick() {
        readsContinuously = pageData.configure(servicesFile());
        if (readsContinuously) {
            startReader();
        } else {
            // Stop the reader only if it is idle.
            stopReader(false);
        }
        if (System.nanoTime() - lastSaveNanos >= SAVE_INTERVAL.toNanos()) {
            lastSaveNanos = System.nanoTime();
            pageData.save();
        }
    }

    /** Starts the reader or keeps it running for a browser. Returns whether the feed has caught up. */
    public synchronized boolean keepAlive() {
        lastUsedNanos = System.nanoTime();
        startReader();
        return isUpToDate;
    }

    private synchronized void startReader() {
        if (follower == null && !closed) {
            LogReader newReader = new LogReader(dependencies.rabbitMq(), "avis-backend pages", READER_SETTINGS);
            if (replyWaiters > 0) {
                newReader.disableDelay();
            }
            reader = newReader;
            follower = new LogFollower(newReader, new FeedHandler(readsContinuously), clock);
            // New threads would otherwise inherit the class loader of a page's web server, which may stop before them.
            Thread starter = Thread.ofVirtual().unstarted(follower::start);
            starter.setContextClassLoader(KanbanFeed.class.getClassLoader());
            starter.start();
        }
    }

    /** Waits up to five seconds for the feed to catch up, so that no reply can be missed. Returns whether it has. */
    public boolean awaitUpToDate() throws InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        // With a count of -1, the first wait for a change signal returns at once.
        for (long signalCount = -1;
                !keepAlive();
                signalCount = changes.await(signalCount, Duration.ofNanos(deadline - System.nanoTime()))) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
        }
        return true;
    }

    /** Registers the start or end of a wait for a reply. The read delay is disabled while any browser waits. */
    public synchronized void trackWaiter(boolean isWaiting) {
        replyWaiters += isWaiting ? 1 : -1;
        if (reader != null && isWaiting && replyWaiters == 1) {
            reader.disableDelay();
        } else if (reader != null && replyWaiters == 0) {
            reader.enableDelay();
        }
    }

    /** Starts waiting for a flow's reply, and checks the kanban of that flow that have already arrived. */
    public synchronized void trackReply(UserPage page, ReplyTracker tracker) {
        FlowReplies replies = repliesByPage.computeIfAbsent(
                page.name(),
                _ -> new FlowReplies(kanban -> kanban.content().map(content -> kanban.toShown(content, links, clock))));
        replies.track(tracker);
        InstanceRoutes routes = InstanceRoutes.of(servicesFile());
        recent.since(0).items().stream()
                .filter(kanban -> kanban.trail().flow().equals(tracker.flowId()))
                .forEach(kanban -> replies.onKanban(kanban, routes));
    }

    /**
     * Returns a flow's result. Returns empty if the flow is still running or belongs to another page, or if the result
     * has been discarded.
     */
    public synchronized Optional<FlowReplies.FlowResult> flowResult(UserPage page, String flowId) {
        return Optional.ofNullable(repliesByPage.get(page.name())).flatMap(replies -> replies.result(flowId));
    }

    @Override
    public void close() {
        stopReader(true);
        pageData.save();
    }

    /**
     * Stops the reader if no browser has used it recently. If {@code isClosing} is set, stops it in any case and
     * permanently.
     */
    private void stopReader(boolean isClosing) {
        LogFollower followerToClose;
        synchronized (this) {
            closed |= isClosing;
            followerToClose = follower;
            if (followerToClose == null || !isClosing && isRecentlyUsed()) {
                return;
            }
            follower = null;
            reader = null;
            isUpToDate = false;
            recent.markGap();
            repliesByPage.clear();
        }
        followerToClose.close();
        if (!readsContinuously) {
            pageData.markGap();
        }
    }

    private synchronized boolean isRecentlyUsed() {
        return System.nanoTime() - lastUsedNanos < IDLE_TIMEOUT.toNanos();
    }

    /**
     * Passes kanban to the flows that pages are waiting for, and returns whether one of these flows has ended. If no
     * browser has used the feed recently, discards the recent kanban and all replies instead.
     */
    private synchronized boolean collectReplies(List<LoggedKanban> kanban) {
        if (!isRecentlyUsed()) {
            recent.markGap();
            repliesByPage.clear();
            return false;
        }
        boolean hasFlowEnded = false;
        for (LoggedKanban logged : kanban) {
            recent.add(logged);
            for (FlowReplies replies : repliesByPage.values()) {
                hasFlowEnded |= replies.onKanban(logged, InstanceRoutes.of(servicesFile()));
            }
        }
        return hasFlowEnded;
    }

    private void setUpToDate(boolean value) {
        synchronized (this) {
            if (isUpToDate == value) {
                return;
            }
            isUpToDate = value && follower != null;
        }
        changes.raise();
    }

    private final class FeedHandler implements LogHandler {

        /**
         * Where to start reading if there is no saved position. Once the log has been opened, {@link LogStart.Now} is
         * replaced by a fixed time. A later reconnect therefore does not skip the kanban that arrived while
         * disconnected.
         */
        private LogStart initialStart;
        /** Whether the backlog from before the start has been read. */
        private boolean caughtUp;

        FeedHandler(boolean shouldLookBack) {
            initialStart = shouldLookBack ? new LogStart.Since(clock.instant().minus(LOOK_BACK)) : new LogStart.Now();
            caughtUp = !shouldLookBack;
            if (!shouldLookBack) {
                pageData.markGap();
            }
        }

        @Override
        public LogStart startPoint() {
            LogPosition savedPosition = pageData.logPosition();
            return savedPosition == null
                    ? initialStart
                    : new LogStart.After(
                            savedPosition, new LogStart.Since(clock.instant().minus(LOOK_BACK)));
        }

        @Override
        public void onRecreated() {
            pageData.markGap();
        }

        @Override
        public void onOpened(long missedEntries) {
            if (initialStart instanceof LogStart.Now) {
                initialStart = new LogStart.Since(clock.instant());
            }
            if (missedEntries > 0) {
                pageData.markGap();
            }
            setUpToDate(caughtUp);
        }

        @Override
        public void onIdle() {
            caughtUp = true;
            setUpToDate(true);
        }

        @Override
        public void onFailure() {
            setUpToDate(false);
        }

        @Override
        public void handle(List<LogEntry> entries) {
            List<LoggedKanban> kanban = entries.stream()
                    .flatMap(entry -> LoggedKanban.of(entry).stream())
                    .toList();
            boolean changed = pageData.add(kanban, LogPosition.of(entries.getLast()), caughtUp);
            if (collectReplies(kanban) || changed) {
                changes.raise();
            }
            if (!caughtUp
                    && !kanban.isEmpty()
                    && clock.millis() - kanban.getLast().sentAt(clock) < MAX_CAUGHT_UP_AGE.toMillis()) {
                onIdle();
            }
        }
    }
}

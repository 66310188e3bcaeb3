package io.aion.avis.picks;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.logs.store.LogStore;
import io.aion.avis.logs.store.LogWriter;
import io.aion.avis.picks.rules.PickRule;
import io.aion.avis.picks.rules.RuleTimeBudget;
import io.aion.avis.picks.state.PickLimits;
import io.aion.avis.picks.state.PickTime;
import io.aion.avis.picks.state.Picks;
import io.aion.avis.picks.state.StoredService;
import io.aion.threads.Threads;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Reads all log lines on one thread, and maintains the picks (important lines). New lines come from the
 * {@link LineFeed}. After a restart, or if the feed has dropped lines, the picker catches up from the log store.
 *
 * <p>The picker saves its state only after the lines that it covers are stored. The state records the last of these
 * lines, so each line is counted once even after a crash.
 *
 * <p>{@link Picks} decides what is important, partly by the user's rules. A periodic <em>tick</em> lets it detect
 * silence and bursts of lines, and complete multi-line entries such as stack traces.
 */
public final class Picker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Picker.class);

    /** The maximum backlog, which takes a few seconds to process. Older lines are skipped. */
    private static final int MAX_BACKLOG_LINES = 200_000;

    private static final long TICK_INTERVAL_MILLIS = 1_000;
    /** The tick interval while no lines arrive. */
    private static final long IDLE_TICK_INTERVAL_MILLIS = 5_000;
    /**
     * The time after the last line at which ticks slow down. It exceeds the 10 s for which an incomplete stack trace is
     * held.
     */
    private static final long IDLE_AFTER_MILLIS = 15_000;
    /** A long interval limits flash wear. State lost in a crash is rebuilt from the logs. */
    private static final long SAVE_INTERVAL_MILLIS = 60_000;

    private static final int MAX_UNSAVED_LINES = 100_000;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final LineFeed feed;
    private final LineHistory history;
    private final PickStore store;
    private final RuleTimeBudget budget = new RuleTimeBudget(System::nanoTime);
    private final Clock clock;
    private final Thread thread =
            Thread.ofVirtual().name("picker").unstarted(() -> Threads.runUntilInterrupted(this::run));
    /** Guarded by this. */
    private final Picks picks;

    private Set<String> runningServices = Set.of();
    private long changeCount;
    private long unsavedLines;
    private long lastSaveMillis;
    private long lastTickMillis;
    private long lastLineMillis;
    private volatile long microserviceLineCount;
    private volatile boolean saveRequested;
    private volatile boolean loaded;
    private volatile boolean closed;
    private volatile String problem = "";

    public Picker(LineFeed feed, LogWriter writer, BlockIndex index, LogStore logs, PickLimits limits, Clock clock) {
        this.feed = feed;
        this.history = new LineHistory(writer, index, logs);
        this.store = new PickStore(logs);
        this.picks = new Picks(limits, budget);
        this.clock = clock;
    }

    /** Starts the thread, without waiting for MongoDB. */
    public void start() {
        thread.start();
    }

    /** Returns the current storage error, or an empty string. */
    public String problem() {
        return problem;
    }

    /** Returns whether the saved state has been loaded. */
    boolean isLoaded() {
        return loaded;
    }

    /** Returns the number of lines that the rules skipped because they exceeded their time budget. */
    long skippedLineCount() {
        return budget.skippedLines();
    }

    /** Returns the number of lines received from AION's microservices. */
    long microserviceLineCount() {
        return microserviceLineCount;
    }

    /** Returns the wall-clock time and the monotonic time, both in milliseconds. */
    private PickTime now() {
        return new PickTime(clock.millis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    private void run() throws InterruptedException {
        load();
        while (!closed) {
            processNextBatch();
        }
        save();
    }

    private void load() throws InterruptedException {
        while (!closed && !loaded) {
            try {
                List<StoredService> stored = store.load();
                synchronized (this) {
                    stored.forEach(service -> picks.restore(service, now()));
                }
                loaded = true;
                problem = "";
            } catch (DataAccessException e) {
                reportFailureAndWait("could not read the stored list of important log lines", e);
            }
        }
    }

    /** Processes the next batch of lines, runs the time-based checks (a tick), and saves the state if that is due. */
    private void processNextBatch() throws InterruptedException {
        try {
            if (feed.hasMissedLines()) {
                catchUp();
            }
            List<StoredLine> lines = feed.poll(
                    now().monotonicMillis() - lastLineMillis < IDLE_AFTER_MILLIS
                            ? TICK_INTERVAL_MILLIS
                            : IDLE_TICK_INTERVAL_MILLIS);
            PickTime now = now();
            lastLineMillis = lines.isEmpty() ? lastLineMillis : now.monotonicMillis();
            synchronized (this) {
                lines.forEach(line -> processLine(line, now));
                unsavedLines += lines.size();
                if (now.monotonicMillis() - lastTickMillis >= TICK_INTERVAL_MILLIS) {
                    lastTickMillis = now.monotonicMillis();
                    picks.tick(now, this::isStopped, history.isStoreFailing());
                }
            }
            if (saveRequested
                    || now.monotonicMillis() - lastSaveMillis >= SAVE_INTERVAL_MILLIS
                    || unsavedLines >= MAX_UNSAVED_LINES) {
                save();
            }
        } catch (DataAccessException e) {
            feed.markMissed();
            reportFailureAndWait("could not reread the stored log lines", e);
        }
    }

    private void processLine(StoredLine line, PickTime now) {
        try {
            // Only lines of AION's microservices have an instance number.
            microserviceLineCount += line.line().instanceNumber() > 0 ? 1 : 0;
            picks.add(line, now);
        } catch (RuntimeException e) {
            // One bad line must not stop the processing of the others.
            LOG.error(
                    "could not check whether log line {} of the microservice {} is important, so the line was skipped",
                    line.sequence(),
                    line.line().service(),
                    e);
        }
    }

    /** Processes the lines that were stored while the picker was stopped or too slow. */
    private void catchUp() throws InterruptedException {
        if (!history.awaitStored()) {
            Thread.sleep(TICK_INTERVAL_MILLIS);
            return;
        }
        feed.resume();
        // Wait again, so that no line is lost: lines from before resume() are then stored, and later ones are in the
        // feed.
        if (!history.awaitStored()) {
            feed.markMissed();
            return;
        }
        List<Block> blocks = query(state -> history.newestBlocks(
                block -> block.lastSequence() >= state.nextSequence(block.service()), MAX_BACKLOG_LINES));
        for (Block block : blocks) {
            List<StoredLine> lines = history.readLines(block);
            lastLineMillis = now().monotonicMillis();
            synchronized (this) {
                lines.forEach(line ->
                        processLine(line, new PickTime(LineHistory.plausibleTimestamp(block, line), lastLineMillis)));
                unsavedLines += lines.size();
            }
        }
        synchronized (this) {
            picks.markCaughtUp();
        }
        problem = "";
    }

    private void save() throws InterruptedException {
        List<StoredService> changed = query(Picks::takeChanged);
        saveRequested = false;
        lastSaveMillis = now().monotonicMillis();
        unsavedLines = 0;
        if (changed.isEmpty()) {
            return;
        }
        boolean written = false;
        try {
            if (history.awaitStored()) {
                store.write(changed);
                written = true;
                problem = "";
            }
        } catch (DataAccessException e) {
            reportFailureAndWait("could not store the list of important log lines", e);
        } finally {
            if (!written) {
                synchronized (this) {
                    picks.markUnsaved(changed);
                }
            }
        }
    }

    private void reportFailureAndWait(String message, DataAccessException e) throws InterruptedException {
        if (problem.isEmpty()) {
            LOG.warn("{}: {}", message, e.getMessage());
        }
        problem = message + ": " + e.getMessage();
        if (!closed) {
            Thread.sleep(TICK_INTERVAL_MILLIS);
        }
    }

    /** Runs a query on the picks under the lock. */
    synchronized <T> T query(Function<Picks, T> query) {
        return query.apply(picks);
    }

    interface PicksMutation<T, E extends Exception> {
        T apply(Picks picks) throws E;
    }

    /** Applies a change under the lock, and triggers an immediate save. */
    <T, E extends Exception> T change(PicksMutation<T, E> change) throws E {
        T result;
        synchronized (this) {
            result = change.apply(picks);
            changeCount++;
        }
        saveRequested = true;
        feed.wake();
        return result;
    }

    /** Replaces the rules. */
    synchronized void setRules(List<PickRule> rules) {
        picks.setRules(rules, now());
    }

    /** Returns a number that increases with every new pick or change, and when the saved state is loaded. */
    synchronized long version() {
        return picks.pickedCount() + changeCount + (loaded ? 1 : 0);
    }

    /** Returns whether a microservice is not running, so that no output is expected from it. */
    synchronized boolean isStopped(String name) {
        return !runningServices.contains(name);
    }

    /** Sets the names of the running microservices. */
    synchronized void setRunning(Set<String> names) {
        runningServices = names;
    }

    /** Records that an instance crashed at {@code exitTime}, in epoch milliseconds. Ignores a repeated report. */
    void recordCrash(String service, int instanceNumber, int copy, int exitCode, long exitTime)
            throws InterruptedException {
        // An instance may run as several concurrent copies, and each copy needs its own key. The low 16 bits hold the
        // instance number, and the high bits the copy's index. The first copy's key is thus the instance number.
        int instanceKey = (copy - 1) << 16 | instanceNumber;
        if (loaded
                && !query(state -> state.isKnownCrash(service, instanceKey, exitTime, now()))
                && history.awaitStored()) {
            List<StoredLine> lastLines = history.linesBeforeExit(service, instanceNumber, exitTime);
            change(state -> {
                state.recordCrash(service, instanceKey, exitCode, exitTime, lastLines, now());
                return true;
            });
        }
    }

    /** Saves the state if MongoDB is reachable. Otherwise the next start rebuilds it from the logs. */
    @Override
    public void close() {
        closed = true;
        feed.wake();
        if (!loaded || !problem.isEmpty() || !Threads.join(thread, CLOSE_TIMEOUT)) {
            thread.interrupt();
        }
    }
}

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
    private static final int MAX_BACKLOG = 200_000;

    private static final long TICK_MILLIS = 1_000;
    /** The tick interval while no lines arrive. */
    private static final long SLOW_TICK_MILLIS = 5_000;
    /**
     * The time after the last line at which ticks slow down. It exceeds the 10 s for which an incomplete stack trace is
     * held.
     */
    private static final long AWAKE_MILLIS = 15_000;
    /** A long interval limits flash wear. State lost in a crash is rebuilt from the logs. */
    private static final long SAVE_MILLIS = 60_000;

    private static final int SAVE_LINES = 100_000;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final LineFeed feed;
    private final LineHistory history;
    private final PickStore store;
    private final RuleTimeBudget budget = new RuleTimeBudget(System::nanoTime);
    private final Clock clock;
    private final Thread thread = Thread.ofVirtual().name("picker").unstarted(this::run);
    /** Guarded by this. */
    private final Picks picks;

    private Set<String> running = Set.of();
    private long changes;
    private long unsavedLines;
    private long lastSave;
    private long lastTick;
    private long lastLineAt;
    private volatile long microserviceLines;
    private volatile boolean saveNow;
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
    long skipped() {
        return budget.skipped();
    }

    /** Returns the number of lines received from AION's microservices. */
    long microserviceLines() {
        return microserviceLines;
    }

    /** Returns the wall-clock time and the monotonic time, both in milliseconds. */
    private PickTime now() {
        return new PickTime(clock.millis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    private void run() {
        try {
            load();
            while (!closed) {
                step();
            }
            save();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void load() throws InterruptedException {
        while (!closed && !loaded) {
            try {
                List<StoredService> stored = store.load();
                synchronized (this) {
                    stored.forEach(one -> picks.restore(one, now()));
                }
                loaded = true;
                problem = "";
            } catch (DataAccessException e) {
                failed("what was picked before can't be read", e);
            }
        }
    }

    /** Processes the next batch of lines, runs the time-based checks (a tick), and saves the state if that is due. */
    private void step() throws InterruptedException {
        try {
            if (feed.hasMissed()) {
                catchUp();
            }
            List<StoredLine> lines =
                    feed.next(now().steady() - lastLineAt < AWAKE_MILLIS ? TICK_MILLIS : SLOW_TICK_MILLIS);
            PickTime now = now();
            lastLineAt = lines.isEmpty() ? lastLineAt : now.steady();
            synchronized (this) {
                lines.forEach(line -> add(line, now));
                unsavedLines += lines.size();
                if (now.steady() - lastTick >= TICK_MILLIS) {
                    lastTick = now.steady();
                    picks.tick(now, this::isStopped, history.isFailing());
                }
            }
            if (saveNow || now.steady() - lastSave >= SAVE_MILLIS || unsavedLines >= SAVE_LINES) {
                save();
            }
        } catch (DataAccessException e) {
            feed.markMissed();
            failed("lines can't be read again", e);
        }
    }

    private void add(StoredLine line, PickTime now) {
        try {
            // Only lines of AION's microservices have an instance number.
            microserviceLines += line.line().number() > 0 ? 1 : 0;
            picks.add(line, now);
        } catch (RuntimeException e) {
            // One bad line must not stop the processing of the others.
            LOG.error(
                    "line {} of {} was not looked at", line.place(), line.line().service(), e);
        }
    }

    /** Processes the lines that were stored while the picker was stopped or too slow. */
    private void catchUp() throws InterruptedException {
        if (!history.awaitStored()) {
            Thread.sleep(TICK_MILLIS);
            return;
        }
        feed.resume();
        // Wait again, so that no line is lost: lines from before resume() are then stored, and later ones are in the
        // feed.
        if (!history.awaitStored()) {
            feed.markMissed();
            return;
        }
        List<Block> blocks = query(
                state -> history.newest(block -> block.last() >= state.nextSequence(block.service()), MAX_BACKLOG));
        for (Block block : blocks) {
            List<StoredLine> lines = history.lines(block);
            lastLineAt = now().steady();
            synchronized (this) {
                lines.forEach(line -> add(line, new PickTime(LineHistory.timestamp(block, line), lastLineAt)));
                unsavedLines += lines.size();
            }
        }
        synchronized (this) {
            picks.caughtUp();
        }
        problem = "";
    }

    private void save() throws InterruptedException {
        List<StoredService> changed = query(Picks::takeChanged);
        saveNow = false;
        lastSave = now().steady();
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
            failed("what was picked can't be stored", e);
        } finally {
            if (!written) {
                synchronized (this) {
                    picks.markUnsaved(changed);
                }
            }
        }
    }

    private void failed(String message, DataAccessException e) throws InterruptedException {
        if (problem.isEmpty()) {
            LOG.warn("{}: {}", message, e.getMessage());
        }
        problem = message + ": " + e.getMessage();
        if (!closed) {
            Thread.sleep(TICK_MILLIS);
        }
    }

    /** Runs a query on the picks under the lock. */
    synchronized <T> T query(Function<Picks, T> query) {
        return query.apply(picks);
    }

    interface Change<T, E extends Exception> {
        T apply(Picks picks) throws E;
    }

    /** Applies a change under the lock, and triggers an immediate save. */
    <T, E extends Exception> T change(Change<T, E> change) throws E {
        T answer;
        synchronized (this) {
            answer = change.apply(picks);
            changes++;
        }
        saveNow = true;
        feed.wake();
        return answer;
    }

    /** Replaces the rules. */
    synchronized void setRules(List<PickRule> rules) {
        picks.setRules(rules, now());
    }

    /** Returns a number that increases with every new pick or change, and when the saved state is loaded. */
    synchronized long version() {
        return picks.count() + changes + (loaded ? 1 : 0);
    }

    /** Returns whether a microservice is not running, so that no output is expected from it. */
    synchronized boolean isStopped(String name) {
        return !running.contains(name);
    }

    /** Sets the names of the running microservices. */
    synchronized void setRunning(Set<String> names) {
        running = names;
    }

    /** Records that an instance crashed at {@code date}, in epoch milliseconds. Ignores a repeated report. */
    void recordCrash(String service, int number, int copy, int code, long date) throws InterruptedException {
        // An instance may run as several concurrent copies, and each copy needs its own key. The low 16 bits hold the
        // instance number, and the high bits the copy's index. The first copy's key is thus the instance number.
        int instance = (copy - 1) << 16 | number;
        if (loaded && !query(state -> state.isKnownCrash(service, instance, date, now())) && history.awaitStored()) {
            List<StoredLine> last = history.beforeExit(service, number, date);
            change(state -> {
                state.recordCrash(service, instance, code, date, last, now());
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

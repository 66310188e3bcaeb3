package io.aion.sweeper.sweep;

import io.aion.services.Fault;
import io.aion.spring.AtomicFile;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.files.OpenFiles;
import io.aion.sweeper.files.RulesSource;
import io.aion.sweeper.rules.FileVerdict;
import io.aion.sweeper.rules.FullDiskPause;
import io.aion.sweeper.rules.NamePattern;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.rules.RuleSet;
import io.aion.sweeper.rules.SweepRule;
import io.aion.sweeper.rules.SweepTime;
import io.aion.sweeper.rules.Timetable;
import io.aion.sweeper.tables.DatabasePaths;
import io.aion.sweeper.tables.Tables;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.sweeper.watch.DataPaths;
import io.aion.time.SteadyClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes old files (a sweep) on the rules' schedules, when a disk is full, and on request. One thread runs the sweeps
 * in sequence. A sweep deletes before it writes anything, so it works on a disk without a free byte or inode.
 *
 * <p>A rule says which files may be deleted, and is referred to by its index in the {@link RuleSet}. The user's rules
 * come first. The built-in rules after them delete only when a disk is full. A {@link Volume} describes one disk,
 * including the space that must be freed on it.
 */
public final class Sweeper implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Sweeper.class);

    /** The folder in AION's home that has one file per secret. */
    public static final String SECRETS = "secrets";

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final int QUICK_CHECKS = 10;

    private final Path home;
    private final SweepSettings settings;
    private final RulesSource source;
    private final KeptFiles kept;
    private final FilesInUse inUse;
    private final Tables tables;
    private final History history;
    private final Clock clock;
    private final SteadyClock steady;
    private final SweepClock sweepClock;
    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("data-sweeper").factory());
    private final AtomicLong files = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private volatile Tally lastTally = new Tally();

    /** Tracks which rules are due. Only the sweeper's thread uses this field and the next three. */
    private final Timetable timetable = new Timetable(ZoneId.systemDefault());

    private final FullDiskPause pause = new FullDiskPause();
    /**
     * Whether the last sweep of a full disk deleted nothing. This flag and {@link #lastFailure} suppress repeated
     * warnings.
     */
    private boolean stuck;

    private String lastFailure = "";
    private volatile boolean closed;

    /**
     * Creates a sweeper. Scheduled sweeps begin with {@link #start()}.
     *
     * @param home AION's home folder
     * @param stateDir folder of the sweeper's state files
     * @param inUse the files that kanban need
     */
    public Sweeper(
            Path home,
            Path stateDir,
            SweepSettings settings,
            RulesSource source,
            KeptFiles kept,
            FilesInUse inUse,
            Clock clock) {
        this.home = home;
        this.settings = settings;
        this.source = source;
        this.kept = kept;
        this.inUse = inUse;
        this.tables = new Tables(home.resolve(SECRETS), new DataPaths(home));
        this.clock = clock;
        this.steady = new SteadyClock(clock);
        this.history = new History(new AtomicFile(stateDir.resolve("sweeps")));
        this.sweepClock = new SweepClock(home.resolve(RuleScope.DATA), clock, steady);
    }

    /** Starts the periodic checks. */
    public void start() {
        long every = settings.every().toMillis();
        executor.scheduleWithFixedDelay(this::check, every, every, TimeUnit.MILLISECONDS);
        executor.scheduleWithFixedDelay(
                this::quickCheck, every / QUICK_CHECKS, every / QUICK_CHECKS, TimeUnit.MILLISECONDS);
    }

    /** Runs a sweep with all rules now. */
    public Future<Swept> sweep() {
        return executor.submit(() -> {
            source.reload();
            Swept swept = runSweep(Swept.Cause.asked, ruleSet(), rule -> true, volumes(), sweepClock.now());
            source.save();
            return swept;
        });
    }

    /**
     * Deletes the files in a folder now, except those that the user's rules {@linkplain SweepRule#protects protect}.
     *
     * @param folder relative to AION's home
     * @param recursive whether to include subfolders
     * @param except names of the files to keep
     */
    public Future<Swept> emptyFolder(String folder, boolean recursive, NamePattern except) {
        return executor.submit(() -> {
            source.reload();
            RuleSet set = RuleSet.emptying(
                    folder, recursive, except, source.rules(), settings.payloadKeep(), settings.grace());
            List<Volume> disks = volumes().stream().map(Volume::withoutNeed).toList();
            return runSweep(Swept.Cause.asked, set, rule -> rule < set.userRules(), disks, sweepClock.now());
        });
    }

    /** Previews what {@link #sweep()} would do. */
    public Future<SweepPlan> plan() {
        FutureTask<SweepPlan> plan = new FutureTask<>(this::buildPlan);
        Thread.ofPlatform().daemon().name("data-sweeper-plan").start(plan);
        return plan;
    }

    /** Returns the most recent sweeps, newest first. */
    public List<Swept> history() {
        return history.all();
    }

    /** Returns the number of files deleted since startup. */
    public long files() {
        return files.get();
    }

    /** Returns the number of bytes deleted since startup. */
    public long bytes() {
        return bytes.get();
    }

    /** Returns how many files the last sweep kept for the given reason. */
    public long keptCount(FileVerdict reason) {
        return lastTally.countOf(reason);
    }

    /** Stops the running sweep after its current file. */
    @Override
    public void close() {
        closed = true;
        executor.shutdownNow();
        try {
            if (!executor.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn("the sweep in work did not end within {} s", STOP_TIMEOUT.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sweeps if a rule is due or a disk is full. Catches exceptions, because they would cancel the schedule. */
    private void check() {
        try {
            source.reload();
            RuleSet set = ruleSet();
            SweepTime now = sweepClock.now();
            List<Volume> disks = volumes();
            double used = Volume.fullest(disks);
            if (used > settings.full() && pause.isOver(used, steady.now())) {
                sweepFullDisk(set, disks, now, used);
            } else {
                sweepDueRules(set, disks, now);
            }
            source.save();
            if (Files.isDirectory(home.resolve(RuleScope.DATA))) {
                sweepClock.save(now);
            }
        } catch (RuntimeException e) {
            log.error("a sweep failed; the next one tries again", e);
        }
    }

    /** Checks only the free bytes. This is cheap enough to run often, and a disk can fill quickly. */
    private void quickCheck() {
        double used = Volume.usedPercent(home);
        if (used > settings.full() && pause.isOver(used, steady.now())) {
            check();
        }
    }

    private void sweepFullDisk(RuleSet set, List<Volume> disks, SweepTime now, double used) {
        Swept swept = runSweep(Swept.Cause.full, set, rule -> true, disks, now);
        // Pause for at least ten times the sweep's duration, so that sweeps do not keep the disk busy.
        Duration shortest = Duration.ofMillis(Math.max(settings.pause().toMillis(), 10 * swept.millis()));
        pause.begin(used, steady.now().plus(shortest));
        if (swept.files() == 0 && !stuck) {
            log.warn("the disk of {} is full, and no file may go; 'aionctl sweep plan' says why", home);
        }
        stuck = swept.files() == 0;
    }

    private void sweepDueRules(RuleSet set, List<Volume> disks, SweepTime now) {
        Set<Integer> due = timetable.due(set.rules().subList(0, set.userRules()), clock.instant(), steady.now());
        if (!due.isEmpty()) {
            List<Volume> notFull = disks.stream().map(Volume::withoutNeed).toList();
            runSweep(Swept.Cause.rule, set, due::contains, notFull, now);
        }
    }

    private Swept runSweep(Swept.Cause cause, RuleSet set, IntPredicate due, List<Volume> disks, SweepTime now) {
        Instant begin = steady.now();
        Instant at = clock.instant();
        // The last argument of newRun is the disk usage above which the sweep runs at full speed. A sweep of a full
        // disk passes 0, so it is never throttled.
        Tally tally = newRun(set, due, now, databasePaths(set, due), cause == Swept.Cause.full ? 0 : settings.full())
                .run(SweepPass.Purpose.DELETE, disks);
        timetable.markRun(
                IntStream.range(0, set.userRules())
                        .filter(due)
                        .mapToObj(set.rules()::get)
                        .toList(),
                steady.now());
        lastTally = tally;
        files.addAndGet(tally.files());
        bytes.addAndGet(tally.bytes());
        long millis = Duration.between(begin, steady.now()).toMillis();
        Swept swept = new Swept(at, cause, tally.files(), tally.bytes(), millis, tally.failed(), tally.troubles());
        report(swept);
        return swept;
    }

    private void report(Swept swept) {
        if (swept.notable()) {
            history.add(swept);
        }
        if (swept.files() > 0) {
            log.info("deleted {} files with {} bytes in {} ms", swept.files(), swept.bytes(), swept.millis());
        }
        String first = swept.troubles().isEmpty() ? "" : swept.troubles().getFirst();
        if (!first.isEmpty() && !first.equals(lastFailure)) {
            log.warn("{} files or folders could not be swept: {}", swept.failed(), first);
        }
        lastFailure = first;
    }

    private SweepRun newRun(RuleSet set, IntPredicate due, SweepTime now, DatabasePaths listed, double hurryAbove) {
        return new SweepRun(
                home, set, due, now, kept, new FileUsers(inUse, new OpenFiles(), listed), () -> closed, hurryAbove);
    }

    /**
     * Reads the paths that the user's database protects, if a user rule is due. Each sweep reads them again, so that
     * newly listed files are protected.
     */
    private DatabasePaths databasePaths(RuleSet set, IntPredicate due) {
        boolean needed = IntStream.range(0, set.userRules()).anyMatch(due);
        return source.database().filter(database -> needed).map(tables::read).orElse(DatabasePaths.NOTHING);
    }

    private synchronized SweepPlan buildPlan() {
        source.reload();
        RuleSet set = ruleSet();
        SweepTime now = sweepClock.now();
        List<Volume> disks = volumes();
        DatabasePaths listed = databasePaths(set, rule -> true);
        Tally tally = newRun(set, rule -> true, now, listed, settings.full()).run(SweepPass.Purpose.PLAN, disks);
        return new SweepPlan(
                disks.stream().map(Volume::toView).toList(),
                tally.lines(set.rules().stream().map(SweepRule::name).toList(), set.userRules()),
                source.faults().stream().map(Fault::toString).toList(),
                tally.troubles(),
                Stream.of(now.hasJumped() ? SweepClock.JUMP_NOTE : "", inUse.note(), listed.note())
                        .filter(note -> !note.isEmpty())
                        .collect(Collectors.joining("\n")));
    }

    private List<Volume> volumes() {
        return Volume.scan(home, settings.full(), settings.enough());
    }

    private RuleSet ruleSet() {
        return new RuleSet(source.rules(), settings.payloadKeep(), settings.grace());
    }
}

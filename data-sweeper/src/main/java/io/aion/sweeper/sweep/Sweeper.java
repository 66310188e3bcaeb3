package io.aion.sweeper.sweep;

import io.aion.cache.CacheSettings;
import io.aion.services.Fault;
import io.aion.spring.AtomicFile;
import io.aion.spring.SerialScheduler;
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
import io.aion.sweeper.rules.SweepTimetable;
import io.aion.sweeper.tables.DatabasePaths;
import io.aion.sweeper.tables.IgnoreTableReader;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.sweeper.watch.DataPaths;
import io.aion.time.SteadyClock;
import java.net.URI;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs sweeps, which delete old files. A sweep starts when a rule is due, when a disk is full, or on request. One
 * thread runs the sweeps in sequence. A sweep deletes before it writes anything, so it works on a disk without a free
 * byte or inode.
 *
 * <p>A rule says which files may be deleted, and is referred to by its index in the {@link RuleSet}. The user's rules
 * come first. The built-in rules after them delete only when a disk is full. A {@link Volume} describes one disk,
 * including the space that must be freed on it.
 */
public final class Sweeper implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Sweeper.class);

    /** The folder in AION's home that has one file per secret. */
    public static final String SECRETS_DIR = "secrets";

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final int QUICK_CHECKS_PER_CHECK = 10;

    private final Path home;
    private final SweepSettings settings;
    private final RulesSource rulesSource;
    private final KeptFiles keptFiles;
    private final FilesInUse filesInUse;
    private final IgnoreTableReader tableReader;
    private final SweepHistory history;
    private final Clock clock;
    private final SteadyClock steadyClock;
    private final SweepClock sweepClock;
    private final SerialScheduler scheduler = new SerialScheduler(
            Thread.ofPlatform().daemon().name("data-sweeper"),
            e -> log.error("a file cleanup failed; AION will retry", e));
    private final AtomicLong deletedFiles = new AtomicLong();
    private final AtomicLong deletedBytes = new AtomicLong();
    private volatile SweepTally lastTally = new SweepTally();

    /** Tracks which rules are due. Only the sweeper's thread uses this field and the next three. */
    private final SweepTimetable timetable = new SweepTimetable(ZoneId.systemDefault());

    private final FullDiskPause fullDiskPause = new FullDiskPause();
    /**
     * Whether the last sweep of a full disk deleted nothing. This flag and {@link #lastFailure} suppress repeated
     * warnings.
     */
    private boolean wasUnableToFreeSpace;

    private String lastFailure = "";

    /**
     * Creates a sweeper. Scheduled sweeps begin with {@link #start()}.
     *
     * @param home AION's home folder
     * @param stateDir folder of the sweeper's state files
     * @param filesInUse the files that kanban need
     */
    public Sweeper(
            Path home,
            Path stateDir,
            SweepSettings settings,
            RulesSource rulesSource,
            KeptFiles keptFiles,
            FilesInUse filesInUse,
            Clock clock) {
        this.home = home;
        this.settings = settings;
        this.rulesSource = rulesSource;
        this.keptFiles = keptFiles;
        this.filesInUse = filesInUse;
        this.tableReader = new IgnoreTableReader(home.resolve(SECRETS_DIR), new DataPaths(home));
        this.clock = clock;
        this.steadyClock = new SteadyClock(clock);
        this.history = new SweepHistory(new AtomicFile(stateDir.resolve("sweeps")));
        this.sweepClock = new SweepClock(home.resolve(RuleScope.DATA), clock, steadyClock);
    }

    /** Starts the periodic checks. */
    public void start() {
        scheduler.repeat(settings.checkInterval(), this::check);
        scheduler.repeat(settings.checkInterval().dividedBy(QUICK_CHECKS_PER_CHECK), this::quickCheck);
    }

    /** Starts deleting the payloads that no kanban waits for. */
    public void startDeletingOrphans(CacheSettings cache, Supplier<URI> statusKanban) {
        OrphanedPayloads orphans =
                new OrphanedPayloads(home, cache, filesInUse, statusKanban, settings.payloadMinAge());
        scheduler.repeat(OrphanedPayloads.INTERVAL, () -> orphans.sweep(sweepClock.now()));
    }

    /** Runs a sweep with all rules now. */
    public Future<SweepResult> sweep() {
        return scheduler.submit(() -> {
            rulesSource.reload();
            SweepResult result =
                    runSweep(SweepResult.Cause.asked, currentRuleSet(), rule -> true, scanVolumes(), sweepClock.now());
            rulesSource.save();
            return result;
        });
    }

    /**
     * Deletes the files in a folder now, except those that the user's rules {@linkplain SweepRule#protects protect}.
     *
     * @param folder relative to AION's home
     * @param recursive whether to include subfolders
     * @param excluded names of the files to keep
     */
    public Future<SweepResult> emptyFolder(String folder, boolean recursive, NamePattern excluded) {
        return scheduler.submit(() -> {
            rulesSource.reload();
            RuleSet ruleSet = RuleSet.forEmptyingFolder(
                    folder, recursive, excluded, rulesSource.rules(), settings.payloadMinAge(), settings.minAge());
            List<Volume> volumes =
                    scanVolumes().stream().map(Volume::withoutSpaceToFree).toList();
            return runSweep(
                    SweepResult.Cause.asked,
                    ruleSet,
                    rule -> rule < ruleSet.userRuleCount(),
                    volumes,
                    sweepClock.now());
        });
    }

    /** Previews what {@link #sweep()} would do. */
    public Future<SweepPlan> plan() {
        FutureTask<SweepPlan> plan = new FutureTask<>(this::buildPlan);
        Thread.ofPlatform().daemon().name("data-sweeper-plan").start(plan);
        return plan;
    }

    /** Returns the most recent sweeps that deleted a file or were requested, newest first. */
    public List<SweepResult> history() {
        return history.all();
    }

    /** Returns the number of files deleted since startup. */
    public long deletedFiles() {
        return deletedFiles.get();
    }

    /** Returns the number of bytes deleted since startup. */
    public long deletedBytes() {
        return deletedBytes.get();
    }

    /** Returns how many files the last sweep kept for the given reason. */
    public long keptCount(FileVerdict reason) {
        return lastTally.countOf(reason);
    }

    /** Stops the running sweep after its current file. */
    @Override
    public void close() {
        scheduler.close();
        if (!scheduler.awaitStop(STOP_TIMEOUT)) {
            log.warn("the running file cleanup did not stop within {} s", STOP_TIMEOUT.toSeconds());
        }
    }

    /** Sweeps if a rule is due or a disk is full. */
    private void check() {
        rulesSource.reload();
        RuleSet ruleSet = currentRuleSet();
        SweepTime now = sweepClock.now();
        List<Volume> volumes = scanVolumes();
        double usedPercent = Volume.maxUsedPercent(volumes);
        if (usedPercent > settings.fullPercent() && fullDiskPause.isOver(usedPercent, steadyClock.now())) {
            sweepFullDisk(ruleSet, volumes, now, usedPercent);
        } else {
            sweepDueRules(ruleSet, volumes, now);
        }
        rulesSource.save();
        if (Files.isDirectory(home.resolve(RuleScope.DATA))) {
            sweepClock.save(now);
        }
    }

    /** Checks only the free bytes. This is cheap enough to run often, and a disk can fill quickly. */
    private void quickCheck() {
        double usedPercent = Volume.quickUsedPercent(home);
        if (usedPercent > settings.fullPercent() && fullDiskPause.isOver(usedPercent, steadyClock.now())) {
            check();
        }
    }

    private void sweepFullDisk(RuleSet ruleSet, List<Volume> volumes, SweepTime now, double usedPercent) {
        SweepResult result = runSweep(SweepResult.Cause.full, ruleSet, rule -> true, volumes, now);
        // Pause for at least ten times the sweep's duration, so that sweeps do not keep the disk busy.
        Duration pause = Duration.ofMillis(Math.max(settings.fullDiskPause().toMillis(), 10 * result.millis()));
        fullDiskPause.start(usedPercent, steadyClock.now().plus(pause));
        if (result.files() == 0 && !wasUnableToFreeSpace) {
            log.warn(
                    "the disk that holds {} is full, and no cleanup rule allows AION to delete any file. Run 'aionctl sweep plan' to see why",
                    home);
        }
        wasUnableToFreeSpace = result.files() == 0;
    }

    private void sweepDueRules(RuleSet ruleSet, List<Volume> volumes, SweepTime now) {
        Set<Integer> dueRules = timetable.dueRules(
                ruleSet.rules().subList(0, ruleSet.userRuleCount()), clock.instant(), steadyClock.now());
        if (!dueRules.isEmpty()) {
            List<Volume> withoutSpaceToFree =
                    volumes.stream().map(Volume::withoutSpaceToFree).toList();
            runSweep(SweepResult.Cause.rule, ruleSet, dueRules::contains, withoutSpaceToFree, now);
        }
    }

    private SweepResult runSweep(
            SweepResult.Cause cause, RuleSet ruleSet, IntPredicate isDue, List<Volume> volumes, SweepTime now) {
        Instant monotonicStart = steadyClock.now();
        Instant startedAt = clock.instant();
        // A sweep of a full disk passes 0 as fullSpeedPercent, so it is never throttled.
        SweepTally tally = newRun(
                        ruleSet,
                        isDue,
                        now,
                        readDatabasePaths(ruleSet, isDue),
                        cause == SweepResult.Cause.full ? 0 : settings.fullPercent())
                .run(SweepPass.Purpose.DELETE, volumes);
        timetable.markRun(
                IntStream.range(0, ruleSet.userRuleCount())
                        .filter(isDue)
                        .mapToObj(ruleSet.rules()::get)
                        .toList(),
                steadyClock.now());
        lastTally = tally;
        deletedFiles.addAndGet(tally.deletedFiles());
        deletedBytes.addAndGet(tally.deletedBytes());
        long millis = Duration.between(monotonicStart, steadyClock.now()).toMillis();
        SweepResult result = new SweepResult(
                startedAt,
                cause,
                tally.deletedFiles(),
                tally.deletedBytes(),
                millis,
                tally.failureCount(),
                tally.failureMessages());
        report(result);
        return result;
    }

    private void report(SweepResult result) {
        if (result.belongsInHistory()) {
            history.add(result);
        }
        if (result.files() > 0) {
            log.info("deleted {} files ({} bytes) in {} ms", result.files(), result.bytes(), result.millis());
        }
        String firstFailure =
                result.troubles().isEmpty() ? "" : result.troubles().getFirst();
        if (!firstFailure.isEmpty() && !firstFailure.equals(lastFailure)) {
            log.warn("could not clean up {} files or folders. The first error: {}", result.failed(), firstFailure);
        }
        lastFailure = firstFailure;
    }

    private SweepRun newRun(
            RuleSet ruleSet, IntPredicate isDue, SweepTime now, DatabasePaths databasePaths, double fullSpeedPercent) {
        return new SweepRun(
                home,
                ruleSet,
                isDue,
                now,
                keptFiles,
                new InUseChecker(filesInUse, new OpenFiles(), databasePaths),
                scheduler::isStopped,
                fullSpeedPercent);
    }

    /**
     * Reads the paths that the user's database protects, if a user rule is due. Each sweep reads them again, so that
     * newly listed files are protected.
     */
    private DatabasePaths readDatabasePaths(RuleSet ruleSet, IntPredicate isDue) {
        boolean isUserRuleDue = IntStream.range(0, ruleSet.userRuleCount()).anyMatch(isDue);
        return rulesSource
                .database()
                .filter(database -> isUserRuleDue)
                .map(tableReader::read)
                .orElse(DatabasePaths.EMPTY);
    }

    private synchronized SweepPlan buildPlan() {
        rulesSource.reload();
        RuleSet ruleSet = currentRuleSet();
        SweepTime now = sweepClock.now();
        List<Volume> volumes = scanVolumes();
        DatabasePaths databasePaths = readDatabasePaths(ruleSet, rule -> true);
        SweepTally tally = newRun(ruleSet, rule -> true, now, databasePaths, settings.fullPercent())
                .run(SweepPass.Purpose.PLAN, volumes);
        return new SweepPlan(
                volumes.stream().map(Volume::toPlanUsage).toList(),
                tally.planLines(ruleSet.rules().stream().map(SweepRule::name).toList(), ruleSet.userRuleCount()),
                rulesSource.faults().stream().map(Fault::toString).toList(),
                tally.failureMessages(),
                Stream.of(now.hasJumped() ? SweepClock.JUMP_NOTE : "", filesInUse.note(), databasePaths.note())
                        .filter(note -> !note.isEmpty())
                        .collect(Collectors.joining("\n")));
    }

    private List<Volume> scanVolumes() {
        return Volume.scan(home, settings.fullPercent(), settings.targetPercent());
    }

    private RuleSet currentRuleSet() {
        return new RuleSet(rulesSource.rules(), settings.payloadMinAge(), settings.minAge());
    }
}

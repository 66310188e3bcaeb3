package io.aion.sweeper.sweep;

import io.aion.services.Fault;
import io.aion.spring.OwnFile;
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
import io.aion.sweeper.waiting.InUse;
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
 * Deletes files: by rules at their times, when a disk is full, and when somebody asks. All of it happens on one thread. Nothing is
 * written before something was deleted, so that it works on a disk without a free byte or inode.
 */
public final class Sweeper implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Sweeper.class);

    /** Folder with a file for each secret, in AION's home. */
    public static final String SECRETS = "secrets";

    private static final Duration STOP = Duration.ofSeconds(10);
    /** From one look to the next. */
    private static final int GLANCES = 10;

    private final Path home;
    private final SweepSettings settings;
    private final RulesSource source;
    private final KeptFiles kept;
    private final InUse waiting;
    private final Tables tables;
    private final History history;
    private final Clock clock;
    private final SteadyClock steady;
    private final Calendar calendar;
    private final ScheduledThreadPoolExecutor owner = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("data-sweeper").factory());
    private final AtomicLong files = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private volatile Tally last = new Tally();

    /** Only the owner's thread reads and writes these. */
    private final Timetable timetable = new Timetable(ZoneId.systemDefault());

    private final FullDiskPause pause = new FullDiskPause();
    /** Whether it was said that the disk is full for good, and what could not be swept: once, not at each sweep. */
    private boolean stuck;

    private String trouble = "";
    private volatile boolean closed;

    /**
     * Sweeps nothing before {@link #start()}.
     *
     * @param home AION's folder
     * @param own folder of the sweeper's own files
     * @param waiting knows which files a kanban needs
     */
    public Sweeper(
            Path home,
            Path own,
            SweepSettings settings,
            RulesSource source,
            KeptFiles kept,
            InUse waiting,
            Clock clock) {
        this.home = home;
        this.settings = settings;
        this.source = source;
        this.kept = kept;
        this.waiting = waiting;
        this.tables = new Tables(home.resolve(SECRETS), new DataPaths(home));
        this.clock = clock;
        this.steady = new SteadyClock(clock);
        this.history = new History(new OwnFile(own.resolve("sweeps")));
        this.calendar = new Calendar(home.resolve(RuleScope.DATA), clock, steady);
    }

    /** Begins to sweep by itself. */
    public void start() {
        long every = settings.every().toMillis();
        owner.scheduleWithFixedDelay(this::look, every, every, TimeUnit.MILLISECONDS);
        owner.scheduleWithFixedDelay(this::glance, every / GLANCES, every / GLANCES, TimeUnit.MILLISECONDS);
    }

    /** Sweeps now, by all rules. */
    public Future<Swept> sweep() {
        return owner.submit(() -> {
            source.look();
            Swept swept = carryOut(Swept.Cause.asked, set(), rule -> true, volumes(), calendar.now());
            source.save();
            return swept;
        });
    }

    /**
     * Deletes the files in a folder now. What rules of a person {@linkplain SweepRule#keeps keep} stays.
     *
     * @param folder from AION's home on
     * @param below whether those in folders below go too
     * @param except names of files that stay
     */
    public Future<Swept> empty(String folder, boolean below, NamePattern except) {
        return owner.submit(() -> {
            source.look();
            RuleSet set =
                    RuleSet.emptying(folder, below, except, source.rules(), settings.payloadKeep(), settings.grace());
            List<Volume> disks = volumes().stream().map(Volume::calm).toList();
            return carryOut(Swept.Cause.asked, set, rule -> rule < set.written(), disks, calendar.now());
        });
    }

    /** Looks at everything and says what {@link #sweep()} would do. */
    public Future<SweepPlan> plan() {
        FutureTask<SweepPlan> plan = new FutureTask<>(this::planned);
        Thread.ofPlatform().daemon().name("data-sweeper-plan").start(plan);
        return plan;
    }

    /** The last sweeps, newest first. */
    public List<Swept> history() {
        return history.all();
    }

    /** Files deleted since the start. */
    public long files() {
        return files.get();
    }

    /** Bytes of these files. */
    public long bytes() {
        return bytes.get();
    }

    /** How many files the last sweep had to leave for this reason. */
    public long left(FileVerdict reason) {
        return last.decidedAs(reason);
    }

    /** Ends the sweep in work after its current file. */
    @Override
    public void close() {
        closed = true;
        owner.shutdownNow();
        try {
            if (!owner.awaitTermination(STOP.toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn("the sweep in work did not end within {} s", STOP.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A failure must not end the schedule: the disk would fill. */
    private void look() {
        try {
            source.look();
            RuleSet set = set();
            SweepTime now = calendar.now();
            List<Volume> disks = volumes();
            double used = Volume.fullest(disks);
            if (used > settings.full() && pause.over(used, steady.now())) {
                whenFull(set, disks, now, used);
            } else {
                byTheirTimes(set, disks, now);
            }
            source.save();
            if (Files.isDirectory(home.resolve(RuleScope.DATA))) {
                calendar.note(now);
            }
        } catch (RuntimeException e) {
            log.error("a sweep failed; the next one tries again", e);
        }
    }

    /** A disk can fill fast, and to ask for its free bytes costs next to nothing. */
    private void glance() {
        double used = Volume.usedBytes(home);
        if (used > settings.full() && pause.over(used, steady.now())) {
            look();
        }
    }

    private void whenFull(RuleSet set, List<Volume> disks, SweepTime now, double used) {
        Swept swept = carryOut(Swept.Cause.full, set, rule -> true, disks, now);
        Duration shortest = Duration.ofMillis(Math.max(settings.pause().toMillis(), 10 * swept.millis()));
        pause.begin(used, steady.now().plus(shortest));
        if (swept.files() == 0 && !stuck) {
            log.warn("the disk of {} is full, and no file may go; 'aionctl sweep plan' says why", home);
        }
        stuck = swept.files() == 0;
    }

    private void byTheirTimes(RuleSet set, List<Volume> disks, SweepTime now) {
        Set<Integer> due = timetable.due(set.rules().subList(0, set.written()), clock.instant(), steady.now());
        if (!due.isEmpty()) {
            List<Volume> calm = disks.stream().map(Volume::calm).toList();
            carryOut(Swept.Cause.rule, set, due::contains, calm, now);
        }
    }

    private Swept carryOut(Swept.Cause cause, RuleSet set, IntPredicate due, List<Volume> disks, SweepTime now) {
        Instant begin = steady.now();
        Instant at = clock.instant();
        Tally tally = round(set, due, now, listed(set, due), cause == Swept.Cause.full ? 0 : settings.full())
                .carryOut(Pass.Purpose.DELETE, disks);
        timetable.carriedOut(
                IntStream.range(0, set.written())
                        .filter(due)
                        .mapToObj(set.rules()::get)
                        .toList(),
                steady.now());
        last = tally;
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
        if (!first.isEmpty() && !first.equals(trouble)) {
            log.warn("{} files or folders could not be swept: {}", swept.failed(), first);
        }
        trouble = first;
    }

    private SweepRun round(RuleSet set, IntPredicate due, SweepTime now, DatabasePaths listed, double hurryAbove) {
        return new SweepRun(
                home, set, due, now, kept, new FileUsers(waiting, new OpenFiles(), listed), () -> closed, hurryAbove);
    }

    /** Read before each sweep, so that a file stays from the moment on at which a table names it. */
    private DatabasePaths listed(RuleSet set, IntPredicate due) {
        boolean asks = IntStream.range(0, set.written()).anyMatch(due);
        return source.database().filter(database -> asks).map(tables::read).orElse(DatabasePaths.NOTHING);
    }

    private synchronized SweepPlan planned() {
        source.look();
        RuleSet set = set();
        SweepTime now = calendar.now();
        List<Volume> disks = volumes();
        DatabasePaths listed = listed(set, rule -> true);
        Tally tally = round(set, rule -> true, now, listed, settings.full()).carryOut(Pass.Purpose.PLAN, disks);
        return new SweepPlan(
                disks.stream().map(Volume::shown).toList(),
                tally.lines(set.rules().stream().map(SweepRule::name).toList(), set.written()),
                source.faults().stream().map(Fault::toString).toList(),
                tally.troubles(),
                Stream.of(now.doubtful() ? Calendar.JUMPED : "", waiting.note(), listed.note())
                        .filter(note -> !note.isEmpty())
                        .collect(Collectors.joining("\n")));
    }

    private List<Volume> volumes() {
        return Volume.of(home, settings.full(), settings.enough());
    }

    private RuleSet set() {
        return new RuleSet(source.rules(), settings.payloadKeep(), settings.grace());
    }
}

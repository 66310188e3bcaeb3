package io.aion.sweeper.sweep;

import io.aion.sweeper.rules.Trend;
import io.aion.sweeper.rules.Usage;
import io.aion.time.SteadyClock;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks each minute how full the disks are, to say in time when one will be full. */
public final class DiskWatch implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(DiskWatch.class);

    private final Path home;
    private final SweepSettings settings;
    private final SteadyClock steady;
    private final Map<List<String>, Trend> trends = new HashMap<>();
    private final ScheduledThreadPoolExecutor owner = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("disk-watch").factory());

    /**
     * Looks at nothing before {@link #start()}.
     *
     * @param home AION's folder
     */
    public DiskWatch(Path home, SweepSettings settings, Clock clock) {
        this.home = home;
        this.settings = settings;
        this.steady = new SteadyClock(clock);
    }

    /**
     * How full the disks are.
     *
     * @param fullPercent used part of a disk, in per cent of its bytes or inodes, above which files go that may go then
     * @param enoughPercent used part after that
     */
    public record Disks(double fullPercent, double enoughPercent, List<Disk> disks) {}

    /**
     * A disk.
     *
     * @param folders those on it that AION sweeps, from its home on
     * @param bytes used and available together, without what the file system reserves for root
     * @param freeBytes available to AION
     * @param inodes 0 where the file system has no fixed number
     * @param hoursUntilFull until no byte or no inode is free, if it goes on like this. Null if the disk does not fill, or if enough
     *     went when it was full the last time
     * @param staysFull whether it stays above the limit, because too few files may go
     */
    public record Disk(
            List<String> folders,
            long bytes,
            long freeBytes,
            long inodes,
            long freeInodes,
            @Nullable Double hoursUntilFull,
            boolean staysFull) {}

    /** Begins to look. */
    public void start() {
        owner.scheduleWithFixedDelay(this::look, 0, Trend.STEP.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** @param sweeps the last ones, newest first */
    public synchronized Disks disks(List<Swept> sweeps) {
        List<Disk> disks =
                volumes().stream().map(volume -> shown(volume, sweeps)).toList();
        return new Disks(settings.full(), settings.enough(), disks);
    }

    /** Until the first disk is full; NaN if none fills. @param sweeps the last ones, newest first */
    public double secondsUntilFull(List<Swept> sweeps) {
        return disks(sweeps).disks().stream()
                .flatMap(disk -> Stream.ofNullable(disk.hoursUntilFull()))
                .mapToDouble(hours -> hours * 3600)
                .min()
                .orElse(Double.NaN);
    }

    @Override
    public void close() {
        owner.shutdownNow();
    }

    /** A failure must not end the schedule. */
    private synchronized void look() {
        try {
            volumes()
                    .forEach(volume -> trends.computeIfAbsent(volume.folders(), folders -> new Trend())
                            .add(steady.now(), volume.usage()));
        } catch (RuntimeException e) {
            log.warn("the disks of {} can't be looked at: {}", home, e.toString());
        }
    }

    private Disk shown(Volume volume, List<Swept> sweeps) {
        Usage usage = volume.usage();
        Trend trend = trends.getOrDefault(volume.folders(), new Trend());
        OptionalDouble hours = madeRoom(usage, sweeps) ? OptionalDouble.empty() : trend.hoursUntilFull();
        return new Disk(
                volume.folders(),
                usage.bytes(),
                usage.freeBytes(),
                usage.inodes(),
                usage.freeInodes(),
                hours.isPresent() ? Math.round(hours.getAsDouble() * 10) / 10.0 : null,
                usage.fullest() > settings.full() && trend.staysAbove(settings.full()));
    }

    /** Whether the last sweep of a full disk freed at least half of what it should. The next one is expected to do so too. */
    private boolean madeRoom(Usage usage, List<Swept> sweeps) {
        double half = (settings.full() - settings.enough()) / 100 / 2;
        return sweeps.stream()
                .filter(swept -> swept.cause() == Swept.Cause.full)
                .findFirst()
                .filter(swept -> swept.bytes() >= half * usage.bytes()
                        || (usage.inodes() > 0 && swept.files() >= half * usage.inodes()))
                .isPresent();
    }

    private List<Volume> volumes() {
        return Volume.of(home, settings.full(), settings.enough());
    }
}

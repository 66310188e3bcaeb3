package io.aion.sweeper.sweep;

import io.aion.spring.SerialScheduler;
import io.aion.sweeper.rules.DiskTrend;
import io.aion.sweeper.rules.DiskUsage;
import io.aion.time.SteadyClock;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples disk usage every minute, to warn early that a disk will be full. */
public final class DiskWatch implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(DiskWatch.class);

    private final Path home;
    private final SweepSettings settings;
    private final SteadyClock steadyClock;
    private final Map<List<String>, DiskTrend> trendsByFolders = new HashMap<>();
    private final SerialScheduler scheduler;

    /**
     * Creates a watcher. Sampling begins with {@link #start()}.
     *
     * @param home AION's home folder
     */
    public DiskWatch(Path home, SweepSettings settings, Clock clock) {
        this.home = home;
        this.settings = settings;
        this.steadyClock = new SteadyClock(clock);
        this.scheduler = new SerialScheduler(
                Thread.ofPlatform().daemon().name("disk-watch"),
                e -> log.warn("could not read the disk usage of {}: {}", home, e.toString()));
    }

    /**
     * The usage of all disks.
     *
     * @param fullPercent usage, in percent of bytes or inodes, above which the sweeper frees space
     * @param enoughPercent the target usage, in percent, at which the sweeper stops freeing space
     */
    public record Disks(double fullPercent, double enoughPercent, List<Disk> disks) {}

    /**
     * The usage of one disk.
     *
     * @param folders the swept folders on this disk, relative to AION's home
     * @param bytes the sum of used and available bytes, without those reserved for root
     * @param freeBytes the bytes available to AION
     * @param inodes the total number of inodes; 0 if the file system has no fixed number
     * @param hoursUntilFull hours until bytes or inodes run out at the current rate. Null if the disk is not filling,
     *     or if the last sweep of a full disk freed enough
     * @param staysFull whether usage stays above the limit, because too few files may be deleted
     */
    public record Disk(
            List<String> folders,
            long bytes,
            long freeBytes,
            long inodes,
            long freeInodes,
            @Nullable Double hoursUntilFull,
            boolean staysFull) {}

    /** Starts sampling. */
    public void start() {
        scheduler.repeat(Duration.ZERO, DiskTrend.SAMPLE_INTERVAL, this::sample);
    }

    /**
     * Returns the usage and forecast of each disk.
     *
     * @param sweeps the recent sweeps, newest first
     */
    public synchronized Disks disks(List<SweepResult> sweeps) {
        List<Disk> disks =
                volumes().stream().map(volume -> toDisk(volume, sweeps)).toList();
        return new Disks(settings.fullPercent(), settings.targetPercent(), disks);
    }

    /**
     * Returns the seconds until the first disk is full, or NaN if no disk is filling.
     *
     * @param sweeps the recent sweeps, newest first
     */
    public double secondsUntilFull(List<SweepResult> sweeps) {
        return disks(sweeps).disks().stream()
                .flatMap(disk -> Stream.ofNullable(disk.hoursUntilFull()))
                .mapToDouble(hours -> hours * 3600)
                .min()
                .orElse(Double.NaN);
    }

    @Override
    public void close() {
        scheduler.close();
    }

    private synchronized void sample() {
        volumes()
                .forEach(volume -> trendsByFolders
                        .computeIfAbsent(volume.folders(), folders -> new DiskTrend())
                        .add(steadyClock.now(), volume.usage()));
    }

    private Disk toDisk(Volume volume, List<SweepResult> sweeps) {
        DiskUsage usage = volume.usage();
        DiskTrend trend = trendsByFolders.getOrDefault(volume.folders(), new DiskTrend());
        OptionalDouble hours = didLastSweepFreeEnough(usage, sweeps) ? OptionalDouble.empty() : trend.hoursUntilFull();
        return new Disk(
                volume.folders(),
                usage.totalBytes(),
                usage.freeBytes(),
                usage.totalInodes(),
                usage.freeInodes(),
                // The hours are rounded to one decimal.
                hours.isPresent() ? Math.round(hours.getAsDouble() * 10) / 10.0 : null,
                usage.maxUsedPercent() > settings.fullPercent() && trend.staysAbove(settings.fullPercent()));
    }

    /**
     * Returns whether the last sweep of a full disk freed enough, so that the next sweep is expected to succeed too.
     * This method does not check which disk that sweep was for. Enough is half of the space between the two thresholds:
     * with 80% and 70%, that is 5% of the disk.
     */
    private boolean didLastSweepFreeEnough(DiskUsage usage, List<SweepResult> sweeps) {
        double minFreedFraction = (settings.fullPercent() - settings.targetPercent()) / 100 / 2;
        return sweeps.stream()
                .filter(sweep -> sweep.cause() == SweepResult.Cause.full)
                .findFirst()
                .filter(sweep -> sweep.bytes() >= minFreedFraction * usage.totalBytes()
                        || (usage.totalInodes() > 0 && sweep.files() >= minFreedFraction * usage.totalInodes()))
                .isPresent();
    }

    private List<Volume> volumes() {
        return Volume.scan(home, settings.fullPercent(), settings.targetPercent());
    }
}

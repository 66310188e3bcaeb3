package io.aion.sweeper.sweep;

import io.aion.sweeper.files.DiskMeter;
import io.aion.sweeper.files.LinkedFolders;
import io.aion.sweeper.rules.DiskUsage;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.rules.RuleSet;
import io.aion.sweeper.rules.SpaceToFree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file system that holds folders in which the sweeper deletes old files.
 *
 * @param folders the folders, relative to AION's home
 * @param spaceToFree the space to free on this file system
 * @param links all linked or mounted folders of microservice instances, including those on other file systems
 */
record Volume(List<String> folders, DiskUsage usage, SpaceToFree spaceToFree, LinkedFolders links) {

    private static final Logger log = LoggerFactory.getLogger(Volume.class);
    private static final List<String> ROOTS = List.of(RuleScope.DATA, RuleSet.RUN_DIR);

    /**
     * Groups the swept folders by file system. {@code Data}, {@code run} and each of the {@link LinkedFolders} may be
     * on a different disk.
     *
     * @param fullPercent usage, in percent, above which space must be freed
     * @param targetPercent the target usage in percent
     */
    static List<Volume> scan(Path home, double fullPercent, double targetPercent) {
        Map<Object, List<String>> byDevice = new LinkedHashMap<>();
        LinkedFolders links = LinkedFolders.scan(home);
        for (String folder :
                Stream.concat(ROOTS.stream(), links.names().stream()).toList()) {
            try {
                if (Files.isDirectory(home.resolve(folder))) {
                    // Group by device number. Files.getFileStore would fail if the mount table lacks the disk, as in a
                    // chroot.
                    byDevice.computeIfAbsent(
                                    Files.getAttribute(home.resolve(folder), "unix:dev"), device -> new ArrayList<>())
                            .add(folder);
                }
            } catch (IOException e) {
                log.warn("skipped the file cleanup of {}, because its disk did not respond: {}", folder, e.toString());
            }
        }
        return byDevice.values().stream()
                .map(folders -> {
                    DiskUsage usage = new DiskMeter(home.resolve(folders.getFirst())).usage();
                    return new Volume(folders, usage, usage.spaceToFree(fullPercent, targetPercent), links);
                })
                .toList();
    }

    /**
     * Returns the percentage of used bytes on the fullest disk. Ignores linked folders, so that the check is cheap
     * enough to run for each batch of files.
     */
    static double quickUsedPercent(Path home) {
        return ROOTS.stream()
                .mapToDouble(folder ->
                        new DiskMeter(home.resolve(folder)).usageWithoutInodes().usedBytesPercent())
                .max()
                .orElse(0);
    }

    /** Returns the highest percentage of used bytes or inodes among the disks. */
    static double maxUsedPercent(List<Volume> volumes) {
        return volumes.stream()
                .mapToDouble(volume -> volume.usage().maxUsedPercent())
                .max()
                .orElse(0);
    }

    /** Returns a copy that requires no space to be freed. */
    Volume withoutSpaceToFree() {
        return new Volume(folders, usage, SpaceToFree.NONE, links);
    }

    SweepPlan.DiskUsage toPlanUsage() {
        return new SweepPlan.DiskUsage(
                folders,
                roundToTenth(usage.usedBytesPercent()),
                roundToTenth(usage.usedInodesPercent()),
                usage.freeBytes());
    }

    private static double roundToTenth(double percent) {
        return Math.round(percent * 10) / 10.0;
    }
}

package io.aion.sweeper.sweep;

import io.aion.sweeper.files.Disk;
import io.aion.sweeper.files.LinkedFolders;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.rules.RuleSet;
import io.aion.sweeper.rules.SpaceToFree;
import io.aion.sweeper.rules.Usage;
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
 * @param need the space to free on this file system
 * @param links all instance folders that are links or mounts, including those on other file systems
 */
record Volume(List<String> folders, Usage usage, SpaceToFree need, LinkedFolders links) {

    private static final Logger log = LoggerFactory.getLogger(Volume.class);
    private static final List<String> ROOTS = List.of(RuleScope.DATA, RuleSet.RUN);

    /**
     * Groups the swept folders by file system. {@code Data}, {@code run} and each of the {@link LinkedFolders} may be
     * on a different disk.
     *
     * @param full usage, in percent, above which space must be freed
     * @param enough the target usage in percent
     */
    static List<Volume> scan(Path home, double full, double enough) {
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
                log.warn("{} is not swept, because its disk does not answer: {}", folder, e.toString());
            }
        }
        return byDevice.values().stream()
                .map(folders -> {
                    Usage usage = new Disk(home.resolve(folders.getFirst())).usage();
                    return new Volume(folders, usage, usage.spaceToFree(full, enough), links);
                })
                .toList();
    }

    /**
     * Returns the percentage of used bytes on the fullest disk. Ignores linked folders, so that a sweep can afford to
     * call this for each batch of files.
     */
    static double usedPercent(Path home) {
        return ROOTS.stream()
                .mapToDouble(
                        folder -> new Disk(home.resolve(folder)).bytesOnly().used())
                .max()
                .orElse(0);
    }

    /** Returns the highest percentage of used bytes or inodes among the disks. */
    static double fullest(List<Volume> disks) {
        return disks.stream().mapToDouble(disk -> disk.usage().fullest()).max().orElse(0);
    }

    /** Returns a copy that requires no space to be freed. */
    Volume withoutNeed() {
        return new Volume(folders, usage, SpaceToFree.NOTHING, links);
    }

    SweepPlan.Fullness toView() {
        return new SweepPlan.Fullness(folders, rounded(usage.used()), rounded(usage.usedInodes()), usage.freeBytes());
    }

    private static double rounded(double percent) {
        return Math.round(percent * 10) / 10.0;
    }
}

package io.aion.sweeper.sweep;

import java.util.List;

/**
 * A preview of a sweep, which shows the files that the deletion rules would delete or keep.
 *
 * @param disks the usage of each disk
 * @param files the files that would be deleted or kept, grouped by rule and reason
 * @param faults errors and warnings for the current data-sweeper.yml. If it has an error, the last valid file is in
 *     effect
 * @param troubles failure messages, each with a folder that cannot be swept and the reason
 * @param note further information for the user; usually empty
 */
public record SweepPlan(
        List<DiskUsage> disks, List<Line> files, List<String> faults, List<String> troubles, String note) {

    /**
     * The usage of a disk.
     *
     * @param folders the swept folders on this disk
     * @param usedPercent percentage of used bytes
     * @param usedInodesPercent percentage of used inodes
     * @param freeBytes the available bytes
     */
    public record DiskUsage(List<String> folders, double usedPercent, double usedInodesPercent, long freeBytes) {}

    /**
     * A group of files with the same rule and verdict.
     *
     * @param rule the matching rule; empty if none matches
     * @param goes whether the verdict is to delete the files; also true for a dry-run rule, which deletes nothing
     * @param verdict the verdict as a code, such as {@code OLD}; {@code NO_MATCH} for a rule that matches no file
     * @param reason the reason for the verdict
     * @param files number of files
     * @param bytes total size of the files
     * @param example path of one of the files
     */
    public record Line(
            String rule, boolean goes, String verdict, String reason, long files, long bytes, String example) {}
}

package io.aion.sweeper.rules;

/**
 * The usage of a disk, as {@code df} reports it. Blocks reserved for root count as neither used nor available.
 *
 * @param totalBytes the sum of used and available bytes
 * @param freeBytes the bytes available to AION
 * @param totalInodes the total number of inodes; 0 if unknown or not fixed
 * @param freeInodes the available inodes
 */
public record DiskUsage(long totalBytes, long freeBytes, long totalInodes, long freeInodes) {

    /** Returns the percentage of used bytes. */
    public double usedBytesPercent() {
        return usedPercent(totalBytes, freeBytes);
    }

    /** Returns the percentage of used inodes. */
    public double usedInodesPercent() {
        return usedPercent(totalInodes, freeInodes);
    }

    /** Returns the higher of the two percentages. */
    public double maxUsedPercent() {
        return Math.max(usedBytesPercent(), usedInodesPercent());
    }

    /**
     * Returns how much a sweep must free.
     *
     * @param fullPercent the percentage above which the disk counts as full
     * @param targetPercent the target percentage
     */
    public SpaceToFree spaceToFree(double fullPercent, double targetPercent) {
        return new SpaceToFree(
                usedBytesPercent() > fullPercent ? excess(totalBytes, freeBytes, targetPercent) : 0,
                usedInodesPercent() > fullPercent ? excess(totalInodes, freeInodes, targetPercent) : 0);
    }

    private static double usedPercent(long total, long free) {
        return total <= 0 ? 0 : 100.0 * (total - free) / total;
    }

    private static long excess(long total, long free, double targetPercent) {
        return Math.max(0, (long) Math.ceil(total - free - total * targetPercent / 100));
    }
}

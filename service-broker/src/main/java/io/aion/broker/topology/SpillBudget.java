package io.aion.broker.topology;

/**
 * Computes the budget for spills on RabbitMQ's disk. A spill is a disk buffer for the kanban of a stalled receiver.
 *
 * @param freeBytes the free space on the disk; 0 if it can't be measured
 * @param reserveBytes the free space below which RabbitMQ blocks all senders
 * @param totalBytes the size of the disk; 0 if unknown
 */
public record SpillBudget(long freeBytes, long reserveBytes, long totalBytes) {
    /** Stands for a disk that AION's user may not see. Only the configured maximum then limits the spills. */
    public static final SpillBudget NOT_VISIBLE = new SpillBudget(Long.MAX_VALUE / 2, 0, 0);

    /** By default, the data-sweeper deletes users' files when less than a fifth of the disk is free. */
    private static final int SWEEPER_FREE_DIVISOR = 5;

    private static final long MEGABYTE = 1_000_000;

    /**
     * Returns how many bytes of the {@link #budgetBytes} are left.
     *
     * @param usedBytes the bytes that all spills use now
     * @param limitBytes the configured maximum
     */
    public long remainingBytes(long usedBytes, long limitBytes) {
        return Math.max(0, budgetBytes(usedBytes, limitBytes) - usedBytes);
    }

    /**
     * Returns the bytes that all spills together may use, including the bytes in use. The result never exceeds
     * {@code limitBytes}.
     *
     * <p>Spills get half of the space that can be filled before the data-sweeper deletes files or RabbitMQ blocks
     * senders. On a disk that has reached the data-sweeper's threshold, that would be nothing. Spills therefore get at
     * least a tenth of the space above {@code reserveBytes}.
     */
    public long budgetBytes(long usedBytes, long limitBytes) {
        long available = freeBytes + usedBytes;
        long share = Math.max(
                (available - Math.max(reserveBytes, totalBytes / SWEEPER_FREE_DIVISOR)) / 2,
                (available - reserveBytes) / 10);
        return Math.min(share, limitBytes);
    }

    /**
     * Returns a warning if RabbitMQ is about to block its senders, or else an empty string. The warning must come
     * early, because its notification is a kanban, which RabbitMQ would block too.
     */
    public String warning() {
        return freeBytes > reserveBytes && freeBytes < reserveBytes + reserveBytes / 2
                ? "RabbitMQ's disk has " + freeBytes / MEGABYTE + " MB free. Below " + reserveBytes / MEGABYTE
                        + " MB, RabbitMQ blocks all kanban, including alarms and notifications"
                : "";
    }
}

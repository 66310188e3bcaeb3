package io.aion.broker.topology;

/**
 * The space on RabbitMQ's disk in bytes, from which the budget for spills (disk buffers for stalled receivers) is
 * computed.
 *
 * @param free the free space; 0 if it can't be measured
 * @param reserve the free space below which RabbitMQ blocks all senders
 * @param size the size of the disk; 0 if unknown
 */
public record SpillBudget(long free, long reserve, long size) {
    /** By default, the data-sweeper deletes users' files when less than a fifth of the disk is free. */
    private static final int SWEEPER_FREE_DIVISOR = 5;

    private static final long MEGABYTE = 1_000_000;

    /**
     * Returns how many bytes of the {@link #budget} are left.
     *
     * @param used the bytes that all spills use now
     * @param limit the configured maximum
     */
    public long remaining(long used, long limit) {
        return Math.max(0, budget(used, limit) - used);
    }

    /**
     * Returns the bytes that all spills together may use, including the bytes in use.
     *
     * <p>Spills get half of the space that can be filled before the data-sweeper deletes files or RabbitMQ blocks
     * senders. That half is 0 on a disk that has reached the data-sweeper's threshold, so spills get at least a tenth
     * of the space above {@code reserve}. They never get more than {@code limit}.
     */
    public long budget(long used, long limit) {
        long available = free + used;
        long share =
                Math.max((available - Math.max(reserve, size / SWEEPER_FREE_DIVISOR)) / 2, (available - reserve) / 10);
        return Math.min(share, limit);
    }

    /**
     * Returns a warning if RabbitMQ is about to block its senders, or else an empty string. The warning must come
     * early, because its notification is a kanban, which RabbitMQ would block too.
     */
    public String warning() {
        return free > reserve && free < reserve + reserve / 2
                ? "RabbitMQ's disk has " + free / MEGABYTE + " MB free. Below " + reserve / MEGABYTE
                        + " MB all kanban stop, and with them all alarms and notifications"
                : "";
    }
}

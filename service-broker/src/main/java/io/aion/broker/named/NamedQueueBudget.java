package io.aion.broker.named;

import io.aion.broker.topology.QueueSize;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The disk space that is shared by the queues named in services.yml, and by the helper queues (bridges) that forward to
 * them.
 *
 * <p>RabbitMQ can limit only individual queues. Each queue may therefore use the whole budget. Once their total size
 * reaches the budget, every queue's limit drops to a small reserve. Queues with a backlog then reject messages, while
 * queues with a working consumer continue.
 *
 * @param used the total size of the queues
 * @param budgetBytes the budget, which is the queues' share of the disk space for buffering messages
 * @param reserveBytes the size that each queue may always reach
 */
public record NamedQueueBudget(QueueSize used, long budgetBytes, long reserveBytes) {

    /**
     * The maximum number of messages in all queues together, which keeps RabbitMQ 3.10 below its memory limit of 400
     * MB.
     */
    static final long MAX_MESSAGES = 500_000;

    /**
     * The size limit of each queue during the first seconds, until the disk has been measured. No sender can fill 1 GiB
     * in that time.
     */
    static final QueueSize INITIAL_LIMIT = new QueueSize(1L << 30, MAX_MESSAGES);

    private static final long RESERVE_MESSAGES = 10_000;

    /** A full quorum queue accepts messages again below this fraction of its limit. */
    private static final double REOPEN_RATIO = 0.8;

    /** Returns whether a queue of this size may be refusing messages. */
    public static boolean isFull(QueueSize size, QueueSize limit) {
        return size.reaches(REOPEN_RATIO, limit);
    }

    /** Returns whether a queue is long enough to be reported as a backlog: at least half of the reserve. */
    public boolean isBacklog(QueueSize size) {
        return size.reaches(0.5, new QueueSize(reserveBytes, RESERVE_MESSAGES));
    }

    /** Returns the new limit for each queue, given the current limit. */
    public QueueSize nextLimit(QueueSize current) {
        return new QueueSize(
                nextLimit(used.bytes(), budgetBytes, reserveBytes, current.bytes()),
                nextLimit(used.messages(), MAX_MESSAGES, RESERVE_MESSAGES, current.messages()));
    }

    /**
     * Returns the hours until the budget is used up at the recent rate of growth, or null if the queues have not grown.
     *
     * @param earlierSize the total size of the queues at an earlier time
     * @param elapsed the time since then
     */
    public @Nullable Double hoursLeft(QueueSize earlierSize, Duration elapsed) {
        double periods = Math.min(
                periodsLeft(used.bytes(), earlierSize.bytes(), Math.max(budgetBytes, reserveBytes)),
                periodsLeft(used.messages(), earlierSize.messages(), MAX_MESSAGES));
        return Double.isInfinite(periods)
                ? null
                : periods * elapsed.toMillis() / Duration.ofHours(1).toMillis();
    }

    /**
     * Returns the number of periods until the maximum is reached, if each period adds {@code current - earlier}.
     * Without growth, the division yields infinity.
     */
    private static double periodsLeft(long current, long earlier, long max) {
        return current >= max ? 0 : (max - current) / (double) Math.max(0, current - earlier);
    }

    private static long nextLimit(long used, long budget, long reserve, long current) {
        // Once lowered, the limit stays low until the usage falls clearly below the budget, so that it does not flap.
        if (used >= (current == reserve ? REOPEN_RATIO * budget : budget)) {
            return reserve;
        }
        // Set RabbitMQ's limit above the budget, so that AION sees the budget run out before any queue rejects
        // messages. This limit is only a backstop for when the service broker is down.
        long backstop = Math.max(reserve, budget + budget / 2);
        // Ignore small changes. The budget varies with the free disk space, and every policy change is a disk write.
        return Math.abs(backstop - current) < current / 10 ? current : backstop;
    }
}

package io.aion.messaging;

import io.aion.kanban.KanbanLimits;
import java.time.Duration;

/**
 * The settings of a {@code KanbanSender}.
 *
 * @param inFlight the maximum number of unconfirmed kanban; the sender also waits once their bodies total 1 MiB. The
 *     default of 32 is enough for RabbitMQ to batch its work on a local connection, and limits the resends when a queue
 *     is full
 * @param strictOrder whether to allow only one kanban in flight, so that a full queue or a lost connection cannot
 *     reorder them. This costs a round trip per kanban
 * @param waitForExchange whether to wait for a missing or unbound exchange instead of refusing the kanban. A
 *     microservice waits, because AION's service broker will declare its exchange
 * @param firstPause the pause before resending a kanban that a full queue has rejected. It grows tenfold with each
 *     retry, up to {@code longestPause}. With the defaults, a minute of retries sends 14 copies instead of hundreds
 * @param longestPause the maximum pause between resends, and between attempts to connect
 * @param widenAfter the number of consecutive confirms after which the in-flight limit is restored. After a full queue
 *     has rejected a kanban, the sender sends one kanban at a time until it has this many confirms
 * @param closeWait how long {@code KanbanSender.close()} waits for confirms
 * @param limits the size limits beyond which a kanban is refused
 */
public record SenderSettings(
        int inFlight,
        boolean strictOrder,
        boolean waitForExchange,
        Duration firstPause,
        Duration longestPause,
        int widenAfter,
        Duration closeWait,
        KanbanLimits limits) {

    /** The default settings. */
    public static final SenderSettings DEFAULT = new SenderSettings(
            32,
            false,
            false,
            Duration.ofMillis(50),
            Duration.ofSeconds(5),
            100,
            Duration.ofSeconds(10),
            KanbanLimits.STANDARD);

    public SenderSettings {
        if (inFlight < 1 || inFlight > 10_000) {
            throw new IllegalArgumentException("the sender setting inFlight must be 1 to 10000, not " + inFlight);
        }
        if (firstPause.isNegative() || firstPause.compareTo(longestPause) > 0) {
            throw new IllegalArgumentException("the sender setting firstPause (" + firstPause
                    + ") must not be negative or longer than longestPause (" + longestPause + ")");
        }
        if (widenAfter < 1) {
            throw new IllegalArgumentException("the sender setting widenAfter must be at least 1, not " + widenAfter);
        }
    }

    public SenderSettings withInFlight(int maxInFlight) {
        return new SenderSettings(
                maxInFlight, strictOrder, waitForExchange, firstPause, longestPause, widenAfter, closeWait, limits);
    }

    public SenderSettings withStrictOrder(boolean strict) {
        return new SenderSettings(
                inFlight, strict, waitForExchange, firstPause, longestPause, widenAfter, closeWait, limits);
    }

    public SenderSettings withWaitForExchange(boolean shouldWait) {
        return new SenderSettings(
                inFlight, strictOrder, shouldWait, firstPause, longestPause, widenAfter, closeWait, limits);
    }

    public SenderSettings withPauses(Duration first, Duration longest) {
        return new SenderSettings(
                inFlight, strictOrder, waitForExchange, first, longest, widenAfter, closeWait, limits);
    }

    public SenderSettings withCloseWait(Duration timeout) {
        return new SenderSettings(
                inFlight, strictOrder, waitForExchange, firstPause, longestPause, widenAfter, timeout, limits);
    }

    public SenderSettings withLimits(KanbanLimits kanbanLimits) {
        return new SenderSettings(
                inFlight, strictOrder, waitForExchange, firstPause, longestPause, widenAfter, closeWait, kanbanLimits);
    }
}

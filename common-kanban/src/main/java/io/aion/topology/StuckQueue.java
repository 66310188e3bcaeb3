package io.aion.topology;

/**
 * A queue whose kanban are not being handled, or whose instance reports an outage. AION's live status detects such a
 * queue.
 *
 * @param number the instance number
 * @param idleMs the time since the last handled kanban or progress report, or the duration of the outage
 * @param limitMs how long the instance may take for one kanban
 * @param waiting the total number of kanban in the queue, including the unacknowledged ones
 * @param held the number of unacknowledged kanban, which the instance has received but not finished
 * @param kanban the ID of the oldest kanban; empty if unknown
 * @param flow the flow ID of that kanban; empty if unknown
 * @param outage the instance's description of the outage of its remote system; empty if there is no outage
 */
public record StuckQueue(
        String service,
        int number,
        long idleMs,
        long limitMs,
        long waiting,
        long held,
        String kanban,
        String flow,
        String outage) {

    /**
     * The prefix of the outage text of a rule that cannot check its condition or limits. The rest of the text gives the
     * cause and the fix. A rule is a built-in microservice that only computes.
     */
    public static final String CANNOT_JUDGE_PREFIX = "can't judge: ";
    /** The outage text of a rule that is blocked by a full queue. Only the service broker knows which queue. */
    public static final String NEXT_QUEUE_FULL = "the queue of a next microservice is full";

    /** Returns a copy with another description of the outage. */
    public StuckQueue withOutage(String text) {
        return new StuckQueue(service, number, idleMs, limitMs, waiting, held, kanban, flow, text);
    }
}

package io.aion.topology;

/**
 * A queue in which kanban wait while none is handled, or whose instance reports an outage. The board does not know whether an instance
 * runs for it: the service broker adds that.
 *
 * @param idleMs for how long no kanban was handled and no progress reported, or the outage has lasted
 * @param limitMs how long its instance may take for one kanban
 * @param waiting kanban in the queue, including {@code held}
 * @param held kanban that the instance has received and not acknowledged
 * @param kanban id of the oldest one; empty if the board does not know it
 * @param flow its flow; likewise
 * @param outage why the instance waits for its counterpart, in its own words; empty if it reports no outage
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

    /** How the outage of a rule begins. Its cause and the cure follow. */
    public static final String CANT_JUDGE = "can't judge: ";
    /** The cause of a rule that waits for room. Only the service broker knows which queue that is. */
    public static final String NEXT_FULL = "the queue of a next microservice is full";
}

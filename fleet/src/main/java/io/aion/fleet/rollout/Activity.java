package io.aion.fleet.rollout;

/**
 * What a microservice has done in some time. The activities of several times or devices add up.
 *
 * @param seconds that were observed
 * @param handled kanban, without those given up
 * @param sent kanban
 * @param givenUp kanban
 * @param workMicros time in handlers
 * @param restarts after a failure
 * @param errorLines in its logs
 * @param downSeconds in which it could not start, or kept ending
 */
public record Activity(
        double seconds,
        long handled,
        long sent,
        long givenUp,
        long workMicros,
        long restarts,
        long errorLines,
        double downSeconds) {

    /** With so many, a halved rate or a tenth given up stands out from chance. */
    static final int ENOUGH_KANBAN = 100;

    /** Before the first report. */
    public static final Activity NONE = new Activity(0, 0, 0, 0, 0, 0, 0, 0);

    Activity plus(Activity other) {
        return new Activity(
                seconds + other.seconds,
                handled + other.handled,
                sent + other.sent,
                givenUp + other.givenUp,
                workMicros + other.workMicros,
                restarts + other.restarts,
                errorLines + other.errorLines,
                downSeconds + other.downSeconds);
    }

    /** A microservice that starts flows handles none. */
    long kanban() {
        return Math.max(handled, sent);
    }
}

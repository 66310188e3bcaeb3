package io.aion.fleet.rollout;

/**
 * A microservice's counters over a period. Activities can be summed across periods and devices.
 *
 * @param seconds the length of the period
 * @param handled the number of kanban handled successfully
 * @param sent the number of kanban sent
 * @param givenUp the dead-letter count: the number of kanban that failed and were moved to the dead-letter queue
 * @param workMicros the time spent in handlers
 * @param restarts the number of restarts after failures
 * @param errorLines the number of error lines in the microservice's logs
 * @param downSeconds the time in which the microservice could not start or kept crashing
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

    /** The sample size at which a halved rate or a 10% failure rate is statistically significant. */
    static final int MIN_SAMPLE_SIZE = 100;

    /** No activity. */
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

    /** Returns the number of kanban that were handled or have failed. */
    long attempts() {
        return kanbanCount() + givenUp;
    }

    /** Returns this activity, or that of a longer period if this one has too few kanban to show a failure rate. */
    Activity orIfFew(Activity longer) {
        return attempts() < MIN_SAMPLE_SIZE && longer.attempts() > attempts() ? longer : this;
    }

    /** Returns whether a larger share of the kanban has failed than in the other activity. */
    boolean failsMoreOftenThan(Activity other) {
        return givenUp * other.attempts() > other.givenUp * attempts();
    }

    /** Returns the larger of handled and sent, because a source only sends. */
    long kanbanCount() {
        return Math.max(handled, sent);
    }
}

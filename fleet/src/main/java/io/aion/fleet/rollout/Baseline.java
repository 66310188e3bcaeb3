package io.aion.fleet.rollout;

/**
 * The behavior of a microservice on one device before a roll-out.
 *
 * @param activity its activity in the last few minutes
 * @param dispersion the variance-to-mean ratio of its kanban counts: 1 for random arrivals, more for bursts, and 0 if
 *     its rate is unknown
 */
public record Baseline(Activity activity, double dispersion) {

    static final Baseline UNKNOWN = new Baseline(Activity.NONE, 0);

    double kanbanPerSecond() {
        return activity.kanbanCount() / activity.seconds();
    }
}

package io.aion.fleet.rollout;

/**
 * A microservice on one device before a roll-out.
 *
 * @param activity in the last minutes
 * @param dispersion variance of its number of kanban over their mean: 1 for kanban at random times, more for bursts. 0 if it was not
 *     observed for long enough to know its rate
 */
public record Baseline(Activity activity, double dispersion) {

    static final Baseline UNKNOWN = new Baseline(Activity.NONE, 0);

    double rate() {
        return activity.kanban() / activity.seconds();
    }
}

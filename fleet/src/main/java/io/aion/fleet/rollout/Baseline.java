package io.aion.fleet.rollout;

import java.util.Objects;

/**
 * The behavior of a microservice on one device before a roll-out.
 *
 * @param activity its activity in the last few minutes
 * @param dispersion the variance-to-mean ratio of its kanban counts: 1 for random arrivals, more for bursts, and 0 if
 *     its rate is unknown
 * @param failures the activity that shows its share of failed kanban. At a quiet site, it covers the whole time since
 *     the previous change, unless the share was higher in the last few minutes
 */
public record Baseline(Activity activity, double dispersion, Activity failures) {

    static final Baseline UNKNOWN = new Baseline(Activity.NONE, 0, Activity.NONE);

    /** Defaults the failures, which an older release did not store. */
    public Baseline {
        failures = Objects.requireNonNullElse(failures, activity);
    }

    double kanbanPerSecond() {
        return activity.kanbanCount() / activity.seconds();
    }
}

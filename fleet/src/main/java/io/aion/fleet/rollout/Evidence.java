package io.aion.fleet.rollout;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One metric of one microservice during a roll-out, which gives a changed services.yml to the managed devices in steps.
 * Holds the metric's current value on the changed devices, and two values to compare it with.
 *
 * @param figure the name of the metric. {@code givenUp} is the share of dead-lettered kanban, {@code rate} is the
 *     kanban per second and device, and {@code time} is the milliseconds per kanban. {@code restarts} and
 *     {@code errors} are counts per minute and device
 * @param microservice the microservice's name; empty for the whole device. A receiver on another device is named like
 *     {@code recorder on office}
 * @param devices the changed devices on which the metric was measured
 * @param worse whether the metric shows a regression, which stops the roll-out
 * @param now the current value on the changed devices
 * @param before the baseline: the value on the same devices before the change; null if unknown
 * @param others the control group's value: the current value on the other devices; null if unknown
 * @param text a description for display
 * @param reason the reason that a device last reported for the microservice's state; may be empty
 * @param undecided whether more kanban have failed than expected, but too few for a verdict. The step then waits
 */
public record Evidence(
        String figure,
        String microservice,
        List<String> devices,
        boolean worse,
        double now,
        @Nullable Double before,
        @Nullable Double others,
        String text,
        String reason,
        Boolean undecided) {

    /** Defaults the component that an older release did not store. */
    public Evidence {
        undecided = Objects.requireNonNullElse(undecided, false);
    }

    Evidence asUndecided() {
        return new Evidence(figure, microservice, devices, worse, now, before, others, text, reason, true);
    }
}

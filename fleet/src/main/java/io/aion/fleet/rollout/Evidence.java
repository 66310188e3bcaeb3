package io.aion.fleet.rollout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One metric of one microservice during a roll-out.
 *
 * @param figure the metric: {@code givenUp} (the share of dead-lettered kanban), {@code rate} (kanban per second and
 *     device), {@code time} (ms per kanban), or {@code restarts} or {@code errors} (per minute and device)
 * @param microservice the microservice; empty for the whole device
 * @param devices the devices that run the change and on which the metric was measured
 * @param worse whether the metric shows a regression, which stops the roll-out
 * @param now the current value on those devices
 * @param before the value on those devices before the change; null if unknown
 * @param others the current value on the other devices (the control group); null if unknown
 * @param text a description for display
 * @param reason the reason that a device last reported for the microservice's state; may be empty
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
        String reason) {}

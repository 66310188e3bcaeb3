package io.aion.fleet.rollout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One figure of one microservice during a roll-out.
 *
 * @param figure {@code givenUp} (a share), {@code rate} (kanban a second and device), {@code time} (ms a kanban), {@code restarts} or
 *     {@code errors} (a minute and device)
 * @param microservice empty for the whole device
 * @param devices the changed ones that it is from
 * @param worse whether it stops the roll-out
 * @param now on those devices
 * @param before on the same devices; null if unknown
 * @param others now, on the devices that it is compared with; null if unknown
 * @param text for a person
 * @param reason a device's last word on that microservice; may be empty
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

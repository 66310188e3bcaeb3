package io.aion.fleet.help;

import io.aion.spring.DeviceTrouble;
import java.time.Instant;
import java.util.Map;

/**
 * A notification that a health alert was raised or cleared.
 *
 * @param trouble the health alert
 * @param since the time at which AION first saw the alert; the same in the notifications that raise and clear it
 * @param cleared whether the alert has ended
 */
record TroubleNotification(DeviceTrouble trouble, Instant since, boolean cleared) {

    /**
     * Builds the kanban's metadata. The field {@code alarm} has the same format as the output of an alarm rule, so that
     * one mail template serves health alerts and alarms. The field {@code cure} is the suggested fix.
     */
    Map<String, Object> toMetadata(String localDeviceName) {
        String device = trouble.worker().isEmpty() ? localDeviceName : trouble.worker();
        return Map.of(
                "alarm", Map.of("state", state(), "text", device + ": " + trouble.text(), "since", since.toString()),
                "trouble",
                        Map.of(
                                "code",
                                trouble.code(),
                                "device",
                                device,
                                "subject",
                                trouble.subject(),
                                "reason",
                                trouble.reason().isEmpty() ? trouble.cure() : trouble.reason(),
                                "cure",
                                trouble.cure()));
    }

    String state() {
        return cleared ? "cleared" : "raised";
    }
}

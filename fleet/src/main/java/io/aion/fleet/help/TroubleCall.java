package io.aion.fleet.help;

import io.aion.spring.DeviceTrouble;
import java.time.Instant;
import java.util.Map;

/**
 * A kanban to send.
 *
 * @param since when AION first saw the trouble; the same when it is cleared
 */
record TroubleCall(DeviceTrouble trouble, Instant since, boolean cleared) {

    /** Its field {@code alarm} is that of the rule {@code alarm}, so one mail can serve both. */
    Map<String, Object> metadata(String thisDevice) {
        String device = trouble.worker().isEmpty() ? thisDevice : trouble.worker();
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

package io.aion.avis.userpages.pipeline;

import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the file in which earlier releases stored alarm acknowledgements. Alarm rules store the acknowledgements now,
 * but the file still applies to an alarm that has stayed raised since before the upgrade.
 */
final class SeenAlarms {

    private static final Logger LOG = LoggerFactory.getLogger(SeenAlarms.class);

    private final Map<String, StoredAck> acksByAlarmId = new HashMap<>();

    /**
     * A stored acknowledgement.
     *
     * @param at the time, in epoch milliseconds
     * @param user the user, or empty on a page without sign-in
     */
    record StoredAck(long at, String user) {}

    SeenAlarms(AtomicFile file) {
        try {
            String text = file.read();
            if (!text.isEmpty()) {
                acksByAlarmId.putAll(
                        JsonMapper.shared().readValue(text, new TypeReference<Map<String, StoredAck>>() {}));
            }
        } catch (IOException | JacksonException e) {
            LOG.warn(
                    "could not read the alarm acknowledgements from {}, so all alarms are shown as unacknowledged: {}",
                    file,
                    e.getClass());
        }
    }

    /** Adds the alarm's acknowledgement from before the upgrade, if the file has one. */
    PlantAlarm withLegacyAck(PlantAlarm alarm) {
        StoredAck ack = acksByAlarmId.get(alarm.id());
        return ack == null
                ? alarm
                : alarm.withSeen(new PlantAlarm.Acknowledgement(ack.user(), Instant.ofEpochMilli(ack.at())));
    }
}

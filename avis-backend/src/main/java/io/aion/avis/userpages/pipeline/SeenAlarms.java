package io.aion.avis.userpages.pipeline;

import io.aion.spring.OwnFile;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Reads the file in which earlier releases noted who has seen an alarm. The rule keeps that now, but an alarm may outlast the upgrade. */
final class SeenAlarms {

    private static final Logger LOG = LoggerFactory.getLogger(SeenAlarms.class);

    private final Map<String, Seen> byAlarm = new HashMap<>();

    /**
     * @param at milliseconds since the epoch
     * @param user empty on an open page
     */
    record Seen(long at, String user) {}

    SeenAlarms(OwnFile file) {
        try {
            String text = file.read();
            if (!text.isEmpty()) {
                byAlarm.putAll(JsonMapper.shared().readValue(text, new TypeReference<Map<String, Seen>>() {}));
            }
        } catch (IOException | JacksonException e) {
            LOG.warn("no alarm counts as seen, because {} can't be read: {}", file, e.getClass());
        }
    }

    /** The alarm, with who has seen it before the upgrade. */
    PlantAlarm completed(PlantAlarm alarm) {
        Seen seen = byAlarm.get(alarm.id());
        return seen == null ? alarm : alarm.with(new PlantAlarm.Seen(seen.user(), Instant.ofEpochMilli(seen.at())));
    }
}

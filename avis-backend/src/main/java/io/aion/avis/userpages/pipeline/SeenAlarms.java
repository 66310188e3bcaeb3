package io.aion.avis.userpages.pipeline;

import io.aion.avis.userpages.followed.JsonText;
import io.aion.spring.OwnFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Which raised alarms somebody has seen. All screens show it, also after a restart. */
public final class SeenAlarms {

    private static final Logger LOG = LoggerFactory.getLogger(SeenAlarms.class);

    private final OwnFile file;
    private final Map<String, Seen> byAlarm = new HashMap<>();

    /**
     * @param at milliseconds since the epoch
     * @param user empty on an open page
     */
    public record Seen(long at, String user) {}

    SeenAlarms(OwnFile file) {
        this.file = file;
        try {
            String text = file.read();
            if (!text.isEmpty()) {
                byAlarm.putAll(JsonMapper.shared().readValue(text, new TypeReference<Map<String, Seen>>() {}));
            }
        } catch (IOException | JacksonException e) {
            LOG.warn("no alarm counts as seen, because {} can't be read: {}", file, e.getClass());
        }
    }

    public synchronized Optional<Seen> of(PlantWatch.Alarm alarm) {
        return Optional.ofNullable(byAlarm.get(alarm.id()));
    }

    /** @param raised all alarms of the device; the others are forgotten */
    public synchronized void add(List<PlantWatch.Alarm> alarms, Seen seen, String page, List<PlantWatch.Alarm> raised) {
        byAlarm.keySet().retainAll(raised.stream().map(PlantWatch.Alarm::id).toList());
        for (PlantWatch.Alarm alarm : alarms) {
            if (byAlarm.putIfAbsent(alarm.id(), seen) == null) {
                LOG.info(
                        "{} has seen the alarm of {} since {}, on the page {}",
                        seen.user().isEmpty() ? "somebody" : seen.user(),
                        alarm.service(),
                        alarm.since(),
                        page);
            }
        }
        try {
            file.write(JsonText.escapeHalves(JsonMapper.shared().writeValueAsString(byAlarm)));
        } catch (IOException e) {
            LOG.warn(
                    "a restart will forget which alarms were seen, because {} can't be written: {}",
                    file,
                    e.toString());
        }
    }
}

package io.aion.avis.userpages.pipeline;

import io.aion.services.ServicesFile;
import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Remembers the {@code when} conditions of earlier versions of services.yml. An alarm's output lacks a limit that is
 * written in its condition, and the service broker keeps only a few revisions.
 *
 * @param byRevision the condition of each rule, for each revision that changed a condition. A revision's name begins
 *     with its time, such as {@code 20260302T081507250Z}
 */
public record PastConditions(TreeMap<String, Map<String, String>> byRevision) {

    private static final Logger LOG = LoggerFactory.getLogger(PastConditions.class);
    private static final String FILE_NAME = "alarm-conditions.json";
    private static final int MAX_CHANGES = 200;
    /** Formats a text that sorts after the name of each revision up to that time. */
    private static final DateTimeFormatter REVISION_TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssSSS'Z~'");

    /** Reads the stored conditions. Returns none if they can't be read. */
    public static PastConditions read(Path stateFolder) {
        AtomicFile file = new AtomicFile(stateFolder.resolve(FILE_NAME));
        return file.readJsonIfValid(PastConditions.class).orElseGet(() -> new PastConditions(new TreeMap<>()));
    }

    /** Stores the conditions of the revision that has taken effect, if they have changed. Logs a failure. */
    public static void store(Path stateFolder, String revision, ServicesFile file) {
        Map<String, String> conditions = new HashMap<>();
        file.microservices().forEach((name, rule) -> conditions.put(name, rule.setting("when")));
        conditions.values().removeIf(String::isEmpty);
        PastConditions past = read(stateFolder);
        if (!conditions.equals(past.upTo(revision))) {
            past.byRevision.put(revision, conditions);
            if (past.byRevision.size() > MAX_CHANGES) {
                past.byRevision.pollFirstEntry();
            }
            try {
                new AtomicFile(stateFolder.resolve(FILE_NAME))
                        .write(JsonMapper.shared().writeValueAsString(past));
            } catch (IOException e) {
                LOG.warn("the alarm history may show outdated limits, because {} was not saved", FILE_NAME, e);
            }
        }
    }

    /** Returns each rule's condition at a time in epoch milliseconds. The map is empty if that time is not covered. */
    public Map<String, String> at(long time) {
        return upTo(REVISION_TIME.format(Instant.ofEpochMilli(time).atZone(ZoneOffset.UTC)));
    }

    private Map<String, String> upTo(String revision) {
        var entry = byRevision.floorEntry(revision);
        return entry == null ? Map.of() : entry.getValue();
    }
}

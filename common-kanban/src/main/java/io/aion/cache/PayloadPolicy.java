package io.aion.cache;

import io.aion.kanban.Kanban;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Says how many receivers the payloads of one instance have, and whether they expire. The service broker derives the
 * policy from services.yml and writes it to a file. A variable would restart the instance whenever a route changes.
 *
 * @param entries the members of the file, as docs/clients/amqp-extensions.md defines them
 */
public record PayloadPolicy(Map<String, Integer> entries) {

    /** The folder of the files, relative to AION's home. */
    public static final String FOLDER = "Data/.payloads";

    private static final JsonFactory JSON = new JsonFactory();

    /**
     * Reads the current policy. Without a readable file, a payload has one receiver and expires.
     *
     * @param instance the instance's folder name, {@code <service>_<number>}
     */
    public static PayloadPolicy read(Path home, String instance) {
        Map<String, Integer> entries = new HashMap<>();
        try (JsonParser in = JSON.createParser(
                ObjectReadContext.empty(),
                Files.readAllBytes(home.resolve(FOLDER).resolve(instance)))) {
            for (in.nextToken(); in.nextName() != null; ) {
                entries.put(in.currentName(), in.nextIntValue(1));
            }
        } catch (IOException | JacksonException e) {
            entries.clear();
        }
        return new PayloadPolicy(entries);
    }

    /** Returns how many instances receive an output. The result is 0 if its flow ends. */
    public int receivers(Kanban output) {
        int byKey = entries.getOrDefault("key:" + output.connectionKey(), entries.getOrDefault("key:default", 1));
        return entries.getOrDefault("device:" + output.nextDeviceName(), byKey);
    }

    /**
     * Returns the age in seconds at which the data-sweeper deletes a payload that no kanban waits for, or 0 if the
     * payloads expire by themselves. A client with this {@code AION_PAYLOAD_KEEP} lets no payload expire. Any other
     * value is a limit that the program has set itself.
     */
    public int keepSeconds() {
        return entries.getOrDefault("keep", 0);
    }
}

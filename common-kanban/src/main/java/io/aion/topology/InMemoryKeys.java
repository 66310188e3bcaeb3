package io.aion.topology;

import io.aion.kanban.Kanban;
import java.io.StringWriter;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Tells a microservice which of its outputs go to in-memory queues rather than to queues on RabbitMQ's disk. That
 * depends on an output's connection key, which selects an entry of {@code nextService} in services.yml. Instances
 * receive this table in {@link #VARIABLE}.
 *
 * @param entries whether each {@code nextService} entry, and {@code default}, uses in-memory queues. Empty if the
 *     microservice neither sends nor receives in memory
 */
public record InMemoryKeys(Map<String, Boolean> entries) {

    /** The environment variable that holds the entries as a JSON object. */
    public static final String VARIABLE = "AION_IN_MEMORY";

    /** The value for a microservice that neither sends nor receives in memory. */
    public static final InMemoryKeys NONE = new InMemoryKeys(Map.of());

    private static final JsonFactory JSON = new JsonFactory();

    public InMemoryKeys {
        entries = Map.copyOf(entries);
    }

    /**
     * Parses the value of {@link #VARIABLE}.
     *
     * @throws IllegalArgumentException if it is not a JSON object of booleans
     */
    public static InMemoryKeys parse(String value) {
        Map<String, Boolean> entries = new TreeMap<>();
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), value)) {
            if (in.nextToken() == JsonToken.START_OBJECT) {
                for (String key = in.nextName(); key != null; key = in.nextName()) {
                    in.nextToken();
                    entries.put(key, in.getBooleanValue());
                }
                return new InMemoryKeys(entries);
            }
        } catch (JacksonException e) {
            // Reported below, like JSON that is not an object.
        }
        throw new IllegalArgumentException("the environment variable " + VARIABLE + " is '" + value
                + "'; it must be a JSON object such as {\"default\":true}");
    }

    /** Formats the value of {@link #VARIABLE}. The keys are sorted, because a changed value restarts the instance. */
    public String toJson() {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            out.writeStartObject();
            new TreeMap<>(entries).forEach(out::writeBooleanProperty);
            out.writeEndObject();
        }
        return text.toString();
    }

    /** Returns whether the microservice sends or receives in memory. */
    public boolean usesMemory() {
        return !entries.isEmpty();
    }

    /** Returns whether an output with this routing key is sent in memory. An output for another device never is. */
    public boolean isInMemory(String routingKey) {
        return usesMemory()
                && OutputRoutingKey.parse(routingKey)
                        .filter(key -> key.device().isEmpty())
                        .map(key -> entries.getOrDefault(
                                key.connectionKey(), entries.getOrDefault(Kanban.DEFAULT_KEY, false)))
                        .orElse(false);
    }
}

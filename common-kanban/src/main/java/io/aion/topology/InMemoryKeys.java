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
 * The connection keys with which a microservice sends in memory, as {@link #VARIABLE} tells its instances.
 *
 * @param entries for each entry of {@code nextService} and for {@code default}, whether its kanban go in memory. Empty for a
 *     microservice that neither sends nor receives in memory
 */
public record InMemoryKeys(Map<String, Boolean> entries) {

    /** Holds the entries as a JSON object. */
    public static final String VARIABLE = "AION_IN_MEMORY";

    /** Of a microservice that neither sends nor receives in memory. */
    public static final InMemoryKeys NONE = new InMemoryKeys(Map.of());

    private static final JsonFactory JSON = new JsonFactory();

    public InMemoryKeys {
        entries = Map.copyOf(entries);
    }

    /**
     * Reads the value of {@link #VARIABLE}.
     *
     * @throws IllegalArgumentException if it is no JSON object of booleans
     */
    public static InMemoryKeys read(String value) {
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
            // Said below, as for other JSON than an object.
        }
        throw new IllegalArgumentException("the environment variable " + VARIABLE + " is '" + value
                + "'; it must be a JSON object such as {\"default\":true}");
    }

    /** The value of {@link #VARIABLE}. It is sorted, because another value would start the instance anew. */
    public String write() {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            out.writeStartObject();
            new TreeMap<>(entries).forEach(out::writeBooleanProperty);
            out.writeEndObject();
        }
        return text.toString();
    }

    /** Whether the microservice sends or receives in memory. */
    public boolean applies() {
        return !entries.isEmpty();
    }

    /** Whether a finished kanban with this routing key goes in memory. */
    public boolean covers(String routingKey) {
        return applies()
                && FinishedKey.read(routingKey)
                        .filter(key -> key.device().isEmpty())
                        .map(key -> entries.getOrDefault(
                                key.connectionKey(), entries.getOrDefault(Kanban.DEFAULT_KEY, false)))
                        .orElse(false);
    }
}

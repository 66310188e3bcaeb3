package io.aion.services;

import io.aion.catalog.NullSetting;
import io.aion.catalog.ReadyMadeCatalog;
import io.aion.catalog.Trait;
import io.aion.text.TimeSpans;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * The built-in connector or rule that an entry of {@code services.yml} uses.
 *
 * @param name its name in the catalog
 * @param settings the settings without defaults: strings, numbers, {@link Boolean}s, {@link NullSetting}, and lists and
 *     maps of these
 */
public record ReadyMade(String name, Map<String, Object> settings) {

    /** The environment variable that passes the settings to the program as JSON. */
    public static final String SETTINGS_VARIABLE = "AION_READY_MADE";

    public ReadyMade {
        settings = OrderedMaps.copy(settings);
    }

    /**
     * Returns whether the ready-made has a trait with these settings. For example, a webhook is a source only with
     * {@code listen}.
     */
    public boolean has(Trait trait) {
        boolean isDeclared = ReadyMadeCatalog.hasTrait(name, trait);
        // If the schema lists settings under "sourceWith", the ready-made is a source only with one of them.
        return isDeclared
                        && trait == Trait.SOURCE
                        && ReadyMadeCatalog.schema(name).get("sourceWith") instanceof List<?> keys
                ? keys.stream().anyMatch(settings::containsKey)
                : isDeclared;
    }

    /** Returns all scalar values by path, such as {@code will.topic} or {@code subscribe.0}, in file order. */
    public Map<String, String> scalarValues() {
        Map<String, String> values = new LinkedHashMap<>();
        settings.forEach((key, value) -> flatten(key, value, values));
        return values;
    }

    /**
     * Serializes the settings as JSON.
     *
     * @param replacements replacements for string values, by the paths of {@link #scalarValues()}
     */
    public String toJson(Map<String, String> replacements) {
        Map<String, String> texts = new LinkedHashMap<>(replacements);
        texts.replaceAll(this::simplifyLengthOfTime);
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
            write(json, "", settings, texts);
        }
        return text.toString();
    }

    /** Converts a length of time that a program's own pattern refuses to whole seconds, rounded up. */
    private String simplifyLengthOfTime(String key, String value) {
        return ReadyMadeCatalog.names().contains(name)
                        && ReadyMadeCatalog.schema(name).get("properties") instanceof Map<?, ?> properties
                        && properties.get(key) instanceof Map<?, ?> setting
                        && setting.containsKey("format")
                        && setting.get("pattern") instanceof String pattern
                        && !value.matches(pattern)
                        && TimeSpans.tryParse(value, "").orElse(null) instanceof Duration length
                ? length.plusNanos(999_999_999).toSeconds() + "s"
                : value;
    }

    /** Omits the values, which may be secret. */
    @Override
    public String toString() {
        return "ReadyMade[" + name + " " + settings.keySet() + "]";
    }

    private static void flatten(String path, Object value, Map<String, String> values) {
        if (value instanceof Map || value instanceof List) {
            forEachChild(value, (key, inner) -> flatten(path + "." + key, inner, values));
        } else {
            values.put(path, value.toString());
        }
    }

    private static void write(JsonGenerator json, String path, Object value, Map<String, String> replacements) {
        String prefix = path.isEmpty() ? "" : path + ".";
        switch (value) {
            case Map<?, ?> map -> {
                json.writeStartObject();
                forEachChild(map, (key, inner) -> write(json.writeName(key), prefix + key, inner, replacements));
                json.writeEndObject();
            }
            case List<?> list -> {
                json.writeStartArray();
                forEachChild(list, (index, inner) -> write(json, prefix + index, inner, replacements));
                json.writeEndArray();
            }
            case Boolean bool -> json.writeBoolean(bool);
            case NullSetting _ -> json.writeNull();
            case BigDecimal decimal -> json.writeNumber(decimal);
            case Number number -> json.writeNumber(number.longValue());
            default -> json.writeString(replacements.getOrDefault(path, value.toString()));
        }
    }

    private static void forEachChild(Object parent, BiConsumer<String, Object> action) {
        if (parent instanceof Map<?, ?> map) {
            map.forEach((key, value) -> action.accept(key.toString(), value));
        } else if (parent instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                action.accept(Integer.toString(i), list.get(i));
            }
        }
    }
}

package io.aion.services.schema;

import io.aion.services.keys.MicroserviceKeys;
import io.aion.services.keys.ServicesKeys;
import io.aion.services.shape.Key;
import io.aion.services.shape.Shape;
import io.aion.services.shape.Shape.Bool;
import io.aion.services.shape.Shape.Choice;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.shape.Shape.Text;
import io.aion.services.shape.Shape.WholeNumber;
import io.aion.services.split.DeviceValues;
import io.aion.services.yaml.Scalars;
import io.aion.text.TextRule;
import io.aion.text.TimeSpans;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

/**
 * Generates the JSON Schema (draft 2020-12) of {@code services.yml} for editors, from the parser's table of keys. The
 * jar contains it as {@value #RESOURCE}. The schema checks single values only, so the parser may reject a file that the
 * schema accepts. The schema marks an unknown key, for which the parser gives a warning.
 */
public final class ServicesSchema {

    /** The location of the schema on the class path. */
    public static final String RESOURCE = "io/aion/services/services.schema.json";

    /** Identifies the schema. Nothing is fetched from this URN. */
    private static final String ID = "urn:aion:services.yml";

    private static final Map<Group, String> NAMES = names();
    /** Names the definition of a text with <code>${value:name}</code>. */
    private static final String DEVICE_VALUE = "device-value";
    /** A microservice and the groups below it, in which a device's value may stand for any single value. */
    private static final Set<Group> WITH_VALUES = Set.of(
            MicroserviceKeys.MICROSERVICE,
            MicroserviceKeys.PORT_ENTRY,
            MicroserviceKeys.RESOURCES,
            MicroserviceKeys.RESOURCE_AMOUNTS,
            MicroserviceKeys.PERSONAL_DATA);
    /** Editors use YAML 1.2, which reads {@code yes} as a string. */
    private static final List<String> BOOLEANS = List.of(
            "True", "TRUE", "False", "FALSE", "yes", "Yes", "YES", "no", "No", "NO", "on", "On", "ON", "off", "Off",
            "OFF", "y", "Y", "n", "N");

    private final JsonGenerator json;

    private ServicesSchema(JsonGenerator json) {
        this.json = json;
    }

    /** Returns the schema as JSON text. */
    public static String json() {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(new Indented(), text)) {
            new ServicesSchema(json).file();
        }
        return text.append('\n').toString();
    }

    private void file() {
        json.writeStartObject();
        json.writeStringProperty("$schema", "https://json-schema.org/draft/2020-12/schema");
        json.writeStringProperty("$id", ID);
        json.writeStringProperty("title", "services.yml of AION");
        group(ServicesKeys.FILE, false);
        json.writeObjectPropertyStart("$defs");
        NAMES.forEach((group, name) -> {
            json.writeObjectPropertyStart(name);
            group(group, WITH_VALUES.contains(group));
            json.writeEndObject();
        });
        json.writeObjectPropertyStart(DEVICE_VALUE);
        types(List.of("string"));
        json.writeStringProperty("pattern", DeviceValues.REFERENCE.pattern());
        json.writeEndObject();
        json.writeEndObject();
        json.writeEndObject();
    }

    private void group(Group group, boolean withValues) {
        boolean required = group.keys().stream().anyMatch(Key::required);
        types(required ? List.of("object") : List.of("object", "null"));
        json.writeObjectPropertyStart("properties");
        for (Key key : group.keys()) {
            json.writeObjectPropertyStart(key.name());
            json.writeStringProperty("description", key.description() + " (" + key.defaultText() + ")");
            defaultOf(key);
            value(key.shape(), key.required(), withValues && !DeviceValues.LITERAL_KEYS.contains(key.name()));
            json.writeEndObject();
        }
        json.writeEndObject();
        if (group.patternKey() instanceof Key others) {
            json.writeObjectPropertyStart("patternProperties");
            json.writeObjectPropertyStart("^" + others.name() + "$");
            json.writeStringProperty("description", others.description());
            value(others.shape(), false, withValues);
            json.writeEndObject();
            json.writeEndObject();
        }
        if (required) {
            json.writeArrayPropertyStart("required");
            group.keys().stream().filter(Key::required).forEach(key -> json.writeString(key.name()));
            json.writeEndArray();
        }
        json.writeBooleanProperty("additionalProperties", false);
    }

    private void value(Shape shape, boolean required, boolean withValues) {
        if (!withValues || shape instanceof ListOf || shape instanceof MapOf || shape instanceof Group) {
            shape(shape, required, withValues);
            return;
        }
        json.writeArrayPropertyStart("anyOf");
        json.writeStartObject();
        shape(shape, required, false);
        json.writeEndObject();
        json.writeStartObject();
        json.writeStringProperty("$ref", "#/$defs/" + DEVICE_VALUE);
        json.writeEndObject();
        json.writeEndArray();
    }

    private void shape(Shape shape, boolean required, boolean withValues) {
        switch (shape) {
            case Bool bool -> {
                json.writeArrayPropertyStart("enum");
                json.writeBoolean(true);
                json.writeBoolean(false);
                BOOLEANS.forEach(json::writeString);
                json.writeNull();
                json.writeEndArray();
            }
            case WholeNumber whole -> {
                if (whole.unitMillis() > 0) {
                    types(required ? List.of("integer", "string") : List.of("integer", "string", "null"));
                    json.writeStringProperty("pattern", "^" + TimeSpans.REGEX + "$");
                } else {
                    types(required ? List.of("integer") : List.of("integer", "null"));
                }
                json.writeNumberProperty("minimum", whole.min());
                json.writeNumberProperty("maximum", whole.max());
            }
            case Text text -> {
                types(required ? List.of("string", "number") : List.of("string", "number", "boolean", "null"));
                pattern(text.rule());
            }
            case Choice choice -> choice(choice);
            case Shape.Scalar any ->
                types(
                        any.nullable()
                                ? List.of("string", "number", "boolean", "null")
                                : List.of("string", "number", "boolean"));
            case ListOf list -> {
                types(list.allowsBareItem() ? List.of("array", "string", "null") : List.of("array", "null"));
                json.writeNumberProperty("maxItems", list.maxEntries());
                json.writeObjectPropertyStart("items");
                value(list.itemShape(), true, withValues);
                json.writeEndObject();
            }
            case MapOf map -> {
                Text text = map.textAlternative();
                types(text == null ? List.of("object", "null") : List.of("object", "string", "null"));
                if (text != null) {
                    pattern(text.rule());
                }
                json.writeNumberProperty("maxProperties", map.maxEntries());
                json.writeObjectPropertyStart("propertyNames");
                pattern(map.nameRule());
                json.writeEndObject();
                json.writeObjectPropertyStart("additionalProperties");
                value(map.valueShape(), false, withValues);
                json.writeEndObject();
            }
            case Group group
            when NAMES.containsKey(group) -> json.writeStringProperty("$ref", "#/$defs/" + NAMES.get(group));
            case Group group -> group(group, withValues);
        }
    }

    private void choice(Choice choice) {
        json.writeArrayPropertyStart("enum");
        for (String word : choice.words()) {
            json.writeString(word);
            Scalars.parseInteger(word).ifPresent(json::writeNumber);
        }
        json.writeNull();
        json.writeEndArray();
    }

    private void pattern(TextRule rule) {
        json.writeStringProperty("pattern", "^(?:" + rule.pattern() + ")$");
        json.writeNumberProperty("maxLength", rule.maxLength());
    }

    private void types(List<String> types) {
        if (types.size() == 1) {
            json.writeStringProperty("type", types.getFirst());
            return;
        }
        json.writeArrayPropertyStart("type");
        types.forEach(json::writeString);
        json.writeEndArray();
    }

    private void defaultOf(Key key) {
        switch (key.shape()) {
            case Bool bool ->
                json.writeBooleanProperty("default", key.defaultText().equals("yes"));
            case WholeNumber whole ->
                Scalars.parseInteger(key.defaultText()).ifPresent(value -> json.writeNumberProperty("default", value));
            case Choice choice -> json.writeStringProperty("default", key.defaultText());
            default -> {}
        }
    }

    private static Map<Group, String> names() {
        Map<Group, String> names = new LinkedHashMap<>();
        ServicesKeys.GROUPS.stream()
                .filter(group -> group != ServicesKeys.FILE)
                .forEach(group -> names.put(
                        group,
                        group.title()
                                .replaceFirst("^an? ", "")
                                .replace(' ', '-')
                                .toLowerCase(Locale.ROOT)));
        return names;
    }

    /** Indents with two spaces and ends lines with LF on every platform. */
    private static final class Indented extends ObjectWriteContext.Base {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            DefaultIndenter lines = new DefaultIndenter("  ", "\n");
            return new DefaultPrettyPrinter()
                    .withObjectIndenter(lines)
                    .withArrayIndenter(DefaultPrettyPrinter.NopIndenter.instance());
        }

        @Override
        public boolean hasPrettyPrinter() {
            return true;
        }
    }
}

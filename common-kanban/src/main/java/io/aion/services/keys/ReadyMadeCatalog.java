package io.aion.services.keys;

import io.aion.rules.Rule;
import io.aion.services.shape.Shape.Group;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** The ready-made microservices that come with AION, and the schemas of their settings. */
public final class ReadyMadeCatalog {

    /** In alphabetical order. The build copies each {@code microservices/NAME/settings.json} beside this class. */
    private static final List<String> PROGRAMS = List.of(
            "azure-iot-hub",
            "browser",
            "folder",
            "mail",
            "modbus",
            "model",
            "mqtt",
            "odata",
            "opcua",
            "s7",
            "sparkplug",
            "sql",
            "webhook");

    /** A rule has no folder there, so its schema is among this module's resources. */
    private static final List<String> NAMES =
            Stream.concat(PROGRAMS.stream(), Rule.KINDS.stream()).sorted().toList();

    private static final Map<String, SettingsSchema> SCHEMAS = read();

    /** The value of the key {@code readyMade}. */
    static final Group GROUP = new Group(
            "'readyMade'",
            SCHEMAS.entrySet().stream()
                    .map(one -> one.getValue().key(one.getKey(), one.getKey(), false))
                    .toList(),
            true);

    private ReadyMadeCatalog() {}

    /** Their names, in alphabetical order. */
    public static List<String> names() {
        return NAMES;
    }

    /** The names of those that are programs and not rules, in alphabetical order. */
    public static List<String> programs() {
        return PROGRAMS;
    }

    /** One of {@link #names()} with settings that work, as a line of YAML: {@code folder: {path: inbox}}. */
    public static String example(String name) {
        return name + ": " + schema(name).example();
    }

    public static SettingsSchema schema(String name) {
        return Objects.requireNonNull(SCHEMAS.get(name), name);
    }

    /** JSON is YAML, and aionctl has a parser only for that. */
    private static Map<String, SettingsSchema> read() {
        Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
        Map<String, SettingsSchema> schemas = new LinkedHashMap<>();
        for (String name : NAMES) {
            String resource = "ready-made/" + name + "/settings.json";
            try (InputStream in =
                    Objects.requireNonNull(ReadyMadeCatalog.class.getResourceAsStream(resource), resource)) {
                schemas.put(name, new SettingsSchema(yaml.<Map<?, ?>>load(in)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return schemas;
    }
}

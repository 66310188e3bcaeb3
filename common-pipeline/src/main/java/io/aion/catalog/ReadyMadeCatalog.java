package io.aion.catalog;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * The catalog of ready-mades, which are the connectors and rules built into AION. Each is described by a resource
 * {@code NAME/settings.json} beside this class. The build copies the connectors' resources from the folder
 * {@code microservices}.
 */
public final class ReadyMadeCatalog {

    private static final Pattern SETTINGS_PATH_PATTERN = Pattern.compile("io/aion/catalog/([^/]+)/settings\\.json$");
    private static final Map<String, Declaration> DECLARATIONS = readDeclarations();

    private ReadyMadeCatalog() {}

    /** Returns the names of all ready-mades in alphabetical order. */
    public static List<String> names() {
        return List.copyOf(DECLARATIONS.keySet());
    }

    /** Returns the names of the ready-mades that are programs rather than rules, in alphabetical order. */
    public static List<String> programNames() {
        return DECLARATIONS.keySet().stream()
                .filter(name -> !hasTrait(name, Trait.RULE))
                .toList();
    }

    /**
     * Returns whether a ready-made has a trait. An unknown ready-made, such as one from a newer AION, is assumed to
     * affect systems outside AION ({@link Trait#REACHES_WORLD}), and has no other trait.
     */
    public static boolean hasTrait(String name, Trait trait) {
        Declaration declaration = DECLARATIONS.get(name);
        return declaration == null
                ? trait == Trait.REACHES_WORLD
                : declaration.traits().contains(trait);
    }

    /** Returns the JSON Schema for the settings of one of {@link #names()}. */
    public static Map<?, ?> schema(String name) {
        return requireNonNull(DECLARATIONS.get(name), name).schema();
    }

    /** Reads all declarations. They are parsed as YAML, because aionctl has no JSON library. */
    private static Map<String, Declaration> readDeclarations() {
        Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
        Map<String, Declaration> declarations = new TreeMap<>();
        try {
            for (String path : listResources()) {
                Matcher matcher = SETTINGS_PATH_PATTERN.matcher(path);
                if (matcher.find()) {
                    try (InputStream in = ReadyMadeCatalog.class.getResourceAsStream("/" + matcher.group())) {
                        declarations.put(matcher.group(1), Declaration.of(path, yaml.<Map<?, ?>>load(in)));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new LinkedHashMap<>(declarations); // The same order, but a faster lookup.
    }

    /** Lists the files in the jar or folder of this class, because a class loader cannot list a package. */
    private static List<String> listResources() throws IOException {
        URL classUrl = requireNonNull(ReadyMadeCatalog.class.getResource("ReadyMadeCatalog.class"));
        if (classUrl.openConnection() instanceof JarURLConnection jar) {
            return jar.getJarFile().stream().map(JarEntry::getName).toList();
        }
        try (Stream<Path> files =
                Files.walk(Path.of(URI.create(classUrl.toString()).resolve(".")))) {
            return files.map(file -> file.toUri().getPath()).toList();
        }
    }

    private record Declaration(Map<?, ?> schema, List<Trait> traits) {

        static Declaration of(String path, Map<?, ?> schema) {
            List<?> traitNames = (List<?>) requireNonNull(schema.get("traits"), path + " has no 'traits'");
            return new Declaration(
                    schema,
                    traitNames.stream()
                            .map(traitName -> Trait.valueOf(traitName
                                    .toString()
                                    .toUpperCase(Locale.ROOT)
                                    .replace('-', '_')))
                            .toList());
        }
    }
}

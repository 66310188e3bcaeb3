package io.aion.services;

import io.aion.catalog.Trait;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files and folders beside {@code services.yml} that a microservice reads. Paths are relative to
 * {@value #DIR_VARIABLE}.
 */
public final class NamedFiles {

    /** The variable with the folder of {@code services.yml}. */
    public static final String DIR_VARIABLE = "AION_SERVICES_DIR";

    private static final String DIR_REFERENCE = "$(" + DIR_VARIABLE + ")";

    /**
     * The settings that hold paths relative to {@value #DIR_VARIABLE}, by the name of the built-in connector or rule.
     * Machine connectors are not listed, because they all use {@code read} and {@code machines}.
     */
    private static final Map<String, List<String>> PATH_SETTINGS = Map.of(
            "model", List.of("folder", "file"),
            "camera", List.of("url"),
            "inspect", List.of("pictures", "model", "mask"),
            "alarm", List.of("limits"));

    /** Matches the paths that AION itself uses in {@value #DIR_VARIABLE}. */
    private static final Pattern RESERVED_PATH = Pattern.compile("(services\\.yml|project\\.yml|revisions)(/.*)?");

    private NamedFiles() {}

    /** Returns the paths from {@link #ofProgram} and {@link #ofSettings}, whether or not they exist. */
    public static List<String> of(Microservice service) {
        return Stream.concat(ofProgram(service).stream(), ofSettings(service).stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the top-level files and folders that the command and environment refer to. For {@code press/main.py} this
     * is {@code press}, since a program needs its whole folder.
     */
    public static List<String> ofProgram(Microservice service) {
        return ProgramFolders.of(service).stream()
                .filter(folder -> folder.startsWith("./"))
                .flatMap(NamedFiles::normalize)
                .toList();
    }

    /**
     * Returns the paths that a built-in connector or rule reads. Databases are excluded, because they hold a device's
     * own data. The files that the {@code folder} connector watches are excluded too, unless its pattern names a single
     * file.
     */
    public static List<String> ofSettings(Microservice service) {
        return service.readyMade().stream()
                .flatMap(NamedFiles::settingPaths)
                .flatMap(NamedFiles::normalize)
                .distinct()
                .toList();
    }

    /**
     * Returns whether the microservice's pod needs the folder of {@code services.yml} mounted. Other pods have their
     * files in their image.
     */
    public static boolean isMountNeeded(Microservice service) {
        return service.fromFolder()
                || service.refersTo(DIR_VARIABLE)
                || (service.builtInConnector().isPresent()
                        && !service.env().containsKey(DIR_VARIABLE)
                        && !ofSettings(service).isEmpty());
    }

    /**
     * Normalizes a path. The result is empty if the path is hidden, outside the folder, reserved by AION, or has
     * variables or wildcards.
     */
    public static Stream<String> normalize(String path) {
        String normalized = Arrays.stream(path.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/"));
        // Reject variables, wildcards, colons (as in URLs), control characters, and segments that start with a dot.
        boolean isPlainPath = normalized.matches("[^$*?:\\p{C}\\p{Zl}\\p{Zp}]+") && !("/" + normalized).contains("/.");
        return isPlainPath
                        && !path.startsWith("/")
                        && !RESERVED_PATH.matcher(normalized).matches()
                ? Stream.of(normalized)
                : Stream.empty();
    }

    /** Returns whether a setting's value is the path of a file, given as {@link #ofSettings} returns it or as written. */
    public static boolean refersTo(@Nullable Object setting, String name) {
        return setting instanceof String path
                && (path.equals(name)
                        || normalize(path.replace(DIR_REFERENCE, ".")).anyMatch(name::equals));
    }

    private static Stream<String> settingPaths(ReadyMade readyMade) {
        Map<String, Object> settings = readyMade.settings();
        if (readyMade.name().equals("folder")
                && settings.get("path") instanceof String path
                && path.startsWith(DIR_REFERENCE)) {
            return Stream.of(path.replace(DIR_REFERENCE, ".") + "/" + settings.getOrDefault("pattern", "*"));
        }
        List<String> keys = readyMade.has(Trait.REACHES_MACHINE)
                ? List.of("read", "machines")
                : PATH_SETTINGS.getOrDefault(readyMade.name(), List.of());
        // Each unit (one of several devices behind a connector) may name its own tag list in 'read'.
        List<?> units = settings.get("units") instanceof List<?> list ? list : List.of();
        return Stream.concat(
                        keys.stream().map(settings::get), units.stream().map(unit -> ((Map<?, ?>) unit).get("read")))
                .flatMap(value -> value instanceof String path ? Stream.of(path) : Stream.empty())
                .map(path -> path.replace(DIR_REFERENCE, "."));
    }
}

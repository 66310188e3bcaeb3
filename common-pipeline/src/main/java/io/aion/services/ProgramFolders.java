package io.aion.services;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the folders and files that a microservice may need, so that the master (the managing device) can deliver them
 * to its workers. A name has one of three forms:
 *
 * <p>{@code Runtime/press} is a program folder in {@code AION_HOME}.
 *
 * <p>{@code ./press} is a program folder in {@code AION_SERVICES_DIR}, beside {@code services.yml}.
 *
 * <p>{@code file limits.csv} is a file or data folder in {@code AION_SERVICES_DIR}. A worker copies it into its own
 * {@code AION_SERVICES_DIR}.
 */
public final class ProgramFolders {

    /**
     * The name that stands for all files uploaded by {@code aionctl apply}. The version of those files is recorded
     * under this name, so that a rollback can restore them.
     */
    public static final String UPLOADED_FILES = "file .";

    private static final String COPY_PREFIX = "file ";
    private static final String SERVICES_DIR_PREFIX = "./";

    /** Matches a reference to {@code AION_SERVICES_DIR}. Its group is the path that follows. */
    private static final Pattern SERVICES_DIR_REFERENCE =
            Pattern.compile("\\$\\(AION_SERVICES_DIR\\)/+([^\\s:;,'\"$]+)");

    /**
     * Matches names without line breaks, because {@link ProgramPins} writes each name into a YAML comment. YAML has
     * more line break characters than Java.
     */
    private static final Pattern SINGLE_LINE = Pattern.compile("[^\\p{C}\\p{Zl}\\p{Zp}]+");

    private ProgramFolders() {}

    /** Returns the candidate program folders, whether or not they exist. A built-in connector or rule has none. */
    public static List<String> of(Microservice service) {
        if (service.builtInConnector().isPresent() || service.isRule()) {
            return List.of();
        }
        String workingDir = workingDirectory(service);
        String parent = workingDir.substring(0, workingDir.lastIndexOf('/') + 1);
        // A relative command such as press/run may lie beside services.yml, or beside the working directory.
        Stream<String> fromCommand = service.command().stream()
                .limit(1)
                .filter(program -> program.contains("/") && !program.startsWith("/") && !program.contains("$("))
                .flatMap(ProgramFolders::firstSegment)
                .flatMap(name -> parent.isEmpty()
                        ? Stream.of(SERVICES_DIR_PREFIX + name)
                        : Stream.of(SERVICES_DIR_PREFIX + name, parent + name));
        Stream<String> referenced =
                references(service).flatMap(ProgramFolders::firstSegment).map(name -> SERVICES_DIR_PREFIX + name);
        return Stream.concat(Stream.of(workingDir), Stream.concat(fromCommand, referenced))
                .filter(SINGLE_LINE.asMatchPredicate())
                .distinct()
                .toList();
    }

    /**
     * Returns everything that a worker may need: the folders from {@link #of} and a copy of each of the
     * {@link NamedFiles}.
     */
    public static List<String> deliverables(Microservice service) {
        return Stream.concat(
                        of(service).stream(), NamedFiles.of(service).stream().map(path -> COPY_PREFIX + path))
                .toList();
    }

    /**
     * Returns the path in a name of the form {@code file <path>}, relative to {@code AION_SERVICES_DIR}. Returns empty
     * for the other forms.
     */
    public static Optional<String> copiedPath(String name) {
        return name.startsWith(COPY_PREFIX) ? Optional.of(name.substring(COPY_PREFIX.length())) : Optional.empty();
    }

    /** Returns whether the name is relative to {@code AION_SERVICES_DIR}. */
    public static boolean isInServicesDir(String name) {
        return name.startsWith(SERVICES_DIR_PREFIX) || name.startsWith(COPY_PREFIX);
    }

    /** Resolves a name to a path on this device. */
    public static Path resolve(String name, Path home, Path servicesDir) {
        return (isInServicesDir(name) ? servicesDir : home)
                .resolve(copiedPath(name).orElse(name))
                .normalize();
    }

    /** Returns the paths under {@code $(AION_SERVICES_DIR)} in a microservice's command and environment. */
    public static Stream<String> references(Microservice service) {
        return Stream.concat(service.command().stream(), service.env().values().stream())
                .flatMap(text -> SERVICES_DIR_REFERENCE.matcher(text).results())
                .map(reference -> reference.group(1));
    }

    /** Returns the {@linkplain ProgramPins pins} (version IDs by folder name) that apply to a microservice. */
    public static SortedMap<String, String> pinsOf(Microservice service, Map<String, String> pins) {
        SortedMap<String, String> used = new TreeMap<>();
        for (String folder : pins.isEmpty() ? List.<String>of() : deliverables(service)) {
            if (pins.get(folder) instanceof String id && !id.equals(ProgramPins.NONE)) {
                used.put(folder, id);
            }
        }
        return used;
    }

    private static String workingDirectory(Microservice service) {
        return segments(service.position().folder() + "/" + service.directoryPath())
                .collect(Collectors.joining("/"));
    }

    /**
     * Returns the first segment of a path, or nothing if that segment is {@code ..} or hidden, such as {@code .venv}.
     */
    private static Stream<String> firstSegment(String path) {
        return segments(path).limit(1).filter(name -> !name.startsWith("."));
    }

    private static Stream<String> segments(String path) {
        return Arrays.stream(path.split("/")).filter(name -> !name.isEmpty() && !name.equals("."));
    }
}

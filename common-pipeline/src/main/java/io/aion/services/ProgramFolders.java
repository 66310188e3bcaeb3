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
 * The folders in which a microservice's program may lie. {@code Runtime/press} is below {@code AION_HOME}, and {@code ./press} is
 * below {@code AION_SERVICES_DIR}. {@code file limits.csv} is a file or a ready-made's folder there, which a worker copies into its own.
 */
public final class ProgramFolders {

    /** Pins all that {@code aionctl apply} has brought along, so that a rollback finds it. */
    public static final String UPLOADED = "file .";

    private static final String COPY = "file ";
    private static final String BESIDE_FILE = "./";

    private static final Pattern REFERENCE = Pattern.compile("\\$\\(AION_SERVICES_DIR\\)/+([^\\s:;,'\"$]+)");

    /** A name has to fit into a comment line, and YAML ends a line at more characters than Java does. */
    private static final Pattern FITS = Pattern.compile("[^\\p{C}\\p{Zl}\\p{Zp}]+");

    private ProgramFolders() {}

    /** Whether they exist or not. A ready-made microservice has none. */
    public static List<String> of(Microservice service) {
        if (service.readyMadeProgram().isPresent() || service.isRule()) {
            return List.of();
        }
        String working = workingDirectory(service);
        String parent = working.substring(0, working.lastIndexOf('/') + 1);
        Stream<String> ofProgram = service.command().stream()
                .limit(1)
                .filter(program -> program.contains("/") && !program.startsWith("/") && !program.contains("$("))
                .flatMap(ProgramFolders::firstName)
                .flatMap(name -> parent.isEmpty()
                        ? Stream.of(BESIDE_FILE + name)
                        : Stream.of(BESIDE_FILE + name, parent + name));
        Stream<String> named =
                references(service).flatMap(ProgramFolders::firstName).map(name -> BESIDE_FILE + name);
        return Stream.concat(Stream.of(working), Stream.concat(ofProgram, named))
                .filter(FITS.asMatchPredicate())
                .distinct()
                .toList();
    }

    /** All that a worker may need for it: {@link #of}, and a copy of each of its {@link NamedFiles}. */
    public static List<String> travelling(Microservice service) {
        return Stream.concat(
                        of(service).stream(), NamedFiles.of(service).stream().map(path -> COPY + path))
                .toList();
    }

    /** The path below {@code AION_SERVICES_DIR}, if that name stands for a copy. The paths of its manifest begin there too. */
    public static Optional<String> copied(String name) {
        return name.startsWith(COPY) ? Optional.of(name.substring(COPY.length())) : Optional.empty();
    }

    /** Whether that name stands for something below {@code AION_SERVICES_DIR}. */
    public static boolean isBesideFile(String name) {
        return name.startsWith(BESIDE_FILE) || name.startsWith(COPY);
    }

    /** Where a device has a folder of that name. */
    public static Path path(String folder, Path home, Path servicesDir) {
        return (isBesideFile(folder) ? servicesDir : home)
                .resolve(copied(folder).orElse(folder))
                .normalize();
    }

    /** The paths below {@code $(AION_SERVICES_DIR)} that its command and its environment name. */
    public static Stream<String> references(Microservice service) {
        return Stream.concat(service.command().stream(), service.env().values().stream())
                .flatMap(text -> REFERENCE.matcher(text).results())
                .map(reference -> reference.group(1));
    }

    /** Those of the {@linkplain ProgramPins pins} that this microservice runs with. */
    public static SortedMap<String, String> pinned(Microservice service, Map<String, String> pins) {
        SortedMap<String, String> used = new TreeMap<>();
        for (String folder : pins.isEmpty() ? List.<String>of() : travelling(service)) {
            if (pins.get(folder) instanceof String id && !id.equals(ProgramPins.NONE)) {
                used.put(folder, id);
            }
        }
        return used;
    }

    private static String workingDirectory(Microservice service) {
        return names(service.position().folder() + "/" + service.directoryPath())
                .collect(Collectors.joining("/"));
    }

    /** None for {@code ..} and for hidden folders, such as {@code .venv}. */
    private static Stream<String> firstName(String path) {
        return names(path).limit(1).filter(name -> !name.startsWith("."));
    }

    private static Stream<String> names(String path) {
        return Arrays.stream(path.split("/")).filter(name -> !name.isEmpty() && !name.equals("."));
    }
}

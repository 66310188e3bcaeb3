package io.aion.ctl.trial.programs;

import io.aion.services.Microservice;
import io.aion.services.NamedFiles;
import io.aion.services.ProgramFolders;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Detects whether a program next to {@code services.yml} has changed since it handled the recorded kanban. */
public final class ProgramChanges {

    /** Changes in these folders are ignored. */
    private static final Set<String> GENERATED_FOLDERS = Set.of("__pycache__", "node_modules");

    private ProgramChanges() {}

    /**
     * Returns whether a file of the program was modified after the given time.
     *
     * <p>Checks the program's folders, and the scripts that its command names. For example, the argument
     * {@code detector} names the script {@code detector.py}. For a built-in connector, checks the files that its
     * settings name instead of the folders.
     */
    public static boolean changedSince(Instant time, Microservice service, Path servicesDir) {
        Stream<File> programPaths = (service.builtInConnector().isPresent()
                        ? NamedFiles.ofSettings(service)
                        : ProgramFolders.of(service))
                .stream().map(name -> servicesDir.resolve(name).toFile());
        Stream<File> scripts = children(servicesDir.toFile())
                .filter(file -> file.isFile()
                        && service.command().contains(file.getName().replaceFirst("\\.\\w+$", "")));
        return Stream.concat(programPaths, scripts).anyMatch(file -> isModifiedAfter(file, time));
    }

    private static boolean isModifiedAfter(File file, Instant time) {
        if (!file.isDirectory()) {
            return file.lastModified() > time.toEpochMilli();
        }
        return children(file)
                .filter(child -> !child.isHidden()
                        && !GENERATED_FOLDERS.contains(child.getName())
                        && !Files.isSymbolicLink(child.toPath()))
                .anyMatch(child -> isModifiedAfter(child, time));
    }

    private static Stream<File> children(File folder) {
        return Stream.of(Objects.requireNonNullElse(folder.listFiles(), new File[0]));
    }
}

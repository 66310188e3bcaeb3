package io.aion.ctl.command.file;

import io.aion.ctl.Env;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import io.aion.services.change.Change;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Interprets and formats AION's response to a submitted services.yml: its errors, warnings and changes. */
public record FileResponse(Json body, String fileName) {

    private static final int MAX_NAMES_SHOWN = 10;

    boolean stopsAllServices() {
        return body.isTrue("endsEverything");
    }

    /** Returns the names of the workers on which the change stops every microservice, if there are any. */
    Optional<String> fullyStoppedWorkers() {
        List<String> names = body.items("workers").stream()
                .filter(worker -> worker.isTrue("endsEverything"))
                .map(worker -> worker.text("name"))
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(joinNames(names));
    }

    /** Returns the names of the microservices in the previous file. */
    String previousServiceNames() {
        return joinNames(body.items("pipelineBefore").stream()
                .map(entry -> entry.text("name"))
                .toList());
    }

    /**
     * Returns a warning if services.yml refers to files in the user's local folder, but AION will look for them in
     * another folder.
     */
    Optional<String> folderWarning(Path localFolder) {
        return folderMismatch("paths", localFolder).map(text -> Table.printable(fileName) + ": warning: " + text);
    }

    /**
     * Returns a warning like {@link #folderWarning}, but only for the files that a {@code command} in services.yml
     * needs and that AION's folder lacks.
     */
    Optional<String> missingProgramsWarning(Path localFolder) {
        return folderMismatch("missing", localFolder);
    }

    /**
     * Describes the paths that exist in the local folder, but are missing from AION's services folder or are a
     * different file there. Returns empty if there are none.
     *
     * @param field the name of the response's list of paths to check
     */
    private Optional<String> folderMismatch(String field, Path localFolder) {
        String servicesDir = body.text("servicesDir", "folder");
        List<String> localOnly = body.items("servicesDir", field).stream()
                .map(Json::text)
                .filter(path -> Files.exists(localFolder.resolve(path))
                        && !isSameFile(localFolder.resolve(path), Path.of(servicesDir, path)))
                .toList();
        return localOnly.isEmpty()
                ? Optional.empty()
                : Optional.of(Table.printable("AION looks for " + joinNames(localOnly) + " in " + servicesDir
                        + " (AION_SERVICES_DIR), not in " + localFolder
                        + " (to use your files, copy them to AION_SERVICES_DIR, use absolute paths, or start AION"
                        + " with this services.yml: make run SERVICES=FILE, or aion run FILE)"));
    }

    static boolean isSameFile(Path first, Path second) {
        try {
            return Files.isSameFile(first, second);
        } catch (IOException e) {
            return false; // the file is missing, or AION runs on another machine
        }
    }

    private static String joinNames(List<String> names) {
        return Table.printable(String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES_SHOWN))))
                + (names.size() > MAX_NAMES_SHOWN ? " and " + (names.size() - MAX_NAMES_SHOWN) + " more" : "");
    }

    /** Returns the addresses of the pages and ports that the file defines. */
    List<String> addresses() {
        return body.texts("addresses").stream().map(Table::printable).toList();
    }

    public boolean hasErrors() {
        return body.items("faults").stream().anyMatch(FileResponse::isError);
    }

    /** Returns whether any device, microservice or route changes. */
    boolean hasChanges() {
        return !body.items("changes").isEmpty();
    }

    /** Returns whether the file's text changes, even if only in a comment. */
    boolean hasTextChanged() {
        return body.isTrue("changed");
    }

    /** Prints errors and warnings to standard error, as {@code file:line:column: message} with the local file name. */
    public void printFaults(Env env) {
        body.items("faults").forEach(fault -> env.printErr(format(fileName, fault)));
    }

    static String format(String file, Json fault) {
        String hint = fault.text("hint");
        return Table.printable(file + ":" + fault.text("line") + ":"
                + fault.text("column") + ": "
                + fault.text("severity").toLowerCase(Locale.ROOT) + ": "
                + fault.text("message")
                + (hint.isEmpty() ? "" : " (" + hint + ")"));
    }

    static boolean isError(Json fault) {
        return fault.text("severity").equalsIgnoreCase("error");
    }

    /** Returns the names of the workers whose configuration changes. */
    List<String> changedWorkers() {
        return body.items("workers").stream().map(worker -> worker.text("name")).toList();
    }

    /** Returns the workers' microservices that are new (a change without a key), or have a new command or program. */
    List<String> newPrograms() {
        return body.items("workers").stream()
                .flatMap(worker -> worker.items("changes").stream())
                .filter(change -> change.text("subject").equals("microservice")
                        && !change.text("kind").equals("REMOVED"))
                .filter(change -> change.text("key").matches("|command|program .*"))
                .map(change -> change.text("name"))
                .toList();
    }

    /**
     * Returns one line per change. In a fleet, changes are grouped by device, and workers with equal changes share a
     * group.
     */
    List<String> changeLines() {
        List<String> ownChanges = formatChanges(body);
        if (changedWorkers().isEmpty()) {
            return ownChanges;
        }
        Map<List<String>, String> namesByChanges = new LinkedHashMap<>();
        body.items("workers")
                .forEach(worker -> namesByChanges.merge(
                        formatChanges(worker), worker.text("name"), (names, name) -> names + ", " + name));
        List<String> lines = new ArrayList<>(ownChanges.isEmpty() ? List.of() : section("this device", ownChanges));
        namesByChanges.forEach((changes, names) -> lines.addAll(section(names, changes)));
        return lines;
    }

    private static List<String> section(String devices, List<String> changes) {
        Stream<String> lines = changes.isEmpty() ? Stream.of("no microservice changes") : changes.stream();
        return Stream.concat(Stream.of(Table.printable("on " + devices + ":")), lines.map(line -> "  " + line))
                .toList();
    }

    private static List<String> formatChanges(Json device) {
        return device.items("changes").stream()
                // A worker's "part" is the services.yml that the master generates for it. Skip the entry that says only
                // that a part has changed, because the worker's changes have their own section.
                .filter(change -> !change.text("subject").equals("device")
                        || !change.text("key").equals("part"))
                .map(FileResponse::format)
                .map(Table::printable)
                .toList();
    }

    /** Formats a change as in a diff, for example {@code + edge camera -(default)-> detector}. */
    private static String format(Json change) {
        if (change instanceof Json.Text text) {
            // A plain string is already formatted.
            return text.value();
        }
        Change.Kind kind = Stream.of(Change.Kind.values())
                .filter(known -> known.name().equals(change.text("kind")))
                .findFirst()
                .orElse(Change.Kind.CHANGED);
        return new Change(
                        kind,
                        change.text("subject"),
                        change.text("name"),
                        change.text("key"),
                        change.text("before"),
                        change.text("after"))
                .toString();
    }
}

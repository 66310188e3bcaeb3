package io.aion.ctl.command.file;

import io.aion.ctl.Env;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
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
public final class FileAnswer {

    private static final int MAX_NAMES = 10;

    private final Json answer;
    private final String name;

    FileAnswer(Json answer, String name) {
        this.answer = answer;
        this.name = name;
    }

    Json json() {
        return answer;
    }

    boolean stopsAllServices() {
        return answer.at("endsEverything").isTrue();
    }

    /** Returns the names of the workers on which the change stops every microservice, if there are any. */
    Optional<String> emptiedWorkers() {
        List<String> names = answer.items("workers").stream()
                .filter(worker -> worker.at("endsEverything").isTrue())
                .map(worker -> worker.text("name"))
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(joinNames(names));
    }

    /** Returns the names of the microservices in the previous file. */
    String namesBefore() {
        return joinNames(answer.items("pipelineBefore").stream()
                .map(entry -> entry.text("name"))
                .toList());
    }

    /**
     * Returns a warning if services.yml refers to files in the user's local folder, but AION will look for them in
     * another folder.
     */
    Optional<String> folderWarning(Path local) {
        return folderMismatch("paths", local).map(text -> Table.printable(name) + ": warning: " + text);
    }

    /**
     * Like {@link #folderWarning}, but only for the files that a {@code command} of services.yml needs and that AION's
     * folder lacks.
     */
    Optional<String> programsNotFound(Path local) {
        return folderMismatch("missing", local);
    }

    /**
     * Describes the paths that exist in the local folder, but are missing or another file in AION's services folder.
     * Returns empty if there are none.
     *
     * @param field the list of paths to check in the response
     */
    private Optional<String> folderMismatch(String field, Path local) {
        String servicesDir = answer.text("servicesDir", "folder");
        List<String> localOnly = answer.items("servicesDir", field).stream()
                .map(Json::text)
                .filter(path -> Files.exists(local.resolve(path))
                        && !isSameFile(local.resolve(path), Path.of(servicesDir, path)))
                .toList();
        return localOnly.isEmpty()
                ? Optional.empty()
                : Optional.of(Table.printable("AION looks for " + joinNames(localOnly) + " in " + servicesDir
                        + " (AION_SERVICES_DIR), not in " + local
                        + " (copy them there, write absolute paths, or start AION"
                        + " with this file: make run SERVICES=FILE, or aion run FILE)"));
    }

    static boolean isSameFile(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            return false; // the file is missing, or AION runs on another machine
        }
    }

    private static String joinNames(List<String> names) {
        return Table.printable(String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES))))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }

    /** Returns the addresses of the pages and ports that the file defines. */
    List<String> addresses() {
        return answer.items("addresses").stream()
                .map(Json::text)
                .map(Table::printable)
                .toList();
    }

    public boolean hasErrors() {
        return answer.items("faults").stream().anyMatch(FileAnswer::isError);
    }

    /** Returns whether any device, microservice or route changes. */
    boolean hasChanges() {
        return !answer.items("changes").isEmpty();
    }

    /** Returns whether the file's text changes, even if only in a comment. */
    boolean textChanged() {
        return answer.at("changed").isTrue();
    }

    /** Prints errors and warnings to standard error, as {@code file:line:column: message} with the local file name. */
    public void printFaults(Env env) {
        answer.items("faults").forEach(fault -> env.say(line(name, fault)));
    }

    static String line(String file, Json fault) {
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
    List<String> workers() {
        return answer.items("workers").stream()
                .map(worker -> worker.text("name"))
                .toList();
    }

    /**
     * Returns one line per change. In a fleet, changes are grouped by device, and workers with equal changes share a
     * group.
     */
    List<String> changes() {
        List<String> own = lines(answer);
        if (workers().isEmpty()) {
            return own;
        }
        Map<List<String>, String> namesByChanges = new LinkedHashMap<>();
        answer.items("workers")
                .forEach(worker ->
                        namesByChanges.merge(lines(worker), worker.text("name"), (names, name) -> names + ", " + name));
        List<String> lines = new ArrayList<>(own.isEmpty() ? List.of() : section("this device", own));
        namesByChanges.forEach((changes, names) -> lines.addAll(section(names, changes)));
        return lines;
    }

    private static List<String> section(String devices, List<String> changes) {
        Stream<String> lines = changes.isEmpty() ? Stream.of("no microservice changes") : changes.stream();
        return Stream.concat(Stream.of(Table.printable("on " + devices + ":")), lines.map(line -> "  " + line))
                .toList();
    }

    private static List<String> lines(Json device) {
        return device.items("changes").stream()
                // A worker's "part" is the services.yml that the master generates for it. Skip the entry that says only
                // that a part has changed, because the worker's changes have their own section.
                .filter(change -> !change.text("subject").equals("device")
                        || !change.text("key").equals("part"))
                .map(FileAnswer::line)
                .map(Table::printable)
                .toList();
    }

    /** Formats a change as in a diff, for example {@code + edge camera -(default)-> detector}. */
    private static String line(Json change) {
        if (change instanceof Json.Text text) {
            // A plain string is already formatted.
            return text.value();
        }
        String kind = change.text("kind");
        String before = change.text("before");
        String after = change.text("after");
        String name = change.text("name");
        String key = change.text("key");
        String sign = kind.equals("ADDED") ? "+ " : kind.equals("REMOVED") ? "- " : "~ ";
        if (change.text("subject").equals("edge")) {
            return sign + "edge " + name + " -(" + key + ")-> " + (kind.equals("REMOVED") ? before : after);
        }
        String what = sign + change.text("subject") + (name.isEmpty() ? "" : " " + name);
        return switch (kind) {
            case "RENAMED" -> what + " renamed from " + before;
            case "ADDED" -> what + (key.isEmpty() ? "" : " " + key + ": " + after);
            case "REMOVED" -> what + (key.isEmpty() ? "" : " " + key + ": " + before);
            default -> what + " " + key + ": " + before + " -> " + after;
        };
    }
}

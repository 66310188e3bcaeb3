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

/** AION's answer to a file: faults and changes. */
public final class FileAnswer {

    private static final int MOST_NAMES = 10;

    private final Json answer;
    private final String name;

    FileAnswer(Json answer, String name) {
        this.answer = answer;
        this.name = name;
    }

    Json json() {
        return answer;
    }

    boolean endsEverything() {
        return answer.at("endsEverything").isTrue();
    }

    /** The workers that run microservices, and are left without any. */
    Optional<String> emptiedWorkers() {
        List<String> names = answer.at("workers").items().stream()
                .filter(worker -> worker.at("endsEverything").isTrue())
                .map(worker -> worker.at("name").text())
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(listed(names));
    }

    /** The microservices of the earlier file. */
    String namesBefore() {
        return listed(answer.at("pipelineBefore").items().stream()
                .map(entry -> entry.at("name").text())
                .toList());
    }

    /** A warning where programs or files lie beside the file, and AION looks for them in another folder. */
    Optional<String> otherFolder(Path own) {
        return elsewhere("paths", own).map(text -> Table.printable(name) + ": warning: " + text);
    }

    /** The same for only those that a command needs, and that AION's folder lacks. */
    Optional<String> programsNotFound(Path own) {
        return elsewhere("missing", own);
    }

    private Optional<String> elsewhere(String which, Path own) {
        String used = answer.at("servicesDir", "folder").text();
        List<String> beside = answer.at("servicesDir", which).items().stream()
                .map(Json::text)
                .filter(path -> Files.exists(own.resolve(path)) && !isSame(own.resolve(path), Path.of(used, path)))
                .toList();
        return beside.isEmpty()
                ? Optional.empty()
                : Optional.of(Table.printable("AION looks for " + listed(beside) + " in " + used
                        + " (AION_SERVICES_DIR), not in " + own
                        + " (copy them there, write absolute paths, or start AION"
                        + " with this file: make run SERVICES=FILE, or aion run FILE)"));
    }

    static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            return false; // not there, or on another machine
        }
    }

    private static String listed(List<String> names) {
        return Table.printable(String.join(", ", names.subList(0, Math.min(names.size(), MOST_NAMES))))
                + (names.size() > MOST_NAMES ? " and " + (names.size() - MOST_NAMES) + " more" : "");
    }

    /** Where the pages and ports are reached. */
    List<String> addresses() {
        return answer.at("addresses").items().stream()
                .map(Json::text)
                .map(Table::printable)
                .toList();
    }

    public boolean wrong() {
        return answer.at("faults").items().stream().anyMatch(FileAnswer::isError);
    }

    /** Whether devices, microservices or edges change. */
    boolean different() {
        return !answer.at("changes").items().isEmpty();
    }

    /** Whether the file is another one, be it only in a comment. */
    boolean otherText() {
        return answer.at("changed").isTrue();
    }

    /** Faults are talk: one line each, as compilers write them, with the name of the file here. */
    public void sayFaults(Env env) {
        answer.at("faults").items().forEach(fault -> env.say(line(name, fault)));
    }

    static String line(String file, Json fault) {
        String hint = fault.at("hint").text();
        return Table.printable(file + ":" + fault.at("line").text() + ":"
                + fault.at("column").text() + ": "
                + fault.at("severity").text().toLowerCase(Locale.ROOT) + ": "
                + fault.at("message").text()
                + (hint.isEmpty() ? "" : " (" + hint + ")"));
    }

    static boolean isError(Json fault) {
        return fault.at("severity").text().equalsIgnoreCase("error");
    }

    /** Names of the workers whose part changes. */
    List<String> workers() {
        return answer.at("workers").items().stream()
                .map(worker -> worker.at("name").text())
                .toList();
    }

    /** One line for each change. With workers they stand below their device, once for all workers with the same changes. */
    List<String> changes() {
        List<String> own = lines(answer);
        if (workers().isEmpty()) {
            return own;
        }
        Map<List<String>, String> namesByChanges = new LinkedHashMap<>();
        answer.at("workers")
                .items()
                .forEach(worker -> namesByChanges.merge(
                        lines(worker), worker.at("name").text(), (names, name) -> names + ", " + name));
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
        return device.at("changes").items().stream()
                // It stands for a worker's changes, which have a section of their own.
                .filter(change -> !change.at("subject").text().equals("device")
                        || !change.at("key").text().equals("part"))
                .map(FileAnswer::line)
                .map(Table::printable)
                .toList();
    }

    private static String line(Json change) {
        if (change instanceof Json.Text text) {
            return text.value();
        }
        String kind = change.at("kind").text();
        String before = change.at("before").text();
        String after = change.at("after").text();
        String name = change.at("name").text();
        String key = change.at("key").text();
        String sign = kind.equals("ADDED") ? "+ " : kind.equals("REMOVED") ? "- " : "~ ";
        if (change.at("subject").text().equals("edge")) {
            return sign + "edge " + name + " -(" + key + ")-> " + (kind.equals("REMOVED") ? before : after);
        }
        String what = sign + change.at("subject").text() + (name.isEmpty() ? "" : " " + name);
        return switch (kind) {
            case "RENAMED" -> what + " renamed from " + before;
            case "ADDED" -> what + (key.isEmpty() ? "" : " " + key + ": " + after);
            case "REMOVED" -> what + (key.isEmpty() ? "" : " " + key + ": " + before);
            default -> what + " " + key + ": " + before + " -> " + after;
        };
    }
}

package io.aion.ctl.create;

import io.aion.services.Fault;
import io.aion.services.ParsedServices;
import io.aion.services.change.MicroserviceAppender;
import io.aion.services.parser.ServicesParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds a new microservice's entry to the services.yml in a folder. */
record ServicesFileEditor(Path file, Optional<byte[]> content, ParsedServices parsed) {

    /**
     * The services.yml line that starts a microservice together with AION. Without the line, the microservice's first
     * kanban would wait minutes, while the generated {@code run} script does its first-time setup.
     */
    private static final String STARTUP_LINE = "  startup: yes";

    /** Reads services.yml or else project.yml, in the same order as AION. Neither needs to exist. */
    static ServicesFileEditor read(Path folder) throws IOException {
        Path services = folder.resolve("services.yml");
        Path project = folder.resolve("project.yml");
        Path file = !Files.exists(services) && Files.exists(project) ? project : services;
        Optional<byte[]> content = Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
        byte[] text = content.orElse("microservices: {}\n".getBytes(StandardCharsets.UTF_8));
        return new ServicesFileEditor(file, content, ServicesParser.parseAccepted(text, file.toString()));
    }

    /** Returns the errors that prevent adding a microservice with this name. */
    List<String> validate(String name) {
        if (parsed.file().isEmpty()) {
            return parsed.faults().stream()
                    .filter(fault -> fault.severity() == Fault.Severity.ERROR)
                    .map(Fault::toString)
                    .toList();
        }
        return parsed.file().get().microservices().keySet().stream()
                .filter(other -> other.equals(name))
                .map(other -> file + " already has a microservice '" + other + "'; use another name")
                .toList();
    }

    /** Returns whether the file configures this microservice to run the given built-in connector. */
    boolean isReadyMade(String name, String readyMade) {
        return parsed.file()
                .flatMap(services -> services.microservice(name))
                .flatMap(service -> service.builtInConnector())
                .equals(Optional.of(readyMade));
    }

    /** Returns the default entry for services.yml. The first line is not indented. */
    static List<String> defaultEntryLines(String name, Language language) {
        List<String> lines = entryLines(name, List.of());
        if (language == Language.PYTHON) {
            lines.add(
                    "  fromFolder: yes   # Kubernetes runs the code from this folder. Remove this line to use your own image");
        }
        lines.addAll(List.of(
                "  nextService:",
                "    # The receivers of its output, such as [{name: recorder}]. With [], it is not forwarded.",
                "    default: []",
                "    alert: []"));
        return lines;
    }

    /** Returns the entry of a program that always runs, followed by further keys. */
    static List<String> entryLines(String name, List<String> furtherLines) {
        List<String> lines = new ArrayList<>(List.of(
                MicroserviceAppender.toYamlKey(name) + ":",
                "  " + ReadyMadeCopy.commandLine(name),
                STARTUP_LINE,
                "  always: yes"));
        furtherLines.forEach(line -> lines.add("  " + line));
        return lines;
    }

    /** Appends the entry, creating the file if necessary. Returns false if the user must insert it by hand. */
    boolean appendEntry(String name, List<String> lines) throws IOException {
        if (content.isEmpty()) {
            String text = Stream.concat(
                            Stream.of("microservices:"), lines.stream().map(line -> "  " + line))
                    .reduce("", (result, line) -> result + line + "\n");
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
            return true;
        }
        byte[] oldContent = content.get();
        Optional<byte[]> newContent = MicroserviceAppender.append(oldContent, name, lines);
        if (newContent.isPresent()) {
            // Append only the new bytes, so that the existing content is never rewritten.
            Files.write(
                    file,
                    Arrays.copyOfRange(newContent.get(), oldContent.length, newContent.get().length),
                    StandardOpenOption.APPEND);
        }
        return newContent.isPresent();
    }
}

package io.aion.ctl.create;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.services.change.MicroserviceAppender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Generates a new microservice's folder, and adds its entry to services.yml. Never overwrites existing content. */
public final class NewService {

    private NewService() {}

    /**
     * The result of generating a microservice.
     *
     * @param folder the microservice's folder
     * @param file the services.yml next to that folder
     * @param entry the lines that the user must still add to the file, if any
     * @param listed whether the file already lists the microservice, so that {@code entry} extends its existing entry
     */
    public record GeneratedService(Path folder, Path file, List<String> entry, boolean listed) {}

    /**
     * Generates a microservice from a template. In a clone of AION, builds the client library first if it is missing.
     *
     * @param parent the parent folder
     * @param name the microservice's name in services.yml
     * @param lang the value of {@code --lang}, which may be empty if there is a template
     * @param template the value of {@code --template}, or empty for the language's default
     * @param clients the output folder of {@code scripts/clients pack}, or empty if it is unknown
     * @throws CommandFailedException with all validation errors, before anything is created
     */
    public static GeneratedService generate(Path parent, String name, String lang, String template, String clients)
            throws IOException {
        List<String> errors = new ArrayList<>(nameErrors(name));
        Optional<StarterTemplate> starter = StarterTemplate.of(template);
        Optional<Language> language = lang.isEmpty() ? starter.map(StarterTemplate::language) : Language.of(lang);
        errors.addAll(optionErrors(lang, language, template, starter));
        boolean isUsageError = !errors.isEmpty();
        ServicesEntry services = ServicesEntry.read(parent);
        if (nameErrors(name).isEmpty()) {
            errors.addAll(conflicts(parent, name, services));
        }
        errors.addAll(services.validate(name));
        Optional<Client> client = language.flatMap(known -> findClient(clients, known, errors));
        Optional<Path> aionDir = starter.flatMap(known -> known.installDir(clients));
        if (starter.isPresent() && aionDir.isEmpty() && !clients.isEmpty()) {
            errors.add("the template '" + template + "' needs " + starter.get().example()
                    + ", which a clone of AION and its package have; there is none beside " + clients);
        }
        failOnErrors(errors, isUsageError);
        Client library = client.isPresent() ? client.get() : ClientBuild.run(Path.of(clients), language.orElseThrow());
        String label = starter.map(StarterTemplate::label).orElse(lang);
        Map<String, String> values = placeholders(
                name, library, starter.map(StarterTemplate::preparation).orElse(""));
        Path folder = createFolder(parent, name, Template.render(label, aionDir.orElse(parent), values), library);
        List<String> entry = starter.map(known -> known.entry(name))
                .orElseGet(() -> ServicesEntry.lines(name, language.orElseThrow()));
        return new GeneratedService(folder, services.file(), services.write(name, entry) ? List.of() : entry, false);
    }

    /**
     * Generates a microservice by copying a built-in connector. If services.yml already uses that connector under this
     * name, its settings are kept.
     *
     * @param from the connector's name; for the other parameters, see {@link #generate}
     * @throws CommandFailedException with all validation errors, before anything is created
     */
    public static GeneratedService copy(
            Path parent, String name, String from, String lang, String template, String clients) throws IOException {
        List<String> errors = new ArrayList<>(nameErrors(name));
        errors.addAll(ReadyMadeCopy.validate(from, lang, template));
        boolean isUsageError = !errors.isEmpty();
        ServicesEntry services = ServicesEntry.read(parent);
        if (nameErrors(name).isEmpty()) {
            errors.addAll(conflicts(parent, name, services));
        }
        boolean listed = services.isReadyMade(name, from);
        if (!listed) {
            errors.addAll(services.validate(name));
        }
        Optional<Client> client = findClient(clients, Language.PYTHON, errors);
        Optional<Path> aionDir = StarterTemplate.installDir(clients, ReadyMadeCopy.FOLDER);
        if (aionDir.isEmpty() && !clients.isEmpty()) {
            errors.add("--from needs the folder " + ReadyMadeCopy.FOLDER
                    + ", which a clone of AION and its package have; there is none beside " + clients);
        }
        failOnErrors(errors, isUsageError);
        Client library = client.isPresent() ? client.get() : ClientBuild.run(Path.of(clients), Language.PYTHON);
        Path folder = createFolder(
                parent,
                name,
                ReadyMadeCopy.files(aionDir.orElseThrow(), from, placeholders(name, library, "")),
                library);
        if (listed) {
            return new GeneratedService(folder, services.file(), List.of(ReadyMadeCopy.command(name)), true);
        }
        List<String> entry = ReadyMadeCopy.entry(name, from);
        return new GeneratedService(folder, services.file(), services.write(name, entry) ? List.of() : entry, false);
    }

    /**
     * Returns whether the folder of the client libraries belongs to a Git clone of AION, and not to an installed
     * package.
     */
    public static boolean inClone(String clients) {
        return ClientBuild.isPossible(clients);
    }

    private static List<String> nameErrors(String name) {
        String error = MicroserviceAppender.nameProblem(name);
        return error.isEmpty() ? List.of() : List.of("the name '" + name + "' " + error);
    }

    /** Finds the client library. Adds an error if it is missing and can't be built. */
    private static Optional<Client> findClient(String clients, Language language, List<String> errors) {
        Optional<Client> client = clients.isEmpty() ? Optional.empty() : Client.find(Path.of(clients), language);
        if (client.isEmpty() && !ClientBuild.isPossible(clients)) {
            errors.add(noClient(clients, language));
        }
        return client;
    }

    private static void failOnErrors(List<String> errors, boolean isUsageError) {
        if (!errors.isEmpty()) {
            throw new CommandFailedException(
                    isUsageError ? ExitCode.USAGE : ExitCode.REFUSED, String.join("\naionctl: ", errors));
        }
    }

    private static Map<String, String> placeholders(String name, Client client, String preparation) {
        Map<String, String> values = new HashMap<>(NameVariants.of(name));
        values.put("version", client.version());
        values.put("preparation", preparation);
        // Escaped for a single-quoted shell string.
        values.put("jdk", System.getProperty("java.home").replace("'", "'\\''"));
        return values;
    }

    private static List<String> optionErrors(
            String lang, Optional<Language> language, String template, Optional<StarterTemplate> starter) {
        List<String> errors = new ArrayList<>();
        if (language.isEmpty() && !lang.isEmpty()) {
            errors.add(Language.unknownMessage(lang));
        }
        if (starter.isEmpty() && !template.isEmpty()) {
            errors.add(StarterTemplate.unknownMessage(template));
        }
        if (starter.isPresent() && language.isPresent() && starter.get().language() != language.get()) {
            errors.add("the template '" + template + "' is in "
                    + starter.get().language().label() + "; leave --lang out");
        }
        return errors;
    }

    private static List<String> conflicts(Path parent, String name, ServicesEntry services) {
        if (!Files.isDirectory(parent)) {
            return List.of("the folder '" + parent + "' does not exist");
        }
        Path folder = parent.resolve(name);
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            return List.of(folder + " exists already; use another name or another folder");
        }
        return folder.equals(services.file())
                ? List.of("'" + name + "' is the name of the file with all microservices; use another name")
                : List.of();
    }

    private static String noClient(String clients, Language language) {
        String how = "'scripts/clients pack " + language.label() + "' in a clone of AION creates it";
        return clients.isEmpty()
                ? "the variable AION_CLIENTS is not set to the folder of the clients; scripts/aionctl sets it, and "
                        + how
                : "there is no client in " + Path.of(clients).resolve(language.label()) + "; " + how;
    }

    /** Creates the folder atomically, so that a failure leaves nothing behind. */
    private static Path createFolder(Path parent, String name, Map<String, String> files, Client client)
            throws IOException {
        Path staging = parent.resolve("." + name + ".new");
        Files.createDirectory(staging);
        try {
            for (Map.Entry<String, String> file : files.entrySet()) {
                Path path = staging.resolve(file.getKey());
                Files.createDirectories(path.getParent());
                Files.writeString(path, file.getValue());
                if (file.getValue().startsWith("#!")) {
                    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
                }
            }
            copy(client.folder(), staging.resolve("lib"));
            return Files.move(staging, parent.resolve(name));
        } catch (IOException | RuntimeException e) {
            for (Path created : tree(staging).reversed()) {
                Files.delete(created);
            }
            throw e;
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path source : tree(from)) {
            Path target = to.resolve(from.relativize(source));
            if (Files.isDirectory(source)) {
                Files.createDirectories(target);
            } else {
                Files.copy(source, target);
            }
        }
    }

    /** Lists a tree, with each folder before its content. */
    private static List<Path> tree(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.toList();
        }
    }
}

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
public final class ServiceGenerator {

    private ServiceGenerator() {}

    /**
     * The result of generating a microservice.
     *
     * @param folder the microservice's folder
     * @param file the services.yml next to that folder
     * @param linesToAdd the lines that the user must still add to the file, if any
     * @param isAlreadyListed whether the file already lists the microservice. If so, {@code linesToAdd} extends its
     *     existing entry
     */
    public record GeneratedService(Path folder, Path file, List<String> linesToAdd, boolean isAlreadyListed) {}

    /**
     * Generates a microservice from a template. In a clone of AION, builds the client library first if it is missing.
     *
     * @param parent the parent folder
     * @param name the microservice's name in services.yml
     * @param languageOption the value of {@code --lang}, which may be empty if there is a template
     * @param templateOption the value of {@code --template}, or empty for the language's default
     * @param clientsDir the output folder of {@code scripts/clients pack}, or empty if it is unknown
     * @throws CommandFailedException with all validation errors, before anything is created
     */
    public static GeneratedService generate(
            Path parent, String name, String languageOption, String templateOption, String clientsDir)
            throws IOException {
        List<String> errors = new ArrayList<>(nameErrors(name));
        Optional<StarterTemplate> starter = StarterTemplate.of(templateOption);
        Optional<Language> language =
                languageOption.isEmpty() ? starter.map(StarterTemplate::language) : Language.of(languageOption);
        errors.addAll(optionErrors(languageOption, language, templateOption, starter));
        boolean isUsageError = !errors.isEmpty();
        ServicesFileEditor editor = ServicesFileEditor.read(parent);
        if (nameErrors(name).isEmpty()) {
            errors.addAll(conflictErrors(parent, name, editor));
        }
        errors.addAll(editor.validate(name));
        Optional<ClientLibrary> existingLibrary =
                language.flatMap(selected -> findClient(clientsDir, selected, errors));
        Optional<Path> aionDir = starter.flatMap(selected -> selected.findInstallDir(clientsDir));
        if (starter.isPresent() && aionDir.isEmpty() && !clientsDir.isEmpty()) {
            errors.add("the template '" + templateOption + "' needs "
                    + starter.get().exampleFolder()
                    + " from AION's repository or package, but that folder was not found next to " + clientsDir);
        }
        failOnErrors(errors, isUsageError);
        ClientLibrary library = existingLibrary.isPresent()
                ? existingLibrary.get()
                : ClientLibraryBuild.run(Path.of(clientsDir), language.orElseThrow());
        String templateLabel = starter.map(StarterTemplate::label).orElse(languageOption);
        Map<String, String> values = placeholders(
                name, library, starter.map(StarterTemplate::setupLines).orElse(""));
        Path folder = createFolder(
                parent, name, TemplateRenderer.render(templateLabel, aionDir.orElse(parent), values), library);
        List<String> entry = starter.map(selected -> selected.entryLines(name))
                .orElseGet(() -> ServicesFileEditor.defaultEntryLines(name, language.orElseThrow()));
        return new GeneratedService(folder, editor.file(), editor.appendEntry(name, entry) ? List.of() : entry, false);
    }

    /**
     * Generates a microservice by copying a built-in connector. If services.yml already uses that connector under this
     * name, the existing entry and its settings are kept.
     *
     * @param readyMade the connector's name; for the other parameters, see {@link #generate}
     * @throws CommandFailedException with all validation errors, before anything is created
     */
    public static GeneratedService copy(
            Path parent, String name, String readyMade, String languageOption, String templateOption, String clientsDir)
            throws IOException {
        List<String> errors = new ArrayList<>(nameErrors(name));
        errors.addAll(ReadyMadeCopy.validate(readyMade, languageOption, templateOption));
        boolean isUsageError = !errors.isEmpty();
        ServicesFileEditor editor = ServicesFileEditor.read(parent);
        if (nameErrors(name).isEmpty()) {
            errors.addAll(conflictErrors(parent, name, editor));
        }
        boolean isAlreadyListed = editor.isReadyMade(name, readyMade);
        if (!isAlreadyListed) {
            errors.addAll(editor.validate(name));
        }
        Optional<ClientLibrary> existingLibrary = findClient(clientsDir, Language.PYTHON, errors);
        Optional<Path> aionDir = StarterTemplate.findInstallDir(clientsDir, ReadyMadeCopy.READY_MADE_FOLDER);
        if (aionDir.isEmpty() && !clientsDir.isEmpty()) {
            errors.add("--from needs the folder " + ReadyMadeCopy.READY_MADE_FOLDER
                    + " from AION's repository or package, but that folder was not found next to " + clientsDir);
        }
        failOnErrors(errors, isUsageError);
        ClientLibrary library = existingLibrary.isPresent()
                ? existingLibrary.get()
                : ClientLibraryBuild.run(Path.of(clientsDir), Language.PYTHON);
        Path folder = createFolder(
                parent,
                name,
                ReadyMadeCopy.renderFiles(aionDir.orElseThrow(), readyMade, placeholders(name, library, "")),
                library);
        if (isAlreadyListed) {
            return new GeneratedService(folder, editor.file(), List.of(ReadyMadeCopy.commandLine(name)), true);
        }
        List<String> entry = ReadyMadeCopy.entryLines(name, readyMade);
        return new GeneratedService(folder, editor.file(), editor.appendEntry(name, entry) ? List.of() : entry, false);
    }

    /**
     * Returns whether the folder of the client libraries belongs to a Git clone of AION, and not to an installed
     * package.
     */
    public static boolean isInGitClone(String clientsDir) {
        return ClientLibraryBuild.isPossible(clientsDir);
    }

    private static List<String> nameErrors(String name) {
        String error = MicroserviceAppender.nameProblem(name);
        return error.isEmpty() ? List.of() : List.of("the name '" + name + "' " + error);
    }

    /** Finds the client library. Adds an error if it is missing and can't be built. */
    private static Optional<ClientLibrary> findClient(String clientsDir, Language language, List<String> errors) {
        Optional<ClientLibrary> client =
                clientsDir.isEmpty() ? Optional.empty() : ClientLibrary.find(Path.of(clientsDir), language);
        if (client.isEmpty() && !ClientLibraryBuild.isPossible(clientsDir)) {
            errors.add(missingClientError(clientsDir, language));
        }
        return client;
    }

    private static void failOnErrors(List<String> errors, boolean isUsageError) {
        if (!errors.isEmpty()) {
            throw new CommandFailedException(
                    isUsageError ? ExitCode.USAGE : ExitCode.REFUSED, String.join("\naionctl: ", errors));
        }
    }

    private static Map<String, String> placeholders(String name, ClientLibrary client, String setupLines) {
        Map<String, String> values = new HashMap<>(NameVariants.byPlaceholder(name));
        values.put("version", client.version());
        values.put("preparation", setupLines);
        // The path of the JDK that runs aionctl, escaped for a single-quoted shell string.
        values.put("jdk", System.getProperty("java.home").replace("'", "'\\''"));
        return values;
    }

    private static List<String> optionErrors(
            String languageOption,
            Optional<Language> language,
            String templateOption,
            Optional<StarterTemplate> starter) {
        List<String> errors = new ArrayList<>();
        if (language.isEmpty() && !languageOption.isEmpty()) {
            errors.add(Language.unknownMessage(languageOption));
        }
        if (starter.isEmpty() && !templateOption.isEmpty()) {
            errors.add(StarterTemplate.unknownMessage(templateOption));
        }
        if (starter.isPresent() && language.isPresent() && starter.get().language() != language.get()) {
            errors.add("the template '" + templateOption + "' is only available in "
                    + starter.get().language().label() + "; omit --lang");
        }
        return errors;
    }

    private static List<String> conflictErrors(Path parent, String name, ServicesFileEditor editor) {
        if (!Files.isDirectory(parent)) {
            return List.of("the folder '" + parent + "' does not exist");
        }
        Path folder = parent.resolve(name);
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            return List.of(folder + " already exists; use another name or another folder");
        }
        return folder.equals(editor.file())
                ? List.of("'" + name + "' is reserved for the file that lists all microservices; use another name")
                : List.of();
    }

    private static String missingClientError(String clientsDir, Language language) {
        String buildHint =
                "To build the library, run 'scripts/clients pack " + language.label() + "' in a clone of AION";
        return clientsDir.isEmpty()
                ? "the variable AION_CLIENTS (the folder of the client libraries) is not set. Start aionctl through scripts/aionctl, which sets the variable. "
                        + buildHint
                : "there is no client library in " + Path.of(clientsDir).resolve(language.label()) + ". " + buildHint;
    }

    /** Creates the folder atomically, so that a failure leaves nothing behind. */
    private static Path createFolder(Path parent, String name, Map<String, String> files, ClientLibrary client)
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
            for (Path created : listTree(staging).reversed()) {
                Files.delete(created);
            }
            throw e;
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path source : listTree(from)) {
            Path target = to.resolve(from.relativize(source));
            if (Files.isDirectory(source)) {
                Files.createDirectories(target);
            } else {
                Files.copy(source, target);
            }
        }
    }

    /** Lists a tree, with each folder before its content. */
    private static List<Path> listTree(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.toList();
        }
    }
}

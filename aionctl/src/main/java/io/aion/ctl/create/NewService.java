package io.aion.ctl.create;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.services.change.Addition;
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

/** Makes the folder of a new microservice and its entry in the services.yml beside it. Nothing that is there is written over. */
public final class NewService {

    private NewService() {}

    /**
     * What was made.
     *
     * @param folder of the microservice
     * @param file the services.yml beside it
     * @param entry the lines that are still to be put into it; empty where they are there
     * @param listed the file has the microservice already, and {@code entry} is to be added to it
     */
    public record Made(Path folder, Path file, List<String> entry, boolean listed) {}

    /**
     * Makes it, and builds its client first where that is missing and {@code clients} is in a clone of AION.
     *
     * @param in the folder that gets it
     * @param name as services.yml shall call it
     * @param written the language; may be empty if there is a template
     * @param template what it is made for; empty for nothing in particular
     * @param clients where {@code scripts/clients pack} has left the clients; empty where nobody says so
     * @throws Failure with every reason why not; nothing is made then
     */
    public static Made make(Path in, String name, String written, String template, String clients) throws IOException {
        List<String> faults = new ArrayList<>(wrongName(name));
        Optional<Purpose> purpose = Purpose.of(template);
        Optional<Language> language = written.isEmpty() ? purpose.map(Purpose::language) : Language.of(written);
        faults.addAll(wrongKind(written, language, template, purpose));
        boolean usage = !faults.isEmpty();
        ServicesEntry services = ServicesEntry.in(in);
        if (wrongName(name).isEmpty()) {
            faults.addAll(taken(in, name, services));
        }
        faults.addAll(services.faults(name));
        Optional<Client> client = language.flatMap(known -> client(clients, known, faults));
        Optional<Path> aion = purpose.flatMap(known -> known.aion(clients));
        if (purpose.isPresent() && aion.isEmpty() && !clients.isEmpty()) {
            faults.add("the template '" + template + "' needs " + purpose.get().example()
                    + ", which a clone of AION and its package have; there is none beside " + clients);
        }
        refuse(faults, usage);
        Client used = client.isPresent() ? client.get() : ClientBuild.run(Path.of(clients), language.orElseThrow());
        String label = purpose.map(Purpose::label).orElse(written);
        Map<String, String> words =
                words(name, used, purpose.map(Purpose::preparation).orElse(""));
        Path folder = folder(in, name, Template.files(label, aion.orElse(in), words), used);
        List<String> entry = purpose.map(known -> known.entry(name))
                .orElseGet(() -> ServicesEntry.lines(name, language.orElseThrow()));
        return new Made(folder, services.file(), services.write(name, entry) ? List.of() : entry, false);
    }

    /**
     * Makes it as a copy of a ready-made. The file may have it already as that ready-made, and keeps its settings then.
     *
     * @param from the name of the ready-made; the other parameters are those of {@link #make}
     * @throws Failure with every reason why not; nothing is made then
     */
    public static Made copy(Path in, String name, String from, String written, String template, String clients)
            throws IOException {
        List<String> faults = new ArrayList<>(wrongName(name));
        faults.addAll(ReadyMadeCopy.faults(from, written, template));
        boolean usage = !faults.isEmpty();
        ServicesEntry services = ServicesEntry.in(in);
        if (wrongName(name).isEmpty()) {
            faults.addAll(taken(in, name, services));
        }
        boolean listed = services.isReadyMade(name, from);
        if (!listed) {
            faults.addAll(services.faults(name));
        }
        Optional<Client> client = client(clients, Language.PYTHON, faults);
        Optional<Path> aion = Purpose.aion(clients, ReadyMadeCopy.FOLDER);
        if (aion.isEmpty() && !clients.isEmpty()) {
            faults.add("--from needs the folder " + ReadyMadeCopy.FOLDER
                    + ", which a clone of AION and its package have; there is none beside " + clients);
        }
        refuse(faults, usage);
        Client used = client.isPresent() ? client.get() : ClientBuild.run(Path.of(clients), Language.PYTHON);
        Path folder = folder(in, name, ReadyMadeCopy.files(aion.orElseThrow(), from, words(name, used, "")), used);
        if (listed) {
            return new Made(folder, services.file(), List.of(ReadyMadeCopy.command(name)), true);
        }
        List<String> entry = ReadyMadeCopy.entry(name, from);
        return new Made(folder, services.file(), services.write(name, entry) ? List.of() : entry, false);
    }

    /** Whether the folder of the clients is in a clone of AION, and not in its package. */
    public static boolean inClone(String clients) {
        return ClientBuild.possible(clients);
    }

    private static List<String> wrongName(String name) {
        String wrong = Addition.wrongName(name);
        return wrong.isEmpty() ? List.of() : List.of("the name '" + name + "' " + wrong);
    }

    /** The client if it is there; adds a fault if it is not and can't be built either. */
    private static Optional<Client> client(String clients, Language language, List<String> faults) {
        Optional<Client> client = clients.isEmpty() ? Optional.empty() : Client.in(Path.of(clients), language);
        if (client.isEmpty() && !ClientBuild.possible(clients)) {
            faults.add(noClient(clients, language));
        }
        return client;
    }

    private static void refuse(List<String> faults, boolean usage) {
        if (!faults.isEmpty()) {
            throw new Failure(usage ? ExitCode.USAGE : ExitCode.REFUSED, String.join("\naionctl: ", faults));
        }
    }

    private static Map<String, String> words(String name, Client client, String preparation) {
        Map<String, String> words = new HashMap<>(Words.of(name));
        words.put("version", client.version());
        words.put("preparation", preparation);
        // Between single quotes of a shell.
        words.put("jdk", System.getProperty("java.home").replace("'", "'\\''"));
        return words;
    }

    private static List<String> wrongKind(
            String written, Optional<Language> language, String template, Optional<Purpose> purpose) {
        List<String> faults = new ArrayList<>();
        if (language.isEmpty() && !written.isEmpty()) {
            faults.add(Language.wrong(written));
        }
        if (purpose.isEmpty() && !template.isEmpty()) {
            faults.add(Purpose.wrong(template));
        }
        if (purpose.isPresent() && language.isPresent() && purpose.get().language() != language.get()) {
            faults.add("the template '" + template + "' is in "
                    + purpose.get().language().label() + "; leave --lang out");
        }
        return faults;
    }

    private static List<String> taken(Path in, String name, ServicesEntry services) {
        if (!Files.isDirectory(in)) {
            return List.of("the folder '" + in + "' does not exist");
        }
        Path folder = in.resolve(name);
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

    /** In one piece: what goes wrong leaves no half of it. */
    private static Path folder(Path in, String name, Map<String, String> files, Client client) throws IOException {
        Path unfinished = in.resolve("." + name + ".new");
        Files.createDirectory(unfinished);
        try {
            for (Map.Entry<String, String> file : files.entrySet()) {
                Path path = unfinished.resolve(file.getKey());
                Files.createDirectories(path.getParent());
                Files.writeString(path, file.getValue());
                if (file.getValue().startsWith("#!")) {
                    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
                }
            }
            copy(client.folder(), unfinished.resolve("lib"));
            return Files.move(unfinished, in.resolve(name));
        } catch (IOException | RuntimeException e) {
            for (Path made : tree(unfinished).reversed()) {
                Files.delete(made);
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

    /** A folder comes before its content. */
    private static List<Path> tree(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.toList();
        }
    }
}

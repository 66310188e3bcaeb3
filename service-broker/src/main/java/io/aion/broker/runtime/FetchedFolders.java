package io.aion.broker.runtime;

import io.aion.services.Microservice;
import io.aion.services.ProgramFolders;
import io.aion.services.ServicesFile;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The folders that a worker's microservice has from the master. Each version has a path of its own, so a new one starts the
 * microservice anew and leaves the files of the running one alone.
 *
 * @param versions by the path that the file means
 */
record FetchedFolders(Map<Path, Path> versions) {

    /** Where a path ends, or goes on to something that travels. An environment that was made by hand stays where it is. */
    private static final String END_OF_FOLDER = "(?=[/\\s:;,'\"]|$)(?!/+(?:\\.venv|node_modules)\\b)";

    /** @throws IOException for a person, if one is not on this device */
    static FetchedFolders of(ServicesFile file, Microservice service, LaunchSettings settings) throws IOException {
        Map<Path, Path> versions = new LinkedHashMap<>();
        ProgramStore store = new ProgramStore(settings.home());
        for (Map.Entry<String, String> pin :
                ProgramFolders.pinned(service, file.programs()).entrySet()) {
            if (ProgramFolders.copied(pin.getKey()).isPresent()) {
                continue; // it lies at its own path
            }
            Path version = store.version(pin.getValue());
            if (!Files.isDirectory(version)) {
                throw new IOException("its folder " + pin.getKey() + " from the master is not at " + version
                        + "; AION fetches it when the master is connected");
            }
            versions.put(ProgramFolders.path(pin.getKey(), settings.home(), settings.servicesDir()), version);
        }
        return new FetchedFolders(versions);
    }

    /** The same path in the fetched version, if it lies in such a folder. */
    Path redirect(Path path) {
        return versions.entrySet().stream()
                .filter(folder -> path.startsWith(folder.getKey()))
                .map(folder -> folder.getValue().resolve(folder.getKey().relativize(path)))
                .findFirst()
                .orElse(path);
    }

    /** The same for the values of the microservice's own {@code env}. */
    Variables redirect(Microservice service, Variables variables) {
        Map<String, String> values = new LinkedHashMap<>(variables.all());
        values.keySet().retainAll(service.env().keySet());
        values.replaceAll((_, value) -> redirect(value));
        return variables.with(values);
    }

    /** The same for each path in an argument or a value. */
    String redirect(String text) {
        String result = text;
        for (Map.Entry<Path, Path> folder : versions.entrySet()) {
            result = result.replaceAll(
                    Pattern.quote(String.valueOf(folder.getKey().getParent())) + "/+(?:\\./+)*"
                            + Pattern.quote(String.valueOf(folder.getKey().getFileName())) + END_OF_FOLDER,
                    Matcher.quoteReplacement(folder.getValue().toString()));
        }
        return result;
    }
}

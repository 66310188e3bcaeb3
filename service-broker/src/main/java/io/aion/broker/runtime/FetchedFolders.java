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
 * Redirects a microservice's paths to the program folders that this device, a worker, has fetched from its master
 * device. Each version of a folder has its own directory. An update therefore changes the paths, which restarts the
 * microservice, and does not touch the files of the running instance.
 *
 * @param versionDirs the directory of each fetched version, by the path in services.yml
 */
record FetchedFolders(Map<Path, Path> versionDirs) {

    /**
     * Matches the end of a folder name, except before {@code .venv} or {@code node_modules}, which are installed
     * locally.
     */
    private static final String END_OF_FOLDER = "(?=[/\\s:;,'\"]|$)(?!/+(?:\\.venv|node_modules)\\b)";

    /**
     * Looks up the fetched folders of a microservice.
     *
     * @throws IOException with a message for the operator, if a folder has not been fetched yet
     */
    static FetchedFolders of(ServicesFile file, Microservice service, LaunchSettings settings) throws IOException {
        Map<Path, Path> versionDirs = new LinkedHashMap<>();
        ProgramStore store = new ProgramStore(settings.home());
        for (Map.Entry<String, String> versionByPath :
                ProgramFolders.pinsOf(service, file.programs()).entrySet()) {
            if (ProgramFolders.copiedPath(versionByPath.getKey()).isPresent()) {
                continue; // an entry 'file <path>' is copied to that path, and needs no redirect
            }
            Path versionDir = store.versionPath(versionByPath.getValue());
            if (!Files.isDirectory(versionDir)) {
                throw new IOException(
                        "its folder " + versionByPath.getKey() + " has not been copied from the master to " + versionDir
                                + " yet; AION fetches it when the master is connected");
            }
            versionDirs.put(
                    ProgramFolders.resolve(versionByPath.getKey(), settings.home(), settings.servicesDir()),
                    versionDir);
        }
        return new FetchedFolders(versionDirs);
    }

    /** Returns the corresponding path in the fetched version, or the path itself if it is outside those folders. */
    Path redirect(Path path) {
        return versionDirs.entrySet().stream()
                .filter(folder -> path.startsWith(folder.getKey()))
                .map(folder -> folder.getValue().resolve(folder.getKey().relativize(path)))
                .findFirst()
                .orElse(path);
    }

    /** Redirects the paths in the values of the microservice's {@code env}. */
    Variables redirect(Microservice service, Variables variables) {
        Map<String, String> values = new LinkedHashMap<>(variables.values());
        values.keySet().retainAll(service.env().keySet());
        values.replaceAll((_, value) -> redirect(value));
        return variables.with(values);
    }

    /**
     * Redirects all paths in an argument or value. For the folder {@code /a/b}, this also matches {@code /a/./b}, but
     * not {@code /a/bc}.
     */
    String redirect(String text) {
        String result = text;
        for (Map.Entry<Path, Path> folder : versionDirs.entrySet()) {
            result = result.replaceAll(
                    Pattern.quote(String.valueOf(folder.getKey().getParent())) + "/+(?:\\./+)*"
                            + Pattern.quote(String.valueOf(folder.getKey().getFileName())) + END_OF_FOLDER,
                    Matcher.quoteReplacement(folder.getValue().toString()));
        }
        return result;
    }
}

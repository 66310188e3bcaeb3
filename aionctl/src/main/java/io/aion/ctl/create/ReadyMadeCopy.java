package io.aion.ctl.create;

import io.aion.catalog.ReadyMadeCatalog;
import io.aion.catalog.Trait;
import io.aion.services.Spelling;
import io.aion.services.change.MicroserviceAppender;
import io.aion.services.keys.ReadyMadeKeys;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Implements {@code aionctl new service --from}, which copies a ready-made (a built-in connector) as the user's own
 * code.
 */
final class ReadyMadeCopy {

    /** The folder of all ready-mades, in a clone of AION and in its package. */
    static final String READY_MADE_FOLDER = "microservices";

    private ReadyMadeCopy() {}

    /** Validates the ready-made's name and the other options, and returns the errors. */
    static List<String> validate(String readyMade, String language, String template) {
        List<String> names = ReadyMadeCatalog.programNames();
        if (ReadyMadeCatalog.hasTrait(readyMade, Trait.RULE)) {
            return List.of("'" + readyMade + "' is a rule, and has no program to copy; --from takes "
                    + String.join(", ", names));
        }
        if (!names.contains(readyMade)) {
            String hint = Spelling.suggestion(readyMade, names);
            return List.of("there is no built-in connector '" + readyMade + "'" + hint + "; --from takes "
                    + String.join(", ", names));
        }
        return template.isEmpty() && (language.isEmpty() || language.equals(Language.PYTHON.label()))
                ? List.of()
                : List.of("the built-in connector '" + readyMade
                        + "' is a complete Python program; omit --lang and --template");
    }

    /** Returns the content of each file by path: a Python microservice with the ready-made's code. */
    static Map<String, String> renderFiles(Path aionDir, String readyMade, Map<String, String> placeholders)
            throws IOException {
        Map<String, String> values = new HashMap<>(placeholders);
        values.put("from", readyMade);
        Map<String, String> files = TemplateRenderer.render("ready-made", aionDir, values);
        addSources(aionDir.resolve(READY_MADE_FOLDER).resolve(readyMade), "", files);
        // The folder "readymade" holds the Python code that all ready-mades share.
        addSources(aionDir.resolve(READY_MADE_FOLDER).resolve("readymade"), "readymade/", files);
        files.put(placeholders.get("snake") + "_service.py", files.remove("main.py"));
        return files;
    }

    /** Returns the copy's entry for services.yml. The first line is not indented. */
    static List<String> entryLines(String name, String readyMade) {
        return List.of(
                MicroserviceAppender.toYamlKey(name) + ":",
                "  " + commandLine(name),
                "  readyMade:",
                "    " + ReadyMadeKeys.example(readyMade));
    }

    /** Returns the line of services.yml that makes AION start the copy. */
    static String commandLine(String name) {
        return "command: [./" + name + "/run]";
    }

    private static void addSources(Path folder, String prefix, Map<String, String> files) throws IOException {
        try (DirectoryStream<Path> sources = Files.newDirectoryStream(folder, "*.{py,json,txt,html,js}")) {
            for (Path source : sources) {
                String name = source.getFileName().toString();
                // Skip the tests, which need AION's test servers. Also skip the lock files, which would be outdated
                // once the user changes the requirements.
                if (!name.startsWith("test") && !name.endsWith(".lock.txt")) {
                    // Merge the optional packages into the one requirements.txt.
                    String path = name.equals("optional-requirements.txt") ? "requirements.txt" : prefix + name;
                    files.merge(path, Files.readString(source), String::concat);
                }
            }
        }
    }
}

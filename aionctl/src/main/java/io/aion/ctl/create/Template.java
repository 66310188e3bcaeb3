package io.aion.ctl.create;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Renders the files of a new microservice. The resource folder {@code new} has a subfolder for each template. In that
 * subfolder, the index file {@code files} lists a source path and a target path per line. A source is in the same
 * subfolder, or in AION's installation.
 */
final class Template {

    private static final Path FOLDERS = Path.of("/io/aion/ctl/new");

    private Template() {}

    /**
     * Returns the content of each file by path. Replaces <code>{{word}}</code> placeholders in paths and contents.
     *
     * @param label the name of the language or template
     * @param aionDir AION's installation folder, for templates that copy from {@code examples} or {@code microservices}
     * @param values the value of each placeholder
     */
    static Map<String, String> render(String label, Path aionDir, Map<String, String> values) throws IOException {
        Path folder = FOLDERS.resolve(label);
        Map<String, String> files = new LinkedHashMap<>();
        for (String line : read(folder.resolve("files")).lines().toList()) {
            String[] parts = line.split(" ", 2);
            String text = parts[0].startsWith("examples/") || parts[0].startsWith("microservices/")
                    ? Files.readString(aionDir.resolve(parts[0]))
                    : read(folder.resolve(parts[0]).normalize());
            files.put(substitute(parts[1], values), substitute(text, values));
        }
        return files;
    }

    private static String substitute(String text, Map<String, String> values) {
        String filled = text;
        for (Map.Entry<String, String> entry : values.entrySet()) {
            filled = filled.replace("{{" + entry.getKey() + "}}", entry.getValue());
        }
        return filled;
    }

    private static String read(Path resource) {
        try (InputStream in = Template.class.getResourceAsStream(resource.toString())) {
            if (in == null) {
                throw new IllegalStateException(resource + " is missing in this build of aionctl");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

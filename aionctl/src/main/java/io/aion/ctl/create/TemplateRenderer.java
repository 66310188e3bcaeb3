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
 * Renders the files of a new microservice.
 *
 * <p>The resource folder {@code new} has a subfolder for each template. Each subfolder has an index file named
 * {@code files}, with a source path and a target path on each line. A source path that starts with {@code examples/} or
 * {@code microservices/} is relative to AION's installation folder. Any other source path is relative to the subfolder.
 */
final class TemplateRenderer {

    private static final Path TEMPLATE_ROOT = Path.of("/io/aion/ctl/new");

    private TemplateRenderer() {}

    /**
     * Returns the content of each file by path. Replaces <code>{{word}}</code> placeholders in paths and contents.
     *
     * @param label the name of the language or template
     * @param aionDir AION's installation folder, for templates that copy from {@code examples} or {@code microservices}
     * @param values the value of each placeholder
     */
    static Map<String, String> render(String label, Path aionDir, Map<String, String> values) throws IOException {
        Path folder = TEMPLATE_ROOT.resolve(label);
        Map<String, String> files = new LinkedHashMap<>();
        for (String line : read(folder.resolve("files")).lines().toList()) {
            String[] sourceAndTarget = line.split(" ", 2);
            String text = sourceAndTarget[0].startsWith("examples/") || sourceAndTarget[0].startsWith("microservices/")
                    ? Files.readString(aionDir.resolve(sourceAndTarget[0]))
                    : read(folder.resolve(sourceAndTarget[0]).normalize());
            files.put(substitute(sourceAndTarget[1], values), substitute(text, values));
        }
        return files;
    }

    private static String substitute(String text, Map<String, String> values) {
        String result = text;
        for (Map.Entry<String, String> entry : values.entrySet()) {
            result = result.replace("{{" + entry.getKey() + "}}", entry.getValue());
        }
        return result;
    }

    private static String read(Path resource) {
        try (InputStream in = TemplateRenderer.class.getResourceAsStream(resource.toString())) {
            if (in == null) {
                throw new IllegalStateException(resource + " is missing in this build of aionctl");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

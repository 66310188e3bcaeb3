package io.aion.ctl;

import io.aion.ctl.output.Table;
import io.aion.programs.FolderListing;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.services.NamedFiles;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists a services.yml and the files that it refers to, as entries for a ConfigMap. {@code scripts/k8s} writes the list
 * into a kustomization. Needs no running AION.
 */
public final class ConfigMapFiles {

    /**
     * Matches the paths that can be encoded as a ConfigMap key. A key can't contain a slash, so each slash is encoded
     * as two dots. A path therefore must not have a dot before another dot or a slash, which would make the key
     * ambiguous.
     */
    private static final Pattern VALID_KEY_PATH = Pattern.compile("(?!.*\\.[./])[\\w./-]{1,200}");

    private ConfigMapFiles() {}

    /**
     * Prints {@code KEY=PATH} for each file. If services.yml is invalid or a path can't be encoded as a key, prints the
     * errors and exits with {@link ExitCode#WRONG_FILE}.
     *
     * @param arguments the path of services.yml
     * @throws IOException if a file can't be read
     */
    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0]).toAbsolutePath();
        List<String> paths = listReferencedFiles(file);
        List<String> errors = new ArrayList<>(ServicesFileCheck.errorLines(file));
        paths.stream()
                .filter(VALID_KEY_PATH.asMatchPredicate().negate())
                .map(path -> path + " can't be in a ConfigMap (use only A-Z, a-z, 0-9, _, - and single dots in names)")
                .forEach(error -> errors.add(Table.printable(error)));
        if (!errors.isEmpty()) {
            errors.forEach(System.err::println);
            System.exit(ExitCode.WRONG_FILE.code());
        }
        paths.forEach(path -> System.out.println(path.replace("/", "..") + "=" + path));
    }

    /**
     * Returns the path of services.yml, and of each neighbouring file that it mentions. A mentioned folder adds the
     * files in it.
     *
     * <p>This method searches the text instead of parsing it, because only a running master can parse a services.yml
     * that also configures workers. The search may find too much, but AION ignores the files that it does not need.
     */
    private static List<String> listReferencedFiles(Path file) throws IOException {
        // Strip the YAML comments, so that a file name in a comment does not count.
        String yamlText = new String(TextEncoding.toUtf8(Files.readAllBytes(file)), StandardCharsets.UTF_8)
                .replaceAll("(?m)(^|\\s)#.*", "");
        Path folder = file.resolveSibling(".");
        List<String> paths = new ArrayList<>(List.of(file.getFileName().toString()));
        try (Stream<Path> entries = Files.list(folder)) {
            for (String name : entries.map(entry -> entry.getFileName().toString())
                    .flatMap(NamedFiles::normalize)
                    // A file that is named after a secret probably contains that secret. Leave the file out, even if
                    // another value mentions its name.
                    .filter(name ->
                            !yamlText.contains("${secret:" + name + "}") || Files.isDirectory(folder.resolve(name)))
                    .sorted()
                    .toList()) {
                // Match the whole name, but not as the value of "name:" or "targetNode:", as a secret's name, or as the
                // start of a key or an image reference ("camera:", "camera:1.2").
                if (Pattern.compile("(?<![\\w.-]|\\bname: |targetNode: |\\{secret:)" + Pattern.quote(name)
                                + "(?![\\w.:@-])")
                        .matcher(yamlText)
                        .find()) {
                    FolderListing.ofUser().listRelative(folder, name).stream()
                            .map(ProgramFile::path)
                            .forEach(paths::add);
                }
            }
        }
        return paths;
    }
}

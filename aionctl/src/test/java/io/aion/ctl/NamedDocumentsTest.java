package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that messages and comments refer only to existing pages. {@code make docs} checks Markdown links. */
class NamedDocumentsTest {

    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern PAGE_REFERENCE = Pattern.compile("(?<![\\w/.-])(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");
    private static final String TEXT_FILES =
            "[\\w-]+|.*\\.(md|java|py|go|ts|tsx|js|sh|ya?ml|json|properties|service|1)";
    private static final String SKIPPED_FOLDERS =
            "\\..*|target|node_modules|dist|build|generated|__pycache__|test-results|files";
    private static final Pattern HEADING = Pattern.compile("(?m)^(?:#+ +|<a id=\")(.*?)(?:\"></a>)?$");

    /** Covers references in documents, messages and comments, such as "(docs/reference/ports.md)". */
    @Test
    void everyReferencedPageAndAnchorExists() throws IOException {
        List<String> broken = new ArrayList<>();
        int seen = 0;
        for (Path file : files(TEXT_FILES)) {
            Matcher reference = PAGE_REFERENCE.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            for (; reference.find(); seen++) {
                Path document = PROJECT.resolve(reference.group(1));
                if (!Files.exists(document)
                        || (reference.group(2) != null && !anchors(document).contains(reference.group(2)))) {
                    broken.add(PROJECT.relativize(file) + ": " + reference.group());
                }
            }
        }
        assertThat(broken).isEmpty();
        assertThat(seen).isGreaterThan(50);
    }

    /** Returns the anchors that GitHub generates from the document's headings. */
    private static Set<String> anchors(Path document) throws IOException {
        return HEADING.matcher(Files.readString(document).replaceAll("(?ms)^```.*?^```", ""))
                .results()
                .map(heading -> heading.group(1)
                        .strip()
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .collect(Collectors.toSet());
    }

    /** Lists the project's matching files, except generated files and the templates for new microservices. */
    private static List<Path> files(String names) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(PROJECT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                boolean skipped = !folder.equals(PROJECT)
                        && (folder.getFileName().toString().matches(SKIPPED_FOLDERS) || folder.endsWith("ctl/new"));
                return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && file.getFileName().toString().matches(names)) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            /** Ignores the failure, because other tests create and delete files concurrently. */
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}

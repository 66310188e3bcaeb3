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

/** Each link of a document to another one, or to a heading, leads there; and the manual's index leads to each page. */
class DocumentLinksTest {

    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern NAMED = Pattern.compile("(?<![\\w/.-])(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");
    private static final String TEXTS = "[\\w-]+|.*\\.(md|java|py|go|ts|tsx|js|sh|ya?ml|json|properties|service|1)";
    private static final String MADE = "\\..*|target|node_modules|dist|build|generated|__pycache__|test-results|files";
    private static final Pattern HEADING = Pattern.compile("(?m)^(?:#+ +|<a id=\")(.*?)(?:\"></a>)?$");

    /** @param from the document @param to what its link says */
    private record Link(Path from, String to) {
        Path file() {
            String path = to.replaceFirst("#.*", "");
            return path.isEmpty() ? from : from.resolveSibling(path).normalize();
        }

        @Override
        public String toString() {
            return PROJECT.relativize(from) + ": " + to;
        }
    }

    @Test
    void everyLinkLeadsSomewhere() throws IOException {
        List<Link> links = links();
        List<Link> wrong = new ArrayList<>();
        for (Link link : links) {
            int hash = link.to().indexOf('#');
            if (!Files.exists(link.file())
                    || (hash >= 0 && !anchors(link.file()).contains(link.to().substring(hash + 1)))) {
                wrong.add(link);
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(links).hasSizeGreaterThan(40);
    }

    /** In a sentence of a document, a message or a comment, such as "(docs/reference/ports.md)". */
    @Test
    void everyDocumentThatIsNamedExists() throws IOException {
        List<String> wrong = new ArrayList<>();
        int seen = 0;
        for (Path file : files(TEXTS)) {
            Matcher named = NAMED.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            for (; named.find(); seen++) {
                Path document = PROJECT.resolve(named.group(1));
                if (!Files.exists(document)
                        || (named.group(2) != null && !anchors(document).contains(named.group(2)))) {
                    wrong.add(PROJECT.relativize(file) + ": " + named.group());
                }
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(seen).isGreaterThan(50);
    }

    @Test
    void everyPageIsInAnIndex() throws IOException {
        List<Path> unlisted = new ArrayList<>(documents());
        unlisted.removeIf(document -> !document.startsWith(PROJECT.resolve("docs")));
        links().stream()
                .filter(link -> link.from().endsWith("README.md"))
                .map(Link::file)
                .forEach(unlisted::remove);
        assertThat(unlisted).isEmpty();
    }

    private static List<Link> links() throws IOException {
        List<Link> links = new ArrayList<>();
        for (Path document : documents()) {
            Matcher link = LINK.matcher(withoutCode(Files.readString(document)));
            while (link.find()) {
                if (!link.group(1).matches("[a-z]+:.*")) {
                    links.add(new Link(document, link.group(1)));
                }
            }
        }
        return links;
    }

    private static String withoutCode(String text) {
        return text.replaceAll("(?ms)^```.*?^```", "")
                .replaceAll("(?m)^    .*$", "")
                .replaceAll("`[^`\n]*`", "code");
    }

    /** As GitHub and others make them of headings. */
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

    private static List<Path> documents() throws IOException {
        return files(".*\\.md");
    }

    /** Of the project's own, without what builds and runs have made, and without the templates of new microservices. */
    private static List<Path> files(String names) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(PROJECT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                boolean skipped = !folder.equals(PROJECT)
                        && (folder.getFileName().toString().matches(MADE) || folder.endsWith("ctl/new"));
                return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && file.getFileName().toString().matches(names)) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            /** Other tests make and remove files meanwhile. */
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}

package io.aion.allinone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Finds cycles between packages. It reads the sources, because no module has all others on its class path, and because
 * an inlined constant leaves no trace in a class file.
 */
class PackageCyclesTest {

    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?(io\\.aion[a-z0-9.]*)\\.[A-Z]");

    /** Maps each package to the packages that it imports, each with one importing file as an example. */
    private final Map<String, Map<String, Path>> imports = new TreeMap<>();

    @Test
    void noPackageOfAnyModuleIsPartOfACycle() throws IOException {
        for (String module : findAll(MODULE, Path.of("../pom.xml"))) {
            Path sources = Path.of("..", module, "src/main/java");
            if (Files.isDirectory(sources)) {
                read(sources);
            }
        }
        List<String> inCycles = new ArrayList<>();
        imports.forEach((from, targets) -> targets.forEach((to, file) -> {
            if (!to.equals(from) && reaches(to, from, new HashSet<>())) {
                inCycles.add(from + " -> " + to + " in " + file.getFileName());
            }
        }));

        assertThat(imports).containsKeys("io.aion.client", "io.aion.ctl.command", "io.aion.broker.kubernetes");
        assertThat(inCycles).isEmpty();
    }

    private void read(Path sources) throws IOException {
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String from = sources.relativize(file.getParent()).toString().replace('/', '.');
                for (String to : findAll(IMPORT, file)) {
                    imports.computeIfAbsent(from, _ -> new TreeMap<>()).put(to, file);
                }
            }
        }
    }

    private boolean reaches(String from, String goal, Set<String> seen) {
        return from.equals(goal)
                || (seen.add(from)
                        && imports.getOrDefault(from, Map.of()).keySet().stream()
                                .anyMatch(next -> reaches(next, goal, seen)));
    }

    private static List<String> findAll(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}

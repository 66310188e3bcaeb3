package io.aion.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** aionctl also talks to older devices, so it reads a missing field as empty. A field that no answer has must fail here instead. */
class FieldsInUseTest {

    private static final Pattern LOOKUP = Pattern.compile("\\.(?:at|items|text)\\(([^()]*)\\)");
    private static final Pattern ADDED = Pattern.compile("\\.(?:with|put)\\(\\s*\"(\\w+)\"");
    private static final Pattern NAME = Pattern.compile("\"(\\w+)\"");
    private static final Set<String> OF_ERRORS = Set.of("detail", "title", "error");

    @Test
    void aionctlLooksUpOnlyFieldsThatAnAnswerHasOrThatItAddsItself() throws IOException {
        Set<String> known = new HashSet<>(OF_ERRORS);
        JsonMapper.shared()
                .readTree(Path.of("../../docs/reference/openapi.json"))
                .at("/components/schemas")
                .forEach(schema -> known.addAll(schema.path("properties").propertyNames()));
        Map<String, Path> used = new HashMap<>();
        try (Stream<Path> files = Files.walk(Path.of("../../aionctl/src/main/java"))) {
            // These read a backup, an object of Kubernetes, a JSON Schema and a program's log line.
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(file -> Stream.of("Restore.java", "BackupPod.java", "MachineList.java", "StackTraces.java")
                            .noneMatch(file::endsWith))
                    .toList()) {
                String source = Files.readString(file);
                found(ADDED, source).forEach(known::add);
                found(LOOKUP, source)
                        .flatMap(path -> found(NAME, path))
                        .forEach(name -> used.put(name, file.getFileName()));
            }
        }
        assertThat(used).containsKey("instances");
        used.keySet().removeAll(known);
        assertThat(used).isEmpty();
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }
}

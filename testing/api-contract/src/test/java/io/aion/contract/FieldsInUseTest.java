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

/**
 * Scans the source of aionctl (the command-line client) for the JSON fields that it reads, and checks that the OpenAPI
 * document has each of them. aionctl also talks to older devices and treats a missing field as empty, so a misspelt
 * name would otherwise go unnoticed.
 */
class FieldsInUseTest {

    /** Matches the arguments of a call that reads JSON fields. */
    private static final Pattern LOOKUP = Pattern.compile("\\.(?:at|items|text)\\(([^()]*)\\)");
    /** Matches the name of a field that aionctl adds itself. */
    private static final Pattern ADDED = Pattern.compile("\\.(?:with|put)\\(\\s*\"(\\w+)\"");

    private static final Pattern NAME = Pattern.compile("\"(\\w+)\"");
    private static final Set<String> ERROR_FIELDS = Set.of("detail", "title", "error");

    @Test
    void aionctlReadsOnlyFieldsThatAResponseHasOrThatItAddsItself() throws IOException {
        Set<String> known = new HashSet<>(ERROR_FIELDS);
        JsonMapper.shared()
                .readTree(Path.of("../../docs/reference/openapi.json"))
                .at("/components/schemas")
                .forEach(schema -> known.addAll(schema.path("properties").propertyNames()));
        Map<String, Path> used = new HashMap<>();
        try (Stream<Path> files = Files.walk(Path.of("../../aionctl/src/main/java"))) {
            // These classes read a backup, a Kubernetes object, a JSON Schema and a log line instead of API responses.
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(file -> Stream.of("Restore.java", "BackupPod.java", "MachineList.java", "StackTraces.java")
                            .noneMatch(file::endsWith))
                    .toList()) {
                String source = Files.readString(file);
                matches(ADDED, source).forEach(known::add);
                matches(LOOKUP, source)
                        .flatMap(path -> matches(NAME, path))
                        .forEach(name -> used.put(name, file.getFileName()));
            }
        }
        // Proves that the scan finds fields at all.
        assertThat(used).containsKey("instances");
        used.keySet().removeAll(known);
        assertThat(used).isEmpty();
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }
}

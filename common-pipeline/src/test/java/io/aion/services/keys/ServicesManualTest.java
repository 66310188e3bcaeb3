package io.aion.services.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.aion.services.Fault;
import io.aion.services.shape.Key;
import io.aion.services.shape.Shape;
import io.aion.services.shape.Shape.Bool;
import io.aion.services.shape.Shape.Choice;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.shape.Shape.Text;
import io.aion.services.shape.Shape.WholeNumber;
import io.aion.services.split.OfflineFile;
import io.aion.services.split.SplitFile;
import io.aion.testing.Generated;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks that the tables in {@code docs/reference/services-yml.md} match the parser's keys, and that the parser reads
 * every services.yml example in the docs. {@code Generated.part} compares the named section of a page with the given
 * text. A {@code Group} is a mapping with fixed keys, and a ready-made is a built-in microservice.
 */
class ServicesManualTest {

    private static final Path DOCS = Path.of("..", "docs");
    private static final Path MANUAL = DOCS.resolve("reference/services-yml.md");
    /** Matches a YAML example and, if present, the messages that the page shows for it. */
    private static final Pattern BLOCK = Pattern.compile(
            "```yaml\n((?:deviceName|devices|microservices):.*?)```(?:\n+```text\n(.*?)```)?", Pattern.DOTALL);

    @Test
    void referenceTablesMatchTheParsersKeys() throws IOException {
        for (Group group : ServicesKeys.GROUPS) {
            Generated.part(MANUAL, group.title(), table(group));
        }
    }

    @Test
    void thePageOfEachReadyMadeHasItsSettings() throws IOException {
        for (Key key : ReadyMadeKeys.GROUP.keys()) {
            checkSettingsTables(DOCS.resolve("ready-made/" + key.name() + ".md"), key);
        }
    }

    /** Checks the table for a key's nested settings, and those of deeper levels. */
    private static void checkSettingsTables(Path page, Key key) throws IOException {
        if ((key.shape() instanceof ListOf list ? list.itemShape() : key.shape()) instanceof Group group) {
            Generated.part(page, group.title(), table(group));
            for (Key inner : group.keys()) {
                checkSettingsTables(page, inner);
            }
        }
    }

    @TestFactory
    Stream<DynamicTest> examplesProduceTheDocumentedMessages() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        try (Stream<Path> docs = Files.walk(DOCS)) {
            for (Path page : Stream.concat(Stream.of(Path.of("..", "README.md")), docs)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList()) {
                tests.addAll(examples(page));
            }
        }
        assertThat(tests).hasSizeGreaterThan(10);
        return tests.stream();
    }

    private static List<DynamicTest> examples(Path page) throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        Matcher blocks = BLOCK.matcher(Files.readString(page));
        while (blocks.find()) {
            String yaml = blocks.group(1);
            String expected = blocks.group(2) == null ? "" : blocks.group(2);
            tests.add(dynamicTest(page + " " + yaml.lines().limit(3).toList(), () -> {
                SplitFile parsed = OfflineFile.read(yaml.getBytes(StandardCharsets.UTF_8), "services.yml", Set.of())
                        .splitFile();
                assertThat(String.join(
                                "\n",
                                parsed.faults().stream().map(Fault::toString).toList()))
                        .isEqualTo(expected.strip());
            }));
        }
        return tests;
    }

    private static String table(Group group) {
        StringBuilder table = new StringBuilder("| key | value | default | meaning |\n|---|---|---|---|\n");
        for (Key key : group.keys()) {
            table.append("| `")
                    .append(key.name())
                    .append("` | ")
                    .append(describeShape(key.shape()))
                    .append(" | ")
                    .append(key.defaultText())
                    .append(" | ")
                    .append(key.description())
                    .append(" |\n");
        }
        return table.toString();
    }

    /** Returns the text of the column "value" for a key's type. */
    private static String describeShape(Shape shape) {
        return switch (shape) {
            case Bool bool -> "yes or no";
            case WholeNumber whole ->
                whole.min() + " to " + whole.max() + (whole.unitMillis() > 0 ? ", or with a unit" : "");
            // The page says once what a name is made of.
            case Text text -> text.rule().description().replaceFirst(" made of .*", "");
            case Choice choice -> "`" + String.join("`, `", choice.words()) + "`";
            case Shape.Scalar any -> any.describe();
            case ListOf list
            when list.itemShape() instanceof Group group ->
                group.title().startsWith("'")
                        ? "list of entries, see below"
                        : "list of " + group.title().replaceFirst("an? ", "") + "s";
            case ListOf list -> list.allowsBareItem() ? "a text, or a list of texts" : "list of texts";
            case MapOf map
            when map.valueShape() instanceof Group group && map.textAlternative() != null ->
                "name -> {"
                        + String.join(
                                ", ",
                                group.keys().stream()
                                        .map(key -> "`" + key.name() + "`")
                                        .toList())
                        + "}, or " + describeShape(map.textAlternative());
            case MapOf map
            when map.valueShape() instanceof Group group ->
                "name -> " + group.title().replaceFirst("an? ", "");
            case MapOf map ->
                "name -> " + describeShape(map.valueShape())
                        + (map.textAlternative() == null ? "" : ", or " + describeShape(map.textAlternative()));
            case Group group
            when group == ReadyMadeKeys.GROUP -> "see [ready-made microservices](../ready-made/README.md)";
            case Group group -> "see " + pointerTo(group);
        };
    }

    private static String pointerTo(Group group) {
        if (group.equals(MicroserviceKeys.RESOURCE_AMOUNTS)) {
            return "the next table";
        }
        if (ServicesKeys.GROUPS.contains(group)) {
            return "[below](#" + group.title().replace(' ', '-') + ")";
        }
        return group.title();
    }
}

package io.aion.services.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.aion.services.SampleFiles;
import io.aion.services.SampleFiles.Sample;
import io.aion.testing.Generated;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests that the JSON schema for editors agrees with the parser of services.yml. The sample files are valid ("right")
 * or invalid ("wrong"), and list the messages that the parser gives for them.
 */
class ServicesSchemaTest {

    private static final Schema SCHEMA = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(ServicesSchema.json());

    /** Samples that need YAML 1.1 (merge keys, numbers with '_', directives) or exceed the validator's alias limit. */
    private static final Set<String> NOT_FOR_EDITORS = Set.of(
            "06-numbers-as-the-original-takes-them.yml",
            "17-anchors-and-merge.yml",
            "28-octal.yml",
            "33-values-left-empty.yml",
            "35-closing-marker.yml",
            "30-comments-and-document-start.yml");

    /** Parts of the names of samples whose error involves several values, or that are not valid YAML. */
    private static final List<String> BEYOND_A_SCHEMA = List.of(
            "twice",
            "unknown",
            "without-devices",
            "cycle",
            "edge",
            "that-meet",
            "too-long",
            "multiple",
            "renamed",
            "utf8",
            "not-yaml",
            "control",
            "tab",
            "quote",
            "indentation",
            "two-",
            "alias",
            "merge",
            "nested",
            "tag-of",
            "queue-names",
            "hidden",
            "key-is-a-list",
            "77-rate");

    @Test
    void shippedSchemaMatchesTheGeneratedOne() throws IOException {
        Generated.whole(Path.of("src/main/resources").resolve(ServicesSchema.RESOURCE), ServicesSchema.json());
    }

    @TestFactory
    Stream<DynamicTest> schemaAcceptsValidFilesAndMarksTheParsersWarnings() {
        return SampleFiles.in("right").stream()
                .filter(sample -> !NOT_FOR_EDITORS.contains(sample.name()))
                .map(sample -> dynamicTest(sample.name(), () -> {
                    // The schema rejects unknown keys and needless quotes, for which the parser only warns.
                    boolean marked = sample.expected().stream()
                            .anyMatch(e ->
                                    e.text().contains("unknown key") || e.text().contains("is in quotes"));
                    List<String> errors = errors(sample);
                    assertThat(errors.isEmpty()).as("%s", errors).isEqualTo(!marked);
                }));
    }

    @TestFactory
    Stream<DynamicTest> schemaRejectsErrorsInSingleValues() {
        List<Sample> samples = SampleFiles.in("wrong").stream()
                .filter(sample -> BEYOND_A_SCHEMA.stream().noneMatch(sample.name()::contains))
                .toList();
        assertThat(samples).hasSizeGreaterThan(20);
        return samples.stream()
                .map(sample -> dynamicTest(
                        sample.name(), () -> assertThat(errors(sample)).isNotEmpty()));
    }

    /** {@code ${value:name}} stands for a value that differs from device to device. */
    @Test
    void devicePlaceholderIsAllowedOnlyWhereAionSubstitutesIt() {
        assertThat(errors("""
                        microservices:
                          press:
                            targetNode: press-*
                            scale: ${value:copies}
                            always: ${value:always}
                            ports: [{name: web, port: "${value:port}"}]
                            resources: {limits: {memory: "${value:megabytes}Mi"}}
                        """)).isEmpty();
        // A placeholder without a name, and three places where AION does not substitute one.
        assertThat(List.of(
                        "microservices: {press: {scale: '${value:}'}}",
                        "microservices: {press: {targetNode: '${value:node}'}}",
                        "microservices: {press: {nextService: {default: [{name: '${value:next}'}]}}}",
                        "devices: {press-1: {aionPort: '${value:port}'}}"))
                .allSatisfy(text -> assertThat(errors(text)).isNotEmpty());
    }

    private static List<String> errors(Sample sample) {
        return errors(new String(sample.content(), StandardCharsets.UTF_8).replace("\uFEFF", ""));
    }

    private static List<String> errors(String text) {
        return SCHEMA.validate(text, InputFormat.YAML).stream()
                .map(Object::toString)
                .toList();
    }
}

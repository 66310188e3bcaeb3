package io.aion.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.aion.services.SampleFiles.Expected;
import io.aion.services.SampleFiles.Sample;
import io.aion.services.parser.ServicesParser;
import io.aion.services.yaml.YamlText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the parser of services.yml. The sample files in the folders "right" (valid) and "wrong" (invalid) start with
 * comments that announce their expected faults, which are errors and warnings. The parser lists at most 500 faults of
 * each severity, and counts the rest in one more.
 */
class ServicesParserTest {

    @TestFactory
    Stream<DynamicTest> invalidFileIsRejectedWithTheExpectedFaults() {
        List<Sample> samples = SampleFiles.in("wrong");
        assertThat(samples).hasSizeGreaterThanOrEqualTo(40);
        return samples.stream()
                .map(sample -> dynamicTest(sample.name(), () -> {
                    ParsedServices parsed = ServicesParser.parse(sample.content(), "services.yml");
                    assertThat(parsed.file()).isEmpty();
                    assertExpectedFaults(sample, parsed);
                }));
    }

    @TestFactory
    Stream<DynamicTest> validFileIsAcceptedWithOnlyTheExpectedWarnings() {
        List<Sample> samples = SampleFiles.in("right");
        assertThat(samples).hasSizeGreaterThanOrEqualTo(30);
        return samples.stream()
                .map(sample -> dynamicTest(sample.name(), () -> {
                    ParsedServices parsed = ServicesParser.parse(sample.content(), "services.yml");
                    assertExpectedFaults(sample, parsed);
                    assertThat(parsed.file()).isPresent();
                }));
    }

    /** The original is aion-core, AION's predecessor, whose programs name their queues in environment variables. */
    @Test
    void aFileInTheStyleOfTheOriginalIsReadWithoutAnError() throws IOException {
        Path file = Path.of("src/test/resources/services/named-queues.yml");
        ParsedServices parsed = ServicesParser.parse(Files.readAllBytes(file), "services.yml");
        assertThat(parsed.file().orElseThrow().microservices()).hasSize(4);
        assertThat(parsed.faults())
                .extracting(Fault::line)
                .as("lines of the warnings about queues that no microservice reads")
                .containsExactly(10, 11);
    }

    @Test
    void oversizedFileIsRejected() {
        ParsedServices large = ServicesParser.parse(new byte[YamlText.MAX_BYTES + 1], "f");
        assertThat(large.faults()).hasSize(1).first().asString().contains("at most 1048576 are allowed");
    }

    /** Each of the 1,000 microservices has one error, because the minimum scale is 1. */
    @Test
    void parserReportsTheFirstErrorsAndCountsTheRest() {
        StringBuilder text = new StringBuilder("microservices:\n");
        for (int i = 0; i < 1_000; i++) {
            text.append("  s").append(i).append(": {scale: 0}\n");
        }
        ParsedServices parsed = ServicesParser.parse(text.toString().getBytes(StandardCharsets.UTF_8), "f");
        assertThat(parsed.file()).isEmpty();
        assertThat(parsed.faults()).hasSize(Faults.MAX_PER_SEVERITY + 1);
        assertThat(parsed.faults().getLast().message()).isEqualTo("and 500 more errors");
    }

    /** Each of the 600 microservices gets one warning, because "description" is an unknown key. */
    @Test
    void anyNumberOfWarningsLeavesAFileValid() {
        StringBuilder text = new StringBuilder("microservices:\n");
        for (int i = 0; i < 600; i++) {
            text.append("  s").append(i).append(": {description: x}\n");
        }
        ParsedServices parsed = ServicesParser.parse(text.toString().getBytes(StandardCharsets.UTF_8), "f");
        assertThat(parsed.file()).isPresent();
        assertThat(parsed.faults()).hasSize(501).allMatch(fault -> fault.severity() == Fault.Severity.WARNING);
        // An error after all these warnings is still listed.
        text.append("  last: {scale: 0}\n");
        ParsedServices wrong = ServicesParser.parse(text.toString().getBytes(StandardCharsets.UTF_8), "f");
        assertThat(wrong.file()).isEmpty();
        assertThat(wrong.faults()).anyMatch(fault -> fault.line() == 602 && fault.severity() == Fault.Severity.ERROR);
    }

    /** Each value with the secret "hunter2" is invalid, so that the parser has to report it. */
    @Test
    void messagesContainNoSecrets() {
        String text = """
                microservices:
                  a:
                    env:
                      RABBITMQ_URL: "amqp://hunter2 :p@host/v"
                      QUEUE_TO: q
                      DB_PASSWORD: "hunter2\\0"
                devices:
                  d: {addr: "http://hunter2:x@host"}
                """;
        ParsedServices parsed = ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "f");
        assertThat(parsed.faults()).hasSize(4);
        assertThat(parsed.faults().toString()).doesNotContain("hunter2");
    }

    /** Passwords often start with such a character, which YAML treats as syntax. */
    @Test
    void valueStartingWithAYamlIndicatorIsReportedButNotShown() {
        for (String sign : List.of("*", "!", "|", ">", "- ", "%", "@", "`")) {
            String text = "microservices: \n  a:\n    env:\n      KEY: " + sign + "hunter2\n";
            ParsedServices parsed = ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "f");
            assertThat(parsed.faults()).as(sign).singleElement().satisfies(fault -> {
                assertThat(fault.line()).isEqualTo(4);
                assertThat(fault.hint()).contains("quotes");
                assertThat(fault.toString()).doesNotContain("hunter2");
            });
        }
    }

    /** Asserts that the parser reports exactly the faults that the sample announces. */
    private static void assertExpectedFaults(Sample sample, ParsedServices parsed) {
        for (Fault fault : parsed.faults()) {
            assertThat(sample.expected())
                    .as("the sample must announce this fault: %s", fault)
                    .anyMatch(expected -> expected.announces(fault));
        }
        for (Expected expected : sample.expected()) {
            assertThat(parsed.faults())
                    .as("the parser must report this fault: %s", expected)
                    .anyMatch(expected::announces);
        }
        assertThat(parsed.faults()).hasSameSizeAs(sample.expected());
    }
}

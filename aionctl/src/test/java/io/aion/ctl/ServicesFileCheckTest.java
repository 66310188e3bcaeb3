package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the validation of a {@code services.yml} before AION starts. Errors prevent the start, but warnings do not. */
class ServicesFileCheckTest {

    @TempDir
    Path folder;

    @Test
    void namesTheLineOfAnError() throws IOException {
        Path file = Files.writeString(folder.resolve("a.yml"), "microservices:\n  a:\n    scale: many\n");

        assertThat(ServicesFileCheck.errorLines(file))
                .anyMatch(line -> line.startsWith(file + ":3:") && line.contains("error"))
                .endsWith(file + " has errors; nothing was started");
    }

    @Test
    void refusesBrokenYamlAlsoInAFileForWorkers() throws IOException {
        // "targetNode" assigns a microservice to a worker (a managed device). The closing brace is missing.
        Path file = Files.writeString(folder.resolve("a.yml"), "microservices:\n  a: {targetNode: press-1\n");

        assertThat(ServicesFileCheck.errorLines(file)).endsWith(file + " has errors; nothing was started");
    }

    @Test
    void acceptsAFileWithAWarningInUtf16() throws IOException {
        // The unknown key "colour" causes the warning.
        String text = "microservices:\r\n  a:\r\n    command: [run]\r\n    colour: red\r\n";

        assertThat(ServicesFileCheck.errorLines(
                        Files.writeString(folder.resolve("a.yml"), text, StandardCharsets.UTF_16)))
                .isEmpty();
    }
}

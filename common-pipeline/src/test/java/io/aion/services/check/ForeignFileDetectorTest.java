package io.aion.services.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Fault;
import io.aion.services.ParsedServices;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that the parser rejects a file that is not a complete services.yml, and says what it seems to be. Accepting
 * such a file as empty would stop all microservices. {@code parseAccepted} is the lenient parser for stored revisions.
 */
class ForeignFileDetectorTest {

    private static final String DEPLOYMENT = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: camera\n";

    @Test
    void errorForAnotherKindOfFileNamesItsLikelyType() {
        assertRefused("{\"sensor\": \"oven\", \"celsius\": 212}", "JSON data");
        assertRefused("[\n  {\"celsius\": 212}\n]", "JSON data");
        assertRefused("{\"celsius\": 212}\n{\"celsius\": 213}\n", "JSON data");
        assertRefused(DEPLOYMENT, "a Kubernetes manifest");
        assertRefused(DEPLOYMENT + "---\n" + DEPLOYMENT, "a Kubernetes manifest");
        assertRefused("{\"apiVersion\": \"v1\", \"kind\": \"Pod\"}", "a Kubernetes manifest");
        assertRefused(
                "apiVersion: v1\nkind: ConfigMap\ndata:\n  services.yml: |\n    microservices:\n      a:\n",
                "a Kubernetes manifest");
        assertRefused("name: shop\nservices:\n  web:\n    image: nginx\n    command: [nginx]\n", "a Compose file");
        assertRefused("rules:\n  - service: camera\n    olderThan: 7d\n", "a data-sweeper.yml");
        assertRefused("sweepTargets:\n  - name: image\n", "a data-sweeper.yml");
        assertRefused("rules:\n  - {name: no label, pattern: no label}\n", "an avis-rules.yml");
        assertRefused("#!/bin/sh\nexec python3 main.py\n", "a script");
        assertRefused("- camera\n- recorder\n", "a list");
        assertRefused("time,celsius\n12:00,212\n", "plain text");
        assertRefused("server:\n  port: 8080\n", "for another program");
    }

    @Test
    void aFileWithoutItsFirstLineIsRefused() {
        String missing = "the line 'microservices:' seems to be missing";
        assertRefused("camera:\n  always: yes\n", missing);
        assertRefused("deviceName: a\n  camera:\n    always: yes\n", missing);
        assertRefused("devices:\n  far: {addr: far}\n  camera:\n    always: yes\n", missing);
        assertRefused("# microservices:\n  camera: {command: [./run]}\n", missing);
    }

    @Test
    void anEmptyFileIsRefused() {
        for (String text : List.of("", "\n\n", "---\n", "\uFEFF")) {
            assertRefused(text, "the file is empty (to run nothing, write 'microservices: {}')");
        }
        assertRefused("# microservices:\n#   camera:\n", "only comments");
    }

    @Test
    void aFileThatIsCutBeforeItsFirstMicroserviceIsRefused() {
        String start = "# The press\ndeviceName: press\ndevices:\n  far:\n    addr: far\nmicroservices:\n  camera";
        for (int length = 0; length <= start.length(); length++) {
            assertThat(ServicesParser.parse(bytes(start.substring(0, length)), "f")
                            .file())
                    .as(start.substring(0, length))
                    .isEmpty();
        }
        assertRefused("deviceName: press\n", "unfinished");
        assertRefused("deviceName: press\nmicroservices:\n", "unfinished");
    }

    @Test
    void anEmptyMappingRunsNothing() {
        for (String text : List.of("microservices: {}", "{\"microservices\": {}}", "{microservices: {}}")) {
            assertThat(ServicesParser.parse(bytes(text), "f").file()).contains(ServicesFile.empty());
        }
    }

    @Test
    void fileAcceptedByAnEarlierVersionKeepsItsMeaning() {
        for (String text : List.of("", "# nothing\n", "microservices:\n", DEPLOYMENT)) {
            assertThat(ServicesParser.parseAccepted(bytes(text), "f").file()).contains(ServicesFile.empty());
        }
        byte[] misplaced = bytes("microservices:\n  a:\n    always: yes\n  env:\n    LEVEL: debug\n");
        assertThat(ServicesParser.parse(misplaced, "f").file()).isEmpty();
        assertThat(ServicesParser.parseAccepted(misplaced, "f")
                        .file()
                        .orElseThrow()
                        .microservices())
                .containsOnlyKeys("a", "env");
    }

    private static void assertRefused(String text, String expectedMessage) {
        ParsedServices parsed = ServicesParser.parse(bytes(text), "f");
        assertThat(parsed.file()).as(text).isEmpty();
        assertThat(parsed.faults())
                .as(text)
                .filteredOn(fault -> fault.severity() == Fault.Severity.ERROR)
                .singleElement()
                .asString()
                .contains(expectedMessage);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

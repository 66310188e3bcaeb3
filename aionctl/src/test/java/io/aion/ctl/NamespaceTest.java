package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests aionctl's {@code -n} option with a fake kubectl that prints its arguments and fails. {@code -n NAME} selects a
 * Kubernetes namespace, whereas {@code -n NUMBER} selects an instance. The cluster suite uses the real kubectl.
 */
class NamespaceTest extends CommandTest {

    @Test
    void namespaceOptionIsAcceptedInAnyPosition() throws IOException {
        Path kubectl = Files.writeString(home.resolve("kubectl"), "#!/bin/sh\necho \"error: $*\" >&2; exit 1\n");
        Files.setPosixFilePermissions(kubectl, PosixFilePermissions.fromString("rwx------"));
        variables.put("KUBECTL", kubectl.toString());

        for (String typed : List.of("-n edge-1 get pods", "logs a -n 2 -n edge-1", "get --namespace=edge-1 alarms")) {
            CommandResult result = run(typed.split(" ", -1));
            assertThat(result.err()).contains("error: --namespace=edge-1 port-forward");
            // Exit code 4: AION is unreachable.
            assertThat(result.code()).isEqualTo(4);
        }
        assertThat(run("logs", "a", "-n", "2").err()).doesNotContain("kubectl");
    }

    @Test
    void saysThatKubectlIsMissing() {
        variables.put("KUBECTL", home.resolve("none").toString());

        assertThat(run("-n", "prj", "get", "services").err()).contains("needs kubectl");
    }
}

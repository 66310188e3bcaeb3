package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests secrets in a Kubernetes pod, where they come from both the node's folder and a mounted Secret. */
class SecretsInPodTest {

    @Test
    void mountedSecretTakesPrecedenceAndErrorSaysWhereToAddAMissingOne(@TempDir Path folder, @TempDir Path mount)
            throws IOException {
        Files.writeString(folder.resolve("plc"), "of the node");
        Files.writeString(folder.resolve("mail"), "of the node");
        Files.writeString(mount.resolve("mail"), "of the Secret");
        // SECRETS_PLACE is the hint for a missing secret, with {} for the secret's name.
        SecretFiles secrets =
                new SecretFiles(folder, Map.of("SECRETS_MOUNT", mount.toString(), "SECRETS_PLACE", "the key {}"));

        assertThat(secrets.names()).containsOnly("plc", "mail");
        assertThat(secrets.read("plc")).isEqualTo("of the node");
        assertThat(secrets.read("mail")).isEqualTo("of the Secret");
        assertThatThrownBy(() -> secrets.read("absent")).hasMessageEndingWith("write it to the key absent");
    }
}

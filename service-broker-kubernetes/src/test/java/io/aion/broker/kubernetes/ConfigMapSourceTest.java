package io.aion.broker.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class ConfigMapSourceTest {

    /** {@code kubectl create configmap --from-file} stores a UTF-16 file as binary data. */
    @Test
    void readsFilesFromBinaryDataToo() {
        byte[] utf16 = "\uFEFFmicroservices:\n".getBytes(StandardCharsets.UTF_16LE);
        ConfigMap map = new ConfigMapBuilder()
                .addToBinaryData("services.yml", Base64.getEncoder().encodeToString(utf16))
                .addToData("other", "text")
                .build();
        assertThat(ConfigMapSource.files(map))
                .containsEntry("services.yml", utf16)
                .containsEntry("other", "text".getBytes(StandardCharsets.UTF_8));
        assertThat(ConfigMapSource.files(new ConfigMap())).isEmpty();
    }
}

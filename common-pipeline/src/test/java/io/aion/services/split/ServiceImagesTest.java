package io.aion.services.split;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests listing the container images that a services.yml needs on all its devices. Built-in microservices
 * ({@code readyMade}) share one image, unless they have their own {@code command}. {@code ${value:v}} stands for each
 * device's value of v.
 */
class ServiceImagesTest {

    @Test
    void eachImageOfEachDeviceIsNamedOnce() {
        assertThat(images("""
                devices: {a: {values: {v: "1.10"}}, b: {values: {v: 2}}}
                microservices:
                  plain:
                  press: {targetNode: "*", tag: "v${value:v}"}
                  cloud: {readyMade: {mqtt: {}}}
                  store: {readyMade: {sql: {}}}
                  copy: {readyMade: {mqtt: {}}, command: [./copy/run]}
                """))
                .containsExactly("aion-ready-made:latest", "copy:latest", "plain:latest", "press:v1.10", "press:v2");
    }

    @Test
    void imageTagWithAValueThatNoDeviceDefinesIsAnError() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> images("microservices: {press: {tag: '${value:v}'}}"))
                .withMessageContaining("'press'");
    }

    private static Set<String> images(String text) {
        return ServiceImages.of(text.getBytes(StandardCharsets.UTF_8));
    }
}

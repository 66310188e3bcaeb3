package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class AionPropertiesTest {

    @Test
    void encodedPasswordReachesRabbitMqUnchanged() {
        assertThat(managementUrl("http://aion:a%40b%25c@rabbit:15672"))
                .isEqualTo(URI.create("http://aion:a%40b%25c@rabbit:15672"));
        assertThat(managementUrl("http://aion:a^b%c@rabbit:15672"))
                .isEqualTo(URI.create("http://aion:a%5Eb%25c@rabbit:15672"));
        assertThat(bind(Map.of()).rabbitmq().managementUrl())
                .isEqualTo(URI.create("http://guest:guest@localhost:15672"));
    }

    @Test
    void blankUrlFallsBackToTheDefault() {
        assertThat(managementUrl("")).isEqualTo(URI.create("http://guest:guest@localhost:15672"));
        assertThat(managementUrl(" ")).isEqualTo(URI.create("http://guest:guest@localhost:15672"));
    }

    @Test
    void invalidUrlIsRejectedWithoutShowingItsPassword() {
        assertThatThrownBy(() -> managementUrl("aion hunter2"))
                .rootCause()
                .hasMessageContaining("aion.rabbitmq.management-url is not a URL")
                .hasMessageNotContaining("hunter");
    }

    private static URI managementUrl(String url) {
        return bind(Map.of("aion.rabbitmq.management-url", url)).rabbitmq().managementUrl();
    }

    private static AionProperties bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties)).bindOrCreate("aion", AionProperties.class);
    }
}

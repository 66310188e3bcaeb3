package io.aion.avis.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class SignInPropertiesTest {

    private static final String PREFIX = "aion.avis-backend.sign-in";

    @Test
    void invalidValueIsRejectedWithItsPropertyName() {
        for (Map.Entry<String, String> wrong : Map.of(
                        "valid-for", "0s", "idle", "0s", "sessions", "0", "proxies", "10.42.0.0/99")
                .entrySet()) {
            assertThatThrownBy(() -> bind(wrong.getKey(), wrong.getValue()))
                    .as(wrong.getKey())
                    .hasStackTraceContaining(PREFIX + "." + wrong.getKey() + " must be ");
        }
        assertThat(bind("proxies", "10.42.0.0/16,2001:db8::/32").proxies()).hasSize(2);
    }

    private static SignInProperties bind(String name, String value) {
        return new Binder(new MapConfigurationPropertySource(Map.of(PREFIX + "." + name, value)))
                .bindOrCreate(PREFIX, SignInProperties.class);
    }
}

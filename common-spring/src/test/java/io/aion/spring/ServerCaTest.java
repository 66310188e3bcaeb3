package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

/** Tests the URL parameter {@code cacertfile}, which names the CA certificate of a MongoDB or Redis server. */
class ServerCaTest {

    @Test
    void removesCacertfileAndKeepsOtherParameters() {
        String url = "mongodb://a:1,b:2/aion";
        assertThat(ServerCa.withoutParameter(url + "?cacertfile=/ca.crt")).isEqualTo(url);
        assertThat(ServerCa.withoutParameter(url + "?cacertfile=/ca.crt&w=1")).isEqualTo(url + "?w=1");
        assertThat(ServerCa.withoutParameter(url + "?w=1&cacertfile=/ca.crt&j=1"))
                .isEqualTo(url + "?w=1&j=1");
        assertThat(ServerCa.withoutParameter(url + "?w=1&cacertfile=/ca.crt#name"))
                .isEqualTo(url + "?w=1#name");
        assertThat(ServerCa.withoutParameter(url + "?w=1")).isEqualTo(url + "?w=1");
    }

    @Test
    void aMissingFileIsNamedWithoutThePassword() {
        assertThat(ServerCa.sslContext("mongodb://me:hidden@a/aion?tls=true")).isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ServerCa.sslContext("mongodb://me:hidden@a/aion?cacertfile=/none/our%20ca.crt"))
                .withMessageContaining("/none/our ca.crt")
                .withMessageNotContaining("hidden");
    }
}

package io.aion.messaging.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** Tests how the URL of RabbitMQ's management API yields the endpoint and the Basic credentials. */
class ManagementAddressTest {

    @Test
    void credentialsArePercentDecodedKeepPlusSignsAndDefaultToGuest() {
        assertThat(credentials("http://me:a+b@host:1")).isEqualTo("me:a+b");
        assertThat(credentials("http://m%20e:a%2Bb%3A@host:1")).isEqualTo("m e:a+b:");
        assertThat(credentials("http://host:1")).isEqualTo("guest:guest");
    }

    @Test
    void portDefaultsToRabbitMqsManagementPort() {
        assertThat(api("http://me:pw@host")).isEqualTo("http://host:15672/api");
        assertThat(api("https://me:pw@host?cacertfile=/ca.crt")).isEqualTo("https://host:15671/api");
        assertThat(api("http://[::1]:80")).isEqualTo("http://[::1]:80/api");
    }

    private static String api(String url) {
        return new ManagementAddress(URI.create(url)).apiUrl().toString();
    }

    private static String credentials(String url) {
        String header = new ManagementAddress(URI.create(url)).authorization();
        assertThat(header).startsWith("Basic ");
        return new String(Base64.getDecoder().decode(header.substring(6)), StandardCharsets.UTF_8);
    }
}

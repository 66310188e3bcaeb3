package io.aion.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the Redis servers that other tests use: a private one that may be killed, and the shared one. */
@Tag("more")
@OnServers
class StoresTest {

    @Test
    void redisValuesSurviveAKill() throws Exception {
        try (TestRedis redis = TestRedis.own()) {
            String key = redis.newPrefix() + "k";
            assertThat(sendCommand(redis.url(), "SET " + key + " kept")).isEqualTo("+OK");
            redis.kill();
            redis.restart();
            assertThat(sendCommand(redis.url(), "EXISTS " + key)).isEqualTo(":1");
        }
    }

    @Test
    void sharedRedisReportsItsVersion() {
        assertThat(TestRedis.get().version()).matches("\\d+\\..*");
    }

    /** Sends an inline command, and returns the first line of the raw reply, such as ":1" for the integer 1. */
    private static String sendCommand(String uri, String command) throws IOException {
        URI parsed = URI.create(uri);
        try (Socket socket = new Socket(parsed.getHost(), parsed.getPort())) {
            socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .readLine();
        }
    }
}

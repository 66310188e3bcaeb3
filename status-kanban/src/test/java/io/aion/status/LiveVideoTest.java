package io.aion.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.status.api.LiveVideoController;
import io.aion.status.cache.TestTemplates;
import io.aion.testing.OnServers;
import io.aion.testing.TestRedis;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * Tests the endpoint that serves a microservice's newest video frame from a real Redis, with AION in database 1 and the
 * microservices in database 0. {@code frame(service, instanceNumber, seenId)} answers 204 if the caller already has
 * that frame. Each call sets a key {@code aion:watched:*}, which tells the instance to keep publishing.
 */
@OnServers
class LiveVideoTest {

    @Test
    void givesEachFrameOnceAndAsksTheInstanceForMore() throws InterruptedException {
        String service = "live-" + UUID.randomUUID();
        String id = UUID.randomUUID().toString();
        // A frame is a line with its ID, a line of JSON metadata, and the JPEG bytes.
        byte[] frame = (id + "\n{}\n\u00ff\u00d8\0\n").getBytes(StandardCharsets.ISO_8859_1);
        StringRedisTemplate microserviceDatabase = open(0);
        StringRedisTemplate aionDatabase = open(1);
        LiveVideoController video = new LiveVideoController(aionDatabase);
        byte[] key = ("aion:live:" + service + "_2").getBytes(StandardCharsets.UTF_8);
        microserviceDatabase.execute(
                (RedisConnection redis) -> redis.stringCommands().set(key, frame));

        assertThat(video.frame(service, 2, "").getBody()).isEqualTo(frame);
        assertThat(video.frame(service, 2, UUID.randomUUID().toString()).getBody())
                .isEqualTo(frame);
        assertThat(video.frame(service, 2, id).getStatusCode().value()).isEqualTo(204);
        // The key expires, so each attempt calls again.
        await().atMost(Duration.ofSeconds(60))
                .until(() -> video.frame(service, 2, "").hasBody()
                        && microserviceDatabase.hasKey("aion:watched:" + service + "_2"));
        assertThat(aionDatabase.hasKey("aion:live:" + service + "_2"))
                .as("AION's connection stays in its own database")
                .isFalse();
    }

    private static StringRedisTemplate open(int database) {
        String url = TestRedis.get().url().replaceFirst("(/\\d*)?$", "/" + database);
        return TestTemplates.of(url);
    }
}

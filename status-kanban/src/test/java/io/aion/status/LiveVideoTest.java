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

/** Uses a real Redis, with AION in database 1 and the microservices in database 0. */
@OnServers
class LiveVideoTest {

    @Test
    void givesEachFrameOnceAndAsksTheInstanceForMore() throws InterruptedException {
        String service = "live-" + UUID.randomUUID();
        String id = UUID.randomUUID().toString();
        byte[] frame = (id + "\n{}\n\u00ff\u00d8\0\n").getBytes(StandardCharsets.ISO_8859_1);
        StringRedisTemplate cache = open(0);
        StringRedisTemplate own = open(1);
        LiveVideoController video = new LiveVideoController(own);
        byte[] key = ("aion:live:" + service + "_2").getBytes(StandardCharsets.UTF_8);
        cache.execute((RedisConnection redis) -> redis.stringCommands().set(key, frame));

        assertThat(video.frame(service, 2, "").getBody()).isEqualTo(frame);
        assertThat(video.frame(service, 2, UUID.randomUUID().toString()).getBody())
                .isEqualTo(frame);
        assertThat(video.frame(service, 2, id).getStatusCode().value()).isEqualTo(204);
        // The key expires, so each attempt calls again.
        await().atMost(Duration.ofSeconds(60))
                .until(() -> video.frame(service, 2, "").hasBody() && cache.hasKey("aion:watched:" + service + "_2"));
        assertThat(own.hasKey("aion:live:" + service + "_2"))
                .as("AION's connection stays in its own database")
                .isFalse();
    }

    private static StringRedisTemplate open(int database) {
        String url = TestRedis.get().url().replaceFirst("(/\\d*)?$", "/" + database);
        return TestTemplates.of(url);
    }
}

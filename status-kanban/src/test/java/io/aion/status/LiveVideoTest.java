package io.aion.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.status.api.LiveVideoController;
import io.aion.status.statics.StaticStore;
import io.aion.testing.TestRedis;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** On a real Redis, with AION in database 1 and the microservices in database 0. */
class LiveVideoTest {

    @Test
    void givesEachFrameOnceAndAsksTheInstanceForMore() throws InterruptedException {
        String service = "live-" + UUID.randomUUID();
        String id = UUID.randomUUID().toString();
        byte[] frame = (id + "\n{}\n\u00ff\u00d8\0\n").getBytes(StandardCharsets.ISO_8859_1);
        try (StaticStore cache = open(0);
                StaticStore own = open(1)) {
            LiveVideoController video = new LiveVideoController(own);
            cache.redis().set(("aion:live:" + service + "_2").getBytes(StandardCharsets.UTF_8), frame);

            assertThat(video.frame(service, 2, "").getBody()).isEqualTo(frame);
            assertThat(video.frame(service, 2, UUID.randomUUID().toString()).getBody())
                    .isEqualTo(frame);
            assertThat(video.frame(service, 2, id).getStatusCode().value()).isEqualTo(204);
            // The key expires, so each attempt calls again.
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> video.frame(service, 2, "").hasBody()
                            && cache.redis().exists("aion:watched:" + service + "_2"));
            assertThat(own.redis().exists("aion:live:" + service + "_2"))
                    .as("AION's connection stays in its own database")
                    .isFalse();
        }
    }

    private static StaticStore open(int database) {
        String url = TestRedis.get().url().replaceFirst("(/\\d*)?$", "/" + database);
        return StaticStore.open(url, "live", new StaticStore.Limits(1, 1, 1), Duration.ofSeconds(60));
    }
}

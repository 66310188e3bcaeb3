package io.aion.status.api;

import io.aion.spring.ResponseType;
import io.aion.status.cache.LiveFrames;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves live video to the web UI. The page requests each frame separately, so a slow browser skips frames. */
@RestController
public final class LiveVideoController {

    private final LiveFrames frames;

    public LiveVideoController(StringRedisTemplate redis) {
        frames = new LiveFrames(redis);
    }

    /**
     * Returns the newest frame in the format of {@link LiveFrames#awaitNextFrame}. Responds with 204 if no new frame arrives
     * within a second.
     *
     * @param seen the ID of the frame that the caller already has, or empty
     */
    @GetMapping("/api/board/frame")
    @ResponseType(mediaType = "application/octet-stream")
    public ResponseEntity<byte[]> frame(
            @RequestParam String service,
            @RequestParam(defaultValue = "1") int number,
            @RequestParam(defaultValue = "") String seen)
            throws InterruptedException {

        return frames.awaitNextFrame(service, number, seen)
                .map(frame -> ResponseEntity.ok()
                        .contentType(MediaType.APPLICATION_OCTET_STREAM)
                        .cacheControl(CacheControl.noStore())
                        .header("X-Content-Type-Options", "nosniff")
                        .body(frame))
                .orElseGet(() -> ResponseEntity.noContent().build());
    }
}

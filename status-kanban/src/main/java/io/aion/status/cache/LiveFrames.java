package io.aion.status.cache;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.serializer.RedisSerializer;

/**
 * Reads the newest video frame that an instance of the built-in {@code browser} connector has written to Redis (see its
 * {@code live.py}). Redis is the only storage that both sides can reach, including on Kubernetes.
 */
public record LiveFrames(StringRedisTemplate redis) {

    /**
     * The polling interval. A blocking command is not an option: a few viewers would then occupy all pooled Redis
     * connections, which are also needed for static kanban.
     */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

    private static final int MAX_POLLS = 40;

    /**
     * Returns the frame in KEYS[1], unless its first 36 bytes equal the frame ID in ARGV[1]. Also keeps KEYS[2] alive,
     * which tells the instance that someone is watching and that it must write every frame. SELECT applies only within
     * the script.
     */
    private static final RedisScript<byte[]> READ_NEW_FRAME = RedisScript.of("""
            redis.call('SELECT', 0)
            if redis.call('TTL', KEYS[2]) < 3 then redis.call('SET', KEYS[2], '', 'EX', 5) end
            if redis.call('GETRANGE', KEYS[1], 0, 35) ~= ARGV[1] then return redis.call('GET', KEYS[1]) end
            """, byte[].class);

    /**
     * Waits up to about a second for a new frame.
     *
     * @param lastFrameId the ID of the frame that the caller already has, or empty
     * @return a line with the frame's 36-character ID, a line with its metadata as JSON, and then the image; empty if
     *     no new frame arrived
     * @throws org.springframework.dao.DataAccessException if Redis is unreachable
     */
    public Optional<byte[]> awaitNextFrame(String service, int instanceNumber, String lastFrameId)
            throws InterruptedException {
        String instance = service + "_" + instanceNumber;
        List<String> keys = List.of("aion:live:" + instance, "aion:watched:" + instance);
        for (int poll = 0; poll < MAX_POLLS; poll++) {
            if (redis.execute(READ_NEW_FRAME, RedisSerializer.string(), RedisSerializer.byteArray(), keys, lastFrameId)
                    instanceof byte[] frame) {
                return Optional.of(frame);
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return Optional.empty();
    }
}

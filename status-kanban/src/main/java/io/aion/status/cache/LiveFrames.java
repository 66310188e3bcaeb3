package io.aion.status.cache;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.serializer.RedisSerializer;

/**
 * Reads the newest frame that an instance of the ready-made {@code browser} has left in the cache. Its {@code live.py} writes them. The
 * cache is the one place that both reach, also on Kubernetes.
 */
public final class LiveFrames {

    /** Not a blocking command, because a few viewers would then hold all connections that static kanban need. */
    private static final Duration LOOK_EVERY = Duration.ofMillis(25);

    private static final int LOOKS = 40;

    /** SELECT counts only within the script. The second key asks the instance for every frame. */
    private static final RedisScript<byte[]> NEWER = RedisScript.of("""
            redis.call('SELECT', 0)
            if redis.call('TTL', KEYS[2]) < 3 then redis.call('SET', KEYS[2], '', 'EX', 5) end
            if redis.call('GETRANGE', KEYS[1], 0, 35) ~= ARGV[1] then return redis.call('GET', KEYS[1]) end
            """, byte[].class);

    private final StringRedisTemplate redis;

    public LiveFrames(StringRedisTemplate redis) {
        this.redis = redis;
    }

    /**
     * Waits about a second for a frame.
     *
     * @param seen the id of the frame that the caller has; empty for none
     * @return a line with the frame's id of 36 characters, a line with its metadata as JSON, and the picture; empty if no other has come
     * @throws org.springframework.dao.DataAccessException if Redis does not answer
     */
    public Optional<byte[]> next(String service, int number, String seen) throws InterruptedException {
        String instance = service + "_" + number;
        List<String> keys = List.of("aion:live:" + instance, "aion:watched:" + instance);
        for (int look = 0; look < LOOKS; look++) {
            if (redis.execute(NEWER, RedisSerializer.string(), RedisSerializer.byteArray(), keys, seen)
                    instanceof byte[] frame) {
                return Optional.of(frame);
            }
            Thread.sleep(LOOK_EVERY);
        }
        return Optional.empty();
    }
}

package io.aion.status.cache;

import java.time.Duration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Creates Redis templates as status-kanban does. Their pools close idle connections automatically. */
public final class TestTemplates {
    private TestTemplates() {}

    public static StringRedisTemplate of(String url) {
        JedisConnectionFactory factory =
                (JedisConnectionFactory) RedisConnections.createFactory(url, Duration.ofSeconds(30));
        factory.afterPropertiesSet();
        return new StringRedisTemplate(factory);
    }
}

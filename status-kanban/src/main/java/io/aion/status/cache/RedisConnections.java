package io.aion.status.cache;

import java.net.URI;
import java.time.Duration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.util.JedisURIHelper;

/** The connections to AION's own database in Redis. */
public final class RedisConnections {

    private static final int CONNECTIONS = 8;
    /** Longer than the longest wait for new static kanban, which is their recheck. */
    private static final int BLOCKING_MILLIS = 15_000;

    private RedisConnections() {}

    /**
     * A factory that is not started yet. It does not need Redis before the first command.
     *
     * @param url {@code redis://user:password@host:port/database}
     * @param timeout of connecting and of each answer
     */
    public static JedisConnectionFactory factory(String url, Duration timeout) {
        URI uri = URI.create(url);
        if (!JedisURIHelper.isValid(uri)) {
            throw new IllegalArgumentException(
                    "aion.redis.url names no Redis; expected redis://user:password@host:port/database");
        }
        RedisStandaloneConfiguration server = new RedisStandaloneConfiguration(uri.getHost(), uri.getPort());
        server.setUsername(JedisURIHelper.getUser(uri));
        server.setPassword(JedisURIHelper.getPassword(uri));
        server.setDatabase(JedisURIHelper.getDBIndex(uri));
        ConnectionPoolConfig pool = new ConnectionPoolConfig();
        pool.setMaxTotal(CONNECTIONS);
        pool.setMaxIdle(2);
        pool.setMaxWait(timeout);
        pool.setJmxEnabled(false);
        return new JedisConnectionFactory(
                server,
                JedisClientConfiguration.builder()
                        .clientName("status-kanban")
                        .connectTimeout(timeout)
                        .readTimeout(timeout)
                        .customizeClientConfig(client -> client.ssl(JedisURIHelper.isRedisSSLScheme(uri))
                                .blockingSocketTimeoutMillis(BLOCKING_MILLIS))
                        .usePooling()
                        .poolConfig(pool)
                        .build());
    }
}

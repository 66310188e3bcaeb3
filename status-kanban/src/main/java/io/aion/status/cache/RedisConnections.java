package io.aion.status.cache;

import io.aion.spring.AionProperties;
import io.aion.spring.ServerCa;
import java.net.URI;
import java.time.Duration;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration.JedisClientConfigurationBuilder;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.util.JedisURIHelper;

/** Creates the connection factory for AION's own Redis database. */
public final class RedisConnections {

    private static final int MAX_CONNECTIONS = 8;
    /**
     * The socket timeout of blocking commands. It must be longer than the property {@code static-kanban.recheck}, which
     * sets how long such a command waits for a new static kanban to be stored in Redis.
     */
    private static final int BLOCKING_TIMEOUT_MILLIS = 15_000;

    private RedisConnections() {}

    /**
     * Creates a factory without starting it. Redis need not be reachable until the first command.
     *
     * @param url {@code redis://user:password@host:port/database}, or
     *     {@code redis-sentinel://user:password@host:port,host:port/database#name}. {@link RedisTls} describes TLS
     * @param timeout the connect and read timeout
     */
    public static RedisConnectionFactory createFactory(String url, Duration timeout) {
        RedisTls tls = new RedisTls(url);
        if (new AionProperties.Redis(url).usesSentinel()) {
            return new SentinelConnectionFactory(
                    ServerCa.withoutParameter(url), clientConfiguration(tls, timeout), tls, timeout);
        }
        URI uri = URI.create(url);
        if (!JedisURIHelper.isValid(uri)) {
            throw new IllegalArgumentException(
                    "aion.redis.url is not a valid Redis address; expected redis://user:password@host:port/database");
        }
        RedisStandaloneConfiguration server = new RedisStandaloneConfiguration(uri.getHost(), uri.getPort());
        server.setUsername(JedisURIHelper.getUser(uri));
        server.setPassword(JedisURIHelper.getPassword(uri));
        server.setDatabase(JedisURIHelper.getDBIndex(uri));
        return new JedisConnectionFactory(
                server, clientConfiguration(tls, timeout).build());
    }

    /**
     * Creates a template for rules, whose commands wait for as long as all pooled connections are busy. Other callers
     * fail after the timeout, because their clients expect a quick answer.
     */
    public static StringRedisTemplate createWaitingTemplate(RedisConnectionFactory connections) {
        return new StringRedisTemplate(connections) {
            @Override
            public <T extends @Nullable Object> T execute(RedisCallback<T> action, boolean expose, boolean pipeline) {
                while (true) {
                    try {
                        return super.execute(action, expose, pipeline);
                    } catch (DataAccessException e) {
                        // The pool's timeout has this cause. The command has then not been sent.
                        if (!e.contains(NoSuchElementException.class)) {
                            throw e;
                        }
                    }
                }
            }
        };
    }

    private static JedisClientConfigurationBuilder clientConfiguration(RedisTls tls, Duration timeout) {
        ConnectionPoolConfig pool = new ConnectionPoolConfig();
        pool.setMaxTotal(MAX_CONNECTIONS);
        pool.setFairness(true);
        pool.setMaxWait(timeout);
        pool.setJmxEnabled(false);
        return JedisClientConfiguration.builder()
                .clientName("status-kanban")
                .connectTimeout(timeout)
                .readTimeout(timeout)
                .customizeClientConfig(
                        client -> tls.applyTo(client).blockingSocketTimeoutMillis(BLOCKING_TIMEOUT_MILLIS))
                .usePooling()
                .poolConfig(pool)
                .and();
    }
}

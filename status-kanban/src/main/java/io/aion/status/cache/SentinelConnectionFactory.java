package io.aion.status.cache;

import io.aion.messaging.connection.UriText;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.connection.RedisClusterConnection;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisNode;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisSentinelConnection;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration.JedisClientConfigurationBuilder;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.builders.SentinelClientBuilder;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.providers.SentineledConnectionProvider;

/**
 * Connects to the Redis primary that Sentinel names, and follows a failover. Spring's own factory does that too, but
 * fails for good if no Sentinel answers at its start. This one starts Spring's factory at the first command that
 * reaches a Sentinel.
 */
public final class SentinelConnectionFactory implements RedisConnectionFactory, DisposableBean {

    private static final Pattern URL = Pattern.compile(
            "rediss?-sentinel://(?:(?<user>[^:@/]*):(?<password>[^@/]*)@)?"
                    + "(?<hosts>[^@/?#]+)/(?<database>\\d{1,9})(?:\\?sentinelPassword=(?<sentinelPassword>[^#&]*))?#(?<name>.+)");
    private static final int DEFAULT_PORT = 26_379;

    private final RedisSentinelConfiguration sentinels = new RedisSentinelConfiguration();
    private final JedisClientConfiguration client;
    private @Nullable JedisConnectionFactory started;

    /** Creates the factory without connecting. Throws {@link IllegalArgumentException} if the URL is invalid. */
    SentinelConnectionFactory(
            String url, JedisClientConfigurationBuilder clientBuilder, RedisTls tls, Duration timeout) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException("aion.redis.url is not a valid Sentinel address. Expected"
                    + " redis-sentinel://user:password@host1:26379,host2:26379/database#name");
        }
        sentinels.setMaster(UriText.decode(parts.group("name")));
        sentinels.setDatabase(Integer.parseInt(parts.group("database")));
        for (String host : parts.group("hosts").split(",", -1)) {
            sentinels.addSentinel(RedisNode.fromString(host, DEFAULT_PORT));
        }
        sentinels.setUsername(decode(parts.group("user")));
        sentinels.setPassword(decode(parts.group("password")));
        // Spring would give the Sentinels the timeout for blocking commands, which ends the subscription to failovers.
        JedisClientConfig sentinelConfig = tls.applyTo(DefaultJedisClientConfig.builder())
                .password(decode(parts.group("sentinelPassword")))
                .timeoutMillis((int) timeout.toMillis())
                .build();
        client = clientBuilder
                .customizeClient(builder -> ((SentinelClientBuilder<?>) builder).sentinelClientConfig(sentinelConfig))
                .build();
        // Jedis logs a stack trace every 5 s for each Sentinel that is down, which may last for days.
        LoggingSystem.get(getClass().getClassLoader())
                .setLogLevel(SentineledConnectionProvider.class.getName(), LogLevel.ERROR);
    }

    @Override
    public RedisConnection getConnection() {
        return started().getConnection();
    }

    @Override
    public RedisClusterConnection getClusterConnection() {
        return started().getClusterConnection();
    }

    @Override
    public RedisSentinelConnection getSentinelConnection() {
        return started().getSentinelConnection();
    }

    @Override
    public boolean getConvertPipelineAndTxResults() {
        return true;
    }

    @Override
    public @Nullable DataAccessException translateExceptionIfPossible(RuntimeException exception) {
        return started().translateExceptionIfPossible(exception);
    }

    @Override
    public synchronized void destroy() {
        if (started != null) {
            started.destroy();
        }
    }

    private synchronized JedisConnectionFactory started() {
        if (started == null) {
            JedisConnectionFactory factory = new JedisConnectionFactory(sentinels, client);
            try {
                factory.afterPropertiesSet();
            } catch (JedisException e) {
                throw new RedisConnectionFailureException("no Sentinel knows the address of the Redis primary", e);
            }
            started = factory;
        }
        return started;
    }

    private static @Nullable String decode(@Nullable String text) {
        return text == null || text.isEmpty() ? null : UriText.decode(text);
    }
}

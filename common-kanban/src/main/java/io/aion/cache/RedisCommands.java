package io.aion.cache;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/**
 * The Redis commands for the cache and for payloads. Only this class uses Jedis, so Jedis is needed only if the cache
 * is used.
 */
final class RedisCommands {

    /** The timeout for connecting and for each response. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * The pool size: one connection for the handler, one for cleanup, and the rest for the microservice's own threads.
     */
    private static final int MAX_CONNECTIONS = 8;

    /**
     * A Lua script that records a reader, and deletes the payload after the last one. The set of readers expires with
     * the payload. KEYS are the payload and that set; ARGV are the reader and the expected number of readers. PTTL
     * returns -2 for a missing key.
     */
    private static final byte[] MARK_HANDLED_SCRIPT = """
            local left = redis.call('PTTL', KEYS[1])
            if left == -2 then return 0 end
            redis.call('SADD', KEYS[2], ARGV[1])
            if left > 0 then redis.call('PEXPIRE', KEYS[2], left) end
            if redis.call('SCARD', KEYS[2]) >= tonumber(ARGV[2]) then redis.call('DEL', KEYS[1], KEYS[2]) end
            return 1
            """.getBytes(StandardCharsets.UTF_8);

    /**
     * A Lua script that fails unless ARGV[1] more bytes leave half of the memory free. The other half is for the state
     * of rules, and a fuller Redis would evict payloads.
     */
    private static final String CHECK_ROOM_SCRIPT = """
            local memory = redis.call('INFO', 'memory')
            local used, limit = memory:match('used_memory:(%d+)'), tonumber(memory:match('maxmemory:(%d+)'))
            return limit > 0 and used + ARGV[1] > limit / 2 and redis.error_reply('OOM payloads may fill only half of it') or 1
            """;

    private final String address;
    /** A plain pool, because the Jedis version in Spring Boot 3.5 has no {@code RedisClient}. */
    private final ConnectionPool connectionPool;

    RedisCommands(String host, int port) {
        address = host + ":" + port;
        int timeoutMillis = Math.toIntExact(TIMEOUT.toMillis());
        ConnectionPoolConfig poolConfig = new ConnectionPoolConfig();
        poolConfig.setMaxTotal(MAX_CONNECTIONS);
        poolConfig.setMaxIdle(2);
        poolConfig.setMinIdle(0);
        poolConfig.setMaxWait(TIMEOUT);
        poolConfig.setJmxEnabled(false);
        connectionPool = new ConnectionPool(
                new HostAndPort(host, port),
                DefaultJedisClientConfig.builder()
                        .connectionTimeoutMillis(timeoutMillis)
                        .socketTimeoutMillis(timeoutMillis)
                        .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
                        .build(),
                poolConfig);
    }

    Optional<byte[]> get(String key) {
        return Optional.ofNullable(execute(client -> client.get(toUtf8(key))));
    }

    /** Stores a value. A {@code ttl} of zero protects it from expiry and eviction. */
    void put(String key, byte[] value, Duration ttl) {
        SetParams expiry = ttl.isZero() ? new SetParams() : new SetParams().px(ttl.toMillis());
        execute(client -> client.set(toUtf8(key), value, expiry));
    }

    /** Throws {@link CacheFull} unless the payloads' share of the cache has room for that many bytes. */
    void checkRoom(int bytes) {
        execute(client -> client.eval(CHECK_ROOM_SCRIPT, 0, Integer.toString(bytes)));
    }

    /** Returns the time until the key expires. The result is negative if the key is missing or has no expiry. */
    long millisLeft(String key) {
        return execute(client -> client.pttl(key));
    }

    void delete(String key) {
        execute(client -> client.del(key));
    }

    /** Records that one of several readers has handled a payload. */
    void markHandled(String key, String reader, int readerCount) {
        execute(client -> client.eval(
                MARK_HANDLED_SCRIPT,
                List.of(toUtf8(key), toUtf8(key + ":readers")),
                List.of(toUtf8(reader), toUtf8(Integer.toString(readerCount)))));
    }

    void close() {
        connectionPool.close();
    }

    private static byte[] toUtf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Runs a command on a pooled connection, and translates Jedis's errors into a {@link CacheException}. */
    private <R> R execute(Function<Jedis, R> command) {
        try (Jedis client = new Jedis(connectionPool.getResource())) {
            return command.apply(client);
        } catch (JedisConnectionException e) {
            // The idle connections are probably broken too.
            connectionPool.clear();
            throw unavailableException(e);
        } catch (JedisException e) {
            String message = String.valueOf(e.getMessage());
            if (message.startsWith("OOM")) {
                throw new CacheFull(
                        "the cache at " + address + " is full (" + message
                                + "). Store less data, use shorter expiry times, or raise maxmemory in the Redis configuration",
                        e);
            }
            throw unavailableException(e);
        }
    }

    private CacheUnavailable unavailableException(JedisException e) {
        return new CacheUnavailable(
                "the cache at " + address + " can't be used: " + e.getMessage()
                        + "; check that Redis is running, and that REDIS_HOST and REDIS_PORT are correct",
                e);
    }
}

package io.aion.cache;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The key-value cache that all microservices on a device share. Every value expires. Prefix your keys with your
 * service's name to avoid conflicts.
 *
 * <p>This class is thread-safe and connects on first use. Each command is tried once, with a timeout of 2 s. It needs
 * {@code redis.clients:jedis} on the class path.
 *
 * <pre>{@code
 * client.cache().put("watch:last", bytes, Duration.ofMinutes(5));
 * }</pre>
 */
public final class Cache implements AutoCloseable {

    /** The default time to live (how long a value is kept), one hour. */
    public static final Duration KEEP = Duration.ofHours(1);

    /**
     * The maximum time to live. It is shorter than the default lifetime of kanban payloads, which share the cache. A
     * full cache first evicts the entries that expire soonest, so it evicts users' values before fresh payloads.
     */
    private static final Duration MAX_TTL = Duration.ofHours(12);

    private static final Duration MIN_TTL = Duration.ofSeconds(1);
    private static final int MAX_KEY_BYTES = 512;
    private static final String RESERVED_PREFIX = "aion:";

    private final CacheSettings settings;
    private @Nullable RedisCommands redis;

    private Cache(CacheSettings settings) {
        this.settings = settings;
    }

    /** Returns a cache for the settings, without connecting. */
    public static Cache at(CacheSettings settings) {
        return new Cache(settings);
    }

    /**
     * Returns the value of a key, or empty if it is absent or has expired.
     *
     * @throws IllegalArgumentException if the key is invalid
     * @throws CacheException if the cache does not respond
     */
    public Optional<byte[]> get(String key) {
        checkKey(key);
        return redis().get(key);
    }

    /** Stores a value for {@link #KEEP}; see {@link #put(String, byte[], Duration)}. */
    public void put(String key, byte[] value) {
        put(key, value, KEEP);
    }

    /**
     * Stores a value.
     *
     * @param value at most 16 MiB
     * @param ttl the time to live, from 1 s to 12 h
     * @throws IllegalArgumentException if the key is invalid or a limit is exceeded
     * @throws CacheException if the cache does not respond or is full
     */
    public void put(String key, byte[] value, Duration ttl) {
        checkKey(key);
        if (value.length > CacheSettings.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "the value of '" + key + "' has " + value.length + " bytes, but the cache accepts "
                            + CacheSettings.MAX_VALUE + " at most. Store the value in a file instead");
        }
        if (ttl.compareTo(MIN_TTL) < 0 || ttl.compareTo(MAX_TTL) > 0) {
            throw new IllegalArgumentException("'" + key + "' has an expiry of " + ttl.toMillis() / 1000.0
                    + " s; it must be 1 to " + MAX_TTL.toSeconds());
        }
        redis().put(key, value, ttl);
    }

    /**
     * Deletes a value if it exists.
     *
     * @throws IllegalArgumentException if the key is invalid
     * @throws CacheException if the cache does not respond
     */
    public void delete(String key) {
        checkKey(key);
        redis().delete(key);
    }

    /** Closes any open connections. */
    @Override
    public synchronized void close() {
        if (redis != null) {
            redis.close();
        }
    }

    /**
     * Returns the Redis client. {@link Payloads} uses it directly, because payload keys have the reserved prefix, which
     * the public methods reject.
     */
    synchronized RedisCommands redis() {
        if (redis == null) {
            if (settings.host().isEmpty()) {
                throw new CacheUnavailable("the environment variable REDIS_HOST is not set: AION sets it for the"
                        + " microservices it starts; to run one manually, set it to the host of a Redis server");
            }
            try {
                redis = new RedisCommands(settings.host(), settings.port());
            } catch (NoClassDefFoundError e) {
                throw new CacheUnavailable(
                        "the cache needs redis.clients:jedis, which is not on the class path; add it to the build", e);
            }
        }
        return redis;
    }

    private static void checkKey(String key) {
        int keyBytes = key.getBytes(StandardCharsets.UTF_8).length;
        if (keyBytes == 0 || keyBytes > MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "a cache key must have 1 to " + MAX_KEY_BYTES + " bytes of UTF-8, not " + keyBytes);
        }
        if (key.startsWith(RESERVED_PREFIX)) {
            throw new IllegalArgumentException("the key '" + key + "' begins with " + RESERVED_PREFIX
                    + ", which is reserved for AION; use the name of your service as the prefix instead");
        }
    }
}

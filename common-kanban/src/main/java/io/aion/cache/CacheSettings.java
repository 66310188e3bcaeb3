package io.aion.cache;

import java.time.Duration;

/**
 * The address of the cache, and the storage settings for payloads (binary attachments of kanban).
 *
 * @param host the Redis host ({@code REDIS_HOST}); empty if there is no cache
 * @param port the Redis port ({@code REDIS_PORT})
 * @param payloadInCache the size limit for cached payloads, in bytes; larger payloads go to files
 *     ({@code AION_PAYLOAD_IN_CACHE}); 0 to always use files
 * @param payloadKeep the time to live of a payload that no reader frees ({@code AION_PAYLOAD_KEEP})
 */
public record CacheSettings(String host, int port, int payloadInCache, Duration payloadKeep) {

    /** The default Redis port. */
    public static final int PORT = 6379;

    /** The default size limit for cached payloads, 1 MiB. A hundred of them still leave space in a 128 MB cache. */
    public static final int PAYLOAD_IN_CACHE = 1024 * 1024;

    /** The maximum size of a value, 16 MiB, so that one value cannot evict all others. */
    public static final int MAX_VALUE = 16 * 1024 * 1024;

    /**
     * The default lifetime of a payload, 24 h. If a reading microservice fails and is fixed the same day, its payloads
     * still exist.
     */
    public static final Duration PAYLOAD_KEEP = Duration.ofHours(24);

    private static final Duration MIN_TTL = Duration.ofMinutes(1);
    private static final Duration MAX_TTL = Duration.ofDays(7);
    private static final int MAX_PORT = 65_535;

    /** Settings without a cache, so that all payloads go to files. */
    public static final CacheSettings NONE = new CacheSettings("", PORT, PAYLOAD_IN_CACHE, PAYLOAD_KEEP);

    public CacheSettings {
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("REDIS_PORT is " + port + "; it must be 1 to " + MAX_PORT);
        }
        if (payloadInCache < 0 || payloadInCache > MAX_VALUE) {
            throw new IllegalArgumentException("AION_PAYLOAD_IN_CACHE is " + payloadInCache
                    + "; it must be a number of bytes from 0 to " + MAX_VALUE);
        }
        if (payloadKeep.compareTo(MIN_TTL) < 0 || payloadKeep.compareTo(MAX_TTL) > 0) {
            throw new IllegalArgumentException("AION_PAYLOAD_KEEP is " + payloadKeep.toSeconds()
                    + "; it must be a number of seconds from " + MIN_TTL.toSeconds() + " to "
                    + MAX_TTL.toSeconds());
        }
    }
}

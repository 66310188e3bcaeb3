package io.aion.status.cache;

import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory usage of Redis.
 *
 * @param usedBytes the total memory in use
 * @param limitBytes the size at which Redis evicts keys or rejects writes, or 0 if unlimited
 * @param evictedKeys the number of keys evicted since Redis started
 * @param keysWithoutExpiry the number of microservice keys (database 0) without an expiry, which are never evicted
 */
public record CacheUsage(long usedBytes, long limitBytes, long evictedKeys, long keysWithoutExpiry) {

    private static final Pattern KEYSPACE_LINE = Pattern.compile("keys=(\\d{1,18}),expires=(\\d{1,18})");

    /** Parses the response to {@code INFO}. A missing line counts as 0, because Redis omits empty databases. */
    public static CacheUsage of(Properties info) {
        Matcher keyspace = KEYSPACE_LINE.matcher(info.getProperty("db0", ""));
        long keysWithoutExpiry =
                keyspace.find() ? Long.parseLong(keyspace.group(1)) - Long.parseLong(keyspace.group(2)) : 0;
        return new CacheUsage(
                longValue(info, "used_memory"),
                longValue(info, "maxmemory"),
                longValue(info, "evicted_keys"),
                keysWithoutExpiry);
    }

    private static long longValue(Properties info, String name) {
        try {
            return Long.parseLong(info.getProperty(name, "0"));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}

package io.aion.status.cache;

import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How full Redis is.
 *
 * @param bytes in use, of everything
 * @param limit at which keys are thrown away, or writes refused; 0 where there is none
 * @param evicted keys thrown away since Redis was started
 * @param endless keys of microservices (database 0) without an end: never thrown away
 */
public record CacheUse(long bytes, long limit, long evicted, long endless) {

    private static final Pattern KEYS = Pattern.compile("keys=(\\d{1,18}),expires=(\\d{1,18})");

    /** From what Redis answers to {@code INFO}. A line that is missing counts as 0, as Redis leaves out an empty database. */
    public static CacheUse of(Properties lines) {
        Matcher keys = KEYS.matcher(lines.getProperty("db0", ""));
        long endless = keys.find() ? Long.parseLong(keys.group(1)) - Long.parseLong(keys.group(2)) : 0;
        return new CacheUse(
                number(lines, "used_memory"), number(lines, "maxmemory"), number(lines, "evicted_keys"), endless);
    }

    private static long number(Properties lines, String name) {
        try {
            return Long.parseLong(lines.getProperty(name, "0"));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}

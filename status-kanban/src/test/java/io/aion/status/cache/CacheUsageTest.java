package io.aion.status.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** Tests how the memory usage of Redis is parsed from its {@code INFO} reply. */
class CacheUsageTest {

    private static CacheUsage parseUsage(String info) throws IOException {
        Properties lines = new Properties();
        lines.load(new StringReader(info));
        return CacheUsage.of(lines);
    }

    @Test
    void usageIsParsedFromRedisInfo() throws IOException {
        String info = "# Memory\r\nused_memory:1134912\r\nused_memory_human:1.08M\r\nmaxmemory:134217728\r\n"
                + "# Stats\r\nevicted_keys:17\r\n# Keyspace\r\ndb0:keys=5,expires=3,avg_ttl=3599\r\ndb1:keys=9,expires=0,avg_ttl=0\r\n";

        // Used bytes, limit, evicted keys, and the keys of db0 without an expiry (5 - 3).
        assertThat(parseUsage(info)).isEqualTo(new CacheUsage(1_134_912, 134_217_728, 17, 2));
    }

    @Test
    void missingOrInvalidLinesCountAsZero() throws IOException {
        assertThat(parseUsage("used_memory:10\nmaxmemory:0\n")).isEqualTo(new CacheUsage(10, 0, 0, 0));
        assertThat(parseUsage("")).isEqualTo(new CacheUsage(0, 0, 0, 0));
        assertThat(parseUsage("maxmemory:many\ndb0:none\n")).isEqualTo(new CacheUsage(0, 0, 0, 0));
    }
}

package io.aion.ctl.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Redis's content of one moment, as the commands that make it. Each Redis loads them as its {@code appendonly.aof}, whereas an older
 * one refuses the dump of a newer one.
 */
final class RedisExport {

    private static final int TIMEOUT_MILLIS = 120_000;

    /** Database 1 is AION's own. In database 0, what expires is the cache. */
    private static final String SCRIPT = """
            local out = {}
            local function add(...)
              local words = {'*' .. select('#', ...)}
              for _, word in ipairs({...}) do words[#words + 1] = '$' .. #word .. '\\r\\n' .. word end
              out[#out + 1] = table.concat(words, '\\r\\n') .. '\\r\\n'
            end
            local export = {
              string = function(key) add('SET', key, redis.call('GET', key)) end,
              list = function(key) for _, one in ipairs(redis.call('LRANGE', key, 0, -1)) do add('RPUSH', key, one) end end,
              set = function(key) for _, one in ipairs(redis.call('SMEMBERS', key)) do add('SADD', key, one) end end,
              hash = function(key)
                local all = redis.call('HGETALL', key)
                for i = 1, #all, 2 do add('HSET', key, all[i], all[i + 1]) end
              end,
              zset = function(key)
                local all = redis.call('ZRANGE', key, 0, -1, 'WITHSCORES')
                for i = 1, #all, 2 do add('ZADD', key, all[i + 1], all[i]) end
              end,
              stream = function(key)
                for _, one in ipairs(redis.call('XRANGE', key, '-', '+')) do add('XADD', key, one[1], unpack(one[2])) end
              end,
            }
            local now = redis.call('TIME')[1] * 1000
            for _, database in ipairs({'0', '1'}) do
              redis.call('SELECT', database)
              add('SELECT', database)
              for _, key in ipairs(redis.call('KEYS', '*')) do
                local left = redis.call('PTTL', key)
                if left == -1 or database == '1' then
                  export[redis.call('TYPE', key).ok](key)
                  if left >= 0 then add('PEXPIREAT', key, string.format('%.0f', now + left)) end
                end
              end
            end
            return table.concat(out)
            """;

    private RedisExport() {}

    static byte[] of(URI redis) throws IOException {
        // aionctl has no logger, about which SLF4J would warn.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        try (Jedis jedis = new Jedis(redis, TIMEOUT_MILLIS)) {
            return (byte[]) jedis.eval(SCRIPT.getBytes(UTF_8));
        } catch (JedisException e) {
            throw new IOException(
                    "Redis does not give the states of rules and the static kanban. Does AION run? " + e.getMessage(),
                    e);
        }
    }
}

package io.aion.ctl.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Exports the content of Redis as commands. Every Redis version can load them as {@code appendonly.aof}, whereas an
 * older version can't load a newer RDB dump. Reads in small pages where possible, because each command blocks other
 * clients.
 */
record RedisExport(Jedis redis, RedisCommandWriter writer) {

    private static final int TIMEOUT_MILLIS = 120_000;
    private static final String PAGE_SIZE = "32";

    /**
     * How long a pod retries to connect. k3s rejects a new pod's connections until its network policies include the
     * pod.
     */
    private static final Duration POD_CONNECT_TIMEOUT = Duration.ofMinutes(1);

    private interface PageHandler {
        void accept(List<String> items) throws IOException;
    }

    static void write(URI redisUrl, DeviceFolders device, OutputStream file) throws IOException {
        OutputStream buffered = new BufferedOutputStream(file);
        try (Jedis jedis = connect(redisUrl, device.cluster().isPresent() ? POD_CONNECT_TIMEOUT : Duration.ZERO)) {
            RedisExport export = new RedisExport(
                    jedis, new RedisCommandWriter(buffered, device.namespace(), DeviceFolders.DEFAULT_NAMESPACE));
            if (device.hasExternalRedis()) {
                export.exportAionKeys("aion:");
            } else {
                export.exportUserKeys();
                export.send("SELECT", "1");
                export.exportAionKeys("");
            }
        } catch (JedisException e) {
            throw new IOException(
                    "could not read the rule state and the static (retained) kanban from Redis. Is AION running? "
                            + e.getMessage(),
                    e);
        }
        buffered.flush();
    }

    private static Jedis connect(URI redisUrl, Duration retryPeriod) {
        long startNanos = System.nanoTime();
        while (true) {
            try {
                return new Jedis(redisUrl, TIMEOUT_MILLIS);
            } catch (JedisConnectionException e) {
                if (System.nanoTime() - startNanos >= retryPeriod.toNanos()) {
                    throw e;
                }
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            }
        }
    }

    /**
     * Exports the microservices' keys from database 0. Skips AION's keys, and keys with an expiry, which are only
     * cached data. {@code PTTL} returns -1 for a key without an expiry.
     */
    private void exportUserKeys() throws IOException {
        send("SELECT", "0");
        writer.writeCommand("SELECT", "0", List.of());
        scan(List.of("SCAN"), keys -> {
            for (String key : keys) {
                if (!key.startsWith("aion:{") && (long) send("PTTL", key) == -1) {
                    exportKey(key);
                }
            }
        });
    }

    /** Exports the selected database's keys with this prefix as database 1, where AION's own Redis has AION's state. */
    private void exportAionKeys(String prefix) throws IOException {
        writer.writeCommand("SELECT", "1", List.of());
        List<String> ruleKeys = new ArrayList<>();
        scan(List.of("SCAN"), keys -> {
            for (String key : keys) {
                if (!key.startsWith(prefix)) {
                    continue;
                }
                if (key.startsWith("aion:{rules:") && typeOf(key).equals("hash")) {
                    ruleKeys.add(key);
                } else {
                    exportKey(key);
                }
            }
        });
        // Rules that feed each other save their states together. Read all states in one transaction, so that they
        // match.
        send("MULTI");
        ruleKeys.forEach(key -> send("HGETALL", key));
        List<?> states = (List<?>) send("EXEC");
        for (int i = 0; i < ruleKeys.size(); i++) {
            writeCommand("HSET", ruleKeys.get(i), flatten(states.get(i)));
            exportExpiry(ruleKeys.get(i));
        }
    }

    private void exportKey(String key) throws IOException {
        // SCAN may return a key twice. The DEL keeps a second export from duplicating the key's items.
        writer.writeCommand("DEL", key, List.of());
        switch (typeOf(key)) {
            case "none" -> {}
            case "string" -> writeCommand("SET", key, flatten(send("MGET", key)));
            // Read the list at once, because a concurrent push or pop would shift the pages.
            case "list" -> writeCommand("RPUSH", key, flatten(send("LRANGE", key, "0", "-1")));
            case "set" -> scan(List.of("SSCAN", key), members -> writeCommand("SADD", key, members));
            case "hash" -> scan(List.of("HSCAN", key), fields -> writeCommand("HSET", key, fields));
            // ZSCAN returns pairs of member and score, but ZADD expects the score first.
            case "zset" -> scan(List.of("ZSCAN", key), scores -> writeCommand("ZADD", key, scores.reversed()));
            case "stream" -> exportStream(key);
            case String otherType ->
                throw new IOException("can't back up the Redis key " + key + " of type " + otherType
                        + ". Set an expiry on the key, so that backups skip it");
        }
        exportExpiry(key);
    }

    /**
     * Exports a stream in pages. In Redis's range syntax, {@code -} is the first entry, {@code +} is the last, and
     * {@code (ID} starts after that id.
     */
    private void exportStream(String key) throws IOException {
        String from = "-";
        while (send("XRANGE", key, from, "+", "COUNT", PAGE_SIZE) instanceof List<?> entries && !entries.isEmpty()) {
            for (Object entry : entries) {
                List<String> idAndFields = flatten(entry);
                writeCommand("XADD", key, idAndFields);
                from = "(" + idAndFields.getFirst();
            }
        }
    }

    private void exportExpiry(String key) throws IOException {
        long ttlMillis = (long) send("PTTL", key);
        if (ttlMillis >= 0) {
            writeCommand("PEXPIREAT", key, List.of(Long.toString(System.currentTimeMillis() + ttlMillis)));
        }
    }

    /** Writes a command unless it has no values, as happens with an empty page or a key that was just deleted. */
    private void writeCommand(String command, String key, List<String> values) throws IOException {
        if (!values.isEmpty()) {
            writer.writeCommand(command, key, values);
        }
    }

    /** Repeats a SCAN-style command, and passes each page to the handler. The cursor 0 marks both start and end. */
    private void scan(List<String> command, PageHandler handler) throws IOException {
        String cursor = "0";
        do {
            List<String> reply = flatten(send(Stream.concat(command.stream(), Stream.of(cursor, "COUNT", PAGE_SIZE))
                    .toArray(String[]::new)));
            cursor = reply.getFirst();
            handler.accept(reply.subList(1, reply.size()));
        } while (!cursor.equals("0"));
    }

    private String typeOf(String key) {
        return flatten(send("TYPE", key)).getFirst();
    }

    /** Sends a command. ISO 8859-1 maps each byte to one character, so binary keys and values pass unchanged. */
    private Object send(String... words) {
        return redis.sendCommand(
                () -> words[0].getBytes(ISO_8859_1),
                Stream.of(words).skip(1).map(word -> word.getBytes(ISO_8859_1)).toArray(byte[][]::new));
    }

    /** Flattens a nested Redis reply into its strings. */
    private static List<String> flatten(Object reply) {
        return switch (reply) {
            case byte[] word -> List.of(new String(word, ISO_8859_1));
            case List<?> items ->
                items.stream().flatMap(item -> flatten(item).stream()).toList();
            case null -> List.of();
            default -> throw new JedisException("It answers " + reply);
        };
    }
}

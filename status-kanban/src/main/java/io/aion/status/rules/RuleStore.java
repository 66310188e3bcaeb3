package io.aion.status.rules;

import io.aion.status.rules.journal.Commit;
import io.aion.status.rules.journal.RuleJournal;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.redis.connection.DataType;
import org.springframework.data.redis.core.Cursor;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

/** The stored fields of rules: one hash in Redis for each instance. Each method may throw {@link DataAccessException}. */
final class RuleStore {

    /**
     * A script is atomic, also in Redis's file. The version refuses a commit that arrives after its caller has given up on it.
     * Redis checks its memory only before the first write, so the writes that can fail come first.
     */
    private static final RedisScript<Long> COMMIT = RedisScript.of("""
            if (redis.call('HGET', KEYS[1], '%s') or '0') ~= ARGV[1] then return 0 end
            local last = 2 + 2 * tonumber(ARGV[2])
            for i = 3, last, 2 do redis.call('HSET', KEYS[1], ARGV[i], ARGV[i + 1]) end
            for i = last + 1, #ARGV do redis.call('HDEL', KEYS[1], ARGV[i]) end
            return 1
            """.formatted(RuleJournal.VERSION), Long.class);

    private final StringRedisTemplate redis;
    private final String prefix;

    /** @param namespace whose rules these are; others on the same Redis don't see them */
    RuleStore(StringRedisTemplate redis, String namespace) {
        this.redis = redis;
        prefix = "aion:{rules:" + namespace + "}:";
    }

    /** @param renamedFrom the earlier name of its microservice, whose fields it takes over; may be empty */
    Map<String, String> read(Instance instance, String renamedFrom) {
        String former = key(new Instance(renamedFrom, instance.number()));
        if (!renamedFrom.isEmpty() && redis.hasKey(former)) {
            redis.renameIfAbsent(former, key(instance));
        }
        return redis.<String, String>opsForHash().entries(key(instance));
    }

    void write(Instance instance, Commit commit) {
        List<String> arguments = new ArrayList<>();
        arguments.add(Long.toString(commit.version()));
        arguments.add(Integer.toString(commit.written().size()));
        commit.written().forEach((field, value) -> {
            arguments.add(field);
            arguments.add(value);
        });
        arguments.addAll(commit.removed());
        if (!Long.valueOf(1).equals(redis.execute(COMMIT, List.of(key(instance)), arguments.toArray()))) {
            throw new OptimisticLockingFailureException("it has another version of the state than status-kanban");
        }
    }

    /** Deletes the fields of all other instances. */
    void retain(Collection<Instance> instances) {
        Set<String> kept = instances.stream().map(this::key).collect(Collectors.toSet());
        try (Cursor<String> keys = redis.scan(
                ScanOptions.scanOptions().count(1_000).type(DataType.HASH).build())) {
            keys.stream()
                    .filter(key -> key.startsWith(prefix) && !kept.contains(key))
                    .forEach(redis::delete);
        }
    }

    private String key(Instance instance) {
        return prefix + Names.instance(instance.service(), instance.number());
    }
}

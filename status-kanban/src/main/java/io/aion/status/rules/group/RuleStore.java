package io.aion.status.rules.group;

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
import java.util.stream.Stream;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.redis.connection.DataType;
import org.springframework.data.redis.core.Cursor;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import tools.jackson.databind.json.JsonMapper;

/** The stored fields of rules: one hash in Redis for each instance. Each method may throw {@link DataAccessException}. */
public final class RuleStore {

    /**
     * A script is atomic, also in Redis's file. The version refuses a commit that arrives after its caller has given up on it.
     * Redis checks its memory only before the first write, so the writes that can fail come first.
     */
    private static final RedisScript<Long> COMMIT = RedisScript.of("""
            local commits = cjson.decode(ARGV[1])
            local function call(command, key, values)
              for i = 1, #values, 1000 do redis.call(command, key, unpack(values, i, math.min(i + 999, #values))) end
            end
            for i, key in ipairs(KEYS) do
              if (redis.call('HGET', key, '%s') or '0') ~= commits[i].version then return 0 end
            end
            for i, key in ipairs(KEYS) do call('HSET', key, commits[i].written) end
            for i, key in ipairs(KEYS) do call('HDEL', key, commits[i].removed) end
            return 1
            """.formatted(RuleJournal.VERSION), Long.class);

    private final StringRedisTemplate redis;
    private final String prefix;

    /** @param namespace whose rules these are; others on the same Redis don't see them */
    public RuleStore(StringRedisTemplate redis, String namespace) {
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

    /** Stores all commits, or none. */
    void write(Map<Instance, Commit> commits) {
        List<String> keys = new ArrayList<>();
        List<Map<String, Object>> changes = new ArrayList<>();
        commits.forEach((instance, commit) -> {
            keys.add(key(instance));
            List<String> written = commit.written().entrySet().stream()
                    .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                    .toList();
            changes.add(Map.of(
                    "version", Long.toString(commit.version()), "written", written, "removed", commit.removed()));
        });
        if (!Long.valueOf(1)
                .equals(redis.execute(COMMIT, keys, JsonMapper.shared().writeValueAsString(changes)))) {
            throw new OptimisticLockingFailureException("it has another version of the state than status-kanban");
        }
    }

    /** Whether no instance has fields. */
    public boolean isEmpty() {
        try (Cursor<String> keys = hashes()) {
            return keys.stream().noneMatch(key -> key.startsWith(prefix));
        }
    }

    /** Deletes the fields of all other instances. */
    public void retain(Collection<Instance> instances) {
        Set<String> kept = instances.stream().map(this::key).collect(Collectors.toSet());
        try (Cursor<String> keys = hashes()) {
            keys.stream()
                    .filter(key -> key.startsWith(prefix) && !kept.contains(key))
                    .forEach(redis::delete);
        }
    }

    private Cursor<String> hashes() {
        return redis.scan(
                ScanOptions.scanOptions().count(1_000).type(DataType.HASH).build());
    }

    private String key(Instance instance) {
        return prefix + Names.instance(instance.service(), instance.number());
    }
}

package io.aion.status.rules.group;

import io.aion.rules.ErasureFilter;
import io.aion.rules.RuleState;
import io.aion.spring.HealthFacts;
import io.aion.status.rules.journal.JournalCommit;
import io.aion.status.rules.journal.RuleJournal;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.redis.RedisSystemException;
import org.springframework.data.redis.connection.DataType;
import org.springframework.data.redis.core.Cursor;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Stores the state of rules (built-in microservices such as {@code alarm}) in Redis, in one hash per instance. Every
 * method may throw {@link DataAccessException}.
 *
 * <p>A running instance collects its changes in memory, in a {@link RuleJournal}. Rules that pass kanban directly to
 * each other form a <em>group</em>, whose journals are committed together. A hash's <em>version</em> counts its
 * commits, and must match the journal's. The hash of a removed rule is kept for {@link RuleState#UNUSED_RETENTION_DAYS} days of
 * uptime, in case the rule returns.
 */
public final class RuleStore {

    /**
     * Commits several hashes atomically, in memory and in the append-only file. The version check rejects a commit that
     * arrives after its caller has timed out. Redis checks its memory limit only before a script's first write. All
     * HSET calls therefore precede the HDEL calls, so that a full Redis rejects the whole commit.
     *
     * <p>ARGV has each hash's version, then each one's arguments for HSET, then those for HDEL. Each list of arguments
     * begins with its length.
     */
    private static final RedisScript<Long> COMMIT_SCRIPT =
            RedisScript.of("""
            local at = #KEYS + 1
            local function call(command, key)
              local last = at + ARGV[at]
              for i = at + 1, last, 1000 do redis.call(command, key, unpack(ARGV, i, math.min(i + 999, last))) end
              at = last + 1
            end
            for i, key in ipairs(KEYS) do
              if (redis.call('HGET', key, '%s') or '0') ~= ARGV[i] then return 0 end
            end
            for _, key in ipairs(KEYS) do call('HSET', key) end
            for _, key in ipairs(KEYS) do call('HDEL', key) end
            return 1
            """.formatted(RuleJournal.VERSION_FIELD), Long.class);

    /**
     * Assigns a stored hash to a configured rule. KEYS are the hashes for the rule's current and former names. ARGV are
     * the rule's kind, its {@linkplain RuleDefinition#form form}, the key prefix of set-aside hashes, and the rule's
     * name. The form names the field by which the rule groups its remembered values, as in "by line".
     *
     * <p>The script picks the most recently used of those hashes, and renames it to the current name. A hash's field
     * "unused" counts the hours since its last use, and is absent while it is in use.
     *
     * <p>If the kind or form has changed, the old entries no longer fit the rule. The script then sets them aside in a
     * separate hash, and restores any entries that were set aside earlier for the new kind and form. The key of a
     * set-aside hash contains the rule's seed, a random ID that survives a rename.
     */
    private static final RedisScript<Long> CLAIM_SCRIPT = RedisScript.of("""
            local own, kind, form, aside = KEYS[1], ARGV[1], ARGV[2], ARGV[3]
            local function unused(key)
              return redis.call('EXISTS', key) == 0 and math.huge or tonumber(redis.call('HGET', key, 'unused') or -1)
            end
            local function moveEntries(from, to)
              for _, field in ipairs(redis.call('HKEYS', from)) do
                if field:sub(1, 6) == 'entry:' then
                  redis.call('HSET', to, field, redis.call('HGET', from, field))
                  redis.call('HDEL', from, field)
                end
              end
            end
            local last = own
            for i = #KEYS, 2, -1 do
              if unused(own) >= 0 and unused(KEYS[i]) <= unused(last) then last = KEYS[i] end
            end
            if unused(last) == math.huge then return 0 end
            if last ~= own then redis.call('RENAME', last, own) end
            redis.call('HDEL', own, 'unused')
            local was = redis.call('HMGET', own, 'kind', 'form', 'seed')
            local old = aside .. (was[3] or own) .. ':' .. was[1] .. (was[2] or form)
            local new = aside .. (was[3] or own) .. ':' .. kind .. form
            if old ~= new then
              redis.call('HSET', old, 'kind', was[1], 'version', 1, 'service', ARGV[4])
              moveEntries(own, old)
              moveEntries(new, own)
              redis.call('DEL', new)
              redis.call('HSET', own, 'kind', kind, 'form', form)
            end
            return 1
            """, Long.class);

    /**
     * Ages an unused hash and deletes it when it is too old. The script counts hours instead of setting an expiry, for
     * two reasons. The wall clock may jump. And after a downgrade, an earlier release of AION would use the hash again
     * without clearing the expiry.
     */
    private static final RedisScript<Long> AGE_SCRIPT =
            RedisScript.of("""
            if redis.call('EXISTS', KEYS[1]) == 1 and redis.call('HINCRBY', KEYS[1], 'unused', ARGV[1]) > %d then
              return redis.call('DEL', KEYS[1])
            end
            return 0
            """.formatted(RuleState.UNUSED_RETENTION_DAYS * 24), Long.class);

    /**
     * Counts an attempt to handle a kanban. The count expires after an hour. Until then, a kanban that was
     * dead-lettered for too many attempts is dead-lettered again if it returns.
     */
    private static final RedisScript<Long> COUNT_ATTEMPT_SCRIPT = RedisScript.of("""
            local count = redis.call('INCR', KEYS[1])
            redis.call('EXPIRE', KEYS[1], 3600)
            return count
            """, Long.class);

    /** Measures every field of a hash. Redis's default sample of five would miss the large ones. */
    private static final RedisScript<Long> SIZE_SCRIPT =
            RedisScript.of("return redis.call('MEMORY', 'USAGE', KEYS[1], 'SAMPLES', 0) or 0", Long.class);

    private static final Duration LOSS_SHOWN_FOR = Duration.ofHours(1);

    private final StringRedisTemplate redis;
    private final String prefix;
    private final RedisReplicas replicas;
    /** When each rule last found its stored state older than the kanban that it had acknowledged. */
    private final Map<String, Instant> stateLosses = new ConcurrentHashMap<>();
    /** The commits from {@link #commitFinal} that Redis has not confirmed yet. */
    private final Queue<Map<String, JournalCommit>> pendingFinalCommits = new ConcurrentLinkedQueue<>();

    /**
     * Creates the store.
     *
     * @param namespace separates these rules from others in the same Redis
     */
    public RuleStore(StringRedisTemplate redis, String namespace) {
        this.redis = redis;
        prefix = "aion:{rules:" + namespace + "}:";
        replicas = new RedisReplicas(redis, prefix);
    }

    /**
     * Returns an instance's stored fields. First claims its hash, which may be stored under a former name or be marked
     * as unused.
     */
    Map<String, String> load(RuleDefinition rule) {
        writeFinalCommits();
        Instance instance = rule.instance();
        // A leaving rule has been removed from services.yml, so it claims no hash.
        if (!rule.isLeaving()) {
            List<String> keys = Stream.concat(Stream.of(instance.service()), rule.formerNames().stream())
                    .map(name -> key(new Instance(name, instance.number())))
                    .toList();
            redis.execute(CLAIM_SCRIPT, keys, rule.kind(), rule.form(), prefix + "aside:", instance.service());
        }
        return redis.<String, String>opsForHash().entries(key(instance));
    }

    /** Stores the changes of all journals atomically. If Redis has replicas, waits until they have the changes. */
    void commit(Map<Instance, RuleJournal> journals) throws InterruptedException {
        Map<String, JournalCommit> commits = takeChanges(journals);
        write(commits);
        if (!commits.isEmpty()) {
            replicas.await(commits.entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, entry -> entry.getValue().version() + 1)));
        }
    }

    /** Records that Redis has lost commits of a rule whose kanban RabbitMQ will not redeliver. */
    void recordStateLoss(Instance instance, Instant now) {
        stateLosses.put(instance.service(), now);
    }

    /** Returns the facts for the health alerts about Redis. Does not throw, and may block for one Redis timeout. */
    public HealthFacts.RuleStorage health(Instant now) {
        stateLosses.values().removeIf(time -> Duration.between(time, now).abs().compareTo(LOSS_SHOWN_FOR) > 0);
        return new HealthFacts.RuleStorage(replicas.isMissing(), Map.copyOf(stateLosses));
    }

    /**
     * Stores the final commit of a group that has already sent its outputs. If Redis is unreachable, the next
     * {@link #load} retries it.
     */
    void commitFinal(Map<Instance, RuleJournal> journals) {
        pendingFinalCommits.add(takeChanges(journals));
        writeFinalCommits();
    }

    /** Throws if Redis has lost a commit of any of these journals. */
    void verifyCommits(Map<Instance, RuleJournal> journals) {
        write(journals.entrySet().stream()
                .collect(Collectors.toMap(
                        entry -> key(entry.getKey()), entry -> entry.getValue().emptyCommit())));
    }

    private Map<String, JournalCommit> takeChanges(Map<Instance, RuleJournal> journals) {
        return journals.entrySet().stream()
                .filter(entry -> entry.getValue().hasChanges())
                .collect(Collectors.toMap(
                        entry -> key(entry.getKey()), entry -> entry.getValue().takeCommit()));
    }

    private void writeFinalCommits() {
        for (Map<String, JournalCommit> commits : pendingFinalCommits) {
            try {
                write(commits);
            } catch (OptimisticLockingFailureException _) {
                // Another thread or an earlier attempt has already stored it.
            }
            pendingFinalCommits.remove(commits);
        }
    }

    private void write(Map<String, JournalCommit> commits) {
        if (commits.isEmpty()) {
            return;
        }
        List<String> arguments = new ArrayList<>();
        commits.values().forEach(commit -> arguments.add(Long.toString(commit.version())));
        commits.values().forEach(commit -> {
            arguments.add(Integer.toString(2 * commit.writtenFields().size()));
            commit.writtenFields().forEach((field, value) -> arguments.addAll(List.of(field, value)));
        });
        commits.values().forEach(commit -> {
            arguments.add(Integer.toString(commit.removedFields().size()));
            arguments.addAll(commit.removedFields());
        });
        // The script returns 1 on success, and 0 if a version does not match.
        if (!Long.valueOf(1).equals(redis.execute(COMMIT_SCRIPT, List.copyOf(commits.keySet()), arguments.toArray()))) {
            throw versionConflict();
        }
    }

    static OptimisticLockingFailureException versionConflict() {
        return new OptimisticLockingFailureException(
                "Redis and status-kanban have different versions of the rule's state");
    }

    /** Increments and returns the number of attempts on a kanban. */
    long incrementAttempts(Instance instance, String kanbanId) {
        return Objects.requireNonNull(
                redis.execute(COUNT_ATTEMPT_SCRIPT, List.of(key(instance) + ":attempts:" + kanbanId)));
    }

    void forgetAttempts(Instance instance, String kanbanId) {
        redis.delete(key(instance) + ":attempts:" + kanbanId);
    }

    /**
     * Returns whether Redis has a write or sync of its append-only file pending. Returns {@code false} if it has no
     * such file or this user may not run {@code INFO}.
     */
    boolean isSyncing() {
        try {
            Properties info = redis.execute((RedisCallback<Properties>)
                    connection -> connection.serverCommands().info("persistence"));
            return info != null
                    && Stream.of("aof_pending_bio_fsync", "aof_buffer_length")
                            .anyMatch(name -> !info.getProperty(name, "0").equals("0"));
        } catch (DataAccessException e) {
            if (String.valueOf(e.getMostSpecificCause().getMessage()).startsWith("NOPERM")) {
                return false;
            }
            throw e;
        }
    }

    /** Returns whether no rule has any stored state. */
    public boolean isEmpty() {
        return unusedKeys(List.of()).isEmpty();
    }

    /** Adds the given hours to the age of every state that is not in use, and deletes the states that are too old. */
    public void ageUnused(Collection<Instance> usedInstances, int hours) {
        unusedKeys(usedInstances).forEach(key -> redis.execute(AGE_SCRIPT, List.of(key), Integer.toString(hours)));
    }

    /** Returns the memory that the states which are not in use take in Redis, in bytes. */
    public long unusedBytes(Collection<Instance> usedInstances) {
        return unusedKeys(usedInstances).stream()
                .mapToLong(key -> Objects.requireNonNull(redis.execute(SIZE_SCRIPT, List.of(key))))
                .sum();
    }

    /**
     * Erases data from the states that are not in use, and returns the number of changed entries.
     *
     * @param filterForRule returns what to erase, given a rule's name
     */
    public int eraseUnused(
            Collection<Instance> usedInstances, Function<String, ErasureFilter> filterForRule, boolean dryRun) {
        int changedCount = 0;
        for (String key : unusedKeys(usedInstances)) {
            Map<String, String> stored = redis.<String, String>opsForHash().entries(key);
            // A hash that was set aside stores its rule's name in a field. Any other hash has the name in its key,
            // before the instance number.
            String service = stored.getOrDefault(
                    "service", key.substring(prefix.length()).replaceFirst("-[0-9]+$", ""));
            JournalCommit commit = RuleJournal.erasureCommit(stored, filterForRule.apply(service));
            changedCount +=
                    commit.writtenFields().size() + commit.removedFields().size();
            if (!dryRun) {
                write(Map.of(key, commit));
            }
        }
        return changedCount;
    }

    private Set<String> unusedKeys(Collection<Instance> usedInstances) {
        Set<String> usedKeys = usedInstances.stream().map(this::key).collect(Collectors.toSet());
        try (Cursor<String> keys = redis.scan(
                ScanOptions.scanOptions().count(1_000).type(DataType.HASH).build())) {
            return keys.stream()
                    .filter(key -> key.startsWith(prefix) && !usedKeys.contains(key))
                    .collect(Collectors.toSet());
        } catch (JedisException e) {
            // Spring does not translate the exceptions of SCAN.
            throw new RedisSystemException("could not list the keys in Redis", e);
        }
    }

    private String key(Instance instance) {
        return prefix + Names.instanceName(instance.service(), instance.number());
    }
}

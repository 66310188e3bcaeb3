package io.aion.status.statics;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import io.aion.status.cache.CacheUsage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.data.domain.Range;
import org.springframework.data.redis.connection.Limit;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.connection.stream.StreamReadOptions;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

/**
 * Stores static kanban, which are values retained under a topic, in one Redis stream per topic. A kanban's ID is its
 * stream entry ID. Adding and deleting use Lua scripts, so that the limits hold with concurrent writers.
 *
 * @param namespace separates these kanban from others in the same Redis
 */
public record StaticStore(StringRedisTemplate redis, String namespace, StorageLimits limits) {

    /** The ID that precedes every entry. */
    public static final String START_ID = "0-0";

    private static final Logger LOG = LoggerFactory.getLogger(StaticStore.class);
    private static final Pattern ID_PATTERN = Pattern.compile("\\d{1,18}-\\d{1,18}");
    private static final int PAGE_SIZE = 100;
    private static final String BODY_FIELD = "k";
    private static final String DELETED_REPLY = "1";
    /** The prefix of Redis's error when {@code maxmemory} is reached and nothing can be evicted. */
    private static final String OUT_OF_MEMORY_PREFIX = "OOM";

    /**
     * The limits for one stored body, which may have 64 MiB. They are generous, because the JSON may be larger than the
     * protobuf message that gRPC accepted.
     */
    private static final KanbanLimits BODY_LIMITS =
            new KanbanLimits(64 * 1024 * 1024, 100, 10_000, KanbanLimits.GRPC.maxValues(), 64 * 1024 * 1024, 4_096);

    /**
     * Adds an entry if the limits allow it, and cancels any expiry that {@link #DELETE_SCRIPT} has set on the stream. KEYS are
     * the stream, the set of topics and the byte counter. ARGV are the topic, the body and the three {@link StorageLimits}.
     * Returns the new ID, or the name of the exceeded limit.
     */
    private static final RedisScript<String> ADD_SCRIPT = RedisScript.of("""
            local held = redis.call('XLEN', KEYS[1])
            if held == 0 and redis.call('SCARD', KEYS[2]) >= tonumber(ARGV[3]) then return 'topics' end
            if held >= tonumber(ARGV[4]) then return 'entries' end
            local bytes = tonumber(redis.call('GET', KEYS[3]) or '0')
            if bytes + #ARGV[2] > tonumber(ARGV[5]) then return 'bytes' end
            local id = redis.call('XADD', KEYS[1], '*', 'k', ARGV[2])
            redis.call('PERSIST', KEYS[1])
            redis.call('SADD', KEYS[2], ARGV[1])
            redis.call('INCRBY', KEYS[3], #ARGV[2])
            return id
            """, String.class);

    /**
     * Deletes an entry and subtracts its body's size. An emptied stream is kept for an hour, so that its IDs keep
     * increasing. KEYS are as for {@link #ADD_SCRIPT}; ARGV are the topic and the ID.
     */
    private static final RedisScript<String> DELETE_SCRIPT = RedisScript.of("""
            local entry = redis.call('XRANGE', KEYS[1], ARGV[2], ARGV[2])
            if #entry == 0 then return '0' end
            redis.call('XDEL', KEYS[1], ARGV[2])
            redis.call('DECRBY', KEYS[3], #entry[1][2][2])
            if redis.call('XLEN', KEYS[1]) == 0 then
              redis.call('SREM', KEYS[2], ARGV[1])
              redis.call('EXPIRE', KEYS[1], 3600)
            end
            return '1'
            """, String.class);

    /**
     * The storage limits.
     *
     * @param maxTopics the maximum number of non-empty topics
     * @param maxEntries the maximum number of entries per topic
     * @param maxBytes the maximum total size of all bodies
     */
    public record StorageLimits(int maxTopics, int maxEntries, long maxBytes) {}

    /**
     * Stores a kanban and returns its ID. May throw {@link StaticsFullException}, {@link StaticsUnavailableException}, or
     * {@link BadKanban} if the kanban is invalid.
     */
    public String add(String topic, Kanban kanban) {
        KanbanCodec.checkGrpcNesting(kanban);
        String body = toJson(kanban);
        String reply = execute(() -> redis.execute(
                ADD_SCRIPT,
                scriptKeys(topic),
                topic,
                body,
                Integer.toString(limits.maxTopics()),
                Integer.toString(limits.maxEntries()),
                Long.toString(limits.maxBytes())));
        return switch (reply) {
            case "topics" ->
                throw new StaticsFullException("there are " + limits.maxTopics()
                        + " topics with static (retained) kanban, which is the limit of"
                        + " aion.status-kanban.static-kanban.max-topics; delete unused topics");
            case "entries" ->
                throw new StaticsFullException("topic '" + topic + "' holds " + limits.maxEntries()
                        + " static kanban (retained messages), which is the limit of aion.status-kanban.static-kanban.max-entries; delete"
                        + " unused entries");
            case "bytes" ->
                throw new StaticsFullException("static (retained) kanban are limited to " + limits.maxBytes()
                        + " bytes in total (aion.status-kanban.static-kanban.max-bytes); delete unused entries");
            default -> reply;
        };
    }

    /** Returns all non-empty topics. May throw {@link StaticsUnavailableException}. */
    public Set<String> topics() {
        return execute(() -> redis.opsForSet().members(prefix() + "topics"));
    }

    /** Passes each entry and its topic to the action, which may delete it. May throw {@link StaticsUnavailableException}. */
    public void forEach(BiConsumer<String, StaticEntry> action) {
        for (String topic : topics().stream().sorted().toList()) {
            List<StaticEntry> entries = read(topic, START_ID, PAGE_SIZE);
            while (!entries.isEmpty()) {
                entries.forEach(entry -> action.accept(topic, entry));
                entries = read(topic, entries.getLast().id(), PAGE_SIZE);
            }
        }
    }

    /** Deletes an entry and returns whether it existed. May throw {@link StaticsUnavailableException}. */
    public boolean delete(String topic, String id) {
        return isId(id)
                && DELETED_REPLY.equals(execute(() -> redis.execute(DELETE_SCRIPT, scriptKeys(topic), topic, id)));
    }

    /**
     * Returns the next entries of a topic. May throw {@link StaticsUnavailableException}.
     *
     * @param afterId the ID of the last known entry, or {@link #START_ID}
     */
    public List<StaticEntry> read(String topic, String afterId, int maxCount) {
        Range<String> range = Range.rightUnbounded(Range.Bound.exclusive(afterId));
        return execute(() -> redis.opsForStream()
                        .range(streamKey(topic), range, Limit.limit().count(maxCount)))
                .stream()
                .map(entry -> new StaticEntry(entry.getId().getValue(), decode(topic, entry)))
                .toList();
    }

    /**
     * Returns the ID of a topic's last entry, or {@link #START_ID} if it is empty. May throw
     * {@link StaticsUnavailableException}.
     */
    String lastId(String topic) {
        return execute(() -> redis.opsForStream()
                        .reverseRange(
                                streamKey(topic),
                                Range.unbounded(),
                                Limit.limit().count(1)))
                .stream()
                .map(entry -> entry.getId().getValue())
                .findFirst()
                .orElse(START_ID);
    }

    /**
     * Waits for entries after the given IDs, and returns the topics that have any. May throw
     * {@link StaticsUnavailableException}.
     */
    Set<String> awaitNewEntries(Map<String, String> lastIdByTopic, Duration timeout) {
        @SuppressWarnings("unchecked") // Java has no arrays of generic types.
        StreamOffset<String>[] streams = lastIdByTopic.entrySet().stream()
                .map(topicEntry ->
                        StreamOffset.create(streamKey(topicEntry.getKey()), ReadOffset.from(topicEntry.getValue())))
                .toArray(StreamOffset[]::new);
        StreamReadOptions options =
                StreamReadOptions.empty().count(1).block(Duration.ofMillis(Math.max(1, timeout.toMillis())));
        return execute(() -> redis.opsForStream().read(options, streams)).stream()
                .map(entry -> entry.getRequiredStream().substring(streamKey("").length()))
                .collect(Collectors.toSet());
    }

    /** Returns a static kanban as JSON, using the store's larger size limits. May throw {@link BadKanban}. */
    public static String toJson(Kanban kanban) {
        return new String(KanbanCodec.toJson(kanban, BODY_LIMITS), StandardCharsets.UTF_8);
    }

    /** Returns whether a string is a well-formed entry ID. */
    public static boolean isId(String id) {
        return ID_PATTERN.matcher(id).matches();
    }

    /** Returns the memory usage of Redis, or empty if it is unavailable. */
    public Optional<CacheUsage> memoryUsage() {
        try {
            return Optional.ofNullable(redis.execute((RedisConnection connection) ->
                            connection.serverCommands().info()))
                    .map(CacheUsage::of);
        } catch (DataAccessException e) {
            return Optional.empty();
        }
    }

    /** Returns whether Redis responds to a ping. */
    public boolean isReachable() {
        try {
            return "PONG".equals(redis.execute(RedisConnection::ping));
        } catch (DataAccessException e) {
            return false;
        }
    }

    /**
     * Decodes an entry. An invalid entry from another program becomes an empty kanban, so that it does not block the
     * entries after it.
     */
    private static Kanban decode(String topic, MapRecord<String, Object, Object> entry) {
        try {
            String body = entry.getValue().getOrDefault(BODY_FIELD, "").toString();
            Kanban kanban = KanbanCodec.decode(
                            KanbanCodec.JSON_CONTENT_TYPE, body.getBytes(StandardCharsets.UTF_8), BODY_LIMITS)
                    .kanban();
            KanbanCodec.checkGrpcNesting(kanban);
            return kanban;
        } catch (BadKanban e) {
            LOG.warn("static kanban {} of topic {} can't be read: {}", entry.getId(), topic, e.reason());
            return Kanban.empty();
        }
    }

    /** Runs a Redis command, and translates its failures to this package's exceptions. */
    private static <R> R execute(Supplier<R> command) {
        try {
            return command.get();
        } catch (DataAccessException e) {
            if (String.valueOf(e.getMostSpecificCause().getMessage()).startsWith(OUT_OF_MEMORY_PREFIX)) {
                throw new StaticsFullException(
                        "Redis has reached its maxmemory with keys that never expire. Delete unused keys, or give them an expiry."
                                + " The metric aion_cache_endless shows how many such keys microservices have stored");
            }
            throw new StaticsUnavailableException(e);
        }
    }

    private List<String> scriptKeys(String topic) {
        return List.of(streamKey(topic), prefix() + "topics", prefix() + "bytes");
    }

    private String streamKey(String topic) {
        return prefix() + "topic:" + topic;
    }

    private String prefix() {
        return "aion:{static:" + namespace + "}:";
    }
}

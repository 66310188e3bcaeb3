package io.aion.sweeper.sweep;

import io.aion.cache.CacheSettings;
import io.aion.cache.PayloadPolicy;
import io.aion.kanban.KanbanId;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.rules.RuleSet;
import io.aion.sweeper.rules.SweepTime;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.sweeper.waiting.PathHash;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Deletes orphans: payloads in files and in the cache that no kanban waits for, and that no receiver has deleted.
 *
 * <p>An orphan stays for the time in its {@link PayloadPolicy}, because a static kanban or another use that AION can't
 * see may need it. An orphan whose kanban were seen to leave their queues is <em>released</em>. Only a few released
 * orphans stay, because a pipeline may leave one for each picture. Not thread-safe.
 */
final class OrphanedPayloads {

    /** The time between sweeps. A kanban counts as waiting for at least a minute, so a sweep sees each one. */
    static final Duration INTERVAL = Duration.ofSeconds(30);

    /** The size of the released orphans that may stay: a quarter of the payloads' share of the cache. */
    private static final long MAX_RELEASED_BYTES = 16 << 20;

    /** Matches a payload's file, its temporary file, and the markers of its readers. */
    private static final Pattern FILE_NAME = Pattern.compile("\\.?([0-9a-f-]{36})(\\..+)?");

    private static final Pattern CACHE_KEY = Pattern.compile("aion:payload:([^/\\x00]+):([0-9a-f-]{36})(:readers)?");

    private final Path home;
    private final CacheSettings cache;
    private final FilesInUse filesInUse;
    private final Duration maxKeep;
    /** The sorted path hashes of the existing payloads that a kanban has waited for, up to the previous sweep. */
    private long[] seenBefore = {};

    private LongStream.Builder seen = LongStream.builder();
    private long releasedBytes;
    /** Delays deletions after an outage of RabbitMQ, so that senders can publish the kanban that they have held back. */
    private boolean knewQueuesBefore;

    /**
     * Creates the cleanup.
     *
     * @param maxKeep how long an orphan stays if its instance has a limit of its own, which its client enforces
     */
    OrphanedPayloads(Path home, CacheSettings cache, FilesInUse filesInUse, Duration maxKeep) {
        this.home = home;
        this.cache = cache;
        this.filesInUse = filesInUse;
        this.maxKeep = maxKeep;
    }

    /** Checks every payload once. */
    void sweep(SweepTime now) {
        releasedBytes = 0;
        seen = LongStream.builder();
        for (File owner : list(home.resolve(RuleScope.DATA).toFile())) {
            for (File file : list(new File(owner, RuleSet.PAYLOAD_DIR))) {
                Matcher name = FILE_NAME.matcher(file.getName());
                if (name.matches() && isDue(owner.getName(), name.group(1), file.lastModified(), file::length, now)) {
                    boolean _ = file.delete(); // A reader may have been faster.
                }
            }
        }
        if (!cache.host().isEmpty()) {
            sweepCache(now);
        }
        seenBefore = seen.build().sorted().toArray();
        knewQueuesBefore = filesInUse.uncertaintyReason(now.wallNow()).isEmpty();
    }

    private void sweepCache(SweepTime now) {
        try (RedisClient redis = RedisClient.create(cache.host(), cache.port())) {
            for (var scan = redis.scanIteration(1_000, "aion:payload:*"); !scan.isIterationCompleted(); ) {
                for (String key : scan.nextBatchList()) {
                    Matcher name = CACHE_KEY.matcher(key);
                    LongSupplier bytes = () -> Objects.requireNonNullElse(redis.memoryUsage(key), 0L);
                    if (name.matches() && isDue(name.group(1), name.group(2), writtenAt(name.group(2)), bytes, now)) {
                        redis.del(key);
                    }
                }
            }
        } catch (JedisException e) {
            // The next sweep retries. The rules report a Redis that is down.
        }
    }

    private boolean isDue(String owner, String key, long writtenAt, LongSupplier bytes, SweepTime now) {
        // The index has the path of a payload's file even if the payload is in the cache.
        long hash = PathHash.of(String.join("/", RuleScope.DATA, owner, RuleSet.PAYLOAD_DIR, key));
        boolean isInUse = !filesInUse.useReason(hash).isEmpty();
        boolean wasInUse = Arrays.binarySearch(seenBefore, hash) >= 0;
        if (isInUse || wasInUse) {
            seen.add(hash);
        }
        if (isInUse
                || !knewQueuesBefore
                || !filesInUse.uncertaintyReason(writtenAt).isEmpty()) {
            return false;
        }
        releasedBytes += wasInUse ? bytes.getAsLong() : 0;
        long keepMillis = PayloadPolicy.read(home, owner).keepSeconds() * 1_000L;
        return (wasInUse && releasedBytes > MAX_RELEASED_BYTES)
                || now.isOlder(writtenAt, keepMillis > 0 ? keepMillis : maxKeep.toMillis());
    }

    private static long writtenAt(String key) {
        return KanbanId.timestampMillis(key).orElse(0);
    }

    private static File[] list(File folder) {
        return Objects.requireNonNullElse(folder.listFiles(), new File[0]);
    }
}

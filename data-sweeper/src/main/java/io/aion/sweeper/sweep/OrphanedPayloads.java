package io.aion.sweeper.sweep;

import io.aion.cache.CacheSettings;
import io.aion.cache.PayloadPolicy;
import io.aion.kanban.KanbanId;
import io.aion.spring.AionHome;
import io.aion.spring.ServiceClient;
import io.aion.spring.SpillFile;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.rules.RuleSet;
import io.aion.sweeper.rules.SweepTime;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.sweeper.waiting.PathHash;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Deletes orphans: payloads in files and in the cache that no kanban waits for, and that no receiver has deleted.
 *
 * <p>An orphan stays for the time in its {@link PayloadPolicy}, because a use that AION can't
 * see may need it. An orphan whose kanban were seen to leave their queues is <em>released</em>. Only a few released
 * orphans stay, because a pipeline may leave one for each picture. Not thread-safe.
 */
final class OrphanedPayloads {

    /** The time between sweeps. A kanban counts as waiting for at least a minute, so a sweep sees each one. */
    static final Duration INTERVAL = Duration.ofSeconds(30);

    /** A sender that was blocked gets this long to publish the kanban that it has held back. */
    private static final int HOUR_OF_SWEEPS = 120;

    /** The size of an instance's released orphans that may stay: a quarter of the payloads' share of the cache. */
    private static final long MAX_RELEASED_BYTES = 16 << 20;

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Matches a payload's file, its temporary file, and the markers of its readers. */
    private static final Pattern FILE_NAME = Pattern.compile("\\.?([0-9a-f-]{36})(\\..+)?");

    private static final Pattern CACHE_KEY = Pattern.compile("aion:payload:([^/\\x00]+):([0-9a-f-]{36})(:readers)?");

    private final Path home;
    private final CacheSettings cache;
    private final FilesInUse filesInUse;
    private final Supplier<URI> statusKanban;
    private final Duration maxKeep;
    /** The sorted path hashes of the existing payloads that a kanban has waited for, up to the previous sweep. */
    private long[] seenBefore = {};

    private LongStream.Builder seen = LongStream.builder();
    private final Map<String, Long> releasedBytesByOwner = new HashMap<>();
    /** When each instance wrote its oldest waiting payload, as of the previous sweep. */
    private Map<String, Long> oldestWaitingBefore = Map.of();

    private Map<String, Long> oldestWaiting = new HashMap<>();
    private long sweepsSinceBlock = HOUR_OF_SWEEPS;
    /** Whether the previous sweep found a payload. A device without payloads never asks status-kanban. */
    private boolean hasPayloads = true;
    /** Tests the key of a payload for a kanban outside the queues. True for all keys while the waiting kanban are unknown. */
    private Predicate<String> isHeld = _ -> true;
    /**
     * The value of {@link #isHeld} in the previous sweep. A rule's output needs a moment to reach the index, and after
     * an outage of RabbitMQ, senders need time to publish the kanban that they have held back.
     */
    private Predicate<String> wasHeld = isHeld;

    /**
     * Creates the cleanup.
     *
     * @param statusKanban returns the address of status-kanban, or throws if it has none yet
     * @param maxKeep how long an orphan stays if its instance has a limit of its own, which its client enforces
     */
    OrphanedPayloads(
            Path home, CacheSettings cache, FilesInUse filesInUse, Supplier<URI> statusKanban, Duration maxKeep) {
        this.home = home;
        this.cache = cache;
        this.filesInUse = filesInUse;
        this.statusKanban = statusKanban;
        this.maxKeep = maxKeep;
    }

    /** Checks every payload once. */
    void sweep(SweepTime now) {
        releasedBytesByOwner.clear();
        sweepsSinceBlock = new SpillFile(new AionHome(home)).read().sendersWait() ? 0 : sweepsSinceBlock + 1;
        wasHeld = isHeld;
        isHeld = hasPayloads && filesInUse.uncertaintyReason(now.wallNow()).isEmpty() ? askForHeld() : _ -> true;
        hasPayloads = false;
        seen = LongStream.builder();
        File[] owners = home.resolve(RuleScope.DATA).toFile().listFiles();
        Stream.ofNullable(owners).flatMap(Arrays::stream).forEach(owner -> sweepFiles(owner, now));
        if (!cache.host().isEmpty()) {
            sweepCache(now);
        }
        oldestWaitingBefore = oldestWaiting;
        oldestWaiting = new HashMap<>();
        seenBefore = seen.build().sorted().toArray();
    }

    /** Asks status-kanban for the payloads of static kanban, and of the outputs that rules have not sent yet. */
    private Predicate<String> askForHeld() {
        try (var response = new ServiceClient(TIMEOUT).get(statusKanban.get() + "/api/board/payloads")) {
            return response.orThrow().readJson(Set.class)::contains;
        } catch (IOException | RuntimeException e) {
            return _ -> true; // The device's health reports a status-kanban that does not answer.
        }
    }

    /** Streams the folder, because the files of a long outage would not fit into the heap. */
    private void sweepFiles(File owner, SweepTime now) {
        try (Stream<Path> files = Files.list(owner.toPath().resolve(RuleSet.PAYLOAD_DIR))) {
            files.map(Path::toFile).forEach(file -> {
                Matcher name = FILE_NAME.matcher(file.getName());
                if (name.matches() && isDue(owner.getName(), name.group(1), file.lastModified(), file::length, now)) {
                    boolean _ = file.delete(); // A reader may have been faster.
                }
            });
        } catch (IOException | UncheckedIOException e) {
            // Most instances have no payload folder. For any other, the next sweep retries.
        }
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
        hasPayloads = true;
        // The index has the path of a payload's file even if the payload is in the cache.
        long hash = PathHash.of(String.join("/", RuleScope.DATA, owner, RuleSet.PAYLOAD_DIR, key));
        boolean isInUse = !filesInUse.useReason(hash).isEmpty();
        boolean wasInUse = Arrays.binarySearch(seenBefore, hash) >= 0;
        if (isInUse || wasInUse) {
            seen.add(hash);
        }
        if (isInUse) {
            oldestWaiting.merge(owner, writtenAt, Math::min);
            return false;
        }
        // A blocked program holds back kanban that are in no queue. They are newer than the queued ones.
        if ((sweepsSinceBlock < HOUR_OF_SWEEPS && writtenAt >= oldestWaitingBefore.getOrDefault(owner, Long.MAX_VALUE))
                || isHeld.or(wasHeld).test(key)
                || !filesInUse.uncertaintyReason(writtenAt).isEmpty()) {
            return false;
        }
        long releasedBytes = releasedBytesByOwner.getOrDefault(owner, 0L);
        releasedBytesByOwner.put(owner, releasedBytes + (wasInUse ? bytes.getAsLong() : 0));
        long keepMillis = PayloadPolicy.read(home, owner).keepSeconds() * 1_000L;
        return (wasInUse && keepMillis > 0 && releasedBytes >= MAX_RELEASED_BYTES)
                || now.isOlder(writtenAt, keepMillis > 0 ? keepMillis : maxKeep.toMillis());
    }

    private static long writtenAt(String key) {
        return KanbanId.timestampMillis(key).orElse(0);
    }
}

package io.aion.status.history;

import io.aion.spring.SerialScheduler;
import io.aion.status.board.BoardState;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.HashOperations;
import org.springframework.data.redis.core.StringRedisTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records the last 24 hours of the board (the live status) in Redis, so that the history survives a restart. A Redis
 * hash has one field per five-minute period of the day. Each field is overwritten the next day, which bounds the
 * history.
 */
public final class BoardHistory implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BoardHistory.class);
    /** Short enough to catch a backlog that lasts a minute. */
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(15);

    private final Supplier<BoardState> board;
    private final HashOperations<String, String, String> redis;
    private final String key;
    private final BestCycleStore bestCycles;
    private final Clock clock;
    private final SerialScheduler scheduler = new SerialScheduler(
            Thread.ofPlatform().daemon().name("board-history"),
            // The health check already reports that Redis is unreachable.
            e -> LOG.debug("could not store a sample of the traffic history: {}", e.toString()));
    private @Nullable BoardState lastSample;
    private long lastSampleNanos;
    /**
     * The samples not yet written to Redis. Each write costs a disk sync, so a period is normally written once, when it
     * ends.
     */
    private @Nullable HistoryPeriod unwrittenPeriod;

    /**
     * Creates the history.
     *
     * @param namespace separates this history from others in the same Redis
     */
    public BoardHistory(Supplier<BoardState> board, StringRedisTemplate redis, String namespace, Clock clock) {
        this.board = board;
        this.redis = redis.opsForHash();
        this.key = "aion:history:" + namespace;
        this.bestCycles = new BestCycleStore(redis, namespace);
        this.clock = clock;
    }

    /**
     * Starts sampling. The first sample is delayed, because the board rereads the most recent kanban from the log at
     * startup, and those kanban must not be counted twice.
     */
    public void start() {
        scheduler.repeat(SAMPLE_INTERVAL, () -> sample(System.nanoTime()));
    }

    /**
     * Returns the last 24 hours of the selected microservices.
     *
     * @throws org.springframework.dao.DataAccessException if Redis is unreachable
     */
    public synchronized LastDay lastDay(Predicate<String> serviceFilter) {
        flush();
        List<HistoryPeriod> periods =
                redis.values(key).stream().map(BoardHistory::parse).toList();
        return LastDay.of(periods, clock.instant(), serviceFilter);
    }

    /** Returns the best on-time percentages that microservices with a cycle time have ever reached on this device. */
    public BestCycleStore bestCycles() {
        return bestCycles;
    }

    /** Adds the activity since the last sample to the current period, and updates the best cycle results. */
    void sample(long nowNanos) {
        BoardState previous = lastSample;
        BoardState current = board.get();
        long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - lastSampleNanos);
        lastSample = current;
        lastSampleNanos = nowNanos;
        if (previous != null) {
            add(HistoryPeriod.between(previous, current, HistoryPeriod.indexOf(clock.instant()), elapsedMillis));
        }
        bestCycles.recordIfBetter(current.cycles());
    }

    private synchronized void add(HistoryPeriod partialPeriod) {
        if (unwrittenPeriod != null && unwrittenPeriod.index() != partialPeriod.index()) {
            flush();
        }
        unwrittenPeriod = unwrittenPeriod == null ? partialPeriod : unwrittenPeriod.followedBy(partialPeriod);
    }

    private synchronized void flush() {
        HistoryPeriod partialPeriod = unwrittenPeriod;
        if (partialPeriod == null) {
            return;
        }
        unwrittenPeriod = null;
        String field = Integer.toString(Math.floorMod(partialPeriod.index(), HistoryPeriod.PERIODS_PER_DAY));
        String stored = redis.get(key, field);
        // The stored value may be from an earlier day, in which case followedBy() discards it.
        HistoryPeriod merged = stored == null ? partialPeriod : parse(stored).followedBy(partialPeriod);
        redis.put(key, field, JsonMapper.shared().writeValueAsString(merged));
    }

    private static HistoryPeriod parse(String json) {
        return JsonMapper.shared().readValue(json, HistoryPeriod.class);
    }

    @Override
    public void close() {
        scheduler.close();
        try {
            flush();
        } catch (DataAccessException e) {
            LOG.debug("could not store the last samples of the traffic history: {}", e.toString());
        }
    }
}
